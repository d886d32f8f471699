import type { Config } from '../../../core/index.ts'
import { entryChoice, type Question, inputOf, withEdits } from '../../actions/choice.ts'
import { choose } from '../../actions/choose.ts'
import type { QuestionEntry } from '../../form/step.ts'
import { featureSwitch } from '../../form/switch.ts'
import { kubeVirtSwitch, volumeSwitch } from '../workloads/features.ts'
import {
  internetSwitch,
  isHardened,
  kubeletSwitch,
  nodeImageEdits,
  openBypasses,
  tokenSwitch,
} from './hardening.ts'
import { limitsSwitch, networkSwitch, quotaSwitch } from './policies.ts'
import { securityQuestion } from './step.ts'

/** Each question with its hardened and its default answer. The quota comes late: once it is on, each answer renders the chart to size it. */
const limits = [
  [securityQuestion, 'restricted', ''],
  [networkSwitch, 'on', 'off'],
  [internetSwitch, 'off', 'on'],
  [kubeletSwitch, 'off', 'on'],
  [tokenSwitch, 'on', 'off'],
  [quotaSwitch, 'on', 'off'],
  [limitsSwitch, 'on', 'off'],
] as const

/**
 * The switch for a section of the values. Turning a section off through its switch saves its settings, so that they can be restored.
 * Without a dedicated switch, the ID of the one in the table of synced kinds is used.
 */
function switchOf(section: string): QuestionEntry {
  const path = `${section}.enabled`
  return (
    [volumeSwitch, kubeVirtSwitch].find(({ paths }) => paths.includes(path)) ??
    featureSwitch({ choice: `synced/${path}`, title: '', help: '', on: { [path]: true }, options: [section] })
  )
}

/** "Harden shared nodes": turns on all of `limits`, and turns off the features that would bypass them. */
export const hardeningChoice: Question = {
  id: 'hardening',
  read: ({ config, view }) => (isHardened(config, view) ? 'on' : 'off'),
  write: ({ config, view }, answer, charts) => {
    const give = (at: Config, entry: QuestionEntry, value: string) =>
      choose(at, entryChoice(entry), value, charts)
    if (answer === 'off') return limits.reduceRight((at, [entry, , usual]) => give(at, entry, usual), config)
    const closed = openBypasses(view).reduce((at, section) => give(at, switchOf(section), 'off'), config)
    const limited = inputOf(
      limits.reduce((at, [entry, strict]) => give(at, entry, strict), closed),
      charts,
    )
    return withEdits(limited, nodeImageEdits(limited.view))
  },
}
