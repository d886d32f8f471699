import { type Store, type Topology, deriveTopology } from '../../../core/index.ts'
import { listEarlierAnswers, hasSavedValues } from '../../actions/aside.ts'
import { whenSettingIsTrue } from '../../form/conditions.ts'
import type { ConfigWithView } from '../../form/step.ts'
import { countToleratedFailures } from '../high-availability/failures.ts'
import { allPresets, type PresetId } from './presets.ts'
import type { Config } from '../../../core/config.ts'

// Decides which card is selected on the Start step. Each starting point (a ready-made configuration) makes a
// promise, such as "keeps running when a node fails". When the user's edits break that promise, the card
// "Your own values" is selected instead.

type PromiseCheck = (topology: Topology, input: ConfigWithView) => boolean

/** Values that cannot be rendered have errors of their own, so only their replicas and store count. */
const survivesNodeFailure: PromiseCheck = ({ controlPlaneReplicas, store }, input) => {
  if (store === 'sqlite' || controlPlaneReplicas <= 1) return false
  const toleratedFailures = countToleratedFailures(input)
  return toleratedFailures === null || toleratedFailures > 0
}

const survivesWithStore =
  (requiredStore: Store): PromiseCheck =>
  (topology, input) =>
    topology.store === requiredStore && survivesNodeFailure(topology, input)

const hasEtcdVolumes = whenSettingIsTrue(
  'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.enabled',
)

/** Checks whether the data is lost with a pod. `data` is the kind of the control plane's data volume. */
const losesData: PromiseCheck = ({ store, dataVolumeKind }, { config, view }) =>
  store === 'deployed-etcd'
    ? !hasEtcdVolumes(config, view)
    : !store.startsWith('external') && dataVolumeKind === 'emptyDir'

/**
 * Checks for the promise on each card. Starting points without a host cluster differ only in their machines,
 * so most of them need no check.
 */
const promiseChecks: Readonly<Partial<Record<PresetId, PromiseCheck>>> = {
  ha: (topology, input) => survivesNodeFailure(topology, input) && !losesData(topology, input),
  'try-out': (topology, input) => topology.controlPlaneReplicas === 1 && !losesData(topology, input),
  'throw-away': (topology, input) => topology.controlPlaneReplicas === 1 && losesData(topology, input),
  'ha-embedded': survivesWithStore('embedded-etcd'),
  large: survivesWithStore('embedded-etcd'),
  'own-nodes': (_, { config, view }) => whenSettingIsTrue('privateNodes.enabled')(config, view),
  'own-database': survivesWithStore('external-database'),
  'own-etcd': survivesWithStore('external-etcd'),
  'own-volume': ({ dataVolumeKind, controlPlaneReplicas }) =>
    dataVolumeKind === 'volume' && controlPlaneReplicas === 1,
  'standalone-ha': ({ store }) => store !== 'sqlite',
}

/**
 * The answer for "Your own values" is `own:ha` if they began as the starting point `ha`, and `own:` if they
 * came from a file.
 */
const ownValuesPrefix = 'own:'

/**
 * Returns the ID of the starting point while the values keep its promise, and otherwise the answer for the
 * user's own values.
 */
export function readStartAnswer(input: ConfigWithView): string {
  const { chart, start } = input.config
  const preset = allPresets.find(({ id }) => id === start.presetId)
  const isPromiseKept =
    preset && promiseChecks[preset.id]?.(deriveTopology(input.view.effective, chart), input) !== false
  return isPromiseKept ? preset.id : ownValuesPrefix + (preset?.id ?? '')
}

/** Returns the ID of the starting point that an answer is, or began as. */
export const getPresetIdOfAnswer = (answer: string): string | null =>
  answer.replace(ownValuesPrefix, '') || null

const findSavedOwnValuesAnswer = (config: Config): string | undefined =>
  listEarlierAnswers(config, 'preset').find(
    (saved) => saved.answer.startsWith(ownValuesPrefix) && hasSavedValues(saved),
  )?.answer

/**
 * Returns the selected answer, and the answer of the row "Your own values" (null if that row is not offered).
 */
export function readStartAnswers(input: ConfigWithView): {
  readonly chosen: string
  readonly own: string | null
} {
  const chosen = readStartAnswer(input)
  return {
    chosen,
    own: chosen.startsWith(ownValuesPrefix) ? chosen : (findSavedOwnValuesAnswer(input.config) ?? null),
  }
}
