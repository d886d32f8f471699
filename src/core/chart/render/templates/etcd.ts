import type { StatefulSetSpec, StatefulSet } from 'kubernetes-types/apps/v1'
import type {
  Affinity,
  WeightedPodAffinityTerm,
  Container,
  EnvVar,
  Probe,
  Volume,
  VolumeMount,
  PodSpec,
  ServicePort,
} from 'kubernetes-types/core/v1'
import type { ObjectMeta } from 'kubernetes-types/meta/v1'
import { mergeLikeSprig } from '../../../text/go/merge.ts'
import { toGoStringOrNull, coerceToInt, isTruthyInGo } from '../../../text/go/print.ts'
import type { Json } from '../../../text/json.ts'
import { type TemplateContext, HelmError, type Template } from '../context.ts'
import { formatChartImage } from './container.ts'
import {
  emulateToYaml,
  emulateToYamlItems,
  emulateToYamlIfSet,
  emulateUnquotedIfSet,
  emulateQuotedMapValues,
  emulateUnquotedValue,
  emulateSingleQuotedValue,
} from './helm-idioms.ts'
import { renderReleaseLabel, renderServiceAccountName } from './statefulset.ts'
import { buildDataClaim } from './volumes.ts'

// The StatefulSet of "deployed etcd", which runs in its own pods next to the control plane. It is a
// TypeScript port of the vCluster chart's templates/etcd-statefulset.yaml. The `emulate…` functions return
// the value that YAML would read from the text that the chart prints.

interface UserMetadata {
  readonly labels?: Record<string, string>
  readonly annotations: Json | undefined
}

const etcdStatefulSetPath = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const minKubeMinorForRetentionPolicy = 27

/** Helm has no limit, but a typo must not freeze the page for minutes. */
const maxMemberCount = 10_000

export const etcdStatefulSetTemplate: Template = (context) => {
  if (!deploysEtcd(context) || !isTruthyInGo(readSetting(context, 'enabled'))) return []
  const selectorLabels = buildSelectorLabels(context)
  const statefulSet = {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: buildEtcdMetadata(context, '-etcd', {
      labels: emulateToYaml(readSetting(context, 'labels')),
      annotations: readSetting(context, 'annotations'),
    }),
    spec: {
      replicas: emulateUnquotedValue(readSetting(context, 'highAvailability.replicas')),
      podManagementPolicy: emulateUnquotedValue(readSetting(context, 'scheduling.podManagementPolicy')),
      serviceName: emulateUnquotedValue(`${context.release.name}-etcd-headless`),
      ...buildRetentionPolicy(context),
      selector: { matchLabels: selectorLabels },
      ...buildClaimTemplates(context),
      template: { metadata: buildPodMetadata(context), spec: buildPodSpec(context) },
    },
  } satisfies StatefulSet
  return [statefulSet]
}

/**
 * Checks whether etcd is deployed: because it is enabled, or as the source of a migration to embedded etcd.
 */
export function deploysEtcd(context: TemplateContext): boolean {
  if (isTruthyInGo(context.getValue('controlPlane.backingStore.etcd.deploy.enabled'))) return true
  return (
    isTruthyInGo(context.getValue('controlPlane.backingStore.etcd.embedded.enabled')) &&
    isTruthyInGo(context.getValue('controlPlane.backingStore.etcd.embedded.migrateFromDeployedEtcd'))
  )
}

/**
 * Builds the metadata of the StatefulSet or of a Service of etcd. In `mergeLikeSprig`, the earlier map wins,
 * so global annotations override the object's own. For the control plane, it is the other way round.
 */
export function buildEtcdMetadata(
  context: TemplateContext,
  nameSuffix: string,
  { labels, annotations }: UserMetadata,
): ObjectMeta {
  return {
    name: emulateUnquotedValue(`${context.release.name}${nameSuffix}`),
    namespace: emulateUnquotedValue(context.release.namespace),
    labels: {
      app: 'vcluster-etcd',
      chart: context.versionSpecific.formatChartLabel(context),
      release: context.release.name,
      heritage: 'Helm',
      ...labels,
    },
    ...emulateToYamlIfSet(
      'annotations',
      mergeLikeSprig({}, context.getValue('controlPlane.advanced.globalMetadata.annotations'), annotations),
    ),
  }
}

/** Builds the ports of both etcd Services. */
export function buildEtcdPorts(): ServicePort[] {
  return [
    { name: 'etcd', port: 2379, targetPort: 2379, protocol: 'TCP' },
    { name: 'peer', port: 2380, targetPort: 2380, protocol: 'TCP' },
  ]
}

