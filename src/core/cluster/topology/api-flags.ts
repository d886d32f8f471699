import type { JsonArray, JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { readArgs } from './args.ts'
import { paths } from './paths.ts'

// Reads the flags that the values pass to the API server of the virtual cluster (`extraArgs`), and describes
// the files that some flags need.

interface ParsedFlag {
  readonly name: string
  readonly value: string
  /** The flag as it is written in the list: `['--v=2']` or `['--v', '2']`. */
  readonly items: JsonArray
}

/** A file that is mounted into the API server from a ConfigMap. */
export interface ApiFile {
  /** The flag that tells the API server where the file is. */
  readonly flag: string
  /** The volume and its folder in /etc have this name too. */
  readonly name: string
  /** This is also the key in the ConfigMap. */
  readonly key: string
}

export const apiFiles: Readonly<Record<'auditPolicy' | 'issuerCa', ApiFile>> = {
  auditPolicy: { flag: '--audit-policy-file', name: 'api-audit-policy', key: 'audit-policy.yaml' },
  issuerCa: { flag: '--oidc-ca-file', name: 'api-oidc-ca', key: 'oidc-ca.crt' },
}

/**
 * Returns the value of a flag of the API server, or '' if it is not set. Of duplicates, the last one wins.
 */
export function readApiServerFlag(values: JsonObject, flagName: string): string {
  const extraArgs = read.list(values, [...paths.k8sDistro, 'apiServer', 'extraArgs'])
  const lastFlag = parseNamedArgs(extraArgs).findLast((flag) => flag.name === flagName)
  return lastFlag?.value ?? ''
}

/** Splits each flag of a list into its name and value. Kubernetes reads `_` in a name as `-`. */
export function parseNamedArgs(list: JsonArray): ParsedFlag[] {
  return readArgs(list).map((argument) => {
    const flagText = typeof argument.flag === 'string' ? argument.flag : ''
    const [name = '', ...valueParts] = flagText.split('=')
    return { name: name.replaceAll('_', '-'), value: valueParts.join('='), items: argument.items }
  })
}
