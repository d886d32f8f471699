import { isMinorAtLeast, resolveDeploymentMode, type Config, type Platform } from '../../core/index.ts'
import { hostlessPresets, platformByDeploymentMode } from '../../wizard/steps/start/presets.ts'
import { dispatchAnswer, useQueuedAnswer } from '../base/state/dispatch.ts'
import { messages } from './messages.ts'
import styles from '../../ui/Cards.module.css'

// The question "Where will it run?" on the first step, with one card for each answer. The platform decides
// about storage and warnings. Two platforms lead to a second question, about running without a host cluster.

/** The card "This computer" is stored as the platform kind, a tool for local clusters. */
const thisComputer = 'kind'
const bareMetal = 'bare-metal'
/** The answer of a user who has not chosen a platform. */
const undecidedPlatform = ''

const platformAnswers = [
  thisComputer,
  'eks',
  'gke',
  'aks',
  'openshift',
  bareMetal,
  'other',
  undecidedPlatform,
] as const

/** The answer to the second question if vCluster runs as usual: as pods in a host cluster. */
const hostClusterAnswer = ''

export function PlatformQuestion({ config }: { readonly config: Config }): React.JSX.Element {
  const platform = findPlatformAnswer(config)
  // The user's click is shown at once, even if it still waits to be applied to the config.
  const checkedPlatform = useQueuedAnswer('platform') ?? platform
  const canRunWithoutHost = platform === thisComputer || platform === bareMetal
  return (
    <>
      <fieldset className={styles['places']}>
        <legend>{messages.platformQuestion()}</legend>
        {platformAnswers.map((answer) => {
          const { title, examples } = messages.platformAnswers[answer]()
          return (
            <label key={answer} className={styles['card']}>
              <input
                type="radio"
                name="start-platform"
                value={answer}
                checked={answer === checkedPlatform}
                onChange={() => dispatchAnswer('platform', answer)}
              />
              <b>{title}</b> <small>{examples}</small>
            </label>
          )
        })}
      </fieldset>
      {canRunWithoutHost && <DeploymentModeQuestion config={config} platform={platform} />}
    </>
  )
}

function findPlatformAnswer(config: Config): Platform | typeof undecidedPlatform {
  const deploymentMode = resolveDeploymentMode(config)
  // Docker implies this computer, and Standalone implies bare metal.
  if (deploymentMode) return platformByDeploymentMode[deploymentMode]
  const platform = config.cluster.platform ?? undecidedPlatform
  const hasOwnCard = platformAnswers.some((answer) => answer === platform)
  // Platforms without a card, such as k3s, run on the user's servers.
  return hasOwnCard ? platform : bareMetal
}

interface DeploymentModeQuestionProps {
  readonly config: Config
  readonly platform: typeof thisComputer | typeof bareMetal
}

/**
 * Asks whether vCluster runs in a host cluster or without one: in Docker on this computer, or Standalone on
 * bare metal.
 */
function DeploymentModeQuestion({ config, platform }: DeploymentModeQuestionProps): React.JSX.Element {
  const currentMode = resolveDeploymentMode(config)
  const offeredMode = platform === thisComputer ? 'docker' : 'standalone'
  const hostlessPreset = hostlessPresets.find(({ deploymentMode }) => deploymentMode === offeredMode)
  const minChartMinor = hostlessPreset?.minChartMinor ?? ''
  const isChartTooOld = !isMinorAtLeast(config.chart, minChartMinor)
  // The texts of the host cluster's card are stored under the platform, and those of the second card under
  // its deployment mode.
  const hostClusterTexts = messages.deploymentAnswers[platform]()
  const hostlessTexts = messages.deploymentAnswers[offeredMode]()
  return (
    <fieldset className={styles['cards']}>
      <legend>{messages.deploymentQuestion()}</legend>
      <DeploymentModeCard
        answer={hostClusterAnswer}
        title={hostClusterTexts.title}
        note={hostClusterTexts.note}
        isChosen={currentMode === null}
      />
      <DeploymentModeCard
        key={offeredMode}
        answer={offeredMode}
        title={hostlessTexts.title}
        note={isChartTooOld ? messages.needsChartVersion(minChartMinor) : hostlessTexts.note}
        isChosen={currentMode === offeredMode}
        isDisabled={isChartTooOld}
      />
    </fieldset>
  )
}

interface DeploymentModeCardProps {
  readonly answer: string
  readonly title: string
  readonly note: string
  readonly isChosen: boolean
  readonly isDisabled?: boolean
}

function DeploymentModeCard({
  answer,
  title,
  note,
  isChosen,
  isDisabled = false,
}: DeploymentModeCardProps): React.JSX.Element {
  return (
    <label className={styles['card']}>
      <input
        type="radio"
        name="start-way"
        checked={isChosen}
        disabled={isDisabled}
        onChange={() => dispatchAnswer('mode', answer)}
      />
      <b>{title}</b> <small>{note}</small>
    </label>
  )
}
