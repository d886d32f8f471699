import { t } from '../../../i18n/index.ts'
import type { Finding } from '../../../core/checks/engine/rule.ts'
import { type ChangeEffect, summariseEffect, isRenderFailure } from '../../../core/cluster/changes/effect.ts'
import { type RenderedRelease, getChartMinor } from '../../../core/cluster/changes/rendered-release.ts'
import { describeRejectedOldValues } from '../../../core/cluster/changes/rejected-values.ts'
import { runbookBlock } from '../../runbook/write.ts'
import { getPrintedNames, type PlanInput, type PlannedUpgrade, type PlanStep } from '../input.ts'
import { isBeyondOurEngine } from '../../../core/text/go/helm-error.ts'
import { listObjectsOfManifests } from '../../../core/cluster/topology/workloads.ts'
import { resolveNamespaceLimits } from '../../../core/cluster/topology/resources/namespace-limits.ts'
import { buildShellCommand } from '../../../core/text/shell/command.ts'
import { shellCode } from '../../../core/text/shell/compose.ts'

// The steps that an upgrade plan shows instead of commands when the change cannot be made. An effect is a
// consequence that the change would have for the running virtual cluster, such as a loss of data.

/** Returns the step that lists why Helm rejects the new values. */
export const buildRejectedValuesStep = ({ helmRejections }: RenderedRelease): PlanStep => ({
  id: 'fix-values',
  title: isBeyondOurEngine(helmRejections[0])
    ? t`The wizard cannot render this`
    : t`Fix the values that Helm rejects`,
  blocks: runbookBlock.list(helmRejections.map(({ message }) => message)),
})

/** Returns null if the chart accepts the old values. */
export function buildRejectedOldValuesStep(runningRelease: RenderedRelease): PlanStep | null {
  const text = describeRejectedOldValues(runningRelease)
  if (text === null) return null
  return {
    id: 'find-running-values',
    title: t`Find the values that run`,
    blocks: [runbookBlock.warning(text), runbookBlock.text(t`A rollback needs those values too.`)],
  }
}

/**
 * Returns the step for damage that is caused by a change in the user's other files, and not by the chart or
 * its values. An example is a namespace that would be pruned.
 */
export const buildHarmfulFilesStep = ({ name }: ChangeEffect): PlanStep => ({
  id: name,
  title: t`Do not make this change`,
  blocks: [runbookBlock.text(summariseEffect(name))],
})

/** Returns the step for a harmful effect that no setting can avoid. */
const buildImpossibleChangeStep = ({ name }: ChangeEffect): PlanStep => ({
  id: name,
  title: t`Do not make this change`,
  blocks: [
    runbookBlock.text(summariseEffect(name)),
    runbookBlock.text(
      t`No setting makes this change possible. Create a second virtual cluster, migrate the workloads, then delete this one.`,
    ),
  ],
})

/**
 * Returns the steps that explain why the virtual cluster cannot be upgraded to `newRelease`.
 * @param unavoidableEffects the harmful effects that the plan cannot remove by correcting the values itself
 */
export function buildImpossibleUpgradeSteps(
  newRelease: RenderedRelease,
  unavoidableEffects: readonly ChangeEffect[],
  errorFindings: readonly Finding[],
): readonly PlanStep[] {
  // If the chart merely refuses the values, the user can still change them by hand. Any other effect makes
  // the upgrade impossible.
  const effectsWithoutRemedy = unavoidableEffects.filter((effect) => !isRenderFailure(effect))
  if (effectsWithoutRemedy.length > 0) return effectsWithoutRemedy.map(buildImpossibleChangeStep)
  const rejectionsOrErrors = newRelease.helmRejections.length > 0 ? newRelease.helmRejections : errorFindings
  const reasons = rejectionsOrErrors.map(({ message }) => message)
  return [
    {
      id: 'fix-running',
      title: t`Do not upgrade to ${getChartMinor(newRelease)} yet`,
      blocks: [
        runbookBlock.text(
          t`That version has errors with the running values. Change these settings first, then plan the upgrade again.`,
        ),
        ...runbookBlock.list(reasons),
      ],
    },
  ]
}

export const buildHostLimitsStep = (effects: readonly ChangeEffect[]): PlanStep => ({
  id: 'fit-host-limits',
  title: t`Fit the change to the limits of the namespace`,
  blocks: [
    ...runbookBlock.list([...new Set(effects.flatMap(({ detail }) => detail ?? []))]),
    runbookBlock.text(t`Change the values first, or have the limits raised and read the host cluster again.`),
  ],
})

export function buildUncheckedLimitsSteps({ manifests, host }: RenderedRelease): readonly PlanStep[] {
  const { uncheckedNotes } = resolveNamespaceLimits(listObjectsOfManifests(manifests), host)
  if (uncheckedNotes.length === 0) return []
  return [
    {
      id: 'check-limits',
      title: t`Check the limits of the namespace`,
      blocks: runbookBlock.list(uncheckedNotes),
    },
  ]
}

/** The host facts do not count workload pods, so the user has to. */
export function buildCountPodsSteps(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly PlanStep[] {
  const quotaSentences = upgrades
    .flatMap(({ effects }) => effects)
    .flatMap(({ name, detail }) => (name === 'quota-may-block-restart' && detail ? detail : []))
  if (quotaSentences.length === 0) return []
  const listPods = buildShellCommand(
    'kubectl get',
    'pods',
    ['--namespace', getPrintedNames(input).namespace],
    ['--output', 'name'],
  )
  const blocks = [
    runbookBlock.text(quotaSentences.join(' ')),
    runbookBlock.titledCommand(
      t`Count the pods on the host cluster`,
      shellCode`${listPods} | wc -l`,
      t`You should see at least 1, and fewer than the quota allows. Their requests and limits must fit too. Otherwise, raise the quota in the new values first.`,
    ),
  ]
  return [{ id: 'count-pods', title: t`Check that the pods fit the quota`, blocks }]
}
