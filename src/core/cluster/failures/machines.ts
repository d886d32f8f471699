import { t } from '../../../i18n/index.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import type { Machine, MachinePlan } from '../assumptions/machines.ts'
import type { FailureEffectDescription } from './describe-effects.ts'
import type { FailureRecoveryStep } from './drain-steps.ts'

// Describes what happens when machines fail in a virtual cluster without a host cluster: Standalone (Linux
// machines) or the Docker driver (containers). This is inferred from how etcd and Kubernetes behave. Nothing
// here was measured on machines.

/** How failed machines affect the API or the workloads. */
type MachineFailureEffect = Pick<FailureEffectDescription, 'title' | 'tone' | 'text'>

interface MachineFailure {
  readonly title: string
  readonly failedMachineNames: readonly string[]
}

/** Returns `Machine 2` for Standalone, and the name of the container's node for Docker. */
export function formatMachineTitle({ deploymentMode }: MachinePlan, { name }: Machine): string {
  return deploymentMode === 'docker' ? name : t`Machine ${name}`
}

/** Describes what happens to the API and to the workloads without these machines. */
export function listMachineFailureEffects(
  plan: MachinePlan,
  failedMachineNames: readonly string[],
): readonly MachineFailureEffect[] {
  return [
    { title: t`API`, ...describeApi(plan, failedMachineNames) },
    { title: t`Workloads`, ...describeWorkloads(plan, failedMachineNames) },
  ]
}

function describeApi(
  plan: MachinePlan,
  failedMachineNames: readonly string[],
): Omit<MachineFailureEffect, 'title'> {
  if (isApiUp(plan, failedMachineNames)) return { tone: 'ok', text: t`Keeps working` }
  if (plan.deploymentMode === 'docker')
    return { tone: 'error', text: t`Unavailable until the container runs again` }
  return { tone: 'error', text: t`Unavailable until a machine is back` }
}

/** The API needs a majority of the control-plane machines with embedded etcd, and otherwise one of them. */
function isApiUp(
  { machines, controlPlaneCount, store }: MachinePlan,
  failedMachineNames: readonly string[],
): boolean {
  // The list of machines starts with those of the control plane.
  const controlPlaneMachines = machines.slice(0, controlPlaneCount)
  const runningCount = controlPlaneMachines.filter(({ name }) => !failedMachineNames.includes(name)).length
  return store === 'embedded-etcd' ? runningCount * 2 > controlPlaneCount : runningCount > 0
}

function describeWorkloads(
  plan: MachinePlan,
  failedMachineNames: readonly string[],
): Omit<MachineFailureEffect, 'title'> {
  const nodes = plan.machines.filter(({ runsWorkloads }) => runsWorkloads)
  const failedNodeCount = nodes.filter(({ name }) => failedMachineNames.includes(name)).length
  if (failedNodeCount === nodes.length) return { tone: 'error', text: t`No node is left to run them` }

  const canReplacePods = isApiUp(plan, failedMachineNames)
  if (failedNodeCount === 0) {
    if (canReplacePods) return { tone: 'ok', text: t`Keep running` }
    return { tone: 'warning', text: t`Keep running, but none are replaced or changed` }
  }
  if (canReplacePods) {
    return {
      tone: 'warning',
      text: t`Lost pods start elsewhere after 5 minutes, unless they have a local volume`,
    }
  }
  return { tone: 'error', text: t`Lost pods are not replaced; the others keep running` }
}

/** Says in one sentence which failures the API survives. */
export function summariseMachineResilience({ deploymentMode, controlPlaneCount }: MachinePlan): {
  readonly tone: 'ok' | 'plain'
  readonly text: string
} {
  if (deploymentMode === 'docker') return { tone: 'plain', text: t`Runs in containers on one machine` }
  return controlPlaneCount > 1
    ? { tone: 'ok', text: t`The API survives the failure of 1 machine` }
    : { tone: 'plain', text: t`The API stops while its machine is off` }
}

/** Lists one example of each kind of failure. */
export function listMachineFailures({
  deploymentMode,
  machines,
  controlPlaneCount,
}: MachinePlan): readonly MachineFailure[] {
  // The list of machines starts with those of the control plane.
  const machineNames = machines.map(({ name }) => name)
  const firstTitle =
    deploymentMode === 'docker' ? t`The control-plane container` : t`One control-plane machine`
  const failures: MachineFailure[] = [{ title: firstTitle, failedMachineNames: machineNames.slice(0, 1) }]
  if (controlPlaneCount > 1)
    failures.push({
      title: t`Two control-plane machines`,
      failedMachineNames: machineNames.slice(0, 2),
    })
  const [firstWorkerName] = machineNames.slice(controlPlaneCount)
  if (firstWorkerName !== undefined)
    failures.push({ title: t`One worker`, failedMachineNames: [firstWorkerName] })
  return failures
}

/** Lists the steps that bring failed machines back. */
export function listMachineRecoverySteps(
  plan: MachinePlan,
  failedMachineNames: readonly string[],
): readonly FailureRecoveryStep[] {
  if (plan.deploymentMode === 'docker') {
    return [
      {
        text: t`Find the stopped containers.`,
        command: formatCommandText('docker ps', ['--all'], ['--filter', 'name=vcluster.']),
      },
      { text: t`Start each of them.`, command: formatCommandText('docker start', 'CONTAINER') },
    ]
  }
  return [
    { text: t`Start the machine again. Its services start by themselves.` },
    buildPermanentLossStep(plan, failedMachineNames),
  ]
}

function buildPermanentLossStep(
  plan: MachinePlan,
  failedMachineNames: readonly string[],
): FailureRecoveryStep {
  if (!isApiUp(plan, failedMachineNames)) {
    return { text: t`Only if its disk is lost: install on a new machine, and restore a snapshot.` }
  }
  const hasControlPlaneFailed = plan.machines.some(
    ({ name, isControlPlane }) => isControlPlane && failedMachineNames.includes(name),
  )
  if (hasControlPlaneFailed && plan.store === 'embedded-etcd') {
    return {
      text: t`Only if it is gone for good: remove its etcd member and its node, then add a new machine.`,
    }
  }
  return {
    text: t`Only if it is gone for good: remove its node.`,
    command: formatCommandText('vcluster node delete', 'NODE', ['--drain', 'false']),
  }
}
