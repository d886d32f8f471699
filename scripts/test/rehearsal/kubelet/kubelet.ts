import { setTimeout as sleep } from 'node:timers/promises'
import type { Pod } from 'kubernetes-types/core/v1.js'
import type { LabClient } from '../../drills/simulator/client.ts'
import type { Stored } from '../../drills/simulator/objects.ts'
import { messageOf } from '../programs.ts'
import { hasLabels, type PodNetwork } from './network.ts'
import { playPod, runPod } from './pod.ts'

export interface KubeletOptions {
  readonly client: LabClient
  readonly namespace: string
  readonly folder: string
  readonly network: PodNetwork
  readonly etcdFolder: string | undefined
  /** Called for each new pod of the control plane, until it returns true. */
  readonly startControlPlane: () => Promise<boolean>
}

export interface Kubelet {
  /** The containers of these pods are killed, and restart only after their name is removed. */
  readonly heldDown: Set<string>
  /** These cannot be pulled. */
  readonly missingImages: Set<string>
  /** Failures of the kubelet itself, which make a result worthless. */
  readonly errors: readonly string[]
  readonly stop: () => Promise<void>
}

interface Worker {
  readonly name: string
  readonly deletion: AbortController
  readonly ended: Promise<unknown>
}

/** Runs the pods of one namespace as processes. The lab's simulator leaves them alone. */
export function startKubelet(options: KubeletOptions): Kubelet {
  const { client, namespace, network } = options
  const path = `/api/v1/namespaces/${namespace}/pods`
  const workers = new Map<string, Worker>()
  const heldDown = new Set<string>()
  const missingImages = new Set<string>()
  const errors: string[] = []
  const stopping = new AbortController()
  const note = (error: unknown) => errors.push(messageOf(error))

  function admit(pod: Stored<Pod>): Worker {
    const { name } = pod.metadata
    const deletion = new AbortController()
    const task = {
      ...options,
      pod,
      missingImages,
      address: network.addressOf(name),
      signal: deletion.signal,
      isHeldDown: () => stopping.signal.aborted || heldDown.has(name),
    }
    // After a forced deletion, the previous pod may still use the address.
    const previous = [...workers.values()].filter((worker) => worker.name === name).map(({ ended }) => ended)
    const ended = Promise.all(previous).then(() =>
      hasLabels(pod, { app: 'vcluster' }) ? playPod(task, options.startControlPlane) : runPod(task),
    )
    return { name, deletion, ended: ended.catch(note) }
  }

  async function remove(uid: string, { name, deletion, ended }: Worker): Promise<void> {
    deletion.abort()
    await ended
    await client.send('DELETE', `${path}/${name}?gracePeriodSeconds=0`, {
      gracePeriodSeconds: 0,
      preconditions: { uid },
    })
  }

  async function sync(): Promise<void> {
    const pods = (await client.list<Pod>(path)).filter(({ spec }) => spec.nodeName)
    for (const pod of pods) if (!workers.has(pod.metadata.uid)) workers.set(pod.metadata.uid, admit(pod))
    for (const [uid, worker] of workers) {
      const isWanted = pods.some(({ metadata }) => metadata.uid === uid && !metadata.deletionTimestamp)
      if (!isWanted && !worker.deletion.signal.aborted) remove(uid, worker).catch(note)
    }
  }

  async function loop(): Promise<void> {
    for (; !stopping.signal.aborted; await sleep(250)) await sync().catch(note)
  }
  const looping = loop()

  return {
    heldDown,
    missingImages,
    errors,
    async stop() {
      stopping.abort()
      await looping
      for (const { deletion } of workers.values()) deletion.abort()
      await Promise.all([...workers.values()].map(({ ended }) => ended))
    },
  }
}
