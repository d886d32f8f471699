import {
  listMachineFailureEffects,
  listMachineFailures,
  summariseMachineResilience,
  listMachineRecoverySteps,
} from '../../core/cluster/failures/index.ts'
import type { MachinePlan } from '../../core/index.ts'
import type * as Api from '../api.d.ts'
import { UsageError } from '../usage-error.ts'
import { type NodeFailureOptions, readNodeFailure } from './node-failure.ts'

// Builds the result of the command `whatif` for Standalone and Docker, which run on machines instead of in
// pods. The result is printed as JSON, so its field names are published and cannot change.

/** The result that the library declares for `whatif`, plus the machines. */
export interface MachinesReport extends Omit<Api.Outlook, 'ok'> {
  /** The deployment mode: Standalone or Docker. */
  readonly way: MachinePlan['deploymentMode']
  readonly machines: MachinePlan['machines']
}

/**
 * Simulates the usual failures, and the failure of the machines that the options name.
 * @throws UsageError
 */
export function buildMachinesReport(plan: MachinePlan, options: NodeFailureOptions): MachinesReport {
  const failedMachineNames = readFailedMachineNames(plan, options)
  const resilience = summariseMachineResilience(plan)
  // The summary is positive only if the API survives the failure of any one machine.
  const survivesAnyMachineFailure = resilience.tone === 'ok'
  // Says whether the API survives the loss of a node or of a zone. The value `no` also covers "we cannot
  // tell". We never know the zones of machines, so `zone` is always `no`.
  const apiSurvival = { node: survivesAnyMachineFailure ? 'always' : 'no', zone: 'no' } as const
  const requestedFailure = failedMachineNames ? reportRequestedFailure(plan, failedMachineNames) : null
  return {
    way: plan.deploymentMode,
    verdict: resilience.text,
    outlives: apiSurvival,
    pods: [],
    machines: plan.machines,
    off: requestedFailure,
    failures: reportUsualFailures(plan),
  }
}

/** Returns null if the options name no machine. */
function readFailedMachineNames(plan: MachinePlan, options: NodeFailureOptions): readonly string[] | null {
  const machinesAsNodes = plan.machines.map(({ name }) => ({ name, zone: null }))
  const failure = readNodeFailure(machinesAsNodes, options)
  if (!failure) return null
  if (failure.kind === 'drain')
    throw new UsageError('--drain is about a host cluster, and these values need none: use --node-off')
  return failure.nodeNames
}

function reportRequestedFailure(
  plan: MachinePlan,
  failedMachineNames: readonly string[],
): MachinesReport['off'] {
  return {
    nodes: failedMachineNames,
    answers: describeEffectsByTitle(plan, failedMachineNames),
    toDo: listMachineRecoverySteps(plan, failedMachineNames),
  }
}

function reportUsualFailures(plan: MachinePlan): MachinesReport['failures'] {
  return listMachineFailures(plan).map(({ title, failedMachineNames }) => ({
    what: title,
    answers: describeEffectsByTitle(plan, failedMachineNames),
  }))
}

/**
 * Says what the failure means for each part that it can affect, such as the API. The result maps the title of
 * each part to a sentence.
 */
function describeEffectsByTitle(plan: MachinePlan, failedMachineNames: readonly string[]): Api.Answers {
  const effects = listMachineFailureEffects(plan, failedMachineNames)
  return Object.fromEntries(effects.map(({ title, text }) => [title, text]))
}
