import type { Catalog } from '../../chart/catalog/catalog.ts'
import { minorOf } from '../../text/formats/minor.ts'
import type { Edit } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { get, pathOf, read, unset } from '../../text/values/tree.ts'
import { shippedTag } from '../../chart/catalog/validate.ts'
import { minorNumberOf, type State, stateValueAt } from './state.ts'
import { distroOfState } from './stores.ts'
import { dependsOnHost, kubernetesTagOf } from './versions.ts'

const k8s = 'controlPlane.distro.k8s'

/** The edit that sets the Kubernetes version of the virtual cluster. */
export function kubernetesEdit(state: State, tag: string): Edit {
  const distro = distroOfState(state)
  // The older setting wins if both are set.
  const isOld =
    distro === 'k8s' && (minorNumberOf(state) < 25 || Boolean(stateValueAt(state, `${k8s}.version`)))
  const key = isOld ? 'version' : 'image.tag'
  return { op: 'set', path: pathOf(`controlPlane.distro.${distro}.${key}`), value: tag }
}

const pinOf = (state: State): unknown => get(state.overrides, kubernetesEdit(state, '').path)

/** Whether the new values set, change or remove the Kubernetes version. Otherwise, only the default of the chart changes. */
export const isKubernetesAsked = (from: State, to: State): boolean => pinOf(from) !== pinOf(to)

/** An upgrade of Kubernetes by one minor version, without a change of the chart. */
export interface KubernetesStage {
  /** `1.32` */
  readonly minor: string
  readonly edit: Edit
  readonly chart: Catalog
}

/**
 * Keeps Kubernetes on its way to the wanted version at an intermediate chart: one minor version further if that chart has it by default, and
 * never back. Null if its values already do so, or if another version cannot be set there.
 */
export function kubernetesInBetween(running: State, between: State, wanted: State): Edit | null {
  if (
    [running, between, wanted].some((state) => distroOfState(state) !== 'k8s') ||
    minorNumberOf(between) < 25
  )
    return null
  // The running version is a guess.
  if (dependsOnHost(running, between)) return null
  const usual = read.text(between.catalog.defaults, pathOf(`${k8s}.image.tag`))
  const [have, given, want, most] = [
    ...[running, between, wanted].map((state) => minorOf(kubernetesTagOf(state))),
    minorOf(usual),
  ]
  if (!have || !given || !want || !most) return null
  const next = Math.min(want, most) > have ? have + 1 : have
  if (given === next) return null
  const tag = next === have ? kubernetesTagOf(running) : shippedTag(between.catalog, `1.${next}`)
  return tag === null ? null : kubernetesEdit(between, tag)
}

/**
 * The upgrade path from the running Kubernetes version to the wanted one on the new chart, one minor version at a time. Empty if no version is
 * skipped, or if the chart does not ship one of them.
 */
export function kubernetesUpgradePath(running: State, wanted: State): readonly KubernetesStage[] {
  const stages = stagesBetween(running, wanted)
  return stages.length > 1 ? stages : []
}

/**
 * The upgrade path from a Kubernetes version that the values keep, but with which the new chart was not tested, to the default of that chart. `render`
 * renders the chart with other overrides.
 */
export function untestedKubernetes(
  state: State,
  render: (overrides: JsonObject) => State,
  isTested: (chart: string, kubernetes: string) => boolean,
): readonly KubernetesStage[] {
  const have = minorOf(kubernetesTagOf(state))
  if (!have || isTested(state.catalog.minor, `1.${have}`)) return []
  const { path } = kubernetesEdit(state, '')
  return stagesBetween(state, render(unset(state.overrides, path)))
}

function stagesBetween(running: State, wanted: State): readonly KubernetesStage[] {
  const [have, want] = [running, wanted].map((state) => minorOf(kubernetesTagOf(state)))
  if (distroOfState(wanted) !== 'k8s' || distroOfState(running) !== 'k8s' || !have || !want || want <= have)
    return []
  const stages = Array.from({ length: want - have }, (_, index) => {
    const number = have + index + 1
    const minor = `1.${number}`
    const tag = number === want ? kubernetesTagOf(wanted) : shippedTag(wanted.catalog, minor)
    return tag === null ? null : { minor, edit: kubernetesEdit(running, tag), chart: wanted.catalog }
  })
  return stages.every((stage) => stage !== null) ? stages : []
}
