import { latestPatchOf } from '../../core/chart/catalog/later-patches.ts'
import type { Installer } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { migrateValues } from '../../core/chart/catalog/migrate.ts'
import { atPatch, minors } from '../../core/chart/catalog/catalog.ts'
import {
  carry,
  type ChangeEffect,
  effectsOf,
  isEtcdTooOld,
  kubernetesEdit,
  moveText,
  previousOf,
  effectSummary,
  type State,
} from '../../core/cluster/changes/index.ts'
import { type Config, defaultConfig } from '../../core/config.ts'
import { stateOfConfig, type LoadedChart } from '../../core/derive.ts'
import { compareMinors, isAtLeast, minorOf } from '../../core/text/formats/minor.ts'
import type { FastEncodings } from '../../core/text/go/encodings.ts'
import { compareVersions, parseVersion } from '../../core/text/go/semver.ts'
import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import type { JsonObject, Path } from '../../core/text/json.ts'
import { loadVersion } from '../../core/chart/load-version.ts'
import { type Plan, planOf, type PlanStep } from '../../core/operate/plan/plan.ts'
import { installerOf } from '../../core/cluster/assumptions/assume.ts'
import { formatPath, get } from '../../core/text/values/tree.ts'
import { memoize } from '../evaluate/memoize.ts'

/** A reason why the chart version alone cannot be changed. */
export interface Blocker {
  /** In a few words, for tables. */
  readonly title: string
  /** What is changed, or must be decided. */
  readonly text: string
  /** A person has to decide: the fix loses something or cannot be undone, or there is no fix. */
  readonly isOpen: boolean
  /** The file refers to values that we cannot read, such as those in a Secret, so any setting may be there. */
  readonly isElsewhere?: true
}

/** The next upgrade that is safe. */
export interface NextStep {
  /** `convert`: k3s becomes k8s, with the running version. */
  readonly kind: 'minor' | 'patch' | 'convert'
  /** The exact chart version, `0.36.1`. */
  readonly version: string
  /** The values after it. */
  readonly values: JsonObject
  /** The number of changes to the values. */
  readonly fixes: number
  /** The number of further upgrades until the latest version. */
  readonly later: number
  readonly from: State
  readonly to: State
  readonly plan: Plan
}

/** The upgrade prospects of a virtual cluster. `next` is null if it runs the latest version, or there is no safe step. */
export interface Outlook {
  readonly blockers: readonly Blocker[]
  readonly next: NextStep | null
  /** What a person should know about the upgrade path to the latest version, apart from the next step. */
  readonly ahead: readonly string[]
}

interface Running {
  readonly input: ImportedRelease
  readonly minor: string
  /** The user's files that the commands of the plan name. */
  readonly commandFiles?: Partial<Installer>
  readonly release: Config['release']
}

const versionOf = memoize(loadVersion)

const k3s: Path = ['controlPlane', 'distro', 'k3s', 'enabled']
const k0s: Path = ['controlPlane', 'distro', 'k0s', 'enabled']
const k8sTag: Path = ['controlPlane', 'distro', 'k8s', 'image', 'tag']

const short = (text: string): string => text.replace(/\.$/, '')

/**
 * Finds the next safe step towards the latest version: one minor version, the conversion from k3s that must come before 0.33, or a patch
 * release.
 */