/** Reads a setting of the etcd StatefulSet. */
function readSetting(context: TemplateContext, relativePath: string): Json | undefined {
  return context.getValue(`${etcdStatefulSetPath}.${relativePath}`)
}

/**
 * Builds the labels that identify the etcd pods. Older charts omit the quotes around the release name in some
 * places, so the label depends on the place in the chart, here `etcd`.
 */
function buildSelectorLabels(context: TemplateContext): { app: string; release: string } {
  return { app: 'vcluster-etcd', release: renderReleaseLabel(context, 'etcd') }
}

/** The chart sets a retention policy only if the claims are to be deleted. */
function buildRetentionPolicy(
  context: TemplateContext,
): Pick<StatefulSetSpec, 'persistentVolumeClaimRetentionPolicy'> {
  const shouldDeleteClaims = readSetting(context, 'persistence.volumeClaim.retentionPolicy') === 'Delete'
  const isSupportedByHost = coerceToInt(context.kubeVersion.minor) >= minKubeMinorForRetentionPolicy
  if (!shouldDeleteClaims || !isSupportedByHost) return {}
  return { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } }
}

function buildClaimTemplates(context: TemplateContext): Pick<StatefulSetSpec, 'volumeClaimTemplates'> {
  const userClaimTemplates = readSetting(context, 'persistence.volumeClaimTemplates')
  if (isTruthyInGo(userClaimTemplates)) return { volumeClaimTemplates: emulateToYaml(userClaimTemplates) }
  if (!isTruthyInGo(readSetting(context, 'persistence.volumeClaim.enabled'))) return {}
  return { volumeClaimTemplates: [buildDataClaim(context, `${etcdStatefulSetPath}.persistence.volumeClaim`)] }
}

function buildPodMetadata(context: TemplateContext): ObjectMeta {
  const annotationsField = emulateToYamlIfSet('annotations', readSetting(context, 'pods.annotations'))
  const userLabels = emulateQuotedMapValues(readSetting(context, 'pods.labels'))
  return {
    ...annotationsField,
    labels: { ...buildSelectorLabels(context), ...emulateToYaml<Record<string, string>>(userLabels) },
  }
}

function buildPodSpec(context: TemplateContext): PodSpec {
  const userAffinity = readSetting(context, 'scheduling.affinity')
  return {
    terminationGracePeriodSeconds: 10,
    affinity: isTruthyInGo(userAffinity) ? emulateToYaml(userAffinity) : buildDefaultAffinity(context),
    ...emulateToYamlIfSet(
      'topologySpreadConstraints',
      readSetting(context, 'scheduling.topologySpreadConstraints'),
    ),
    nodeSelector: emulateToYaml(readSetting(context, 'scheduling.nodeSelector')),
    tolerations: emulateToYaml(readSetting(context, 'scheduling.tolerations')),
    automountServiceAccountToken: false,
    serviceAccountName: renderServiceAccountName(context),
    volumes: buildVolumes(context),
    ...emulateUnquotedIfSet('priorityClassName', readSetting(context, 'scheduling.priorityClassName')),
    ...emulateToYamlIfSet('securityContext', readSetting(context, 'security.podSecurityContext')),
    enableServiceLinks: emulateUnquotedValue(readSetting(context, 'enableServiceLinks')),
    containers: [buildContainer(context)],
  }
}

/** Members prefer different nodes and, with less weight, different zones. */
function buildDefaultAffinity(context: TemplateContext): Affinity {
  return {
    podAntiAffinity: {
      preferredDuringSchedulingIgnoredDuringExecution: [
        buildAntiAffinityTerm(context, { weight: 100, topologyKey: 'kubernetes.io/hostname' }),
        buildAntiAffinityTerm(context, { weight: 50, topologyKey: 'topology.kubernetes.io/zone' }),
      ],
    },
  }
}

function buildAntiAffinityTerm(
  context: TemplateContext,
  { weight, topologyKey }: { weight: number; topologyKey: string },
): WeightedPodAffinityTerm {
  const { app, release } = buildSelectorLabels(context)
  const matchExpressions = [
    { key: 'app', operator: 'In', values: [app] },
    { key: 'release', operator: 'In', values: [release] },
  ]
  return { weight, podAffinityTerm: { labelSelector: { matchExpressions }, topologyKey } }
}

/**
 * Builds the volumes of an etcd member. The data volume is an `emptyDir` unless `volumeClaim` is enabled,
 * even if there are claim templates.
 */
