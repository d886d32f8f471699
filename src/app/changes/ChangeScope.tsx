import { listChangeEffects, summariseEffect } from '../../core/cluster/changes/index.ts'
import { groupItems } from '../../core/index.ts'
import type { Plan, PlanInput } from '../../core/operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'
import type { FileChangePlan } from '../../repositories/edit/file-change.ts'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import { Panel, PanelRow } from '../../ui/Panel.tsx'
import { useUserFiles } from '../base/state/own-files.ts'

// Several virtual clusters ("relatives") can share a values file. These rows let the user apply a change to
// only one of them or to all.

/** More names would not fit on a line. */
const maxNames = 4

function formatNameList(labels: readonly string[]): string {
  if (labels.length > maxNames)
    return t`${labels.slice(0, maxNames).join(', ')} and ${labels.length - maxNames} more`
  return labels.length > 1 ? t`${labels.slice(0, -1).join(', ')} and ${labels.at(-1) ?? ''}` : labels.join('')
}

function describeUnchanged(labels: readonly string[]): string {
  const names = formatNameList(labels)
  return labels.length === 1 ? t`${names} stays as it is.` : t`${names} stay as they are.`
}

interface ChangeScopeProps {
  readonly change: FileChangePlan | null | undefined
}

/** The rows in a panel of their own, for Apply. */
export function ChangeScope({ change }: ChangeScopeProps): React.JSX.Element | null {
  if (!change || change.clusterPlans.length === 0 || change.relativeLabels.length === 0) return null
  return (
    <Panel>
      <ChangeScopeRows change={change} />
    </Panel>
  )
}

/** Also lists what the change does to the other virtual clusters, grouped by effect. */
export function ChangeScopeRows({ change }: ChangeScopeProps): React.JSX.Element | null {
  const { isForAll } = useUserFiles()
  const [selectedMember, ...otherMembers] = change?.clusterPlans ?? []
  if (!change || !selectedMember || change.relativeLabels.length === 0) return null
  const { relativeLabels, reasonAgainstChangingAll } = change
  const membersByEffect = groupItems(otherMembers, ({ input, plan }) => describeEffects(input, plan))
  return (
    <>
      <LabelledRow
        title={t`Applies to`}
        note={
          reasonAgainstChangingAll ??
          (isForAll ? t`Each keeps the settings of its own file.` : describeUnchanged(relativeLabels))
        }
      >
        <SegmentedControl
          name="scope"
          label={t`Applies to`}
          options={[
            { value: 'one', label: t`Only ${selectedMember.cluster.uniqueLabel}` },
            {
              value: 'all',
              label: t`All ${relativeLabels.length + 1}`,
              disabled: reasonAgainstChangingAll !== null,
            },
          ]}
          value={isForAll && reasonAgainstChangingAll === null ? 'all' : 'one'}
          onChange={(value) => useUserFiles.setState({ isForAll: value === 'all' })}
        />
      </LabelledRow>
      {[...membersByEffect].map(([effect, members]) => (
        <PanelRow key={effect}>
          <p>
            <b>{formatNameList(members.map(({ cluster }) => cluster.uniqueLabel))}</b>:{' '}
            {effect === describeEffects(selectedMember.input, selectedMember.plan)
              ? t`The same effects as for ${selectedMember.cluster.uniqueLabel}.`
              : effect}
          </p>
        </PanelRow>
      ))}
    </>
  )
}

function describeEffects(
  { runningRelease, newRelease }: PlanInput,
  { steps, upgrades, findings }: Plan,
): string {
  if (steps.length === 0) return t`No changes to the running cluster`
  const sentences = [
    ...(upgrades.length === 0 ? [t`This virtual cluster cannot be changed in this way.`] : []),
    ...listChangeEffects(runningRelease, newRelease).map(({ name }) => summariseEffect(name)),
    ...[...findings.errors, ...findings.warnings].map(({ message }) => message),
  ]
  return [...new Set(sentences)].join(' ')
}
