import { Suspense, useState } from 'react'
import { buildChangeRows } from '../../core/cluster/changes/index.ts'
import { confirmFacts, installerTraitsById } from '../../core/index.ts'
import { emptyInstallerReport } from '../../repositories/fields/installer-report.ts'
import { Button } from '../../ui/Button.tsx'
import { Fold } from '../../ui/Group.tsx'
import { Panel } from '../../ui/Panel.tsx'
import { runKeepingFocus } from '../base/components/keep-focus.ts'
import { ReleaseFields } from '../base/components/ReleaseFields.tsx'
import { setMoreSectionOpen, useMoreSectionOpen } from '../base/routing/open-fact.ts'
import { navigate } from '../base/routing/route.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import { useStepTitle } from '../base/text/step-title.ts'
import styles from './Changes.module.css'
import { ChangeScopeRows } from './ChangeScope.tsx'
import { UncheckedInstallerFields } from './InstallerFields.tsx'
import { messages } from './messages.ts'
import { NewFindings } from './NewFindings.tsx'
import { TargetVersion } from './TargetVersion.tsx'
import { UnknownEffect } from './UnknownEffect.tsx'
import { useFileChange } from './use-file-change.ts'
import { useInstallerReport } from './use-installer-report.ts'
import { WhatChanges } from './WhatChanges.tsx'
import type { RunningReleaseState } from '../../core/config.ts'

// The first step when the user edits a running virtual cluster. It compares the running release (`previous`)
// with the current configuration, and lists each change with its effect, and then what was not checked.

export default function Changes(): React.JSX.Element {
  const release = useWizard((state) => state.config.release)
  const heading = useStepTitle('start', messages.pageTitle(release.name))
  // Compares the running values (`from`) with the edited ones (`to`); null while the charts load.
  const changes = useWizard(({ view }) => view.runningChanges)
  const previous = useWizard(({ config }) => config.cluster.previous)
  const fileChange = useFileChange()
  const report = useInstallerReport()
  const rows = changes ? buildChangeRows(changes.runningRelease, changes.newRelease, changes.effects) : []
  const loadingNote = <p aria-busy="true">{messages.calculatingChanges()}</p>
  return (
    <div className={styles['changes']}>
      <h1 ref={heading} tabIndex={-1}>
        {messages.pageTitle(release.name)}
      </h1>
      {previous && (
        <>
          <RunningRelease previous={previous} />
          <Panel>
            <TargetVersion previous={previous} />
            {rows.length > 0 && <ChangeScopeRows change={fileChange} />}
          </Panel>
        </>
      )}
      {changes?.hasMissingValues && <UnknownEffect />}
      {changes ? (
        <WhatChanges changes={changes} rows={rows} report={report ?? emptyInstallerReport} />
      ) : (
        loadingNote
      )}
      {previous && rows.length > 0 && changes?.newRelease.helmRejections.length === 0 && (
        <Suspense fallback={loadingNote}>
          <NewFindings previous={previous} />
        </Suspense>
      )}
      <UncheckedInstallerFields report={report} />
      <ReleaseSection />
    </div>
  )
}

/** Says which version runs, and which tool installed it. */
function RunningRelease({ previous }: { readonly previous: RunningReleaseState }): React.JSX.Element {
  const { installer, version = previous.chart } = previous
  return (
    <p className={styles['running']}>
      {messages.runningVersionAndInstaller(version, installerTraitsById[installer?.tool ?? 'helm'].title)}
      <Button variant="link" onClick={() => navigate('runs-now')}>
        {messages.openAnotherCluster()}
      </Button>
    </p>
  )
}

/** Asks for the release name and namespace, which the commands need and a values file does not contain. */
function ReleaseSection(): React.JSX.Element {
  const { name, namespace } = useWizard(({ config }) => config.release)
  const isNameConfirmed = useWizard((state) => state.config.cluster.confirmed?.includes('name') === true)
  // The first typed letter confirms the name, and must not close the fields.
  const [isAskingForName, setAskingForName] = useState(!isNameConfirmed)
  const isOpen = useMoreSectionOpen() || isAskingForName
  return (
    <Panel>
      <Fold
        title={messages.releaseSectionTitle()}
        value={isNameConfirmed ? `${namespace}/${name}` : messages.nameNotConfirmed()}
        open={isOpen}
        onToggle={() => {
          setAskingForName(false)
          setMoreSectionOpen(!isOpen)
        }}
      >
        <ReleaseFields />
        {!isNameConfirmed && (
          <p className={styles['confirm']}>
            <Button
              size="small"
              onClick={() => runKeepingFocus(() => dispatchEdit((config) => confirmFacts(config, ['name'])))}
            >
              {messages.confirmNames()}
            </Button>
            {messages.confirmNamesHelp()}
          </p>
        )}
      </Fold>
    </Panel>
  )
}
