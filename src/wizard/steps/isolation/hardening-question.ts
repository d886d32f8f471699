import {
  buildQuestionFromEntry,
  type ActionEnvironment,
  type Question,
  buildFormState,
  applyEditsToConfig,
} from '../../actions/question-input.ts'
import { changeAnswer } from '../../actions/change-answer.ts'
import type { QuestionEntry } from '../../form/step.ts'
import { defineFeatureSwitch } from '../../form/switch.ts'
import { kubeVirtSwitch, tenantPersistentVolumesSwitch } from '../workloads/features.ts'
import {
  internetAccessSwitch,
  isHardened,
  kubeletMetricsSwitch,
  buildHideNodeImagesEdits,
  listEnabledBypassFeatures,
  tokensInSecretsSwitch,
} from './hardening.ts'
import { limitRangeSwitch, networkIsolationSwitch, quotaSwitch } from './policies.ts'
import { podSecurityQuestion } from './step.ts'
import type { Config } from '../../../core/index.ts'

// The switch "Harden shared nodes". It answers all isolation questions strictly at once, and turns off the
// features that would let tenants bypass them.

/**
 * The questions in the order in which they are answered. While the quota is on, every answer renders the
 * chart to compute how large the quota must be. That is slow, so the quota comes late.
 */
const isolationQuestions = [
  // The empty answer means no Pod Security level.
  { question: podSecurityQuestion, hardenedAnswer: 'restricted', defaultAnswer: '' },
  { question: networkIsolationSwitch, hardenedAnswer: 'on', defaultAnswer: 'off' },
  { question: internetAccessSwitch, hardenedAnswer: 'off', defaultAnswer: 'on' },
  { question: kubeletMetricsSwitch, hardenedAnswer: 'off', defaultAnswer: 'on' },
  { question: tokensInSecretsSwitch, hardenedAnswer: 'on', defaultAnswer: 'off' },
  { question: quotaSwitch, hardenedAnswer: 'on', defaultAnswer: 'off' },
  { question: limitRangeSwitch, hardenedAnswer: 'on', defaultAnswer: 'off' },
] as const

export const hardeningQuestion: Question = {
  id: 'hardening',
  read: ({ config, view }) => (isHardened(config, view) ? 'on' : 'off'),
  applyAnswer: ({ config, view }, answer, environment) => {
    if (answer === 'off') return restoreDefaultAnswers(config, environment)
    const configWithoutBypasses = turnOffFeatures(config, listEnabledBypassFeatures(view), environment)
    const hardenedConfig = giveHardenedAnswers(configWithoutBypasses, environment)
    const hardenedState = buildFormState(hardenedConfig, environment)
    return applyEditsToConfig(hardenedState, buildHideNodeImagesEdits(hardenedState.view))
  },
}

function giveHardenedAnswers(oldConfig: Config, environment: ActionEnvironment): Config {
  let config = oldConfig
  for (const { question, hardenedAnswer } of isolationQuestions) {
    config = changeAnswer(config, buildQuestionFromEntry(question), hardenedAnswer, environment)
  }
  return config
}

/** Undoes the hardened answers from last to first, which also turns the slow quota off early. */
function restoreDefaultAnswers(oldConfig: Config, environment: ActionEnvironment): Config {
  let config = oldConfig
  for (const { question, defaultAnswer } of isolationQuestions.toReversed()) {
    config = changeAnswer(config, buildQuestionFromEntry(question), defaultAnswer, environment)
  }
  return config
}

/**
 * Turns features off through their switches, because that saves their settings so that they can be restored.
 */
function turnOffFeatures(
  oldConfig: Config,
  featurePaths: readonly string[],
  environment: ActionEnvironment,
): Config {
  let config = oldConfig
  for (const featurePath of featurePaths) {
    config = changeAnswer(config, buildQuestionFromEntry(getFeatureSwitch(featurePath)), 'off', environment)
  }
  return config
}

/** Returns the switch for a feature such as `sync.toHost.priorityClasses`. */
function getFeatureSwitch(featurePath: string): QuestionEntry {
  const enabledPath = `${featurePath}.enabled`
  const dedicatedSwitch = [tenantPersistentVolumesSwitch, kubeVirtSwitch].find(({ paths }) =>
    paths.includes(enabledPath),
  )
  if (dedicatedSwitch) return dedicatedSwitch
  // The form shows the switches of the other features in its table of synced kinds. We build a stand-in with
  // the same ID as the switch in that table, so that the real switch can later restore the saved settings.
  // The stand-in is never shown, so it needs no texts.
  return defineFeatureSwitch({
    questionId: `synced/${enabledPath}`,
    title: '',
    help: '',
    valuesWhenOn: { [enabledPath]: true },
    pathsRemovedWhenOff: [featurePath],
  })
}
