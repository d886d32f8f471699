import { diff, topologyOf } from '../../core/index.ts'
import { t, translate } from '../../i18n/index.ts'
import type { ChoiceInput } from '../form/step.ts'
import { setUps } from '../set-ups/index.ts'
import { stores } from '../steps/backing-store/stores.ts'
import { isClaimSetting } from '../steps/backing-store/with-store.ts'
import { zoneSwitch } from '../steps/high-availability/zones.ts'
import { steps } from '../steps/index.ts'
import { fieldPlacesOf } from '../steps/pages.ts'
import { differsFromStart } from '../steps/start/origin.ts'
import { allPresets } from '../steps/start/presets.ts'
import { summaryOf } from '../steps/summaries.ts'
import { withComponent } from '../summary/settings.ts'

function volumeSentence({ config, view }: ChoiceInput): string {
  const { etcd, data } = topologyOf(view.effective, config.chart)
  const volumes = summaryOf('persistence', view, config)
  if (etcd) return t`Volumes of etcd: now ${volumes}.`
  return data === 'claim'
    ? t`Volumes of the control plane: now ${volumes}.`
    : t`The cluster now claims no volumes.`
}

/**
 * Reports changes to the backing store, which cannot be changed after installation, and to replicas and volumes, which cost money. A change
 * that the clicked `control` already shows is left out.
 */
function storeSentences(
  control: string,
  before: ChoiceInput,
  after: ChoiceInput,
  now: ChoiceInput,
): readonly string[] {
  const [was, is] = [before, after].map(({ config, view }) => topologyOf(view.effective, config.chart))
  if (!was || !is) return []
  const { title = '' } = stores.find(({ id }) => id === is.store) ?? {}
  const replicas =
    is.replicas === 1
      ? t`SQLite supports only one replica, so the others are gone.`
      : t`The control plane now has ${is.replicas} replicas.`
  const [volumes, earlier] = [after, before].map(({ config, view }) => summaryOf('persistence', view, config))
  return [
    ...(control === 'failures' && was.store !== is.store ? [t`Backing store: now ${translate(title)}.`] : []),
    ...(control === 'store' && was.replicas !== is.replicas ? [replicas] : []),
    ...(was.etcd !== is.etcd || was.data !== is.data || volumes !== earlier ? [volumeSentence(now)] : []),
  ]
}

const stepTitle = (id: string | undefined): string =>
  translate(steps.find((step) => step.id === id)?.title ?? '')

/** Names the features that the answer has turned off because they no longer fit, such as etcd backups after a switch to SQLite. */
function droppedSentence(control: string, before: ChoiceInput, after: ChoiceInput): readonly string[] {
  const titles = [
    zoneSwitch,
    ...setUps.flatMap(({ question, requires }) => (question && requires ? question : [])),
  ]
    .filter(
      ({ choice, read }) =>
        choice !== control && read(before) !== read(after) && /^(?:off|none|)$/.test(read(after) ?? 'custom'),
    )
    .map(({ title }) => `“${translate(title)}”`)
  return titles.length > 0 ? [t`This turns off ${titles.join(', ')}.`] : []
}

const named = 3

/** Names the fields on other steps whose user-entered values the answer has changed. */
function typedSentence(step: string, { config }: ChoiceInput, after: ChoiceInput): readonly string[] {
  const titles = diff(config.overrides, after.config.overrides).flatMap(({ path, before }) => {
    const places = fieldPlacesOf(path)
    const isTyped = before !== undefined && !isClaimSetting(path) && differsFromStart(config, path)
    const { entry } = places[0] ?? {}
    const isField = entry && places.every((one) => one.step !== step && one.entry && 'path' in one.entry)
    return isTyped && isField
      ? `“${withComponent(translate(entry.title), path)}” (${stepTitle(places[0]?.step)})`
      : []
  })
  const all = [...new Set(titles)]
  const list = all.slice(0, named).join(', ')
  if (all.length > named) return [t`This also changes your entry in ${list} and other settings.`]
  return list === '' ? [] : [t`This also changes your entry in ${list}.`]
}

/**
 * Describes the side effects of an answer on other steps; empty if there are none.
 * @param control the ID of the answered question, which is on `step`
 * @param now the current state, so that the volume figures stay correct if the user edits them after the answer
 */
export function sideEffects(
  control: string,
  step: string,
  before: ChoiceInput,
  after: ChoiceInput,
  now = after,
): string {
  const { presetId } = after.config.start
  const preset = allPresets.find(({ id }) => id === presetId && id !== before.config.start.presetId)
  const isNews = preset && control !== 'preset'
  return [
    ...(isNews ? [t`The starting point is now ${translate(preset.title)}.`, translate(preset.summary)] : []),
    ...(control === 'store' || control === 'failures' ? storeSentences(control, before, after, now) : []),
    ...droppedSentence(control, before, after),
    ...typedSentence(step, before, after),
  ].join(' ')
}
