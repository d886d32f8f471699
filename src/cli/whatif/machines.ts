import {
  describeMachineFailure,
  listMachineFailures,
  summariseMachineResilience,
  listMachineRecoverySteps,
} from '../../core/cluster/failures/index.ts'
import type { MachinePlan } from '../../core/index.ts'
import type * as Api from '../api.d.ts'
import { UsageError } from '../usage-error.ts'
import { type NodeFailureOptions, readNodeFailure } from './node-failure.ts'

/**
 * The JSON output of `whatif` for machines. `outlives` says whether the API survives the failure of any one
 * node or zone, and `off` describes the failure that the user asked for.
 */
export interface MachinesReport extends Omit<Api.Outlook, 'ok'> {
  /** Standalone or Docker. */
  readonly way: MachinePlan['deploymentMode']
  readonly machines: MachinePlan['machines']
}

/**
 * Builds the report of `whatif` for Standalone and Docker, which have machines instead of pods. The options
 * name the machines that fail. @throws UsageError
 */
export function buildMachinesReport(machines: MachinePlan, options: NodeFailureOptions): MachinesReport {
  const failure = readNodeFailure(
    machines.machines.map(({ name }) => ({ name, zone: null })),
    options,
  )
  if (failure && 'drain' in failure)
    throw new UsageError('--drain is about a host cluster, and these values need none: use --node-off')
  const listAnswers = (off: readonly string[]): Api.Answers =>
    Object.fromEntries(describeMachineFailure(machines, off).map(({ title, text }) => [title, text]))
  const verdict = summariseMachineResilience(machines)
  return {
    way: machines.deploymentMode,
    verdict: verdict.text,
    // The zones of machines are not known.
    outlives: { node: verdict.tone === 'ok' ? 'always' : 'no', zone: 'no' },
    pods: [],
    machines: machines.machines,
    off: failure && {
      ...failure,
      answers: listAnswers(failure.nodes),
      toDo: listMachineRecoverySteps(machines, failure.nodes),
    },
    failures: listMachineFailures(machines).map(({ title, off }) => ({
      what: title,
      answers: listAnswers(off),
    })),
  }
}
