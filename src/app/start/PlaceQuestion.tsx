import { isAtLeast, resolveDeploymentMode } from '../../core/index.ts'
import { hostlessPresets, platformByDeploymentMode } from '../../wizard/steps/start/presets.ts'
import { dispatchAnswer, useQueuedAnswer } from '../base/state/dispatch.ts'
import { messages } from './messages.ts'
import styles from '../../ui/Cards.module.css'
import type { Config } from '../../core/config.ts'
import type { Platform } from '../../core/chart/facts/platform.ts'

// The question "Where will it run?" on the first step. The platform decides about storage and warnings.

/** The empty answer stands for an unknown platform. */
const places = ['kind', 'eks', 'gke', 'aks', 'openshift', 'bare-metal', 'other', ''] as const

/** Platforms without a card of their own, such as k3s, run on the user's servers. */
const findPlatformCard = (platform: Platform | null): Platform | '' =>
  places.find((id) => id === (platform ?? '')) ?? 'bare-metal'

export function PlaceQuestion({ config }: { readonly config: Config }): React.JSX.Element {
  const deploymentMode = resolveDeploymentMode(config)
  const pendingPlatform = useQueuedAnswer('platform')
  // Docker and Standalone imply their card: this computer, or bare metal.
  const place = deploymentMode
    ? platformByDeploymentMode[deploymentMode]
    : findPlatformCard(config.cluster.platform)
  return (
    <>
      <fieldset className={styles['places']}>
        <legend>{messages.platformQuestion()}</legend>
        {places.map((id) => {
          const { title, examples } = messages.platformAnswers[id]()
          return (
            <label key={id} className={styles['card']}>
              <input
                type="radio"
                name="start-platform"
                value={id}
                checked={(pendingPlatform ?? place) === id}
                onChange={() => dispatchAnswer('platform', id)}
              />
              <b>{title}</b> <small>{examples}</small>
            </label>
          )
        })}
      </fieldset>
      {(place === 'kind' || place === 'bare-metal') && <DeploymentModes config={config} place={place} />}
    </>
  )
}

/**
 * On the user's computer and on bare metal, vCluster can also run without a host cluster: in Docker, or as
 * Standalone.
 */
function DeploymentModes({
  config,
  place,
}: {
  readonly config: Config
  readonly place: 'kind' | 'bare-metal'
}): React.JSX.Element {
  const hostlessMode = place === 'kind' ? 'docker' : 'standalone'
  const minChart =
    hostlessPresets.find(({ deploymentMode }) => deploymentMode === hostlessMode)?.minChartMinor ?? ''
  const isChartTooOld = !isAtLeast(config.chart, minChart)
  return (
    <fieldset className={styles['cards']}>
      <legend>{messages.deploymentQuestion()}</legend>
      {/* Null is the usual mode, as pods in a host cluster. Its answer is the empty string. */}
      {([null, hostlessMode] as const).map((deploymentMode) => {
        const { title, note } = messages.deploymentAnswers[deploymentMode ?? place]()
        return (
          <label key={deploymentMode} className={styles['card']}>
            <input
              type="radio"
              name="start-way"
              checked={resolveDeploymentMode(config) === deploymentMode}
              disabled={deploymentMode !== null && isChartTooOld}
              onChange={() => dispatchAnswer('mode', deploymentMode ?? '')}
            />
            <b>{title}</b>{' '}
            <small>
              {deploymentMode !== null && isChartTooOld ? messages.needsChartVersion(minChart) : note}
            </small>
          </label>
        )
      })}
    </fieldset>
  )
}
