import { type ChangeEffect, isCuredByRebuild } from '../../core/cluster/changes/index.ts'
import type { EtcdRebuild, Plan, PlanStep } from '../../operate/plan/plan.ts'
import type { PlanChangeOptions } from './options.ts'

export interface RebuildDetails {
  /** What the report says about `--rebuild-etcd`. */
  readonly rebuildRemarks: readonly string[]
  /** The steps are those of the rebuild. */
  readonly isRebuild: boolean
}

/** `--rebuild-etcd` changes only the steps. The exit code stays, so that no pipeline passes. */
export function applyRebuildOption(
  plan: Plan,
  rebuild: EtcdRebuild | null,
  effects: readonly ChangeEffect[],
  { rebuildEtcd: isRequested }: PlanChangeOptions,
): RebuildDetails & { readonly plan: Plan } {
  if (!isRequested || !rebuild)
    return { plan, rebuildRemarks: listRemarks(rebuild, effects, isRequested), isRebuild: false }
  if (rebuild.isPossible) {
    const remark =
      'The effects above are those of a plain upgrade. The steps below avoid them by rebuilding etcd.'
    return {
      plan: { ...plan, steps: rebuild.steps, stepsForDisplay: rebuild.steps },
      rebuildRemarks: [remark],
      isRebuild: true,
    }
  }
  const step: PlanStep = {
    id: 'no-rebuild',
    title: 'Do not rebuild etcd',
    blocks: [{ kind: 'list', items: rebuild.obstacles }],
    reasons: rebuild.obstacles,
  }
  return {
    plan: { ...plan, steps: [step, ...plan.steps], stepsForDisplay: [step, ...plan.stepsForDisplay] },
    rebuildRemarks: [],
    isRebuild: false,
  }
}

function listRemarks(
  rebuild: EtcdRebuild | null,
  effects: readonly ChangeEffect[],
  isRequested = false,
): readonly string[] {
  // For stricter scheduling, a plain upgrade is usually enough.
  if (rebuild && !effects.some(isCuredByRebuild)) {
    const fallback =
      'If the check of the volumes says to stop, a rebuild of etcd can make this change, while the API is stopped. For its steps, add --rebuild-etcd.'
    return rebuild.isPossible ? [fallback] : []
  }
  if (rebuild?.isPossible)
    return [
      'A rebuild of etcd can make this change, while the API is stopped. For its steps, add --rebuild-etcd.',
    ]
  if (rebuild)
    return [`A rebuild of etcd (--rebuild-etcd) is not possible here. ${rebuild.obstacles.join(' ')}`]
  const remark =
    '--rebuild-etcd has no effect: this change gives no deployed etcd other members, another storage class or stricter scheduling.'
  return isRequested ? [remark] : []
}
