import {
  apply,
  type Config,
  deploymentModeOf,
  type Edit,
  get,
  isObject,
  type JsonObject,
  type Patch,
  type Platform,
  platformIds,
  type Store,
} from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { changeScheme, movedToPlatform, schemeIn } from '../steps/access/load-balancer.ts'
import {
  follow,
  withDefaultPreset,
  withHostCluster,
  withPreset,
  withPresetOption,
  withTeamValues,
} from '../steps/start/follow.ts'
import { allPresets } from '../steps/start/presets.ts'
import { withStore } from '../steps/backing-store/with-store.ts'
import { presetInputOf, startingValues } from '../steps/start/write.ts'
import type { ChoiceAnswer, ChoiceEntry, ChoiceInput } from '../form/step.ts'
import { storeIn } from '../steps/backing-store/stores.ts'
import type { FormChoice } from './choice.ts'
import { choose, hasValuesAside } from './choose.ts'

/** Stands for values that match no answer of a question. */
const customAnswer = 'custom'

/** A question of a step. */
export const entryChoice = (entry: ChoiceEntry): FormChoice => ({
  id: entry.choice,
  read: (input) => entry.read(input) ?? customAnswer,
  write: (input, answer) => ({ edits: answer === customAnswer ? [] : entry.write(input, answer) }),
})

/** The answers to offer. One that stands for values of the user is offered while it applies, or has them set aside. */
export function answersOf(entry: ChoiceEntry, input: ChoiceInput): readonly ChoiceAnswer[] {
  const chosen = entryChoice(entry).read(input)
  const isInUse = (answer: string): boolean =>
    answer === chosen ||
    input.config.aside.some(
      (one) => one.choice === entry.choice && one.answer === answer && hasValuesAside(one),
    )
  const custom: ChoiceAnswer = { value: customAnswer, title: t`Custom`, isOwn: true }
  return [...entry.answers(input), custom].filter(({ value, isOwn }) => !isOwn || isInUse(value))
}

/** The patch that leads to a config, for changes in several stages. */
export const patchTo = ({ chart, cluster, overrides, text, start, aside }: Config): Patch => ({
  chart,
  cluster,
  overrides,
  text,
  start,
  aside,
})

const deploy = 'controlPlane.backingStore.etcd.deploy'.split('.')
const embedded = 'controlPlane.backingStore.etcd.embedded'.split('.')

/** Whether the installed release uses deployed etcd, based on its values or, if they are unknown, on those in the wizard. */
function runsDeployedEtcd({ cluster, release, overrides }: Config): boolean {
  const values = cluster.previous?.values ?? (release.isUpgrade ? overrides : {})
  return get(values, [...deploy, 'enabled']) === true && get(values, [...embedded, 'enabled']) !== true
}

/** The old etcd must keep running while its data is copied, with the settings on the page or else those of the installed release. */
function migration({ cluster, overrides }: Config): readonly Edit[] {
  const settings = get(overrides, deploy) ?? get(cluster.previous?.values ?? {}, deploy)
  // The copy needs a volume like that of the original.
  const claimEdits = ['size', 'storageClass'].flatMap((key): readonly Edit[] => {
    const claim = ['statefulSet', 'persistence', 'volumeClaim', key]
    const [path, value] = [['controlPlane', ...claim], get(settings ?? {}, claim)]
    return value === undefined || get(overrides, path) !== undefined ? [] : [{ op: 'set', path, value }]
  })
  return [
    { op: 'unset', path: ['controlPlane', 'backingStore', 'database'] },
    { op: 'unset', path: ['controlPlane', 'backingStore', 'etcd', 'external'] },
    ...(isObject(settings) ? [{ op: 'set', path: deploy, value: settings } as const] : []),
    ...claimEdits,
    { op: 'unset', path: [...deploy, 'enabled'] },
    { op: 'set', path: [...embedded, 'migrateFromDeployedEtcd'], value: true },
    { op: 'set', path: [...embedded, 'enabled'], value: true },
  ]
}

export const backingStoreChoice: FormChoice = {
  id: 'store',
  read: ({ view }) => storeIn(view.effective),
  write: ({ config }, store) => {
    if (store === 'embedded-etcd' && runsDeployedEtcd(config)) return { edits: migration(config) }
    const moved = apply(config, {
      overrides: withStore(config.overrides, store as Store, presetInputOf(config)),
    })
    return patchTo(apply(moved, follow(moved, {})))
  },
}

/** Public or internal. */
export const schemeChoice: FormChoice = {
  id: 'scheme',
  read: ({ config, view }) => schemeIn(view.effective, config.cluster.platform),
  write: ({ config, view }, scheme) => ({
    edits: changeScheme(view.effective, config.cluster.platform, scheme === 'internal' ? scheme : 'public'),
  }),
}

/** The preset that a platform suggests. */
export const usualPreset = (platform: Platform | null): string => (platform === 'kind' ? 'try-out' : 'ha')

/** The empty answer stands for an unknown platform. */
export const platformChoice: FormChoice = {
  id: 'platform',
  read: ({ config }) => config.cluster.platform ?? '',
  write: ({ config }, answer) => {
    const platform = platformIds.find((id) => id === answer) ?? null
    const placed = apply(config, withHostCluster(config, { platform }))
    const next = apply(placed, withDefaultPreset(placed, usualPreset(platform)))
    const move = (values: JsonObject): JsonObject =>
      movedToPlatform(values, config.cluster.platform, platform)
    const aside = next.aside.map((one) => ({ ...one, wanted: move(one.wanted) }))
    return patchTo({ ...next, overrides: move(next.overrides), aside })
  },
}

/** The nodes and the tool of a host cluster are not those of Standalone or Docker. */
function inModeOf(config: Config, presetId: string): Config {
  const { deploymentMode = null } = allPresets.find(({ id }) => id === presetId) ?? {}
  return deploymentMode === deploymentModeOf(config)
    ? config
    : apply(config, { cluster: { nodes: null, zones: null, tool: undefined } })
}

export const presetChoice: FormChoice = {
  id: 'preset',
  read: ({ config }) => config.start.presetId,
  write: ({ config }, presetId, charts) => {
    // The settings of the old store then also return with that store.
    const store = storeIn(startingValues({ presetId, presetOptions: [] }, config))
    const from = choose(inModeOf(config, presetId), backingStoreChoice, store, charts)
    return patchTo(apply(from, withPreset(from, presetId)))
  },
}

/** The answer for the values of a team, which is never read back: they become the user's own. */
export const teamAnswer = 'team'

/** The starting points, with one of a team among them. */
export const teamChoice = (point: { readonly title: string; readonly values: JsonObject }): FormChoice => ({
  ...presetChoice,
  write: (input, answer, charts) =>
    answer === teamAnswer ? withTeamValues(input.config, point) : presetChoice.write(input, answer, charts),
})

/** A restriction on Start, with the answers `on` and `off`. */
export const optionChoice = (option: string): FormChoice => ({
  id: `option.${option}`,
  read: ({ config }) => (config.start.presetOptions.includes(option) ? 'on' : 'off'),
  write: ({ config }, answer) => withPresetOption(config, option, answer === 'on'),
})
