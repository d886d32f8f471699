import {
  type Changes,
  type ChangeEffect,
  noteOf,
  type ChangedValueRow,
  rowsOf,
} from '../../../core/cluster/changes/index.ts'
import { installationOf, nodeOutage, outlives } from '../../../core/cluster/failures/index.ts'
import {
  type Config,
  equals,
  type JsonObject,
  type Path,
  readValues,
  topologyOf,
  type View,
  deploymentModeOf,
} from '../../../core/index.ts'
import { translate } from '../../../i18n/index.ts'
import type { Tone } from '../../../ui/Panel.tsx'
import { accessMethodIn } from '../../../wizard/steps/access/methods.ts'
import { platforms } from '../../../wizard/form/conditions.ts'
import { replicasOf } from '../../../wizard/form/components.ts'
import { stores } from '../../../wizard/steps/backing-store/stores.ts'
import { summaryOf } from '../../../wizard/steps/summaries.ts'
import { quantityText } from '../../../wizard/form/words.ts'
import type { ReceivedLink } from '../../base/routing/received-link.ts'
import { viewAt, type WizardState } from '../../base/state/store.ts'
import { messages } from './messages.ts'

/** What the link is compared with: the running cluster, the user's own draft, the starting point, or the chart defaults. */
export type LinkBaseline = 'running' | 'yours' | 'start' | 'defaults'

/** A changed setting. */
export interface ChangedSetting {
  /** Null for the chart version. */
  readonly path: Path | null
  /** Short values without secrets. */
  readonly before: string
  readonly after: string
  /** What happens to the running cluster; empty if none is known. */
  readonly effect: string
}

export interface Comparison {
  readonly against: LinkBaseline
  /** An address left out values, so there may be more differences. */
  readonly isUnknown?: boolean
  /** The worst first. */
  readonly differences: readonly ChangedSetting[]
  /** The worst consequence of all changes; null if there is nothing to say. */
  readonly worst: { readonly tone: Tone; readonly text: string } | null
}

const backingStore: Path = ['controlPlane', 'backingStore']
const switches = new Set(stores.map(({ enabled }) => enabled))

/** Whether the setting selects a backing store. */
const isSwitch = ({ path }: Pick<ChangedValueRow, 'path'>): boolean =>
  path !== null && switches.has(path.join('.'))
const isStore = ({ path }: Pick<ChangedValueRow, 'path'>): boolean =>
  equals([...(path ?? [])], [...backingStore])

/** Formats values like the form fields: `10 Gi`, `on`. */
function wordsOf(value: string): string {
  if (value === 'true') return messages.on()
  if (value === 'false') return messages.off()
  return /^\d+[KMGT]i$/.test(value) ? quantityText(value) : value
}

type Sides = Pick<Changes, 'from' | 'to'>

/** What a setting does to the running cluster, in a few words if it is only a restart. */
const effectOf = ({ group, explanation }: ChangedValueRow, effects: readonly ChangeEffect[]): string =>
  explanation || (messages.effects[group]?.() ?? noteOf(group, effects))

/** The changed settings. Several switches for the backing store are one change. */
function differencesIn(
  { from, to }: Sides,
  effects: readonly ChangeEffect[],
  { config, view }: WizardState,
  isRunning: boolean,
): readonly ChangedSetting[] {
  const rows = rowsOf(from, to, effects)
  const shown = (row: ChangedValueRow): ChangedSetting => ({
    path: row.path,
    before: wordsOf(row.before),
    after: wordsOf(row.after),
    effect: isRunning ? effectOf(row, effects) : '',
  })
  const plain = rows.filter((row) => !isSwitch(row))
  if (!rows.some(isSwitch) || plain.some(isStore)) return plain.map(shown)
  const [before = '', after = ''] = [from, to].map(({ effective, manifests }) =>
    summaryOf('backing-store', { ...view, effective, manifests }, config),
  )
  const [worst] = rows.filter(isSwitch)
  return worst ? [{ ...shown(worst), path: backingStore, before, after }, ...plain.map(shown)] : []
}

