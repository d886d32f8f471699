import { closeSync, existsSync, openSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Container, Probe } from 'kubernetes-types/core/v1.js'
import { kubernetesNow } from '../../drills/simulator/objects.ts'
import { findSandbox } from '../kubectl/target.ts'
import { messageOf } from '../programs.ts'
import { containerFiles, type Mount, type Sandbox, startInSandbox } from './container.ts'
import { unpackImage } from './image.ts'
import { environmentOf, expandVariables, mountsOf, type PodInputs } from './inputs.ts'
import type { PodNetwork } from './network.ts'
import { createReport, type PodReport } from './status.ts'

export interface PodTask extends PodInputs {
  readonly network: PodNetwork
  readonly etcdFolder: string | undefined
  /** Aborted when the pod is deleted. */
  readonly signal: AbortSignal
  /** While true, the containers are killed and do not restart. */
  readonly isHeldDown: () => boolean
  readonly missingImages: ReadonlySet<string>
}

const pause = (milliseconds: number, signal: AbortSignal) =>
  sleep(milliseconds, undefined, { signal }).catch(() => {})

/** The control plane has no process. It becomes ready once `isReady` says so, and then allows `exec`. */
export async function playPod(task: PodTask, isReady: () => Promise<boolean>): Promise<void> {
  const { client, pod, address, signal } = task
  const report = createReport(client, pod, address)
  const startedAt = kubernetesNow()
  for (const container of pod.spec.initContainers ?? [])
    await report.update(container, {
      ready: true,
      state: { terminated: { exitCode: 0, reason: 'Completed' } },
    })
  for (const container of pod.spec.containers)
    await report.update(container, { state: { running: { startedAt } } })
  while (!(await isReady())) {
    await pause(500, signal)
    if (signal.aborted) return
  }
  for (const container of pod.spec.containers) {
    const { name, image = '', volumeMounts = [] } = container
    const sandbox = await createSandbox(task, {
      name,
      image,
      volumeMounts: volumeMounts.filter(({ mountPath }) => mountPath === '/data'),
    })
    writeFileSync(containerFiles(task.folder, pod.metadata.uid, name).running, JSON.stringify(sandbox))
    await report.update(container, { started: true, ready: true })
  }
}

/** Runs the init containers in order, then the others, with the pod's restart policy. */
export async function runPod(task: PodTask): Promise<void> {
  const { client, pod, address, signal } = task
  const report = createReport(client, pod, address)
  for (const container of pod.spec.initContainers ?? [])
    if (!(await runContainer(task, container, report))) return report.finish('Failed')
  const results = await Promise.all(
    pod.spec.containers.map((container) => runContainer(task, container, report)),
  )
  await report.finish(results.every(Boolean) && !signal.aborted ? 'Succeeded' : 'Failed')
}

async function createSandbox(task: PodTask, container: Container): Promise<Sandbox> {
  const { folder, pod, address, network, etcdFolder } = task
  const { root } = containerFiles(folder, pod.metadata.uid, container.name)
  const [volumes, env] = await Promise.all([mountsOf(task, container), environmentOf(task, container)])
  rmSync(root, { recursive: true, force: true })
  const image = await unpackImage(container.image ?? '', root, etcdFolder)
  writeFileSync(join(root, 'etc/hosts'), await network.hostsFile(pod.metadata.name))
  if (container.image?.includes('/vcluster-cli:')) volumes.push(...(await findControlPlaneVolume(task)))
  return { root, mounts: [...image, ...volumes], env, directory: container.workingDir ?? '/', address }
}

/** For `vcluster/job-kubectl.sh`. Empty unless a control plane runs. */
async function findControlPlaneVolume({ client, folder, pod: { metadata } }: PodTask): Promise<Mount[]> {
  const call = { client, kubeletFolder: folder, namespace: metadata.namespace ?? '', container: 'syncer' }
  const sandbox = await findSandbox(call, `service/${metadata.labels?.['release']}`).catch(() => undefined)
  return sandbox?.mounts.filter(({ target }) => target === '/data') ?? []
}

/** Returns whether the container has completed. */
async function runContainer(task: PodTask, container: Container, report: PodReport): Promise<boolean> {
  const { pod, signal } = task
  const isInit = pod.spec.initContainers?.includes(container) ?? false
  const { restartPolicy } = pod.spec
  for (let restartCount = 0; !signal.aborted; await pause(2000, signal)) {
    if (task.isHeldDown()) continue
    if (task.missingImages.has(container.image ?? '')) {
      await report.update(container, { state: { waiting: { reason: 'ImagePullBackOff' } } })
      continue
    }
    const sandbox = await createSandbox(task, container).catch(messageOf)
    if (typeof sandbox === 'string') {
      const waiting = { reason: 'CreateContainerConfigError', message: sandbox }
      await report.update(container, { state: { waiting } })
      continue
    }

    const startedAt = kubernetesNow()
    await report.update(container, { restartCount: restartCount++, state: { running: { startedAt } } })
    const exitCode = await runProcess(task, container, sandbox, (ready) =>
      report.update(container, { started: true, ready: ready && !isInit }),
    )
    const isDone = exitCode === 0
    const terminated = {
      exitCode,
      reason: isDone ? 'Completed' : 'Error',
      startedAt,
      finishedAt: kubernetesNow(),
    }
    if (
      signal.aborted ||
      restartPolicy === 'Never' ||
      (isDone && (isInit || restartPolicy === 'OnFailure'))
    ) {
      await report.update(container, { started: false, ready: isDone && isInit, state: { terminated } })
      return isDone
    }
    const state = { waiting: { reason: 'CrashLoopBackOff' } }
    await report.update(container, { started: false, ready: false, state, lastState: { terminated } })
  }
  return false
}

/** Only HTTP probes are sent, without their delays. All others pass. */
async function passes(probe: Probe | undefined, address: string): Promise<boolean> {
  if (probe?.httpGet?.scheme !== 'HTTP') return true
  const { port, path = '/' } = probe.httpGet
  const response = await fetch(`http://${address}:${port}${path}`, {
    signal: AbortSignal.timeout(1000),
  }).catch(() => undefined)
  await response?.body?.cancel()
  return response?.ok ?? false
}

async function runProcess(
  task: PodTask,
  container: Container,
  sandbox: Sandbox,
  setReady: (ready: boolean) => Promise<void>,
): Promise<number> {
  const { folder, pod, address, signal } = task
  const files = containerFiles(folder, pod.metadata.uid, container.name)
  if (existsSync(files.log)) renameSync(files.log, files.previousLog)
  const log = openSync(files.log, 'a')
  const words = [...(container.command ?? []), ...(container.args ?? [])]
  const command = words.map((word) => expandVariables(word, sandbox.env))
  const { child, ended } = startInSandbox(sandbox, command, ['ignore', log, log])
  closeSync(log)
  writeFileSync(files.running, JSON.stringify(sandbox))
  const exitCode = ended.finally(() => rmSync(files.running))

  let deadline: number | undefined
  let wasReady: boolean | undefined
  while ((await Promise.race([exitCode, sleep(250)])) === undefined) {
    if (signal.aborted && deadline === undefined) {
      deadline = Date.now() + (pod.spec.terminationGracePeriodSeconds ?? 30) * 1000
      child.kill('SIGTERM')
    }
    if (task.isHeldDown() || Date.now() > (deadline ?? Infinity)) child.kill('SIGKILL')
    if (wasReady === undefined && !(await passes(container.startupProbe, address))) continue
    const ready = await passes(container.readinessProbe, address)
    if (ready !== wasReady) await setReady(ready)
    wasReady = ready
  }
  return exitCode
}
