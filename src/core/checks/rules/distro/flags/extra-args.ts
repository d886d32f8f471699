import { readArgs, takesNextItemAsValue } from '../../../../cluster/topology/args.ts'
import { resolveDistro } from '../../../../cluster/topology/distro.ts'
import { paths } from '../../../../cluster/topology/paths.ts'
import type { Edit } from '../../../../config.ts'
import type { Json, JsonArray, Path } from '../../../../text/json.ts'
import { splitDottedPath, read } from '../../../../text/values/tree.ts'
import type { RuleExample, RuleContext } from '../../../engine/rule.ts'
import { editValue, editList } from '../../../engine/fixes.ts'
import { ruleExample } from '../../../engine/example.ts'

// These helpers read and edit `extraArgs`: the command-line flags that the user gives to a Kubernetes
// component of the virtual cluster.

export const flagComponents = ['apiServer', 'controllerManager', 'scheduler'] as const
export type Component = (typeof flagComponents)[number]

export const buildExtraArgsPath = (component: Component): Path => [...paths.k8sDistro, component, 'extraArgs']

/** Returns `--v` for `--v=2`. */
export const parseFlagName = (flag: Json): string =>
  typeof flag === 'string' ? (flag.split('=')[0] ?? '').trim() : ''

/** A flag in `extraArgs`, with its value. */
export interface Flag {
  readonly component: Component
  readonly path: Path
  /** The name without the leading dashes, and with `-` for `_`, as Kubernetes reads it. */
  readonly name: string
  /** The whole flag, such as `--v=2`. */
  readonly text: string
}

/** Each of these settings starts the scheduler. Source: loft-sh/vcluster pkg/k8s/k8s.go@v0.36.1. */
const schedulerSwitches = [
  'controlPlane.distro.k8s.scheduler.enabled',
  'controlPlane.advanced.virtualScheduler.enabled',
  'controlPlane.standalone.enabled',
  'privateNodes.enabled',
].map(splitDottedPath)

/**
 * Lists the extra flags of a component. The list is empty if the component does not run, or if a custom
 * command may start a different program.
 */
export function readComponentFlags(
  { values, chartMinor }: RuleContext,
  component: Component,
): readonly Flag[] {
  const listPath = buildExtraArgsPath(component)
  const flags = read.list(values, listPath)
  if (flags.length === 0 || resolveDistro(values, chartMinor) !== 'k8s') return []
  const isRunning =
    component === 'scheduler'
      ? schedulerSwitches.some((path) => read.isTrue(values, path))
      : read.switchAsString(values, [...paths.k8sDistro, component, 'enabled']) !== 'false'
  const [program] = read.list(values, [...paths.k8sDistro, component, 'command'])
  if (!isRunning || (typeof program === 'string' && !program.includes('kube-'))) return []
  return readArgs(flags).flatMap(({ flag: text, index }) => {
    if (typeof text !== 'string') return []
    // Takes the name from `--name` or `--name=value`. Malformed flags are skipped.
    const name = /^--(\w[\w.-]*)(?:=|$)/.exec(text)?.[1]?.replaceAll('_', '-')
    return name === undefined ? [] : [{ component, path: [...listPath, String(index)], name, text }]
  })
}

/**
 * Returns an edit that replaces a flag and its value, which may be the next item. If `flag` is null, the edit
 * removes the flag, or the whole list if it was the only one.
 */
export function replaceFlag(context: RuleContext, path: Path, flag: string | null): Edit {
  const listPath = path.slice(0, -1)
  const items = read.list(context.values, listPath)
  const index = Number(path.at(-1))
  const itemCount = takesNextItemAsValue(items[index], items[index + 1]) ? 2 : 1
  if (flag === null) {
    const isOnlyFlag = items.length === itemCount
    return isOnlyFlag ? editValue.unset(listPath) : editList.splice(context, path, itemCount, [])
  }
  if (itemCount === 1) return editList.replace(context, path, flag)
  // The new flag takes the place of the two removed items.
  return editList.splice(context, path, itemCount, [flag])
}

/**
 * Limits the findings of one rule. Each costs a search for a similar name and a copy of the list, and nobody
 * would read more.
 */
export const maxFlagFindings = 20

/** Builds a rule example with flags for the API server of the Kubernetes release `tag`. */
export const apiFlagsExample = (tag: string, ...extraArgs: JsonArray): RuleExample => ({
  chart: '0.36',
  ...ruleExample.k8s({ image: { tag }, apiServer: { extraArgs } }),
})
