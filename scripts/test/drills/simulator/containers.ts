import { createHash } from 'node:crypto'
import type { StatefulSet } from 'kubernetes-types/apps/v1.js'
import type { Container, ContainerStatus, Pod } from 'kubernetes-types/core/v1.js'
import type { LabClient, LabEvent } from './client.ts'
import { hasReadyCondition, kubernetesNow, type Stored } from './objects.ts'
import type { Faults } from './settings.ts'

// No container runs. The wording follows the kubelet 1.34 and containerd 2.1, but neither wrote it.

export interface PodContext {
  readonly client: LabClient
  readonly faults: Faults
  readonly pod: Stored<Pod>
  readonly allPods: readonly Stored<Pod>[]
}

export interface ContainerReport {
  readonly status: Partial<ContainerStatus>
  readonly events: readonly LabEvent[]
}

/** The error for a required Secret or ConfigMap that does not exist. */
export async function missingReference(
  { client, pod }: PodContext,
  kind: 'secret' | 'configmap',
  { name, optional }: { readonly name?: string | undefined; readonly optional?: boolean | undefined } = {},
): Promise<string | undefined> {
  if (!name || optional) return undefined
  const object = await client.get(`/api/v1/namespaces/${pod.metadata.namespace}/${kind}s/${name}`)
  return object ? undefined : `${kind} "${name}" not found`
}

function pullError(image: string, { images = {} }: Faults): string | undefined {
  const [, fault] = Object.entries(images).find(([part]) => image.includes(part)) ?? []
  const [, host, path, tag] = /^([^/]*)\/?(.*?)(?::([^:/]+))?$/.exec(image) ?? []
  const failed = `failed to pull and unpack image "${image}": failed to resolve reference "${image}"`
  const errors = {
    missing: `rpc error: code = NotFound desc = ${failed}: ${image}: not found`,
    login: `${failed}: pull access denied, repository does not exist or may require authorization: authorization failed: no basic auth credentials`,
    unreachable: `${failed}: failed to do request: Head "https://${host}/v2/${path}/manifests/${tag}": dial tcp: lookup ${host}: no such host`,
  }
  return fault && errors[fault]
}

const podLabel = ({ metadata }: Stored<Pod>): string =>
  `${metadata.name}_${metadata.namespace}(${metadata.uid})`

async function configError(context: PodContext, container: Container): Promise<string | undefined> {
  const sources = [
    ...(container.envFrom ?? []).map((source) => [source.secretRef, source.configMapRef]),
    ...(container.env ?? []).map(({ valueFrom }) => [valueFrom?.secretKeyRef, valueFrom?.configMapKeyRef]),
  ]
  for (const [secret, configMap] of sources) {
    const error =
      (await missingReference(context, 'secret', secret)) ??
      (await missingReference(context, 'configmap', configMap))
    if (error) return error
  }
  const { runAsNonRoot, runAsUser } = { ...context.pod.spec.securityContext, ...container.securityContext }
  return runAsNonRoot && runAsUser === 0
    ? `container's runAsUser breaks non-root policy (pod: "${podLabel(context.pod)}", container: ${container.name})`
    : undefined
}

/** With a limit below 128Mi. */
const runsOutOfMemory = ({ name, resources }: Container): boolean =>
  ['syncer', 'etcd'].includes(name) &&
  Number(/^(\d+)Mi$/.exec(resources?.limits?.['memory'] ?? '')?.[1]) < 128

/**
 * As in vCluster: the control plane writes the certificates that etcd mounts, and is ready once most members
 * of etcd are.
 */
async function waitsForEtcd({ client, pod, allPods }: PodContext): Promise<boolean> {
  const { namespace, labels: { app, release } = {} } = pod.metadata
  if (app !== 'vcluster') return false
  await client.send('POST', `/api/v1/namespaces/${namespace}/secrets`, {
    metadata: { name: `${release}-certs` },
    stringData: { 'ca.crt': 'simulated', 'ca.key': 'simulated' },
  })
  const etcd = await client.get<StatefulSet>(
    `/apis/apps/v1/namespaces/${namespace}/statefulsets/${release}-etcd`,
  )
  const members = allPods.filter(
    ({ metadata }) => metadata.namespace === namespace && metadata.labels?.['app'] === 'vcluster-etcd',
  )
  return etcd !== undefined && members.filter(hasReadyCondition).length * 2 <= (etcd.spec.replicas ?? 1)
}

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex')

/** What a kubelet would report about a container whose turn has come. */
export async function startContainer(
  context: PodContext,
  container: Container,
  podIP: string,
): Promise<ContainerReport> {
  const { pod, faults } = context
  const { name, image = '' } = container
  const events: LabEvent[] = [['Normal', 'Pulling', `Pulling image "${image}"`]]
  const waiting = (reason: string, message: string, more: Partial<ContainerStatus> = {}) => ({
    status: { ...more, state: { waiting: { reason, message } } },
    events,
  })

  const notPulled = pullError(image, faults)
  if (notPulled) {
    events.push(
      ['Warning', 'Failed', `Failed to pull image "${image}": ${notPulled}`],
      ['Warning', 'Failed', 'Error: ErrImagePull'],
      ['Normal', 'BackOff', `Back-off pulling image "${image}"`],
      ['Warning', 'Failed', 'Error: ImagePullBackOff'],
    )
    return waiting('ImagePullBackOff', `Back-off pulling image "${image}": ErrImagePull: ${notPulled}`)
  }
  events.push([
    'Normal',
    'Pulled',
    `Successfully pulled image "${image}" in 412ms (412ms including waiting). Image size: 61873210 bytes.`,
  ])

  const notCreated = await configError(context, container)
  if (notCreated) {
    events.push(['Warning', 'Failed', `Error: ${notCreated}`])
    return waiting('CreateContainerConfigError', notCreated)
  }
  events.push(
    ['Normal', 'Created', `Created container: ${name}`],
    ['Normal', 'Started', `Started container ${name}`],
  )

  const startedAt = kubernetesNow()
  const containerID = `containerd://${sha256(podLabel(pod) + name)}`
  const ids = { containerID, imageID: `${image.replace(/:[^:/]+$/, '')}@sha256:${sha256(image)}` }
  const terminated = (exitCode: number, reason: string) => ({
    terminated: { exitCode, reason, startedAt, finishedAt: startedAt, containerID },
  })
  if (pod.spec.initContainers?.includes(container))
    return { status: { ...ids, ready: true, state: terminated(0, 'Completed') }, events }
  if (runsOutOfMemory(container)) {
    events.push(
      ['Normal', 'Pulled', `Container image "${image}" already present on machine`],
      ['Warning', 'BackOff', `Back-off restarting failed container ${name} in pod ${podLabel(pod)}`],
    )
    const message = `back-off 10s restarting failed container=${name} pod=${podLabel(pod)}`
    return waiting('CrashLoopBackOff', message, {
      ...ids,
      restartCount: 1,
      lastState: terminated(137, 'OOMKilled'),
    })
  }

  const ready = !(await waitsForEtcd(context))
  const probeError = `Get "https://${podIP}:8443/readyz": dial tcp ${podIP}:8443: connect: connection refused`
  if (!ready) events.push(['Warning', 'Unhealthy', `Startup probe failed: ${probeError}`])
  return { status: { ...ids, ready, started: ready, state: { running: { startedAt } } }, events }
}
