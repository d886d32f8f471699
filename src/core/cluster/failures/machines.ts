import { t } from '../../../i18n/index.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import type { Machine, MachinePlan } from '../assumptions/machines.ts'
import type { FailureAnswer } from './answers.ts'
import type { ToDo } from './after-drain.ts'

// Describes what happens when machines fail in a virtual cluster without a host cluster: Standalone (Linux
// machines) or the Docker driver (containers). This is inferred from how etcd and Kubernetes behave. Nothing
// here was measured on machines.
// In `Machines`, `controlPlanes` is the number of control-plane machines, which come first in the list `all`.

type MachineAnswer = Pick<FailureAnswer, 'title' | 'tone' | 'text'>

/** `Machine 2`, or the name of a container's node. */
export const formatMachineTitle = ({ deploymentMode }: MachinePlan, { name }: Machine): string =>
  deploymentMode === 'docker' ? name : t`Machine ${name}`

/** Whether enough control-plane machines are left: a majority for embedded etcd, otherwise one. */
function hasApi(
  { machines, controlPlaneCount, store }: MachinePlan,
  failedMachines: readonly string[],
): boolean {
  const runningCount = machines
    .slice(0, controlPlaneCount)
    .filter(({ name }) => !failedMachines.includes(name)).length
  return store === 'embedded-etcd' ? runningCount * 2 > controlPlaneCount : runningCount > 0
}

function describeWorkloads(
  machines: MachinePlan,
  failedMachines: readonly string[],
): Omit<MachineAnswer, 'title'> {
  const nodes = machines.machines.filter(({ runsWorkloads }) => runsWorkloads)
  const failedNodeCount = nodes.filter(({ name }) => failedMachines.includes(name)).length
  const isApiUp = hasApi(machines, failedMachines)
  if (failedNodeCount === nodes.length) return { tone: 'error', text: t`No node is left to run them` }
  if (failedNodeCount === 0 && isApiUp) return { tone: 'ok', text: t`Keep running` }
  if (failedNodeCount === 0)
    return { tone: 'warning', text: t`Keep running, but none are replaced or changed` }
  if (isApiUp)
    return {
      tone: 'warning',
      text: t`Lost pods start elsewhere after 5 minutes, unless they have a local volume`,
    }
  return { tone: 'error', text: t`Lost pods are not replaced; the others keep running` }
}

/** What still works without these machines. */
export function describeMachineFailure(
  machines: MachinePlan,
  failedMachines: readonly string[],
): readonly MachineAnswer[] {
  const isDocker = machines.deploymentMode === 'docker'
  const api: MachineAnswer = hasApi(machines, failedMachines)
    ? { title: t`API`, tone: 'ok', text: t`Keeps working` }
    : {
        title: t`API`,
        tone: 'error',
        text: isDocker
          ? t`Unavailable until the container runs again`
          : t`Unavailable until a machine is back`,
      }
  return [api, { title: t`Workloads`, ...describeWorkloads(machines, failedMachines) }]
}

/** What the API survives, in one sentence. */
export function summariseMachineResilience({ deploymentMode, controlPlaneCount }: MachinePlan): {
  readonly tone: 'ok' | 'plain'
  readonly text: string
} {
  if (deploymentMode === 'docker') return { tone: 'plain', text: t`Runs in containers on one machine` }
  return controlPlaneCount > 1
    ? { tone: 'ok', text: t`The API survives the failure of 1 machine` }
    : { tone: 'plain', text: t`The API stops while its machine is off` }
}

/** Lists one example of each kind of failure, with the names of the machines that are off. */
export function listMachineFailures({
  deploymentMode,
  machines,
  controlPlaneCount,
}: MachinePlan): readonly { readonly title: string; readonly off: readonly string[] }[] {
  const names = machines.map(({ name }) => name)
  const worker = names.slice(controlPlaneCount, controlPlaneCount + 1)
  return [
    {
      title: deploymentMode === 'docker' ? t`The control-plane container` : t`One control-plane machine`,
      off: names.slice(0, 1),
    },
    ...(controlPlaneCount > 1 ? [{ title: t`Two control-plane machines`, off: names.slice(0, 2) }] : []),
    ...(worker.length > 0 ? [{ title: t`One worker`, off: worker }] : []),
  ]
}

/** Lists the steps that bring failed machines back. Commands that only read come first. */
export function listMachineRecoverySteps(
  machines: MachinePlan,
  failedMachines: readonly string[],
): readonly ToDo[] {
  if (machines.deploymentMode === 'docker')
    return [
      {
        text: t`Find the stopped containers.`,
        command: formatCommandText('docker ps', ['--all'], ['--filter', 'name=vcluster.']),
      },
      { text: t`Start each of them.`, command: formatCommandText('docker start', 'CONTAINER') },
    ]
  return [
    { text: t`Start the machine again. Its services start by themselves.` },
    buildPermanentLossStep(machines, failedMachines),
  ]
}

function buildPermanentLossStep(machines: MachinePlan, failedMachines: readonly string[]): ToDo {
  if (!hasApi(machines, failedMachines))
    return { text: t`Only if its disk is lost: install on a new machine, and restore a snapshot.` }
  const hasControlPlaneFailed = machines.machines.some(
    ({ name, isControlPlane }) => isControlPlane && failedMachines.includes(name),
  )
  if (hasControlPlaneFailed && machines.store === 'embedded-etcd')
    return {
      text: t`Only if it is gone for good: remove its etcd member and its node, then add a new machine.`,
    }
  return {
    text: t`Only if it is gone for good: remove its node.`,
    command: formatCommandText('vcluster node delete', 'NODE', ['--drain', 'false']),
  }
}
