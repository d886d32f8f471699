import type { Store, Topology, Config } from '../../../core/index.ts'
import { listSavedAnswers, hasSavedValues } from '../../actions/saved-answers.ts'
import { whenSettingIsTrue } from '../../form/conditions.ts'
import type { ConfigWithView } from '../../form/step.ts'
import { computeActualTolerance } from '../high-availability/failures.ts'
import { allPresets, type PresetId } from './presets.ts'

// Decides which preset's card is selected on the form's Start step. Each preset (a ready-made configuration)
// gives a guarantee, such as "keeps running when a node fails". When the user's edits break that guarantee,
// the card "Your own values" is selected instead.

type GuaranteeCheck = (topology: Topology, state: ConfigWithView) => boolean

const survivesNodeFailure: GuaranteeCheck = ({ controlPlaneReplicas, store }, state) => {
  if (store === 'sqlite' || controlPlaneReplicas <= 1) return false
  const toleratedFailures = computeActualTolerance(state)
  // The count is null if the chart cannot be rendered. That is reported elsewhere, and breaks no guarantee.
  return toleratedFailures === null || toleratedFailures > 0
}

const survivesWithStore =
  (requiredStore: Store): GuaranteeCheck =>
  (topology, state) =>
    topology.store === requiredStore && survivesNodeFailure(topology, state)

const hasEtcdVolumes = whenSettingIsTrue(
  'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.enabled',
)

/** Checks whether the data of the virtual cluster is lost when a pod is deleted. */
function losesData({ store, dataVolumeKind }: Topology, { config, view }: ConfigWithView): boolean {
  if (store === 'deployed-etcd') return !hasEtcdVolumes(config, view)
  const isExternalStore = store.startsWith('external')
  return !isExternalStore && dataVolumeKind === 'emptyDir'
}

/** The guarantee of each preset. A preset that is not listed gives no guarantee that an edit could break. */
const guaranteeChecksByPresetId: Readonly<Partial<Record<PresetId, GuaranteeCheck>>> = {
  ha: (topology, state) => survivesNodeFailure(topology, state) && !losesData(topology, state),
  'try-out': (topology, state) => topology.controlPlaneReplicas === 1 && !losesData(topology, state),
  'throw-away': (topology, state) => topology.controlPlaneReplicas === 1 && losesData(topology, state),
  'ha-embedded': survivesWithStore('embedded-etcd'),
  large: survivesWithStore('embedded-etcd'),
  'own-nodes': (_, { config, view }) => whenSettingIsTrue('privateNodes.enabled')(config, view),
  'own-database': survivesWithStore('external-database'),
  'own-etcd': survivesWithStore('external-etcd'),
  'own-volume': ({ dataVolumeKind, controlPlaneReplicas }) =>
    dataVolumeKind === 'volume' && controlPlaneReplicas === 1,
  'standalone-ha': ({ store }) => store !== 'sqlite',
}

function isGuaranteeKept(presetId: PresetId, state: ConfigWithView): boolean {
  const checkGuarantee = guaranteeChecksByPresetId[presetId]
  if (!checkGuarantee) return true
  const topology = state.view.topology
  return checkGuarantee(topology, state)
}

// The cards are the answers to the question `preset`. The answer of a preset's card is the ID of the preset,
// such as `ha`. The answer of the card "Your own values" also says where the values came from.

const ownValuesPrefix = 'own:'

/** Returns `own:ha` for values that began as the preset `ha`, and `own:` for values from a file. */
function formatOwnValuesAnswer(originalPresetId: PresetId | null): string {
  return ownValuesPrefix + (originalPresetId ?? '')
}

function isOwnValuesAnswer(answer: string): boolean {
  return answer.startsWith(ownValuesPrefix)
}

/** Returns `ha` for both `ha` and `own:ha`, and null for `own:`. */
export function getPresetIdOfAnswer(answer: string): string | null {
  const presetId = answer.replace(ownValuesPrefix, '')
  return presetId === '' ? null : presetId
}

/**
 * Returns the preset's ID while the values keep its guarantee, and otherwise the answer for "Your own
 * values".
 */
export function readSelectedPresetAnswer(state: ConfigWithView): string {
  const preset = allPresets.find(({ id }) => id === state.config.start.presetId)
  if (!preset) return formatOwnValuesAnswer(null)
  return isGuaranteeKept(preset.id, state) ? preset.id : formatOwnValuesAnswer(preset.id)
}

export interface PresetCardAnswers {
  readonly selectedAnswer: string
  /** The answer of the card "Your own values", or null if that card is not offered. */
  readonly ownValuesAnswer: string | null
}

export function readSelectedAndOwnValuesAnswers(state: ConfigWithView): PresetCardAnswers {
  const selectedAnswer = readSelectedPresetAnswer(state)
  const ownValuesAnswer = isOwnValuesAnswer(selectedAnswer)
    ? selectedAnswer
    : findRestorableOwnValuesAnswer(state.config)
  return { selectedAnswer, ownValuesAnswer }
}

/**
 * Finds an earlier answer "Your own values" to which the user can return. When the user picks another card,
 * the config saves the old answer, together with any values that the user had edited.
 */
function findRestorableOwnValuesAnswer(config: Config): string | null {
  const restorableAnswer = listSavedAnswers(config, 'preset').find(
    (savedAnswer) => isOwnValuesAnswer(savedAnswer.answer) && hasSavedValues(savedAnswer),
  )
  return restorableAnswer?.answer ?? null
}
