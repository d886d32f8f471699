import { useEffect, useRef, useState } from 'react'
import { installWith, toolFor } from '../../core/index.ts'
import { isWay, targets } from '../../core/exchange/targets/targets.ts'
import { Segments } from '../../ui/Choices.tsx'
import { Fold } from '../../ui/Group.tsx'
import { Menu } from '../../ui/Menu.tsx'
import { Panel, VerdictLine } from '../../ui/Panel.tsx'
import { RichText } from '../../ui/Text.tsx'
import { steps } from '../../wizard/index.ts'
import { busy, later } from '../base/first-paint.tsx'
import { useChapter } from '../base/output-view.ts'
import { useStanding } from '../base/readiness.ts'
import { useStepTitle } from '../base/step-title.ts'
import { applyPatch, comingConfig, current, useWizard } from '../base/store.ts'
import { chooseExport, useChoices } from '../export/choices.ts'
import { SecretsChoice } from '../export/SaveDialog.tsx'
import { GuideOptions } from './GuideOptions.tsx'
import styles from './Install.module.css'
import { InstallSteps } from './InstallSteps.tsx'
import { Lasting } from './Lasting.tsx'
import { messages } from './messages.ts'
import { MissingPrograms } from './MissingPrograms.tsx'
import { Questions } from './Questions.tsx'
import { fromValues, useSecrets } from '../export/use-secrets.ts'
import { useAsksFirst, useGuide } from './use-guide.ts'

const UpgradePane = later(() => import('../changes/UpgradePane.tsx'))
const RunbookPane = later(() => import('../runbook/RunbookPage.tsx'))

const id = steps.at(-1)?.id ?? 'install'

/** Last step: open questions, what cannot be changed later, and the steps to a running virtual cluster. */
export default function Install(): React.JSX.Element {
  const isRunning = useWizard((state) => comingConfig(state).cluster.previous !== null)
  const isReady = useWizard((state) => state.ready)
  const asksFirst = useAsksFirst()
  const title = isRunning ? messages.apply() : messages.install()
  const heading = useStepTitle(id, isRunning ? title : undefined)
  // The last answer replaces the questions, which had the focus.
  const hasAsked = useRef(asksFirst)
  useEffect(() => {
    if (hasAsked.current && !asksFirst) heading.current?.focus()
    hasAsked.current = asksFirst
  }, [asksFirst, heading])
  return (
    <div className={styles['page']}>
      <h1 ref={heading} tabIndex={-1}>
        {title}
      </h1>
      <p className={styles['lead']}>{asksFirst && !isRunning ? messages.answerFirst() : messages.youRun()}</p>
      {isRunning ? (
        <>
          <UpgradePane />
          <LaterPanel />
        </>
      ) : !isReady ? (
        // Without the chart's templates, the steps would be wrong.
        busy
      ) : asksFirst ? (
        <>
          <Questions />
          <LaterPanel />
        </>
      ) : (
        <Guide />
      )}
    </div>
  )
}

/** Says what is wrong with the configuration. */
function Faults(): React.JSX.Element | null {
  const { state, tone, title, detail, isInstallable } = useStanding()
  if (isInstallable || state === 'loading') return null
  return (
    <p className={styles['faults']}>
      <VerdictLine tone={tone}>{title}</VerdictLine> {detail}{' '}
      <a href="#findings">{messages.showFindings()}</a>
    </p>
  )
}

const marks = { link: (words: string) => <a href="#findings">{words}</a> }

function Guide(): React.JSX.Element {
  const secrets = useSecrets()
  const guide = useGuide(secrets)
  const { target } = useChoices()
  const isKind = useWizard(({ config }) => config.cluster.platform === 'kind')
  const isLocal = isWay(target) ? target === 'docker' : isKind
  const hasFiles = !fromValues.includes(target)
  const programs = <MissingPrograms key={target} target={target} isLocal={isLocal} />
  if (typeof guide === 'string')
    return (
      <>
        <ToolChoice chosen={target} />
        <section className={styles['none']} aria-label={messages.whyNoFiles()}>
          <h2>{messages.noFiles()}</h2>
          <p>{guide}</p>
          <p>
            <RichText text={messages.findingsHelp()} marks={marks} />
          </p>
        </section>
        <LaterPanel />
      </>
    )
  return (
    <>
      <Faults />
      <Lasting />
      <ToolChoice chosen={target} />
      {isLocal && <Panel className={styles['folds']}>{programs}</Panel>}
      {hasFiles && secrets.found.length > 0 && (
        <SecretsChoice
          found={secrets.found}
          options={secrets.choices}
          value={secrets.choice}
          onChange={secrets.choose}
          isBrief
        />
      )}
      <InstallSteps guide={guide} isLinux={target === 'standalone'} />
      <Panel className={styles['folds']}>
        {!isLocal && target !== 'standalone' && programs}
        <Later />
        <GuideOptions target={target} notes={guide.notes} />
      </Panel>
    </>
  )
}

/** The most common tools; the rest are behind "More". The values file alone installs nothing, and the first step chooses the ways without a host cluster. */
const common = ['helm', 'vcluster', 'argocd', 'flux', 'terraform']
const others = targets.filter((one) => !common.includes(one.id) && one.id !== 'values' && !isWay(one.id))

/** The tool becomes a fact about the cluster; files that are applied by hand are only a choice here. */
function chooseTool(target: string): void {
  const tool = toolFor(target)
  applyPatch(tool ? installWith(current().config, tool) : { cluster: { tool: undefined } })
  chooseExport({ target })
}

function ToolChoice({ chosen }: { readonly chosen: string }): React.JSX.Element | null {
  if (isWay(chosen)) return null
  const other = others.find((one) => one.id === chosen)
  return (
    <div className={styles['tools']}>
      <Segments
        name="tool"
        label={messages.installWith()}
        options={common.flatMap((value) => {
          const target = targets.find((one) => one.id === value)
          return target ? [{ value, label: target.title }] : []
        })}
        value={chosen}
        onChange={chooseTool}
      />
      <Menu
        title={other?.title ?? messages.more()}
        label={messages.moreTools()}
        variant="quiet"
        size="small"
        iconEnd="chevron-down"
        items={() =>
          others.map((one) => ({
            title: one.title,
            checked: one.id === chosen,
            onSelect: () => chooseTool(one.id),
          }))
        }
      />
    </div>
  )
}

/** The runbook. It opens by itself if another view asks for one of its chapters. */
function Later(): React.JSX.Element {
  const isAsked = useChapter() !== null
  const [isOpen, setOpen] = useState(isAsked)
  if (isAsked && !isOpen) setOpen(true)
  return (
    <Fold
      title={messages.later()}
      value={messages.laterValue()}
      open={isOpen}
      onToggle={() => setOpen(!isOpen)}
    >
      <RunbookPane />
    </Fold>
  )
}

const LaterPanel = (): React.JSX.Element => (
  <Panel className={styles['folds']}>
    <Later />
  </Panel>
)
