import { useEffect, useMemo, useRef } from 'react'
import {
  describeFailureEffects,
  switchToWorstPlacement,
  type Failure,
  type FailureRow,
  buildFailureTable,
  isSameFailure,
  listFailedNodes,
  type PlannedInstallation,
  buildSpreadRulePatch,
  listRecoverySteps,
  findDomainWithoutSpreadRule,
  isBlockedByTaintedNodes,
} from '../../core/cluster/failures/index.ts'
import { type RunningOutcome, predictRunningOutcomes } from '../../core/cluster/host/index.ts'
import { pickStatedReleaseFields } from '../../core/index.ts'
import { Button, ButtonLink, classNames } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/ExportButtons.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { VerdictLine } from '../../ui/Panel.tsx'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { useIsNarrowScreen } from '../base/state/output-view.ts'
import { useReadiness } from '../base/state/readiness.ts'
import { getWizardState, useWizard } from '../base/state/store.ts'
import { useWhatIfState } from '../base/state/what-if.ts'
import { isUnableToRun } from './headline.ts'
import {
  formatFailureTitle,
  closeWhatIf,
  toggleFailedNodes,
  useFailure,
  useInstallation,
} from './installation.ts'
import { messages } from './messages.ts'
import { PodGrid } from './PodGrid.tsx'
import { formatDiskSizes, selectFootprint } from './volume-sizes.ts'
import styles from './WhatIf.module.css'

// The "What if" page. The user lets nodes and zones fail in a simulation to see what still works and what to
// do, or compares all failures in a table.

export default function WhatIf(): React.JSX.Element {
  const readiness = useReadiness()
  const probableInstallation = useInstallation()
  const [failure, setFailure] = useFailure(probableInstallation)
  // If a node has really failed, the virtual cluster was running, whatever the checks say.
  const hasRealFailure = useWhatIfState((state) => state.realFailedNodeName !== null)
  const canSimulate = hasRealFailure || !isUnableToRun(readiness)
  const installation = useMemo(() => {
    if (!probableInstallation || !canSimulate) return null
    // The pods of a running virtual cluster already have their nodes, so the worst case would usually be
    // wrong.
    return hasRealFailure ? probableInstallation : switchToWorstPlacement(probableInstallation)
  }, [probableInstallation, canSimulate, hasRealFailure])
  const rows = useMemo(() => (installation ? buildFailureTable(installation) : []), [installation])
  // One row of the table may cover several failures.
  const selectedRow =
    failure && rows.find(({ covers }) => covers.some((covered) => isSameFailure(covered, failure)))
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    document.title = messages.documentTitle()
    heading.current?.focus()
    const onKey = (event: KeyboardEvent): void => {
      if (event.key === 'Escape' && !event.defaultPrevented && !document.querySelector('dialog[open]'))
        closeWhatIf()
    }
    document.addEventListener('keydown', onKey)
    return () => document.removeEventListener('keydown', onKey)
  }, [])
  function renderBody(): React.JSX.Element {
    if (installation)
      return (
        <Simulation
          {...{ installation, failure, rows }}
          selectedRow={selectedRow ?? null}
          onFailure={setFailure}
        />
      )
    if (!isUnableToRun(readiness)) return <VerdictLine tone="plain">{messages.checking()}</VerdictLine>
    return (
      <div className={styles['blocked']}>
        <VerdictLine tone={readiness.tone}>{readiness.title}</VerdictLine>
        <p>
          {readiness.detail} {messages.cannotSimulateYet()}
        </p>
        <ButtonLink href="#findings">{messages.findings()}</ButtonLink>
      </div>
    )
  }
  return (
    <div className={styles['view']}>
      <header className={styles['head']}>
        <div>
          {/* The title is the answer, so screen readers announce its changes. An output element must not contain headings. */}
          {/* oxlint-disable-next-line jsx-a11y/prefer-tag-over-role */}
          <div role="status">
            <h1 ref={heading} tabIndex={-1}>
              {installation
                ? formatFailureTitle(installation, failure, selectedRow?.title)
                : messages.title()}
            </h1>
          </div>
          {installation && (
            <p>{hasRealFailure ? messages.probablePlacementIntro() : messages.worstPlacementIntro()}</p>
          )}
        </div>
        <Button icon="close" onClick={closeWhatIf}>
          {messages.close()}
        </Button>
      </header>
      {renderBody()}
    </div>
  )
}

