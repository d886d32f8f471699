import { describeHeaderVersion } from '../../core/exchange/import/index.ts'
import { installerTraitsById } from '../../core/index.ts'
import {
  type AssessedCluster,
  type ImportProblem,
  describeUncertainInstallation,
  describeRunningState,
  formatNextStep,
  formatSupportStatus,
} from '../../repositories/index.ts'
import { Icon } from '../../ui/Icon.tsx'
import { type Tone, VerdictLine } from '../../ui/Panel.tsx'
import { ClusterDetail } from './ClusterDetail.tsx'
import styles from './Clusters.module.css'
import { formatShortDate, messages } from './messages.ts'

// The rows of the table of virtual clusters: one kind for a virtual cluster, and one for a file that cannot
// be read.

const supportTones = {
  supported: 'plain',
  ending: 'warning',
  security: 'warning',
  ended: 'error',
} as const satisfies Record<NonNullable<AssessedCluster['support']>['state'], Tone>

/** A cluster is `ok` only if it works and what runs has no `difference` from its files. */
function chooseHealthTone({ runningHealth, driftDescription }: AssessedCluster): Tone {
  if (runningHealth?.state === 'down') return 'error'
  return runningHealth?.state === 'works' && driftDescription === null ? 'ok' : 'warning'
}

interface ClusterRowProps {
  readonly cluster: AssessedCluster
  readonly isOpen: boolean
  readonly onToggle: () => void
}

/** The table row of a virtual cluster. It expands to show the details of the next upgrade step. */
export function ClusterRow({ cluster, isOpen, onToggle }: ClusterRowProps): React.JSX.Element {
  const { uniqueLabel, installerTool, version, versionFromComment, support, blockers } = cluster
  const { headline: nextStep, details: nextStepDetail } = formatNextStep(cluster)
  const blockerTitles = [...new Set(blockers.map(({ title }) => title))]
  const hasNoBlockers = blockerTitles.length === 0
  const runningLabel = describeRunningState(cluster)
  const installedLabel = describeUncertainInstallation(cluster)
  const supportLabel = support && formatSupportStatus(support, formatShortDate)
  function renderSupport(): React.ReactNode {
    if (!support || !supportLabel) return '–'
    const tone = supportTones[support.state]
    return tone === 'plain' ? supportLabel : <VerdictLine tone={tone}>{supportLabel}</VerdictLine>
  }
  return (
    <tbody data-open={isOpen}>
      <tr className={styles['row']}>
        <th scope="row">
          <button type="button" aria-expanded={isOpen} onClick={onToggle}>
            <Icon name={isOpen ? 'chevron-down' : 'chevron-right'} size={14} />
            <bdi>{uniqueLabel}</bdi>
          </button>
          {installedLabel && <small className={styles['running']}>{installedLabel}</small>}
          {versionFromComment && (
            <small className={styles['running']}>{describeHeaderVersion(versionFromComment)}</small>
          )}
          {runningLabel && (
            <small className={styles['running']}>
              <VerdictLine tone={chooseHealthTone(cluster)}>{runningLabel}</VerdictLine>
            </small>
          )}
        </th>
        <td data-part="tool">{installerTool ? installerTraitsById[installerTool].title : '–'}</td>
        <td data-part="chart">{version ?? '–'}</td>
        <td data-part="support">{renderSupport()}</td>
        <td data-part="blockers" data-none={hasNoBlockers}>
          {hasNoBlockers ? (
            messages.none()
          ) : (
            <VerdictLine tone="error">{blockerTitles.join(', ')}</VerdictLine>
          )}
        </td>
        <td data-part="next">
          {cluster.nextUpgrade ? <b>{nextStep}</b> : nextStep} {nextStepDetail}
        </td>
      </tr>
      {isOpen && (
        <tr className={styles['below']}>
          <td colSpan={6}>
            <ClusterDetail cluster={cluster} />
          </td>
        </tr>
      )}
    </tbody>
  )
}

/** A file that cannot be read, with the line of the fault. */
export function FaultRow({
  fault: { file, message, hidesNoCluster, isPossiblyValid },
}: {
  readonly fault: ImportProblem
}): React.JSX.Element {
  return (
    <tbody>
      <tr className={styles['fault']}>
        <th scope="row">
          <bdi>{file.name}</bdi>
        </th>
        <td colSpan={5}>
          {hidesNoCluster ? (
            message
          ) : (
            <VerdictLine tone={isPossiblyValid ? 'warning' : 'error'}>{message}</VerdictLine>
          )}
        </td>
      </tr>
    </tbody>
  )
}