export async function outlookOf(running: Running, latest: string, codec?: FastEncodings): Promise<Outlook> {
  const { input, minor, release } = running
  const now = await versionOf(minor)
  if (!now) return { blockers: [], next: null, ahead: [] }
  const config: Config = { ...defaultConfig, release }
  const render = (version: LoadedChart, overrides: JsonObject): State =>
    stateOfConfig({ ...config, chart: version.catalog.minor, overrides }, version, codec)
  const current = { ...now, catalog: atPatch(now.catalog, input.version ?? undefined) }
  const from = render(current, input.values)
  const [rejection] = from.rejections
  if (rejection)
    return {
      blockers: [{ title: t`Rejected by chart ${minor}`, text: rejection.message, isOpen: true }],
      next: null,
      ahead: [],
    }
  const newer = minors.filter((one) => compareMinors(one, minor) > 0 && compareMinors(one, latest) <= 0)
  const target = newer.at(-1)
  const isLeaving32 = target !== undefined && !isAtLeast(minor, '0.33') && isAtLeast(target, '0.33')
  const following = await versionOf(target ?? minor)
  const needsPatch =
    following !== null &&
    isNewer(now, from) &&
    isEtcdTooOld(from, render(following, adapt(input.values, following).values))
  const isK3s = get(from.effective, k3s) === true
  const kind = isLeaving32 && isK3s ? 'convert' : target === undefined || needsPatch ? 'patch' : 'minor'
  const patched = { ...now, catalog: atPatch(now.catalog, latestPatchOf(now.catalog)) }
  const to = { convert: current, patch: patched, minor: following }[kind]
  const ahead = [
    ...(isK3s && kind !== 'convert' && newer.some((one) => isAtLeast(one, '0.33'))
      ? [laterConversion()]
      : []),
    ...(get(from.effective, k0s) === true && !isAtLeast(minor, '0.26') ? [endOfK0s()] : []),
    ...keptKubernetes(from, (await versionOf(newer[0] ?? minor)) ?? now),
  ]
  if (!to || (kind === 'patch' && !isNewer(to, from))) return { blockers: [], next: null, ahead }
  const adapted =
    kind === 'convert'
      ? { values: carry(input.values, to.catalog).values, blockers: [conversion()] }
      : adapt(input.values, to)
  const plan = planOf({
    config: { ...config, chart: to.catalog.minor },
    from,
    to: render(to, adapted.values),
    chart: kind === 'minor' ? { ...to, running: now } : to,
    codec,
    installer: {
      ...installerOf({
        release,
        cluster: { ...config.cluster, previous: previousOf(input, minor, release) },
        overrides: input.values,
      }),
      ...running.commandFiles,
    },
  })
  // If some values are in sources that we cannot read, the rendered cluster is not the one that runs, so its effects are ignored.
  const isPartial = input.notes.some(({ isOpen }) => isOpen)
  const corrections = isPartial ? [] : plan.steps.filter(({ edits }) => edits)
  const last = isPartial ? render(to, adapted.values) : plan.to
  const effects = isPartial ? [] : last.rejections.length > 0 ? effectsOf(from, last) : plan.effects
  const version = to.catalog.chartVersion
  const fixes = adapted.blockers.length + corrections.length
  const later = kind === 'minor' ? newer.length - 1 : newer.length
  return {
    blockers: [
      ...adapted.blockers,
      ...corrections.map(correction),
      ...plan.intermediate
        .flatMap(({ corrections: first }) => first)
        .map(({ title }) => ({ title, text: title, isOpen: true })),
      ...effects.filter(({ severity }) => severity === 'error').map(damage),
      ...(isPartial ? [] : plan.steps.filter(({ id }) => id === 'fix-running').flatMap(openErrors)),
    ],
    next: { kind, version, values: last.overrides, fixes, later, from, to: last, plan },
    ahead,
  }
}

function correction({ title, blocks: [reason] }: PlanStep): Blocker {
  const why = reason && 'text' in reason ? reason.text : title
  return { title: short(why), text: `${title}. ${why}`, isOpen: false }
}

const openErrors = ({ title, blocks }: PlanStep): readonly Blocker[] =>
  blocks.flatMap((block) =>
    block.kind === 'list' ? block.items.map((text) => ({ title, text, isOpen: true })) : [],
  )

const isNewer = (one: Pick<State, 'catalog'>, other: Pick<State, 'catalog'>): boolean =>
  compareVersions(parseVersion(one.catalog.chartVersion), parseVersion(other.catalog.chartVersion)) > 0

const conversion = (): Blocker => ({
  title: t`k3s is removed in 0.33`,
  text: t`Convert k3s to k8s before the upgrade to 0.33. This cannot be undone.`,
  isOpen: true,
})

const laterConversion = (): string =>
  t`On 0.32, k3s must be converted to k8s, because 0.33 removes it. This cannot be undone.`

const endOfK0s = (): string =>
  t`0.26 removes k0s, which cannot be converted. Create a second virtual cluster, and migrate the workloads.`

/**
 * A note if the values pin a Kubernetes version that is older than the default of the given chart: upgrading the chart will not change it.
 */
function keptKubernetes(from: State, { catalog }: LoadedChart): readonly string[] {
  const { path } = kubernetesEdit(from, '')
  const [tag, usual] = [get(from.overrides, path), get(catalog.defaults, k8sTag)]
  const [kept, shipped] = [tag, usual].map((one) => minorOf(typeof one === 'string' ? one : null))
  if (!kept || !shipped || kept >= shipped) return []
  return [
    t`The values keep Kubernetes at 1.${kept}, but chart ${catalog.minor} comes with 1.${shipped}. Upgrade it one minor version at a time.`,
  ]
}

const damage = ({ effect }: ChangeEffect): Blocker => ({
  title: short(effectSummary(effect)),
  text: effectSummary(effect),
  isOpen: true,
})

/** The values for a later chart, and what changes in them. */
function adapt(
  running: JsonObject,
  { catalog }: LoadedChart,
): { readonly values: JsonObject; readonly blockers: readonly Blocker[] } {
  const { values, moves, dropped } = migrateValues(running, catalog)
  const blockers = [
    ...moves.map((move) => ({ title: t`Moved setting`, text: moveText(move), isOpen: false })),
    ...dropped.map((path) => ({
      title: t`Removed setting`,
      text: t`Removes ${formatPath(path)}, which chart ${catalog.minor} rejects.`,
      isOpen: true,
    })),
  ]
  return { values, blockers }
}
