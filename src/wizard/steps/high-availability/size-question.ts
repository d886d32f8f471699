import type { FormState, QuestionEntry } from '../../form/step.ts'
import { type JsonObject, formatPodCount, isSameJson, type Edit } from '../../../core/index.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import {
  type SizedSetting,
  listSettingsToChange,
  listSizedSettings,
  readSize,
  sizes,
  smallestSize,
} from './memory-sizes.ts'
import { applyEditsToConfig } from '../../actions/question-input.ts'
import { countComponentReplicas, podComponentPaths } from '../../form/pod-components.ts'
import { describeEstimate, describeOwnRequest } from './size-texts.ts'
import { getDottedValue } from '../../form/conditions.ts'
import { listSavedAnswers } from '../../actions/saved-answers.ts'
import { syncsWorkloadsToHost } from '../../form/field.ts'
import { t } from '../../../i18n/index.ts'

const questionId = 'pods'
const ownValuesAnswer = 'own'

const toEdit = ({ path, quantity }: SizedSetting): Edit => ({ op: 'set', path, value: quantity })

export const sizeQuestion: QuestionEntry = {
  questionId,
  // Findings and links about an amount belong to its field in "CPU and memory".
  paths: [],
  dependsOnPaths: [podComponentPaths.controlPlane, 'controlPlane.backingStore'],
  title: 'How many workload pods?',
  help: '',
  foldedHelp: () => ({ title: t`How the memory is estimated`, text: describeEstimate() }),
  when: syncsWorkloadsToHost,
  summary: {
    title: 'Memory',
    isAlwaysListed: true,
    formatAnswer: (state) => {
      const size = readSize(state)
      return size === null ? describeOwnRequest(state) : t`Estimated for up to ${formatPodCount(size)} pods`
    },
  },
  answers: (state) => {
    const hasOwnValues =
      readSize(state) === null ||
      listSavedAnswers(state.config, questionId).some(({ answer }) => answer === ownValuesAnswer)
    return [
      ...sizes.map((size) => ({ value: String(size), title: formatPodCount(size) })),
      ...(hasOwnValues ? [{ value: ownValuesAnswer, title: t`Custom` }] : []),
    ]
  },
  read: (state) => String(readSize(state) ?? ownValuesAnswer),
  applyAnswer: (state, answer) =>
    answer === ownValuesAnswer
      ? buildResetEdits(state)
      : listSettingsToChange(state, Number(answer)).map(toEdit),
}

/**
 * The user's saved amounts are restored on top of these edits. Their result does not depend on the size, so
 * the amounts also return after the size has followed another store.
 */
function buildResetEdits(state: FormState): readonly Edit[] {
  const hasSeveralMembers = countComponentReplicas(state.view.effectiveValues, 'etcd') > 1
  return listSizedSettings(state, smallestSize).map((setting) =>
    setting.component === 'etcd' && hasSeveralMembers ? toEdit(setting) : { op: 'unset', path: setting.path },
  )
}

/** Keeps the size when the store changes, or the chart, whose default limit was 2Gi before 0.30. */
export const sizeSetUp: SetUp = {
  updateAfterChange: (before, after) => {
    const { overrides } = after.config
    const hasNewStore = !isSameJson(readStore(before), readStore(after))
    if (!hasNewStore && before.config.chart === after.config.chart) return overrides
    const size = readSize(before)
    if (size === null || readSize(after) === size) return overrides
    // A starting point brings its own memory along with its store.
    const requestPath = `${podComponentPaths.controlPlane}.resources.requests.memory`
    const hasNewRequest =
      getDottedValue(before.config.overrides, requestPath) !== getDottedValue(overrides, requestPath)
    if (hasNewRequest || (hasNewStore && size === smallestSize)) return overrides
    return applyEditsToConfig(after, listSettingsToChange(after, size).map(toEdit)).overrides
  },
}

function readStore({ view }: FormState): JsonObject {
  const { store, hasEtcdStatefulSet } = view.topology
  return { store, hasEtcdStatefulSet }
}
