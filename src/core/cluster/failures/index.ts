/**
 * Public API for failures: what still works when a pod, node, zone, volume or the host API server fails, and
 * where the pods run.
 */
export { type FailureEffectDescription, describeFailureEffects, mayHangOnEtcd } from './describe-effects.ts'
export { findCrowdedNodeOrZone } from './crowded-node-or-zone.ts'
export { convertFailureToEvent, type FailureEvent, parseFailureScenario } from './parse-scenario.ts'
export { predictFailureOutcome } from './failure.ts'
export { type Failure, listFailedNodes, listDirectlyFailedPodNames } from './losses.ts'
export { countPodsNeededToServe } from '../topology/availability.ts'
export { judgeApiSurvival, isBlockedByTaintedNodes } from './survival.ts'
export { simulateUpgradeOfAllNodes } from './node-upgrade.ts'
export { type FailureTableRow, buildFailureTable, isSameFailure } from './failure-table.ts'
export { buildInstallationModel, type InstallationModel } from './installation.ts'
export {
  listMachineFailureEffects,
  listMachineFailures,
  summariseMachineResilience,
  formatMachineTitle,
  listMachineRecoverySteps,
} from './machines.ts'
export { buildSpreadConstraintPatch, findUnspreadDomainKind } from './add-spread-constraint.ts'
export { describeHostAssumptions, summariseResilience } from './summarise-resilience.ts'
export { type SchedulableNode, type SimulatedComponent, type Pod } from './placement.ts'
export { placePods } from './choose-nodes.ts'
export { isZoneSurvivalGuaranteed, listApiAndDnsWorkloads } from './zone-failure.ts'
export { describePendingConnect, listRecoverySteps, type StatedRelease } from './manual-recovery.ts'
export {
  switchToWorstPlacement,
  type WorstCaseVerdict,
  judgeWorstCaseSurvival,
  packWorkloadTightly,
} from './worst-case.ts'
export { findNodeShortage } from './shortage.ts'

export { assumedZonePrefix } from './planned-host.ts'
