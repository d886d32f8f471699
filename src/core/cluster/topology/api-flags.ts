import type { JsonArray, JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { readArgs } from './args.ts'
import { paths } from './paths.ts'

// Reads the flags that the values pass to the API server of the virtual cluster (`extraArgs`), and describes
// the files that some flags need.

/**
 * Splits each flag of a list into its name and value. `items` are the one or two list items that it takes.
 * Kubernetes reads `_` in a name as `-`.
 */
export const parseNamedArgs = (list: JsonArray) =>
  readArgs(list).map(({ flag, items }) => {
    const [name = '', ...value] = typeof flag === 'string' ? flag.split('=') : []
    return { name: name.replaceAll('_', '-'), value: value.join('='), items }
  })

/** The value of a flag of the API server. The last one wins; empty if it is not set. */
export const readApiServerFlag = (values: JsonObject, name: string): string =>
  parseNamedArgs(read.list(values, [...paths.k8sDistro, 'apiServer', 'extraArgs'])).findLast(
    (arg) => arg.name === name,
  )?.value ?? ''

/** A file that the API server reads from a volume of its own. */
export interface ApiFile {
  readonly flag: string
  /** The name of the volume, of its folder in /etc, and of the ConfigMap. */
  readonly name: string
  /** The name of the file, which is its key in the ConfigMap. */
  readonly key: string
}

export const apiFiles = {
  auditPolicy: { flag: '--audit-policy-file', name: 'api-audit-policy', key: 'audit-policy.yaml' },
  issuerCa: { flag: '--oidc-ca-file', name: 'api-oidc-ca', key: 'oidc-ca.crt' },
} as const satisfies Readonly<Record<string, ApiFile>>
