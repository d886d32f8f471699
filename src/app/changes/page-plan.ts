import type { ChangeAnalysis, PlanOutline } from '../../core/cluster/changes/index.ts'
import { type Config, memoizePerObject } from '../../core/index.ts'
import { buildPlan, countRequiredUpgrades, doesRequiredBackupStopApi } from '../../operate/plan/plan.ts'
import { buildPagePlanInput } from './plan-input.ts'

// The plan of the page's change, without regard to the user's own files.

/** Changes, Apply and its footer share one result. */
export const getPagePlan = (analysis: ChangeAnalysis, config: Config) => getPlanner(analysis)(config)

const getPlanner = memoizePerObject((analysis: ChangeAnalysis) =>
  memoizePerObject((config: Config) => buildPlan(buildPagePlanInput(analysis, config))),
)

/** Returns what a headline must know of the plan. A single upgrade rarely needs the whole plan for that. */
export function outlinePlan(analysis: ChangeAnalysis, config: Config): PlanOutline {
  if (!analysis.takesSeveralUpgrades)
    return { doesBackupStopApi: doesRequiredBackupStopApi(buildPagePlanInput(analysis, config)) }
  const plan = getPagePlan(analysis, config)
  return { doesBackupStopApi: plan.doesBackupStopApi === true, upgradeCount: countRequiredUpgrades(plan) }
}