/** The outage after the failure of one node, if the API survived it before the change. */
function newOutage({ from, to }: Sides, { config }: WizardState): Comparison['worst'] {
  const [before, after] = [from, to].map((side) =>
    installationOf({ ...config, chart: side.catalog.minor }, side),
  )
  if (!before || !after || deploymentModeOf(config) || outlives('node', before) === 'no') return null
  const outage = nodeOutage(after)
  if (!outage) return null
  return {
    tone: 'warning',
    text: outage.isLost ? messages.losesData() : messages.stopsApi(outage.lasts),
  }
}

const isReplicas = ({ path }: ChangedSetting): boolean => path?.at(-1) === 'replicas'

/** The values to compare with if nothing runs. */
function valuesBefore({ yours }: ReceivedLink, { start }: Config): readonly [LinkBaseline, JsonObject] {
  if (yours) return ['yours', yours.overrides]
  const read = readValues(start.text)
  return start.presetId !== null && read.ok ? ['start', read.values] : ['defaults', {}]
}

/** Compares with the running cluster. */
function withRunning(changes: Changes, state: WizardState): Comparison {
  const { effects } = changes
  const differences = differencesIn(changes, effects, state, true)
  const [first] = rowsOf(changes.from, changes.to, effects)
  const isHarmful = first?.group === 'take-back' || first?.group === 'refused'
  const outage = isHarmful ? null : newOutage(changes, state)
  const { title } = changes.headline()
  if (changes.isUnknown && !isHarmful)
    // The notice of the address says why. The effects of single settings would be promises.
    return {
      against: 'running',
      differences: differencesIn(changes, effects, state, false),
      worst: null,
      isUnknown: true,
    }
  return {
    against: 'running',
    differences: outage ? withFirst(differences, isReplicas) : differences,
    worst:
      outage ??
      (first
        ? {
            tone: isHarmful ? 'error' : 'plain',
            text: first.explanation && isHarmful ? first.explanation : title,
          }
        : null),
  }
}

const withFirst = <Item>(items: readonly Item[], isFirst: (item: Item) => boolean): readonly Item[] => [
  ...items.filter(isFirst),
  ...items.filter((item) => !isFirst(item)),
]

/**
 * What a received configuration changes: on the running cluster if it has one, otherwise in the user's own draft, otherwise in the starting
 * point. Null while the chart of the running cluster is loading.
 */
export function compareReceived(link: ReceivedLink, state: WizardState): Comparison | null {
  const { config, view, catalog, ready } = state
  if (!ready) return null
  if (config.cluster.previous) return view.changes ? withRunning(view.changes, state) : null
  const [against, overrides] = valuesBefore(link, config)
  const stateOfConfig = ({ effective, manifests }: View, values: JsonObject): Changes['from'] => ({
    catalog,
    overrides: values,
    effective,
    topology: topologyOf(effective, config.chart),
    manifests,
    rejections: [],
  })
  const sides = {
    from: stateOfConfig(viewAt({ ...config, overrides }), overrides),
    to: stateOfConfig(view, config.overrides),
  }
  const isMoved = link.yours !== null && link.yours.chart !== config.chart
  const version = { path: null, before: link.yours?.chart ?? '', after: config.chart, effect: '' }
  const differences = [...(isMoved ? [version] : []), ...differencesIn(sides, [], state, false)]
  const worst = newOutage(sides, state)
  const isUnknown = link.isIncomplete
  return { against, worst, isUnknown, differences: worst ? withFirst(differences, isReplicas) : differences }
}

/** What a configuration is, from its values and not from the preset that it began with: `Highly available on GKE, load balancer`. */
export function describeShared({ config, view, ready }: WizardState): string {
  if (!ready) return ''
  if (deploymentModeOf(config)) return summaryOf('start', view, config)
  const installation = installationOf(config, view)
  const starts = view.findings.every(({ severity, isOpen }) => severity !== 'error' || isOpen)
  const survives = starts && installation && outlives('node', installation) !== 'no'
  const kind = survives
    ? messages.highlyAvailable()
    : messages.replicas(replicasOf(view.effective, 'controlPlane'))
  const platform = platforms.find(({ id }) => id !== 'other' && id === config.cluster.platform)
  const method = accessMethodIn(view.effective)
  return [
    platform ? messages.onPlatform(kind, translate(platform.title)) : kind,
    ...(method ? [(messages.accessMethods[method.id] ?? method.title)()] : []),
  ].join(', ')
}
