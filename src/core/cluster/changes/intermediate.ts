import { t } from '../../../i18n/index.ts'
import { applyEdit } from '../../apply.ts'
import { atPatch, type Catalog } from '../../chart/catalog/catalog.ts'
import { type Migration, migrateValues } from '../../chart/catalog/migrate.ts'
import type { LoadedChart } from '../../chart/render-config.ts'
import type { Edit } from '../../config.ts'
import { isAtLeast, minorOf } from '../../text/formats/minor.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { pathOf, read, unset } from '../../text/values/tree.ts'
import { type ChangeEffect, effect } from './effect.ts'
import { type Upgrade, upgradeOf, sumEffects } from './upgrade.ts'
import { type Correction, keepRunningValues } from './corrections.ts'
import { kubernetesInBetween } from './kubernetes-upgrade-path.ts'
import type { State } from './state.ts'
import { createdOf, distroEffects, distroOfState } from './stores.ts'
import { etcdTagOf, isEtcdTooOld, kubernetesTagOf } from './versions.ts'

const k3s: Path = ['controlPlane', 'distro', 'k3s']
const etcdTag = pathOf('controlPlane.backingStore.etcd.deploy.statefulSet.image.tag')

/** Migrates the running overrides to a later chart. k3s is dropped from 0.32 on, the last chart that can convert it to k8s. */
export const carry = (overrides: JsonObject, catalog: Catalog): Migration =>
  migrateValues(isAtLeast(catalog.minor, '0.32') ? unset(overrides, k3s) : overrides, catalog)

/** The upgrade to an intermediate version, with the running values adapted to it. */
export interface IntermediateUpgrade extends Upgrade {
  /** Further changes to its values, which make this upgrade or the next one safe. */
  readonly corrections: readonly Correction[]
  /** Effects that no correction of the values can remove. If there are any, this upgrade is not possible. */
  readonly open: readonly ChangeEffect[]
}

/** The charts of an upgrade, and how to render them. */
export interface UpgradeCharts {
  /** The new chart, with the running one and those between them. */
  readonly chart: LoadedChart
  readonly render: (chart: LoadedChart, overrides: JsonObject) => State
  /** Returns the corrections that the rules' findings call for in the values of an intermediate version. */
  readonly repair?: (state: State) => readonly Correction[]
}

/** The upgrades that lead up to the final one, oldest first: one per minor version, because only those upgrades are tested. */
export function intermediateUpgrades(
  from: State,
  to: State,
  { chart, render, repair }: UpgradeCharts,
): readonly IntermediateUpgrade[] {
  const carriedTo = (version: LoadedChart): readonly [LoadedChart, State] => [
    version,
    render(version, carry(from.overrides, version.catalog).values),
  ]
  const between = (chart.between ?? []).map(carriedTo)
  const { running } = chart
  const first = between[0]?.[1] ?? to
  const needsPatch = isEtcdTooOld(from, first)
  const needsConversion = distroEffects(from, first).some((one) => one.effect === 'distro-converted-late')
  // Updating etcd and converting k3s are both done with the latest patch release of the running chart.
  const isPrepared = running && !running.catalog.own && (needsPatch || needsConversion)
  const patch = isPrepared ? [carriedTo({ ...running, catalog: atPatch(running.catalog, undefined) })] : []
  const states = [...patch, ...between]
  let before: State = { ...from, created: createdOf(from) }
  return states.map(([version, given], index) => {
    const corrected = (state: State, corrections: readonly Correction[]): State =>
      corrections.length === 0
        ? state
        : render(version, corrections.flatMap(({ edits }) => edits).reduce(applyEdit, state.overrides))
    const versions = [
      ...correctionFor(
        t`Upgrade Kubernetes by one minor version at most`,
        kubernetesInBetween(before, given, to),
      ),
      ...imageForChart(from, given),
      ...etcdInBetween(before, given, states[index + 1]?.[1] ?? to, to),
    ]
    const paced = corrected(given, versions)
    const repairs = repair?.(paced) ?? []
    const settled = keepRunningValues(before, corrected(paced, repairs), (overrides) =>
      render(version, overrides),
    )
    const upgrade = upgradeOf(before, settled.to)
    const { dropped } = carry(before.overrides, version.catalog)
    before = { ...settled.to, created: createdOf(from) }
    const effects = [
      ...(index < patch.length && needsPatch ? [effect('patch-first')] : []),
      ...(dropped.length > 0 ? [effect('setting-dropped', dropped)] : []),
      ...upgrade.effects,
    ]
    const open = [...settled.open, ...effects.filter((one) => one.effect === 'chart-refuses')]
    const corrections = [...versions, ...repairs, ...settled.corrections]
    return { ...upgrade, to: before, effects, corrections, open }
  })
}

/**
 * The combined effects of the intermediate upgrades and the final one. Stops at the first upgrade that is not possible.
 * @param invalid new settings that the rules report as errors
 */
export function effectsAlong(
  from: State,
  upgrades: readonly IntermediateUpgrade[],
  to: State,
  invalid: readonly Path[] = [],
): readonly ChangeEffect[] {
  const dead = upgrades.findIndex(({ open }) => open.length > 0)
  if (dead >= 0 && to.rejections.length === 0) return sumEffects(upgrades.slice(0, dead + 1))
  return sumEffects([...upgrades, upgradeOf(upgrades.at(-1)?.to ?? from, to, invalid)])
}

const correctionFor = (title: string, edit: Edit | null): readonly Correction[] =>
  edit ? [{ title, edits: [edit] }] : []

const imageTag = pathOf('controlPlane.statefulSet.image.tag')

/**
 * Moves an image tag that was pinned to the running chart along with each later chart, because the image is vCluster itself: `0.33.4-fips`
 * becomes `0.34.7-fips`. A digest belongs to the old image, and is dropped.
 */
export function imageForChart(running: State, { overrides, catalog }: State): readonly Correction[] {
  const tag = read.text(overrides, imageTag)
  const [, prefix, minor, suffix] = /^(v?)(\d+\.\d+)\.\d+(?:-(?:alpha|beta|rc)\.\d+)?([^@]*)/.exec(tag) ?? []
  if (minor !== running.catalog.minor || minorOf(minor) === minorOf(catalog.minor)) return []
  const value = `${prefix}${catalog.chartVersion}${suffix}`
  return correctionFor(t`Use the image of this chart`, { op: 'set', path: imageTag, value })
}

const tagged = (title: string, value: string): readonly Correction[] =>
  correctionFor(title, { op: 'set', path: etcdTag, value })

const isBefore36 = (state: State): boolean => /^v?3\.[0-5]\./.test(etcdTagOf(state))

/** Deployed etcd stays on 3.5 if the new values keep it there. Otherwise, it gets a late 3.5 release right before 3.6. */
function etcdInBetween(before: State, between: State, next: State, wanted: State): readonly Correction[] {
  if (isBefore36(wanted))
    return isBefore36(before) && !isBefore36(between) ? tagged(t`Keep etcd 3.5`, etcdTagOf(before)) : []
  return isBefore36(between) && isEtcdTooOld(between, next)
    ? tagged(t`Upgrade etcd to a late 3.5 release`, etcdTagOf(between).replace(/3\.5\.\d+/, '3.5.25'))
    : []
}

/** A cache key with everything that the intermediate upgrades read from the new state: equal keys give equal upgrades. */
export const intermediateKey = (to: State): string =>
  [to.catalog.minor, distroOfState(to), to.topology.store, kubernetesTagOf(to), etcdTagOf(to)].join(' ')
