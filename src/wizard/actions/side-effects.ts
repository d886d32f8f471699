import {
  formatChartTitle,
  findViewComponents,
  describeDataVolumes,
  diffValues,
  type Path,
  deriveTopology,
} from '../../core/index.ts'
import { t, translate } from '../../i18n/index.ts'
import { getReplicasPath } from '../form/components.ts'
import type { FormState } from '../form/step.ts'
import { formatQuantityWithSpace } from '../form/words.ts'
import { setUps } from '../set-ups/index.ts'
import { describeBackingStore } from '../steps/backing-store/choice.ts'
import { isClaimSetting } from '../steps/backing-store/with-store.ts'
import { zoneSwitch } from '../steps/high-availability/zones.ts'
import { steps } from '../steps/index.ts'
import { findFormLocations } from '../steps/field-index.ts'
import { differsFromStart } from '../steps/start/origin.ts'
import { allPresets } from '../steps/start/presets.ts'
import { withComponentPrefix } from '../summary/settings.ts'

// Writes the sentence that tells the user what else an answer has changed, such as "The control plane now has
// 3 replicas". `describeSideEffects` is the entry point.
//
// `before` and `after` are the states around the answer, and `current` is the state now, after any later
// edits. The question `failures` asks how many nodes may fail, and `store` asks for the backing store.

const readTopology = ({ config, view }: FormState) => deriveTopology(view.effective, config.chart)

/** Returns a text such as "3 volumes of 10 Gi", or null if the chart creates no volume for the data. */
function describeVolumes({ config, view }: FormState): string | null {
  const { location, count, size } = describeDataVolumes(findViewComponents(config.chart, view))
  if (location.kind !== 'claims') return null
  return count === 1
    ? t`a ${formatQuantityWithSpace(size)} volume`
    : t`${count} volumes of ${formatQuantityWithSpace(size)}`
}

/**
 * Describes changes to the backing store, which cannot be changed after installation, and to replicas and
 * volumes, which cost money. A change that the answered question already shows is left out.
 */
function describeStoreChanges(
  questionId: string,
  before: FormState,
  after: FormState,
  current: FormState,
): readonly string[] {
  const [oldTopology, newTopology] = [readTopology(before), readTopology(after)]
  const clauses: string[] = []
  if (questionId === 'failures' && oldTopology.store !== newTopology.store)
    clauses.push(t`the backing store is now “${describeBackingStore(current)}”`)

  const { controlPlaneReplicas: count, hasEtcdStatefulSet: hasEtcd } = readTopology(current)
  const replicas = count === 1 ? t`1 replica` : t`${count} replicas`
  const volumes = describeVolumes(current)
  const hasNewReplicas =
    questionId === 'store' && oldTopology.controlPlaneReplicas !== newTopology.controlPlaneReplicas
  const hasNewVolumes =
    oldTopology.hasEtcdStatefulSet !== newTopology.hasEtcdStatefulSet ||
    describeVolumes(before) !== describeVolumes(after)
  if (hasNewReplicas && hasNewVolumes && volumes !== null && !hasEtcd)
    return [t`the control plane now has ${replicas} and ${volumes}`]

  if (hasNewReplicas) clauses.push(t`the control plane now has ${replicas}`)
  if (!hasNewVolumes) return clauses
  if (volumes === null) return [...clauses, t`no volume is created any more`]
  return [...clauses, hasEtcd ? t`etcd now has ${volumes}` : t`the control plane now has ${volumes}`]
}

const getStepTitle = (id: string | undefined): string =>
  translate(steps.find((step) => step.id === id)?.title ?? '')

/** Null means that the values match no answer, which does not count as off. */
const isOff = (answer: string | null): boolean => answer === 'off' || answer === 'none' || answer === ''

/** Names the features that the answer has turned off, such as etcd backups after a switch to SQLite. */
function describeDroppedFeatures(questionId: string, before: FormState, after: FormState): readonly string[] {
  // Only features that require something can be turned off by the answer to another question.
  const features = [
    zoneSwitch,
    ...setUps.flatMap(({ question, precondition }) => (question && precondition ? question : [])),
  ]
  const titles = features
    .filter(
      ({ questionId: choice, read }) =>
        choice !== questionId && read(before) !== read(after) && isOff(read(after)),
    )
    .map(({ title }) => `“${translate(title)}”`)
  return titles.length > 0 ? [t`this answer turned off ${titles.join(', ')}`] : []
}

const maxNamedFields = 3

/**
 * Checks whether `describeStoreChanges` covers a setting, or the setting only moves with the data to another
 * volume.
 */
const isDescribedWithStore = (questionId: string, path: Path): boolean =>
  isClaimSetting(path) || (questionId === 'store' && path.join('.') === getReplicasPath('controlPlane'))

/** Names the fields on other steps whose user-entered values the answer has changed. */
function describeChangedEntries(
  questionId: string,
  step: string,
  { config }: FormState,
  after: FormState,
): readonly string[] {
  const titles = diffValues(config.overrides, after.config.overrides).flatMap(({ path, before }) => {
    const places = findFormLocations(path)
    const isTyped =
      before !== undefined && !isDescribedWithStore(questionId, path) && differsFromStart(config, path)
    const { entry } = places[0] ?? {}
    // An entry with a `path` is a field; the others are questions.
    const isFieldOnOtherStep =
      entry && places.every((place) => place.stepId !== step && place.entry && 'path' in place.entry)
    return isTyped && isFieldOnOtherStep
      ? `“${withComponentPrefix(translate(entry.title), path)}” (${getStepTitle(places[0]?.stepId)})`
      : []
  })
  const uniqueTitles = [...new Set(titles)]
  const list = uniqueTitles.slice(0, maxNamedFields).join(', ')
  if (uniqueTitles.length > maxNamedFields) return [t`your entries changed in ${list} and other settings`]
  return list === '' ? [] : [t`your entry changed in ${list}`]
}

/**
 * Joins clauses such as "etcd now has 3 volumes of 10 Gi" to one sentence. The name etcd stays in lower case.
 */
function joinClauses(clauses: readonly string[]): string {
  const last = clauses.at(-1)
  if (last === undefined) return ''
  const text = clauses.length === 1 ? last : t`${clauses.slice(0, -1).join(', ')}, and ${last}`
  return `${text.startsWith('etcd') ? text : text.charAt(0).toUpperCase() + text.slice(1)}.`
}

/**
 * Describes in one sentence what else an answer has changed; empty if there is nothing to say.
 * @param questionId the ID of the answered question, which is on the wizard step `step`
 * @param current the current state, so that the figures stay correct if the user edits them after the answer
 */
export function describeSideEffects(
  questionId: string,
  step: string,
  before: FormState,
  after: FormState,
  current = after,
): string {
  const clauses: string[] = []
  const { presetId } = after.config.start
  const newPreset = allPresets.find(({ id }) => id === presetId && id !== before.config.start.presetId)
  if (newPreset && questionId !== 'preset')
    clauses.push(t`the starting point is now “${translate(newPreset.title)}”`)
  if (questionId === 'distro' && before.config.chart !== after.config.chart)
    clauses.push(t`the version is now vCluster ${formatChartTitle(current.config.chart)}`)
  if (questionId === 'store' || questionId === 'failures')
    clauses.push(...describeStoreChanges(questionId, before, after, current))
  clauses.push(
    ...describeDroppedFeatures(questionId, before, after),
    ...describeChangedEntries(questionId, step, before, after),
  )
  return joinClauses(clauses)
}
