import { useEffect, useState } from 'react'
import { summariseEffect } from '../../core/cluster/changes/index.ts'
import {
  writeNextUpgrade,
  formatUpgradeMarkdown,
  describeUncheckedField,
  getUncheckedFieldsTitle,
  listManualInstructions,
  isUpgradable,
  type AssessedCluster,
  type UpgradableCluster,
  type EditedFilesResult,
} from '../../repositories/index.ts'
import { Button, ButtonLink } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/ExportButtons.tsx'
import { Icon, type IconName } from '../../ui/Icon.tsx'
import { navigate } from '../base/routing/route.ts'
import styles from './ClusterDetail.module.css'
import { useClusters } from '../base/state/clusters.ts'
import { FileDiffs, Instructions } from '../base/components/FileDiffs.tsx'
import { openFromFiles } from '../import/import-session.ts'
import { messages } from './messages.ts'

// The expanded row in the table of virtual clusters. It shows the effects of the next upgrade step, and the
// changed lines of the cluster's file.

interface Remark {
  readonly icon: IconName
  readonly text: string
}

function chooseIcon(severity: string, effect: string): IconName {
  if (severity === 'error') return 'error'
  // `api-away` means that the API is unavailable for a while.
  return effect === 'api-away' || severity === 'info' ? 'restart' : 'warning'
}

/**
 * Lists a virtual cluster's upgrade blockers, the effects of its next upgrade and warnings about later ones,
 * without duplicates.
 */
function listRemarks({
  blockers,
  nextUpgrade,
  laterUpgradeNotes: laterWarningTexts,
  installerReport,
}: AssessedCluster): readonly Remark[] {
  const blockerRemarks = blockers.map(({ text, needsDecision }): Remark => ({
    icon: needsDecision ? 'warning' : 'check',
    text,
  }))
  const effects = (nextUpgrade?.plan.effects ?? []).map(({ name, severity }): Remark => ({
    icon: chooseIcon(severity, name),
    text: summariseEffect(name),
  }))
  const laterWarnings = laterWarningTexts.map((text): Remark => ({ icon: 'warning', text }))
  const notChecked = installerReport.uncheckedFields.map((field): Remark => ({
    icon: 'info',
    text: `${getUncheckedFieldsTitle()}: ${describeUncheckedField(field)}`,
  }))
  const remarks = [...blockerRemarks, ...effects, ...laterWarnings, ...notChecked]
  return remarks.filter(({ text }, index) => remarks.findIndex((remark) => remark.text === text) === index)
}

function computeNextFileChange(cluster: UpgradableCluster): Promise<EditedFilesResult> {
  const { files, fleet } = useClusters.getState()
  return writeNextUpgrade(files, fleet.clusters, cluster)
}

export function ClusterDetail({ cluster }: { readonly cluster: AssessedCluster }): React.JSX.Element {
  // A cluster that was found only on the host cluster has no file, which an empty name stands for.
  const hasFile = cluster.file.name !== ''
  return (
    <div className={styles['detail']}>
      <div>
        <ul className={styles['tells']}>
          {listRemarks(cluster).map(({ icon, text }) => (
            <li key={text} data-icon={icon}>
              <Icon name={icon} size={15} />
              {text}
            </li>
          ))}
        </ul>
        <div className={styles['actions']}>
          {cluster.runningHealth?.state === 'down' && (
            <ButtonLink href="#broken">{messages.toRepair()}</ButtonLink>
          )}
          {hasFile && isUpgradable(cluster) && (
            <CopyButton
              size="medium"
              variant="plain"
              label={messages.copyRequest()}
              getText={async () => formatUpgradeMarkdown(cluster, await computeNextFileChange(cluster))}
            />
          )}
          <Button
            variant="link"
            onClick={() =>
              hasFile ? openFromFiles(useClusters.getState().files, cluster) : navigate('open')
            }
          >
            {hasFile ? messages.openOne(cluster.name) : messages.openValues()}
          </Button>
        </div>
      </div>
      {hasFile && isUpgradable(cluster) && <NextFileChange cluster={cluster} />}
    </div>
  )
}

function NextFileChange({ cluster }: { readonly cluster: UpgradableCluster }): React.JSX.Element | null {
  const [change, setChange] = useState<EditedFilesResult | null>(null)
  useEffect(() => {
    let isCurrent = true
    void computeNextFileChange(cluster).then((fileChange) => {
      if (isCurrent) setChange(fileChange)
    })
    return () => {
      isCurrent = false
    }
  }, [cluster])
  if (!change) return <div aria-busy="true" />
  const sentences = [...new Set(change.blockedClusterEdits.flatMap(listManualInstructions))]
  if (change.changedFiles.length === 0 && sentences.length === 0) return null
  return (
    <div className={styles['files']}>
      <FileDiffs files={change.changedFiles} />
      {sentences.length > 0 && <Instructions sentences={sentences} />}
    </div>
  )
}
