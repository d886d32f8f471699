import {
  buildQuestionFromEntry,
  type Question,
  buildFormState,
  applyEditsToConfig,
} from '../../actions/question-input.ts'
import { changeAnswer } from '../../actions/choose.ts'
import type { QuestionEntry } from '../../form/step.ts'
import { defineFeatureSwitch } from '../../form/switch.ts'
import { kubeVirtSwitch, volumeSwitch } from '../workloads/features.ts'
import {
  internetSwitch,
  isHardened,
  kubeletSwitch,
  buildHideNodeImagesEdits,
  listEnabledBypasses,
  tokenSwitch,
} from './hardening.ts'
import { limitsSwitch, networkSwitch, quotaSwitch } from './policies.ts'
import { securityQuestion } from './step.ts'
import type { Config } from '../../../core/config.ts'

// The switch "Harden shared nodes". It answers all isolation questions strictly at once, and turns off the
// features that would let tenants bypass them.

/**
 * The quota comes late in this list, because once it is on, each further answer renders the chart to size it.
 */
const isolationQuestions = [
  // The empty answer means no Pod Security level.
  { entry: securityQuestion, hardenedAnswer: 'restricted', defaultAnswer: '' },
  { entry: networkSwitch, hardenedAnswer: 'on', defaultAnswer: 'off' },
  { entry: internetSwitch, hardenedAnswer: 'off', defaultAnswer: 'on' },
  { entry: kubeletSwitch, hardenedAnswer: 'off', defaultAnswer: 'on' },
  { entry: tokenSwitch, hardenedAnswer: 'on', defaultAnswer: 'off' },
  { entry: quotaSwitch, hardenedAnswer: 'on', defaultAnswer: 'off' },
  { entry: limitsSwitch, hardenedAnswer: 'on', defaultAnswer: 'off' },
] as const

/**
 * Returns the switch for a section of the values. Turning a section off through its switch saves its
 * settings, so that they can be restored. Without a dedicated switch, the ID of the one in the table of
 * synced kinds is used.
 */
function findSectionSwitch(section: string): QuestionEntry {
  const path = `${section}.enabled`
  return (
    [volumeSwitch, kubeVirtSwitch].find(({ paths }) => paths.includes(path)) ??
    defineFeatureSwitch({
      questionId: `synced/${path}`,
      title: '',
      help: '',
      valuesWhenOn: { [path]: true },
      pathsRemovedWhenOff: [section],
    })
  )
}

export const hardeningQuestion: Question = {
  id: 'hardening',
  read: ({ config, view }) => (isHardened(config, view) ? 'on' : 'off'),
  applyAnswer: ({ config, view }, answer, charts) => {
    const giveAnswer = (baseConfig: Config, entry: QuestionEntry, value: string) =>
      changeAnswer(baseConfig, buildQuestionFromEntry(entry), value, charts)

    let newConfig = config
    if (answer === 'off') {
      for (const { entry, defaultAnswer } of isolationQuestions.toReversed())
        newConfig = giveAnswer(newConfig, entry, defaultAnswer)
      return newConfig
    }

    for (const section of listEnabledBypasses(view))
      newConfig = giveAnswer(newConfig, findSectionSwitch(section), 'off')
    for (const { entry, hardenedAnswer } of isolationQuestions)
      newConfig = giveAnswer(newConfig, entry, hardenedAnswer)
    const hardenedInput = buildFormState(newConfig, charts)
    return applyEditsToConfig(hardenedInput, buildHideNodeImagesEdits(hardenedInput.view))
  },
}
