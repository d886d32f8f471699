import { listChangeEffects, explainEffect } from '../../core/cluster/changes/index.ts'
import { groupItems } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { FileChangePlan } from '../../repositories/edit/file-change.ts'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import { Panel, PanelRow } from '../../ui/Panel.tsx'
import { useUserFiles } from '../base/state/user-files.ts'

// Several virtual clusters can share a values file. These components let the user apply a change to only the
// selected one or to all of them, and say what it does to the others.

/**
 * The plan for one virtual cluster: the `cluster`, its old and new release (`planInput`), and the steps
 * (`plan`).
 */
type ClusterPlan = FileChangePlan['clusterPlans'][number]

interface FleetScopeProps {
  /**
   * The planned change of the user's files, with a plan for each virtual cluster that changes. Nothing is
   * shown while there is none.
   */
  readonly fileChange: FileChangePlan | null | undefined
}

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
  const { shouldChangeWholeFleet: hasUserChosenAll } = useUserFiles()
  // The plan of the selected virtual cluster is always the first. The others have a plan only if they change
  // too.
  const [selectedPlan, ...otherPlans] = fileChange?.clusterPlans ?? []
  if (!fileChange || !selectedPlan || !isFileShared(fileChange)) return null
  // These are the labels of all other virtual clusters that share the file, whether they change or not.
  const { otherClusterLabels, reasonAgainstChangingAll } = fileChange
  const clusterCount = otherClusterLabels.length + 1
  const canChangeAll = reasonAgainstChangingAll === null
  const changesAll = hasUserChosenAll && canChangeAll
  // A change for all goes into the shared file. It leaves alone the file that a virtual cluster has for
  // itself.
  const scopeNote = changesAll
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
          value={changesAll ? 'all' : 'one'}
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
    sentences.add(explainEffect(effect))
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

/** More names would not fit on a line. */
const maxShownNames = 4

/** Returns a text such as `a`, `a, b and c`, or `a, b, c, d and 2 more`. */
function formatNameList(names: readonly string[]): string {
  if (names.length <= 1) return names[0] ?? ''
  if (names.length <= maxShownNames) return t`${names.slice(0, -1).join(', ')} and ${names.at(-1) ?? ''}`
  return t`${names.slice(0, maxShownNames).join(', ')} and ${names.length - maxShownNames} more`
}
