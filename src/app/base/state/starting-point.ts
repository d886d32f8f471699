import {
  type Cluster,
  type DeploymentMode,
  deploymentModeOf,
  type JsonObject,
  type Platform,
} from '../../../core/index.ts'
import { translate } from '../../../i18n/index.ts'
import { platforms } from '../../../wizard/form/conditions.ts'
import { allPresets, presetOptions } from '../../../wizard/steps/start/presets.ts'
import { reportLoadFailure } from '../loading/load-failure.ts'
import { type Notice, notify } from './notices.ts'
import { afterFirstPaint } from '../loading/first-paint.tsx'
import { applyPatch, targetConfig, current, useWizard } from './store.ts'
import { startMessages as messages } from '../messages.ts'
import { setResumed } from './resumed.ts'
import { newConfig } from './support.ts'

/** Applying a choice needs the YAML writer, which is loaded after the first paint. */
async function load() {
  const [presets, choices, making] = await Promise.all([
    import('../../../wizard/steps/start/follow.ts'),
    import('../../../wizard/actions/choices.ts'),
    import('./make-choice.ts'),
  ])
  return { ...presets, ...choices, ...making }
}

type Choosing = Awaited<ReturnType<typeof load>>

let choosing: Choosing | null = null
const loading = async (): Promise<Choosing> => (choosing = await load())
void afterFirstPaint().then(loading).catch(reportLoadFailure)

/** Synchronous once loaded, because text fields must not lag behind typing. */
function withChoosing(act: (module: Choosing) => void): void {
  if (choosing) act(choosing)
  else loading().then(act).catch(reportLoadFailure)
}

/** Whether the values differ from those of the starting point. False until the page is ready. */
export const useIsEdited = (): boolean =>
  useWizard(({ config, catalog, ready }) => ready && choosing?.isEdited(config, catalog) === true)

const titleOf = (
  list: readonly { readonly id: string; readonly title: string }[],
  id: string | null,
): string => translate(list.find((one) => one.id === id)?.title ?? '')

/** `Applied Highly available for EKS` */
function placed(presetId: string | null): Notice {
  const { platform } = current().config.cluster
  const subject = titleOf(allPresets, presetId)
  const isNamed = platform !== null && platform !== 'other' && deploymentModeOf(current().config) === null
  const text = isNamed
    ? messages.inPlaceFor(subject, titleOf(platforms, platform))
    : messages.inPlace(subject)
  return { tone: 'info', text, subject }
}

export const choosePreset = (presetId: string): void =>
  withChoosing(({ makeChoice, presetChoice }) => {
    makeChoice(presetChoice, presetId)
    notify(placed(presetId))
  })

/** Starts from the values of a team. */
export const chooseTeamStart = (point: { readonly title: string; readonly values: JsonObject }): void =>
  withChoosing(({ makeChoice, teamChoice, teamAnswer }) => {
    makeChoice(teamChoice(point), teamAnswer)
    notify({ tone: 'info', text: messages.inPlace(point.title), subject: point.title })
  })

export const choosePresetOption = (option: string, isTicked: boolean): void =>
  withChoosing(({ makeChoice, optionChoice }) => {
    makeChoice(optionChoice(option), isTicked ? 'on' : 'off')
    const subject = titleOf(presetOptions, option)
    notify({ tone: 'info', text: (isTicked ? messages.optionOn : messages.optionOff)(subject), subject })
  })

/** Saves facts about the host cluster and updates the values of the starting point that depend on them. */
export const chooseHost = (cluster: Partial<Cluster>, options: { readonly undoGroup?: string } = {}): void =>
  withChoosing(({ makeChoice, platformChoice, withHostCluster }) => {
    if (cluster.platform === undefined) return applyPatch(withHostCluster(current().config, cluster), options)
    makeChoice(platformChoice, cluster.platform ?? '')
    const { presetId } = current().config.start
    if (presetId !== null && cluster.platform) notify(placed(presetId))
  })

export const platformOfMode = { docker: 'kind', standalone: 'bare-metal' } as const satisfies Record<
  DeploymentMode,
  Platform
>

/** Returns to the last preset of a deployment mode on this platform, or starts from its usual one. */
export const chooseDeploymentMode = (deploymentMode: DeploymentMode | null, platform: Platform): void =>
  withChoosing(({ makeChoices, platformChoice, presetChoice, usualPreset }) => {
    const isOfMode = (id: string): boolean =>
      allPresets.some((one) => one.id === id && (one.deploymentMode ?? null) === deploymentMode)
    const { aside, cluster } = current().config
    const earlier = aside.find(
      ({ choice, answer }) => choice === presetChoice.id && isOfMode(answer) && cluster.platform === platform,
    )
    const presetId = earlier?.answer ?? deploymentMode ?? usualPreset(platform)
    makeChoices(presetChoice.id, [
      [presetChoice, presetId],
      [platformChoice, platform],
    ])
    notify(placed(presetId))
  })

export const chooseName = (name: string): void =>
  withChoosing(({ withReleaseName }) =>
    applyPatch(withReleaseName(current().config, name), { undoGroup: 'release.name' }),
  )

export const chooseNamespace = (namespace: string): void =>
  withChoosing(({ withReleaseNamespace }) =>
    applyPatch(withReleaseNamespace(current().config, namespace), { undoGroup: 'release.namespace' }),
  )

/** A patch is merged, so it must name the answers that it removes. */
const cleared = (part: object): object => Object.fromEntries(Object.keys(part).map((key) => [key, undefined]))

/** Returns to the configuration of a first visit, as one undo step. */
export function startOver(): void {
  const { release, cluster } = targetConfig(current())
  setResumed(null)
  applyPatch({
    ...newConfig,
    release: { ...cleared(release), ...newConfig.release },
    cluster: { ...cleared(cluster), ...newConfig.cluster },
  })
}
