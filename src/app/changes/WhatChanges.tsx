import { useState } from 'react'
import {
  type ChangedValueRow,
  type ChangeAnalysis,
  type EffectGroup,
  effectGroups,
  listChangedDefaults,
} from '../../core/cluster/changes/index.ts'
import { findInstallerHeadline, type InstallerReport } from '../../repositories/fields/installer-report.ts'
import { Button } from '../../ui/Button.tsx'
import { Fold, Group } from '../../ui/Group.tsx'
import { Panel, PanelRow, VerdictLine } from '../../ui/Panel.tsx'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { openOutputTab } from '../base/state/output-view.ts'
import styles from './Changes.module.css'
import { ChangeRow, ChangeTable, SettingLink } from './ChangeTable.tsx'
import { EffectRows, groupTones } from './EffectRows.tsx'
import { chooseInstallerTone, InstallerRows } from './InstallerFields.tsx'
import { messages } from './messages.ts'

// The section "What changes": one table with the installer's fields that matter for the change, and then the
// changed settings, the most severe first.

interface WhatChangesProps {
  readonly changes: ChangeAnalysis
  readonly rows: readonly ChangedValueRow[]
  readonly report: InstallerReport
}

export function WhatChanges({ changes, rows, report }: WhatChangesProps): React.JSX.Element | null {
  const [worstRow] = rows
  const hasTable = worstRow !== undefined || report.changes.length > 0
  if (!hasTable && changes.hasMissingValues) return null
  const yamlLink = worstRow && (
    <Button variant="link" onClick={() => openOutputTab('compare')}>
      {messages.showAsYaml()}
    </Button>
  )
  return (
    <Group title={messages.whatChanges()} aside={yamlLink}>
      <Panel>
        {!changes.hasMissingValues &&
          (worstRow ? <Verdict changes={changes} worst={worstRow.group} report={report} /> : <NoChanges />)}
        {hasTable && (
          <ChangeTable>
            <InstallerRows changes={report.changes} />
            {effectGroups.map((group) => (
              <EffectRows
                key={group}
                changes={changes}
                group={group}
                rows={rows.filter((row) => row.group === group)}
              />
            ))}
          </ChangeTable>
        )}
        <ChangedDefaults changes={changes} />
      </Panel>
    </Group>
  )
}

interface VerdictProps {
  readonly changes: ChangeAnalysis
  readonly worst: EffectGroup
  readonly report: InstallerReport
}

/** The headline, which states the worst effect of the changed values or installer fields. */
function Verdict({ changes, worst, report }: VerdictProps): React.JSX.Element {
  // Null unless a field of the installer, such as Flux, decides the headline.
  const title = findInstallerHeadline(report, worst === 'take-back' || worst === 'refused')
  const [cause] = report.changes
  return (
    <PanelRow>
      <VerdictLine tone={title !== null && cause ? chooseInstallerTone(cause) : groupTones[worst]}>
        {title ?? changes.describeWorstEffect().title}
      </VerdictLine>
    </PanelRow>
  )
}

function NoChanges(): React.JSX.Element {
  return (
    <div className={styles['same']}>
      <VerdictLine tone="ok">{messages.noChanges()}</VerdictLine>
      <p>{messages.noChangesHelp()}</p>
    </div>
  )
}

/** Defaults that change with the chart version. */
function ChangedDefaults({
  changes: { runningRelease, newRelease },
}: {
  readonly changes: ChangeAnalysis
}): React.JSX.Element | null {
  const [isOpen, setOpen] = useState(false)
  const defaults = listChangedDefaults(runningRelease, newRelease)
  if (defaults.length === 0) return null
  return (
    <Fold
      title={messages.otherChangedDefaults(newRelease.catalog.minor)}
      value={defaults.length}
      open={isOpen}
      onToggle={() => setOpen(!isOpen)}
    >
      <ChangeTable>
        <tbody>
          {defaults.map(({ path, before, after, keepOldValueFix }) => (
            <ChangeRow key={path.join('.')} name={<SettingLink path={path} />} before={before} after={after}>
              {keepOldValueFix && (
                <Button size="small" onClick={() => dispatchEdit({ edits: keepOldValueFix.edits })}>
                  {keepOldValueFix.title}
                </Button>
              )}
            </ChangeRow>
          ))}
        </tbody>
      </ChangeTable>
    </Fold>
  )
}
