import type { JsonArray, JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { joinFlagsWithValues } from '../../text/formats/args.ts'
import { valuePaths } from './paths.ts'

// Reads the flags that the values pass to the API server of the virtual cluster (`extraArgs`).

interface ParsedFlag {
  readonly name: string
  readonly value: string
  /** The flag as it is written in the list: `['--v=2']` or `['--v', '2']`. */
  readonly items: JsonArray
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
