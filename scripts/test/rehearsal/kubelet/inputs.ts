import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Container, EnvVar, PersistentVolumeClaim, Pod, Volume } from 'kubernetes-types/core/v1.js'
import type { LabClient } from '../../drills/simulator/client.ts'
import type { Stored } from '../../drills/simulator/objects.ts'
import type { Mount } from './container.ts'

// What a container gets from the cluster. Each function throws if a required object is missing.

export interface PodInputs {
  readonly client: LabClient
  /** The kubelet's folder. */
  readonly folder: string
  readonly pod: Stored<Pod>
  readonly address: string
}

interface Reference {
  readonly name?: string | undefined
  readonly optional?: boolean | undefined
}

async function readData(
  { client, pod }: PodInputs,
  kind: 'secret' | 'configmap',
  reference?: Reference,
): Promise<Record<string, Buffer>> {
  if (!reference) return {}
  const object = await client.get<{ data?: Record<string, string> }>(
    `/api/v1/namespaces/${pod.metadata.namespace}/${kind}s/${reference.name}`,
  )
  if (!object && !reference.optional) throw new Error(`${kind} "${reference.name}" not found`)
  const encoding = kind === 'secret' ? 'base64' : 'utf8'
  return Object.fromEntries(
    Object.entries(object?.data ?? {}).map(([key, value]) => [key, Buffer.from(value, encoding)]),
  )
}

async function volumeFolder(inputs: PodInputs, volume: Volume): Promise<string> {
  const { client, folder, pod } = inputs
  const { name, persistentVolumeClaim, secret, configMap } = volume
  if (persistentVolumeClaim) {
    const { claimName } = persistentVolumeClaim
    const claim = await client.get<PersistentVolumeClaim>(
      `/api/v1/namespaces/${pod.metadata.namespace}/persistentvolumeclaims/${claimName}`,
    )
    if (!claim?.spec.volumeName) throw new Error(`persistentvolumeclaim "${claimName}" not found`)
    return join(folder, 'disks', claim.spec.volumeName)
  }

  const own = join(folder, 'pods', pod.metadata.uid, 'volumes', name)
  const data = secret
    ? await readData(inputs, 'secret', { name: secret.secretName, optional: secret.optional })
    : await readData(inputs, 'configmap', configMap)
  const items = (secret ?? configMap)?.items ?? Object.keys(data).map((key) => ({ key, path: key }))
  for (const { key, path } of items) {
    const content = data[key]
    if (!content) throw new Error(`volume "${name}" references the non-existent key ${key}`)
    mkdirSync(dirname(join(own, path)), { recursive: true })
    writeFileSync(join(own, path), content, { mode: (secret ?? configMap)?.defaultMode ?? 0o644 })
  }
  return own
}

/** A persistent volume is a folder with its name, so it can outlive its claim. */
export async function mountsOf(inputs: PodInputs, container: Container): Promise<Mount[]> {
  const mounts: Mount[] = []
  for (const { name, mountPath, subPath = '', readOnly } of container.volumeMounts ?? []) {
    const volume = inputs.pod.spec.volumes?.find((candidate) => candidate.name === name) ?? { name }
    const folder = await volumeFolder(inputs, volume)
    const hasFiles = Boolean(volume.secret ?? volume.configMap)
    mkdirSync(hasFiles ? folder : join(folder, subPath), { recursive: true })
    mounts.push({ source: join(folder, subPath), target: mountPath, readOnly: hasFiles || readOnly })
  }
  return mounts
}

/** As in Kubernetes: an unknown `$(NAME)` stays, and `$$` is one dollar sign. */
export const expandVariables = (text: string, env: Readonly<Record<string, string>>): string =>
  text.replaceAll(/\$\$|\$\(([^)]*)\)/g, (match, name?: string) =>
    name === undefined ? '$' : (env[name] ?? match),
  )

async function referencedValue(inputs: PodInputs, { valueFrom = {} }: EnvVar): Promise<string | undefined> {
  const { fieldRef, secretKeyRef, configMapKeyRef } = valueFrom
  const { pod, address } = inputs
  const fields: Record<string, string | undefined> = {
    'metadata.name': pod.metadata.name,
    'metadata.namespace': pod.metadata.namespace,
    'metadata.uid': pod.metadata.uid,
    'spec.nodeName': pod.spec.nodeName,
    'status.podIP': address,
  }
  const reference = secretKeyRef ?? configMapKeyRef
  if (!reference) return fields[fieldRef?.fieldPath ?? '']
  const value = (await readData(inputs, secretKeyRef ? 'secret' : 'configmap', reference))[reference.key]
  if (!value && !reference.optional)
    throw new Error(`couldn't find key ${reference.key} in ${reference.name}`)
  return value?.toString()
}

export async function environmentOf(
  inputs: PodInputs,
  container: Container,
): Promise<Record<string, string>> {
  const env: Record<string, string> = { HOSTNAME: inputs.pod.metadata.name }
  for (const { prefix = '', secretRef, configMapRef } of container.envFrom ?? []) {
    const data = await readData(inputs, secretRef ? 'secret' : 'configmap', secretRef ?? configMapRef)
    for (const [key, value] of Object.entries(data)) env[prefix + key] = value.toString()
  }
  for (const variable of container.env ?? []) {
    const value = variable.valueFrom
      ? await referencedValue(inputs, variable)
      : expandVariables(variable.value ?? '', env)
    if (value !== undefined) env[variable.name] = value
  }
  return env
}