interface SimulationProps extends ScenarioProps, TableProps {}

function Simulation({ installation, failure, onFailure, ...table }: SimulationProps): React.JSX.Element {
  const volumeSizes = formatDiskSizes(useWizard(selectFootprint))
  const isNarrow = useIsNarrowScreen()
  const topRef = useRef<HTMLDivElement>(null)
  /** On phones, the answer is far above the table. */
  const selectFailure = (next: Failure | null): void => {
    onFailure(next)
    if (isNarrow && next) topRef.current?.scrollIntoView({ block: 'start' })
  }
  return (
    <div ref={topRef} className={styles['parts']}>
      <div className={styles['trial']}>
        <div className={styles['places']}>
          <ZoneSwitches installation={installation} failure={failure} onFailure={onFailure} />
          <PodGrid
            installation={installation}
            failure={failure}
            onFailure={onFailure}
            volumeSizes={volumeSizes}
            large
          />
          <SchedulingAdvice />
        </div>
        <div className={styles['answer']}>
          <FailureEffects installation={installation} failure={failure} />
          <RunningClusters failure={failure} />
        </div>
        {failure && <RecoverySteps installation={installation} failure={failure} />}
      </div>
      <FailureTable {...table} onFailure={selectFailure} />
    </div>
  )
}

interface ScenarioProps {
  readonly installation: PlannedInstallation
  readonly failure: Failure | null
}

/** A switch for each zone, unless the zones are single nodes. */
function ZoneSwitches({
  installation: { nodes, zones, totalNodeCount },
  failure,
  onFailure,
}: ScenarioProps & Pick<TableProps, 'onFailure'>): React.JSX.Element | null {
  const isEachZoneOneNode = zones.length === totalNodeCount
  if (zones.length < 2 || isEachZoneOneNode) return null
  const failedNodeNames = failure ? listFailedNodes(failure) : []
  return (
    <div className={styles['zones']}>
      {zones.map((zone) => {
        const names = nodes.filter((node) => node.zone === zone.name).map(({ name }) => name)
        return (
          <Button
            key={zone.name}
            size="small"
            aria-pressed={names.every((name) => failedNodeNames.includes(name))}
            onClick={() => onFailure(toggleFailedNodes(failure, names))}
          >
            {messages.zoneAndNodes(zone.name, zone.nodeCount)}
          </Button>
        )
      })}
    </div>
  )
}

/**
 * Explains missing scheduling rules and adds them. It judges the probable placement, which shows whether a
 * rule can help.
 */
function SchedulingAdvice(): React.JSX.Element | null {
  const installation = useInstallation()
  const hasRealFailure = useWhatIfState((state) => state.realFailedNodeName !== null)
  const unprotectedDomain = installation && findDomainWithoutSpreadRule(installation)
  if (!unprotectedDomain) return null
  const { workloads, nodes } = installation
  const hasZoneRule = workloads.some(({ placementRules }) =>
    placementRules.some((rule) => rule.isRequired && rule.domainKind === 'zone'),
  )
  const describeReason = (): string => {
    if (workloads.some((workload) => isBlockedByTaintedNodes(workload, nodes))) return messages.taintedNodes()
    return unprotectedDomain === 'zone' && hasZoneRule
      ? messages.zoneVanishes()
      : messages.noRule[unprotectedDomain]()
  }
  const addRule = (): void => {
    const { config, view } = getWizardState()
    dispatchEdit(buildSpreadRulePatch(unprotectedDomain, installation, config, view.effective))
  }
  return (
    <p className={styles['advice']}>
      <Icon name="warning" size={15} />
      <span>{describeReason()}</span>
      {hasRealFailure ? (
        <span>{messages.addRuleLater()}</span>
      ) : (
        <Button variant="link" onClick={addRule}>
          {messages.addRule()}
        </Button>
      )}
    </p>
  )
}

