/**
 * Public API for failures: what still works when a pod, node, zone, volume or the host API server fails, and
 * where the pods run.
 */
export { type FailureAnswer, describeFailureEffects } from './answers.ts'
export { findCrowdedDomain } from './crowd.ts'
export { parseFailureScenario } from './described.ts'
export { predictFailureOutcome } from './failure.ts'
export { type Failure, listFailedNodes, listDirectlyFailedPodNames } from './losses.ts'
export { countPodsNeededForApi } from '../topology/availability.ts'
export { judgeApiSurvival, isBlockedByTaintedNodes } from './survival.ts'
export { drainAllNodes } from './node-upgrade.ts'
export { type FailureRow, buildFailureTable, isSameFailure } from './failure-table.ts'
export { modelInstallation, type PlannedInstallation } from './installation.ts'
export {
  describeMachineFailure,
  listMachineFailures,
  summariseMachineResilience,
  formatMachineTitle,
  listMachineRecoverySteps,
} from './machines.ts'
export { buildSpreadRulePatch, findDomainWithoutSpreadRule } from './rule-against.ts'
export { summariseResilience } from './verdict.ts'
export { type SchedulableNode, type SimulatedComponent, placePods, type Pod } from './placement.ts'
export { survivesZone, listVitalWorkloads } from './zone-failure.ts'
export { listRecoverySteps } from './to-do.ts'
export {
  switchToWorstPlacement,
  type WorstCaseVerdict,
  judgeWorstCaseSurvival,
  packWorkloadTightly,
} from './worst-case.ts'
