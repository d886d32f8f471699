import { listChangeEffects, summariseEffect } from '../../core/cluster/changes/index.ts'
import { groupItems } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { FileChangePlan } from '../../repositories/edit/file-change.ts'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import { Panel, PanelRow } from '../../ui/Panel.tsx'
import { useUserFiles } from '../base/state/user-files.ts'

// Several virtual clusters can share a values file. These components let the user apply a change to only the
// selected one or to all of them, and say what it does to the others.

type ClusterPlan = FileChangePlan['clusterPlans'][number]

interface FleetScopeProps {
  /** The planned change of the user's files. Nothing is shown while there is none. */
  readonly fileChange: FileChangePlan | null | undefined
}

/** More names would not fit on a line. */
const maxShownNames = 4

/** Puts `FleetScopeRows` into a panel of their own, if they have anything to show. */
export function FleetScopePanel({ fileChange }: FleetScopeProps): React.JSX.Element | null {
  if (!fileChange || !isFileShared(fileChange)) return null
  return (
    <Panel>
      <FleetScopeRows fileChange={fileChange} />
    </Panel>
  )
}

/**
 * Shows the choice between one and all virtual clusters, and below it the effects on the others that change.
 */
export function FleetScopeRows({ fileChange }: FleetScopeProps): React.JSX.Element | null {
  const { shouldChangeWholeFleet } = useUserFiles()
  const [selectedPlan, ...otherPlans] = fileChange?.clusterPlans ?? []
  if (!fileChange || !selectedPlan || !isFileShared(fileChange)) return null
  const { otherClusterLabels, reasonAgainstChangingAll } = fileChange
  const canChangeAll = reasonAgainstChangingAll === null
  const clusterCount = otherClusterLabels.length + 1
  // The change goes into the shared file. A virtual cluster can also have a file of its own, which stays as
  // it is.
  const scopeNote = shouldChangeWholeFleet
    ? t`Each keeps the settings of its own file.`
    : describeUnchangedClusters(otherClusterLabels)
  return (
    <>
      <LabelledRow title={t`Applies to`} note={reasonAgainstChangingAll ?? scopeNote}>
        <SegmentedControl
          name="scope"
          label={t`Applies to`}
          options={[
            { value: 'one', label: t`Only ${selectedPlan.cluster.uniqueLabel}` },
            { value: 'all', label: t`All ${clusterCount}`, disabled: !canChangeAll },
          ]}
          value={shouldChangeWholeFleet && canChangeAll ? 'all' : 'one'}
          onChange={(scope) => useUserFiles.setState({ shouldChangeWholeFleet: scope === 'all' })}
        />
      </LabelledRow>
      <OtherClusterEffects selectedPlan={selectedPlan} otherPlans={otherPlans} />
    </>
  )
}

interface OtherClusterEffectsProps {
  readonly selectedPlan: ClusterPlan
  readonly otherPlans: readonly ClusterPlan[]
}

/**
 * Shows what the change does to the other virtual clusters. Those whose effects read the same share a row.
 */
function OtherClusterEffects({ selectedPlan, otherPlans }: OtherClusterEffectsProps): React.JSX.Element {
  const plansByEffectText = groupItems(otherPlans, describeEffects)
  const rows = [...plansByEffectText].map(([effectText, clusterPlans]) => {
    const labels = clusterPlans.map(({ cluster }) => cluster.uniqueLabel)
    const isSameAsSelected = effectText === describeEffects(selectedPlan)
    return (
      <PanelRow key={effectText}>
        <p>
          <b>{formatNameList(labels)}</b>:{' '}
          {isSameAsSelected ? t`The same effects as for ${selectedPlan.cluster.uniqueLabel}.` : effectText}
        </p>
      </PanelRow>
    )
  })
  return <>{rows}</>
}

/** Whether the selected virtual cluster has a plan, and shares a file with at least one other. */
function isFileShared({ clusterPlans, otherClusterLabels }: FileChangePlan): boolean {
  return clusterPlans.length > 0 && otherClusterLabels.length > 0
}

/** Joins the effects, errors and warnings of one virtual cluster's change into a paragraph. */
function describeEffects({ planInput, plan }: ClusterPlan): string {
  const hasNothingToDo = plan.steps.length === 0
  if (hasNothingToDo) return t`No changes to the running cluster`
  const sentences = new Set<string>()
  // A plan that has steps, but no upgrade among them, has found no way to apply the change.
  const isUpgradeImpossible = plan.upgrades.length === 0
  if (isUpgradeImpossible) sentences.add(t`This virtual cluster cannot be changed in this way.`)
  for (const effect of listChangeEffects(planInput.runningRelease, planInput.newRelease)) {
    sentences.add(summariseEffect(effect.name))
  }
  for (const finding of [...plan.findings.errors, ...plan.findings.warnings]) {
    sentences.add(finding.message)
  }
  return [...sentences].join(' ')
}

function describeUnchangedClusters(labels: readonly string[]): string {
  const names = formatNameList(labels)
  return labels.length === 1 ? t`${names} stays as it is.` : t`${names} stay as they are.`
}

/** Returns a text such as `a`, `a, b and c`, or `a, b, c, d and 2 more`. */
function formatNameList(names: readonly string[]): string {
  if (names.length <= 1) return names[0] ?? ''
  if (names.length <= maxShownNames) return t`${names.slice(0, -1).join(', ')} and ${names.at(-1) ?? ''}`
  return t`${names.slice(0, maxShownNames).join(', ')} and ${names.length - maxShownNames} more`
}