/** Lists the parts of the virtual cluster, and whether each still works after the failure. */
const FailureEffects = ({ installation, failure }: ScenarioProps): React.JSX.Element => (
  <section className={styles['result']} aria-label={messages.stillWorks()}>
    <dl>
      {describeFailureEffects(installation, failure).map(({ about, title: name, tone, text }) => (
        <Answer key={about} name={name} tone={tone} text={text} />
      ))}
    </dl>
  </section>
)

interface AnswerProps {
  readonly name: string
  readonly tone: 'ok' | 'warning' | 'error'
  readonly text: string
}

const Answer = ({ name, tone, text }: AnswerProps): React.JSX.Element => (
  <div>
    <dt className={styles[tone]}>
      <Icon name={tone === 'ok' ? 'check' : tone} size={15} />
      <span>{name}</span>
    </dt>
    <dd>{text}</dd>
  </div>
)

const tones = {
  down: 'error',
  unknown: 'warning',
  partly: 'warning',
  works: 'ok',
} as const satisfies Readonly<Record<RunningOutcome['state'], string>>

/**
 * Shows how the failure affects the virtual clusters that already run on the host, according to the pasted
 * kubectl output.
 */
function RunningClusters({ failure }: Pick<ScenarioProps, 'failure'>): React.JSX.Element | null {
  const host = useWizard(({ config }) => config.host)
  const outcomes = host && predictRunningOutcomes(host, new Set(failure ? listFailedNodes(failure) : []))
  if (!outcomes) return null
  return (
    <section className={styles['result']} aria-label={messages.runningClusters()}>
      <h2>{messages.runningClusters()}</h2>
      <dl>
        {outcomes.map(({ namespace, name, state, text }) => (
          <Answer key={`${namespace}/${name}`} name={name} tone={tones[state]} text={text} />
        ))}
      </dl>
    </section>
  )
}

function RecoverySteps({
  installation,
  failure,
}: ScenarioProps & { readonly failure: Failure }): React.JSX.Element {
  const config = useWizard((state) => state.config)
  // The commands have the placeholder NODE, which is replaced if a real node has failed.
  const node = useWhatIfState((state) => state.realFailedNodeName) ?? 'NODE'
  const steps = listRecoverySteps(installation, failure, pickStatedReleaseFields(config)).map(
    ({ text, command }) => ({
      text,
      command: command?.replace(/\bNODE\b/, node),
    }),
  )
  return (
    <section className={styles['steps']}>
      <h2>{messages.toDo()}</h2>
      {steps.length === 0 && <p>{messages.nothingToDo()}</p>}
      {steps.length > 0 && (
        <ol>
          {steps.map(({ text, command }) => (
            <li key={text}>
              {text}
              {command && (
                <span className={styles['command']}>
                  <code>{command}</code>
                  <CopyButton getText={() => command} contentName={command} />
                </span>
              )}
            </li>
          ))}
        </ol>
      )}
    </section>
  )
}

interface TableProps {
  readonly rows: readonly FailureRow[]
  readonly selectedRow: FailureRow | null
  readonly onFailure: (failure: Failure | null) => void
}

/** All failures. Selecting a row has the same effect as clicking in the diagram. */
function FailureTable({ rows, selectedRow, onFailure }: TableProps): React.JSX.Element {
  return (
    <section className={styles['all']}>
      <table aria-label={messages.allFailures()}>
        <thead>
          <tr>
            <th scope="col">{messages.whatFails()}</th>
            {rows[0]?.answers.map(({ about, title }) => (
              <th key={about} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.title} aria-current={row === selectedRow ? 'true' : undefined}>
              <th scope="row">
                <button type="button" onClick={() => onFailure(row === selectedRow ? null : row.failure)}>
                  {row.title}
                </button>
              </th>
              {row.answers.map(({ about, title, tone, cell }) => (
                <td key={about} className={classNames(styles[tone])} data-title={title}>
                  {cell}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <small>{messages.notCovered()}</small>
    </section>
  )
}
