import { diff, formatPath, groupBy, type Path, topologyOf } from '../../core/index.ts'
import { t, translate } from '../../i18n/index.ts'
import { steps } from '../steps/index.ts'
import { type FieldPlace, fieldPlacesOf } from '../steps/pages.ts'
import { allPresets } from '../steps/start/presets.ts'
import type { ChoiceInput } from '../form/step.ts'
import { summaryOf } from '../steps/summaries.ts'

/** What a store does to these steps has sentences of its own. */
const ofStore = ['high-availability', 'scheduling', 'persistence']

/** Settings that a sentence names; it counts the others. */
const named = 3

function volumeSentence({ config, view }: ChoiceInput): string {
  const { etcd, data } = topologyOf(view.effective, config.chart)
  const volumes = summaryOf('persistence', view, config)
  if (etcd) return t`etcd now has the volumes: ${volumes}.`
  return data === 'claim'
    ? t`The control plane now has the volumes: ${volumes}.`
    : t`The cluster now claims no volumes.`
}

function storeSentences(before: ChoiceInput, after: ChoiceInput, now: ChoiceInput): readonly string[] {
  const [was, is] = [before, after].map(({ config, view }) => topologyOf(view.effective, config.chart))
  if (!was || !is) return []
  const replicas =
    is.replicas === 1
      ? t`SQLite supports only one replica, so the others are gone.`
      : t`The control plane has ${is.replicas} replicas again.`
  const isMoved =
    was.etcd !== is.etcd || was.data !== is.data || (was.replicas !== is.replicas && is.data === 'claim')
  return [...(was.replicas === is.replicas ? [] : [replicas]), ...(isMoved ? [volumeSentence(now)] : [])]
}

const isShown = ({ entry, when }: FieldPlace, { config, view }: ChoiceInput): boolean =>
  [...when, entry?.when].every((holds) => holds?.(config, view) !== false)

/** The titles of the settings that differ, with the step that shows each; no step for those that only the file shows. */
function changedSettings(before: ChoiceInput, after: ChoiceInput, here: readonly string[]) {
  return diff(before.view.minimal, after.view.minimal).flatMap(({ path }: { readonly path: Path }) => {
    const places = fieldPlacesOf(path)
    if (places.some(({ step }) => here.includes(step))) return []
    const place = places.find((one) => isShown(one, after)) ?? places[0]
    return {
      step: place?.step ?? '',
      title: place?.entry ? translate(place.entry.title) : formatPath(path.slice(0, 3)),
    }
  })
}

function elsewhereSentence(changed: ReturnType<typeof changedSettings>): readonly string[] {
  const parts = [...groupBy(changed, ({ step }) => step)].map(([id, settings]) => {
    const titles = [...new Set(settings.map(({ title }) => title))]
    const list = [
      ...titles.slice(0, named),
      ...(titles.length > named ? [t`${titles.length - named} more`] : []),
    ].join(', ')
    const step = steps.find((one) => one.id === id)
    return step ? `${translate(step.title)} (${list})` : list
  })
  return parts.length > 0 ? [t`This also changes ${parts.join(', ')}.`] : []
}

function asideSentence({ config: before }: ChoiceInput, { config }: ChoiceInput): readonly string[] {
  const [left] = config.aside
  // An answer that cannot be chosen again is not remembered.
  if (!left || before.aside.some(({ choice, answer }) => choice === left.choice && answer === left.answer))
    return []
  const count = diff(config.overrides, left.wanted).filter(({ after }) => after !== undefined).length
  if (count === 0) return []
  return [
    count === 1
      ? t`1 of your settings is set aside, and returns if you switch back.`
      : t`${count} of your settings are set aside, and return if you switch back.`,
  ]
}

/** A starting point is expected to change every step, unless another control chose it, or it replaces values that no answer brings back. */
function startSentences(control: string, before: ChoiceInput, after: ChoiceInput): readonly string[] {
  const preset = allPresets.find(({ id }) => id === after.config.start.presetId)
  if (control !== 'preset' && preset)
    return [
      t`The starting point is now ${translate(preset.title)}.`,
      translate(preset.summary),
      ...asideSentence(before, after),
    ]
  if (before.config.start.presetId !== null) return asideSentence(before, after)
  const count = diff(before.view.minimal, after.view.minimal).filter((one) => one.before !== undefined).length
  if (count === 0) return []
  return [
    count === 1
      ? t`This replaces 1 of your settings. Undo brings it back.`
      : t`This replaces ${count} of your settings. Undo brings them back.`,
  ]
}

/** What an answer has changed on other steps, and what it has set aside; empty if there is nothing to say. Figures are those of `now`. */
export function sideEffects(
  control: string,
  step: string,
  before: ChoiceInput,
  after: ChoiceInput,
  now = after,
): string {
  const isStore = control === 'store'
  if (before.config.start.presetId !== after.config.start.presetId)
    return startSentences(control, before, after).join(' ')
  return [
    ...(isStore ? storeSentences(before, after, now) : []),
    ...elsewhereSentence(changedSettings(before, after, [step, ...(isStore ? ofStore : [])])),
    ...asideSentence(before, after),
  ].join(' ')
}
