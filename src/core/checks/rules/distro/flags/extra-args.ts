import { joinFlagsWithValues, takesNextItemAsValue } from '../../../../text/formats/args.ts'
import { resolveDistro } from '../../../../cluster/topology/distro.ts'
import { valuePaths } from '../../../../cluster/topology/paths.ts'
import type { Edit } from '../../../../config.ts'
import type { JsonObject, Json, JsonArray, Path } from '../../../../text/json.ts'
import { splitDottedPath, read } from '../../../../text/values/tree.ts'
import type { RawFinding, RuleExample, RuleContext } from '../../../engine/rule.ts'
import { editValue, editList } from '../../../engine/fixes.ts'
import { ruleExample } from '../../../engine/example.ts'

// These helpers read and edit `extraArgs`: the command-line flags that the user gives to a Kubernetes
// component of the virtual cluster. The last helper builds examples for the rules about these flags.

/** The Kubernetes programs in the control plane, by their keys under `controlPlane.distro.k8s`. */
export const kubernetesComponents = ['apiServer', 'controllerManager', 'scheduler'] as const
export type KubernetesComponent = (typeof kubernetesComponents)[number]

/** A well-formed flag in the `extraArgs` of a component. */
export interface ComponentFlag {
  readonly component: KubernetesComponent
  /** The path of the list item at which the flag starts. */
  readonly path: Path
  /** The name without the leading dashes, and with `-` for `_`, as Kubernetes reads it. */
  readonly name: string
  /** The whole flag, such as `--v=2`, even if its name and value are two list items. */
  readonly text: string
}

/**
 * The most findings that a rule about flags reports. Building a finding can be slow, and nobody would read
 * more.
 */
export const maxFlagFindings = 20

/** Each of these settings starts the scheduler. Source: loft-sh/vcluster pkg/k8s/k8s.go@v0.36.1. */
const schedulerSwitchPaths = [
  'controlPlane.distro.k8s.scheduler.enabled',
  'controlPlane.advanced.virtualScheduler.enabled',
  'controlPlane.standalone.enabled',
  'privateNodes.enabled',
].map(splitDottedPath)

/** Matches the start of `--name` or `--name=value`. */
const flagNamePattern = /^--(?<name>\w[\w.-]*)(?:=|$)/

/**
 * Lists the extra flags of a component, without malformed ones. The list is empty if the component does not
 * run, or if a custom command may start a different program.
 */
export function readComponentFlags(
  { values, chartMinor }: RuleContext,
  component: KubernetesComponent,
): readonly ComponentFlag[] {
  const listPath = buildExtraArgsPath(component)
  const items = read.list(values, listPath)
  if (items.length === 0 || resolveDistro(values, chartMinor) !== 'k8s') return []
  if (!isComponentEnabled(values, component) || mayStartOtherProgram(values, component)) return []

  const flags: ComponentFlag[] = []
  for (const { joinedArgument, index } of joinFlagsWithValues(items)) {
    if (typeof joinedArgument !== 'string') continue
    const writtenName = flagNamePattern.exec(joinedArgument)?.groups?.['name']
    if (writtenName === undefined) continue
    const name = writtenName.replaceAll('_', '-')
    flags.push({ component, path: [...listPath, String(index)], name, text: joinedArgument })
  }
  return flags
}

export const readFlagValue = ({ text }: ComponentFlag): string => text.split('=').slice(1).join('=')

/** Checks whether the component runs with the flags of the control plane, which a custom command drops. */
export function hasGeneratedFlags(
  { values, chartMinor }: RuleContext,
  component: KubernetesComponent,
): boolean {
  const hasCustomCommand = read.list(values, [...valuePaths.k8sDistro, component, 'command']).length > 0
  return (
    resolveDistro(values, chartMinor) === 'k8s' && isComponentEnabled(values, component) && !hasCustomCommand
  )
}

export function isComponentEnabled(values: JsonObject, component: KubernetesComponent): boolean {
  if (component === 'scheduler') return schedulerSwitchPaths.some((path) => read.isTrue(values, path))
  // The API server and the controller manager run unless `enabled` is false, as a boolean or as a string.
  return read.switchAsString(values, [...valuePaths.k8sDistro, component, 'enabled']) !== 'false'
}

/**
 * Checks whether the component has a custom command that does not start a program such as `kube-apiserver`.
 */
function mayStartOtherProgram(values: JsonObject, component: KubernetesComponent): boolean {
  const [program] = read.list(values, [...valuePaths.k8sDistro, component, 'command'])
  return typeof program === 'string' && !program.includes('kube-')
}

export function buildExtraArgsPath(component: KubernetesComponent): Path {
  return [...valuePaths.k8sDistro, component, 'extraArgs']
}

/**
 * Returns the name of a flag as the user wrote it, with its dashes: `--v` for `--v=2`. Returns an empty
 * string for an item that is no string.
 */
export function parseDashedFlagName(item: Json): string {
  if (typeof item !== 'string') return ''
  const [dashedName = ''] = item.split('=')
  return dashedName.trim()
}

/** Returns an edit that replaces the flag at `itemPath`, together with its value. */
export function buildReplaceFlagEdit(context: RuleContext, itemPath: Path, newFlagText: string): Edit {
  const itemCount = countFlagItems(context.values, itemPath)
  if (itemCount === 1) return editList.replace(context, itemPath, newFlagText)
  return editList.splice(context, itemPath, itemCount, [newFlagText])
}

/**
 * Returns an edit that removes the flag at `itemPath` with its value, or the whole list if it has no other
 * flag.
 */
export function buildRemoveFlagEdit(context: RuleContext, itemPath: Path): Edit {
  const listPath = itemPath.slice(0, -1)
  const itemCount = countFlagItems(context.values, itemPath)
  const isOnlyFlag = read.list(context.values, listPath).length === itemCount
  return isOnlyFlag ? editValue.unset(listPath) : editList.splice(context, itemPath, itemCount, [])
}

/** A flag takes one item of the list (`--v=2`), or two (`--v`, `2`). */
function countFlagItems(values: JsonObject, itemPath: Path): number {
  const items = read.list(values, itemPath.slice(0, -1))
  const index = Number(itemPath.at(-1))
  return takesNextItemAsValue(items[index], items[index + 1]) ? 2 : 1
}

/** Builds a rule example with flags for the API server of the Kubernetes release `tag`. */
export function apiFlagsExample(tag: string, ...extraArgs: JsonArray): RuleExample {
  return { chart: '0.36', ...ruleExample.k8s({ image: { tag }, apiServer: { extraArgs } }) }
}

/** Returns where a finding about a flag is. The names are those of its faulty parts, such as gates. */
export function locateFlag(flag: ComponentFlag, names = [flag.name]): Pick<RawFinding, 'paths' | 'subject'> {
  return { paths: [flag.path], subject: names.map((name) => `${flag.component} ${name}`) }
}
