import type { JsonArray, JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { joinFlagsWithValues } from '../../text/formats/args.ts'
import { valuePaths } from './paths.ts'

// Reads the flags that the values pass to the API server of the virtual cluster (`extraArgs`), and describes
// the files that some flags need.

interface ParsedFlag {
  readonly name: string
  readonly value: string
  /** The flag as it is written in the list: `['--v=2']` or `['--v', '2']`. */
  readonly items: JsonArray
}

/** A file that is mounted into the API server from a ConfigMap. */
export interface ApiServerFile {
  /** The flag that tells the API server where the file is. */
  readonly flagName: string
  /**
   * The name of the ConfigMap. It is also the name of the volume, and of the folder in /etc where the volume
   * is mounted.
   */
  readonly configMapName: string
  /** This is also the key in the ConfigMap. */
  readonly fileName: string
}

export const apiServerMountedFiles: Readonly<Record<'auditPolicy' | 'issuerCa', ApiServerFile>> = {
  auditPolicy: {
    flagName: '--audit-policy-file',
    configMapName: 'api-audit-policy',
    fileName: 'audit-policy.yaml',
  },
  issuerCa: { flagName: '--oidc-ca-file', configMapName: 'api-oidc-ca', fileName: 'oidc-ca.crt' },
}

/**
 * Returns the value of a flag of the API server, or '' if it is not set. Of duplicates, the last one wins.
 */
export function readApiServerFlag(values: JsonObject, flagName: string): string {
  const extraArgs = read.list(values, [...valuePaths.k8sDistro, 'apiServer', 'extraArgs'])
  const lastFlag = parseFlagList(extraArgs).findLast((flag) => flag.name === flagName)
  return lastFlag?.value ?? ''
}

/** Splits each flag of a list into its name and value. Kubernetes reads `_` in a name as `-`. */
export function parseFlagList(list: JsonArray): ParsedFlag[] {
  return joinFlagsWithValues(list).map((argument) => {
    const flagText = typeof argument.joinedArgument === 'string' ? argument.joinedArgument : ''
    const [name = '', ...valueParts] = flagText.split('=')
    return { name: name.replaceAll('_', '-'), value: valueParts.join('='), items: argument.items }
  })
}