function buildVolumes(context: TemplateContext): Volume[] {
  const volumes: Volume[] = [
    { name: 'certs', secret: { secretName: `${context.release.name}-certs` } },
    ...emulateToYamlItems<Volume>(readSetting(context, 'persistence.addVolumes')),
  ]
  const hasVolumeClaim = isTruthyInGo(readSetting(context, 'persistence.volumeClaim.enabled'))
  if (!hasVolumeClaim) volumes.push({ name: 'data', emptyDir: {} })
  return volumes
}

function buildContainer(context: TemplateContext): Container {
  const probePaths = context.versionSpecific.etcdProbePaths
  const image = formatChartImage(context, `${etcdStatefulSetPath}.image`, readSetting(context, 'image.tag'))
  return {
    name: 'etcd',
    image: emulateSingleQuotedValue(image),
    command: buildCommand(context),
    ...emulateToYamlIfSet('securityContext', readSetting(context, 'security.containerSecurityContext')),
    env: [
      { name: 'NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      ...emulateToYamlItems<EnvVar>(readSetting(context, 'env')),
    ],
    volumeMounts: [
      { name: 'data', mountPath: '/var/lib/etcd' },
      { mountPath: '/run/config/pki', name: 'certs', readOnly: true },
      ...emulateToYamlItems<VolumeMount>(readSetting(context, 'persistence.addVolumeMounts')),
    ],
    resources: emulateToYaml(readSetting(context, 'resources')),
    livenessProbe: buildProbe({ path: probePaths.liveness, failureThreshold: 8 }),
    startupProbe: buildProbe({ path: probePaths.startup, failureThreshold: 24 }),
    ...emulateUnquotedIfSet('imagePullPolicy', readSetting(context, 'imagePullPolicy')),
  }
}

function buildProbe({ path, failureThreshold }: { path: string; failureThreshold: number }): Probe {
  return {
    httpGet: { path, port: 2381, scheme: 'HTTP' },
    initialDelaySeconds: 10,
    timeoutSeconds: 15,
    periodSeconds: 10,
    successThreshold: 1,
    failureThreshold,
  }
}

function buildCommand(context: TemplateContext): string[] {
  const { name: releaseName, namespace } = context.release
  const hostname = `$(NAME).${releaseName}-etcd-headless.${namespace}`
  return [
    'etcd',
    '--cert-file=/run/config/pki/etcd-server.crt',
    '--client-cert-auth=true',
    '--data-dir=/var/lib/etcd',
    `--advertise-client-urls=https://${hostname}:2379`,
    `--initial-advertise-peer-urls=https://${hostname}:2380`,
    `--initial-cluster=${formatInitialCluster(context)}`,
    `--initial-cluster-token=${releaseName}`,
    '--initial-cluster-state=new',
    '--listen-client-urls=https://0.0.0.0:2379',
    '--listen-metrics-urls=http://0.0.0.0:2381',
    '--listen-peer-urls=https://0.0.0.0:2380',
    '--key-file=/run/config/pki/etcd-server.key',
    '--name=$(NAME)',
    '--peer-cert-file=/run/config/pki/etcd-peer.crt',
    '--peer-client-cert-auth=true',
    '--peer-key-file=/run/config/pki/etcd-peer.key',
    '--peer-trusted-ca-file=/run/config/pki/etcd-ca.crt',
    '--snapshot-count=10000',
    '--trusted-ca-file=/run/config/pki/etcd-ca.crt',
    ...readExtraArguments(context),
  ]
}

/** Reads the user's arguments. The chart quotes each of them, so a number becomes a string. */
function readExtraArguments(context: TemplateContext): string[] {
  const extraArguments = emulateToYamlItems<Json>(readSetting(context, 'extraArgs'))
  return extraArguments.map((argument) => emulateToYaml<string>(toGoStringOrNull(argument)))
}

/**
 * Lists every member and its peer address, in the format of etcd's `--initial-cluster`. Returns '' without
 * replicas.
 */
function formatInitialCluster(context: TemplateContext): string {
  const { name: releaseName, namespace } = context.release
  const replicasPath = `${etcdStatefulSetPath}.highAvailability.replicas`
  const replicaCount = coerceToInt(context.getValue(replicasPath))
  if (replicaCount > maxMemberCount) {
    const message = `etcd with more than ${maxMemberCount} members is not rendered here`
    throw new HelmError('render', message, replicasPath.split('.'))
  }
  const podNames = Array.from(
    { length: Math.max(replicaCount, 0) },
    (_, index) => `${releaseName}-etcd-${index}`,
  )
  return podNames
    .map((podName) => `${podName}=https://${podName}.${releaseName}-etcd-headless.${namespace}:2380`)
    .join(',')
}
