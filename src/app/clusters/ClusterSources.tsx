import { Button, ButtonLink } from '../../ui/Button.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { Panel, PanelRow } from '../../ui/Panel.tsx'
import { useClusters } from '../base/state/clusters.ts'
import { openDialog } from '../base/state/open-dialog.ts'
import { useWizard } from '../base/state/store.ts'
import { describeAge, isHostReadingOld, useAge } from '../host/describe-host.ts'
import styles from './Clusters.module.css'
import { messages } from './messages.ts'

/**
 * The panel below the table of virtual clusters. It shows the two sources of the table, kubectl output from
 * the host cluster and files from Git, with a button to load each.
 */
export function ClusterSources(): React.JSX.Element {
  const host = useWizard(({ config }) => config.host)
  const readingTime = host?.reading?.at ?? 0
  const age = useAge(readingTime)
  const runningClusters = host?.virtualClusters
  const { source, files, fleet } = useClusters()
  return (
    <Panel className={styles['sources']}>
      <PanelRow>
        <Icon name="terminal" />
        <p>
          <b>{messages.fromCluster()}</b>
          <small data-old={Boolean(runningClusters) && isHostReadingOld(age)}>
            {runningClusters
              ? `${messages.clusters(runningClusters.length)}, ${describeAge(age)}`
              : messages.clusterHelp()}
          </small>
        </p>
        <Button onClick={() => openDialog({ name: 'import-running-clusters' })}>
          {runningClusters ? messages.readAgain() : messages.stepsToRead()}
        </Button>
      </PanelRow>
      <PanelRow>
        <Icon name="open" />
        <p>
          <b>{messages.fromGit()}</b>
          <small>
            {files.length > 0 ? messages.clusters(fleet.clusters.length) : messages.nothingHelp()}{' '}
            <bdi>{source}</bdi>
          </small>
        </p>
        <ButtonLink href="#open">{messages.open()}</ButtonLink>
      </PanelRow>
    </Panel>
  )
}
