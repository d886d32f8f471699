import type { StatefulSetSpec, StatefulSet } from 'kubernetes-types/apps/v1'
import type {
  Affinity,
  WeightedPodAffinityTerm,
  Container,
  Probe,
  Volume,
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
// TypeScript port of the chart's templates/etcd-statefulset.yaml.
//
// Helm prints text and parses it as YAML. `emulateUnquotedValue` returns what that gives for `{{ value }}`,
// and the `renderYaml…` helpers for `{{ toYaml value }}`. Those that end in `IfSet` leave out the key if the
// value is empty.

/**
 * Checks whether etcd is deployed: because it is enabled, or as the source of a migration to embedded etcd.
 */
export const deploysEtcd = (context: TemplateContext): boolean =>
  isTruthyInGo(context.getValue('controlPlane.backingStore.etcd.deploy.enabled')) ||
  (isTruthyInGo(context.getValue('controlPlane.backingStore.etcd.embedded.enabled')) &&
    isTruthyInGo(context.getValue('controlPlane.backingStore.etcd.embedded.migrateFromDeployedEtcd')))

/** The path of the settings for the etcd StatefulSet. */
const etcdPath = 'controlPlane.backingStore.etcd.deploy.statefulSet'

const persistenceSection = `${etcdPath}.persistence`

function buildClaimTemplates(context: TemplateContext): Pick<StatefulSetSpec, 'volumeClaimTemplates'> {
  const templates = context.getValue(`${persistenceSection}.volumeClaimTemplates`)
  if (isTruthyInGo(templates)) return { volumeClaimTemplates: emulateToYaml(templates) }
  if (!isTruthyInGo(context.getValue(`${persistenceSection}.volumeClaim.enabled`))) return {}
  return { volumeClaimTemplates: [buildDataClaim(context, `${persistenceSection}.volumeClaim`)] }
}

interface ExtraMetadata {
  readonly labels?: Record<string, string>
  readonly annotations: Json | undefined
}

/**
 * Builds the metadata of an etcd object. Unlike for the control plane, global annotations override the
 * object's own.
 */
export const buildEtcdMetadata = (
  context: TemplateContext,
  suffix: string,
  { labels, annotations }: ExtraMetadata,
): ObjectMeta => ({
  name: emulateUnquotedValue(`${context.release.name}${suffix}`),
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
})

/** Members prefer different nodes and, with less weight, different zones. */
const buildDefaultAffinity = (context: TemplateContext): Affinity => ({
  podAntiAffinity: {
    preferredDuringSchedulingIgnoredDuringExecution: [
      buildAntiAffinityTerm(context, 100, 'kubernetes.io/hostname'),
      buildAntiAffinityTerm(context, 50, 'topology.kubernetes.io/zone'),
    ],
  },
})

const buildAntiAffinityTerm = (
  context: TemplateContext,
  weight: number,
  topologyKey: string,
): WeightedPodAffinityTerm => ({
  weight,
  podAffinityTerm: {
    labelSelector: {
      matchExpressions: [
        { key: 'app', operator: 'In', values: ['vcluster-etcd'] },
        { key: 'release', operator: 'In', values: [renderReleaseLabel(context, 'etcd')] },
      ],
    },
    topologyKey,
  },
})

/** Helm has no limit, but a typo must not freeze the page for minutes. */
const maxMembers = 10_000

/**
 * Lists every member and its peer address, in the format of etcd's `--initial-cluster`. Returns '' without
 * replicas.
 */
function formatInitialCluster(context: TemplateContext): string {
  const { name, namespace } = context.release
  const replicas = coerceToInt(context.getValue(`${etcdPath}.highAvailability.replicas`))
  if (replicas > maxMembers)
    throw new HelmError(
      'render',
      `etcd with more than ${maxMembers} members is not rendered here`,
      `${etcdPath}.highAvailability.replicas`.split('.'),
    )
  const hosts = Array.from({ length: Math.max(replicas, 0) }, (_, index) => `${name}-etcd-${index}`)
  return hosts.map((host) => `${host}=https://${host}.${name}-etcd-headless.${namespace}:2380`).join(',')
}

/** Builds the command line of an etcd member; the user's arguments come last. */
function buildCommand(context: TemplateContext): string[] {
  const { name, namespace } = context.release
  const host = `$(NAME).${name}-etcd-headless.${namespace}`
  return [
    'etcd',
    '--cert-file=/run/config/pki/etcd-server.crt',
    '--client-cert-auth=true',
    '--data-dir=/var/lib/etcd',
    `--advertise-client-urls=https://${host}:2379`,
    `--initial-advertise-peer-urls=https://${host}:2380`,
    `--initial-cluster=${formatInitialCluster(context)}`,
    `--initial-cluster-token=${name}`,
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
    ...emulateToYamlItems<Json>(context.getValue(`${etcdPath}.extraArgs`)).map((word) =>
      emulateToYaml<string>(toGoStringOrNull(word)),
    ),
  ]
}

function buildContainer(context: TemplateContext): Container {
  const readSetting = (path: string): Json | undefined => context.getValue(`${etcdPath}.${path}`)
  const paths = context.versionSpecific.etcdProbePaths
  return {
    name: 'etcd',
    image: emulateSingleQuotedValue(formatChartImage(context, `${etcdPath}.image`, readSetting('image.tag'))),
    command: buildCommand(context),
    ...emulateToYamlIfSet('securityContext', readSetting('security.containerSecurityContext')),
    env: [
      { name: 'NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      ...emulateToYamlItems<never>(readSetting('env')),
    ],
    volumeMounts: [
      { name: 'data', mountPath: '/var/lib/etcd' },
      { mountPath: '/run/config/pki', name: 'certs', readOnly: true },
      ...emulateToYamlItems<never>(readSetting('persistence.addVolumeMounts')),
    ],
    resources: emulateToYaml(readSetting('resources')),
    livenessProbe: buildProbe({ path: paths.liveness, failureThreshold: 8 }),
    startupProbe: buildProbe({ path: paths.startup, failureThreshold: 24 }),
    ...emulateUnquotedIfSet('imagePullPolicy', readSetting('imagePullPolicy')),
  }
}

const buildProbe = ({ path, failureThreshold }: { path: string; failureThreshold: number }): Probe => ({
  httpGet: { path, port: 2381, scheme: 'HTTP' },
  initialDelaySeconds: 10,
  timeoutSeconds: 15,
  periodSeconds: 10,
  successThreshold: 1,
  failureThreshold,
})

/**
 * Builds the volumes of an etcd member. The data volume is an `emptyDir` unless `volumeClaim` is enabled,
 * even if there are claim templates.
 */
const buildVolumes = (context: TemplateContext): Volume[] => [
  { name: 'certs', secret: { secretName: `${context.release.name}-certs` } },
  ...emulateToYamlItems<Volume>(context.getValue(`${etcdPath}.persistence.addVolumes`)),
  ...(isTruthyInGo(context.getValue(`${etcdPath}.persistence.volumeClaim.enabled`))
    ? []
    : [{ name: 'data', emptyDir: {} }]),
]

function buildPodSpec(context: TemplateContext): PodSpec {
  const readSetting = (path: string): Json | undefined => context.getValue(`${etcdPath}.${path}`)
  const affinity = readSetting('scheduling.affinity')
  return {
    terminationGracePeriodSeconds: 10,
    affinity: isTruthyInGo(affinity) ? emulateToYaml(affinity) : buildDefaultAffinity(context),
    ...emulateToYamlIfSet('topologySpreadConstraints', readSetting('scheduling.topologySpreadConstraints')),
    nodeSelector: emulateToYaml(readSetting('scheduling.nodeSelector')),
    tolerations: emulateToYaml(readSetting('scheduling.tolerations')),
    automountServiceAccountToken: false,
    serviceAccountName: renderServiceAccountName(context),
    volumes: buildVolumes(context),
    ...emulateUnquotedIfSet('priorityClassName', readSetting('scheduling.priorityClassName')),
    ...emulateToYamlIfSet('securityContext', readSetting('security.podSecurityContext')),
    enableServiceLinks: emulateUnquotedValue(readSetting('enableServiceLinks')),
    containers: [buildContainer(context)],
  }
}

/**
 * Builds the retention policy of the etcd claims. It is set only if they are to be deleted, and the host runs
 * Kubernetes 1.27 or later.
 */
const buildRetentionPolicy = (
  context: TemplateContext,
): Pick<StatefulSetSpec, 'persistentVolumeClaimRetentionPolicy'> =>
  context.getValue(`${etcdPath}.persistence.volumeClaim.retentionPolicy`) === 'Delete' &&
  coerceToInt(context.kubeVersion.minor) >= 27
    ? { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } }
    : {}

// templates/etcd-statefulset.yaml

/** The StatefulSet of deployed etcd. */
export const etcdStatefulSetTemplate: Template = (context) => {
  if (!deploysEtcd(context) || !isTruthyInGo(context.getValue(`${etcdPath}.enabled`))) return []
  const readSetting = (path: string): Json | undefined => context.getValue(`${etcdPath}.${path}`)
  const release = renderReleaseLabel(context, 'etcd')
  const object = {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: buildEtcdMetadata(context, '-etcd', {
      labels: emulateToYaml(readSetting('labels')),
      annotations: readSetting('annotations'),
    }),
    spec: {
      replicas: emulateUnquotedValue(readSetting('highAvailability.replicas')),
      podManagementPolicy: emulateUnquotedValue(readSetting('scheduling.podManagementPolicy')),
      serviceName: emulateUnquotedValue(`${context.release.name}-etcd-headless`),
      ...buildRetentionPolicy(context),
      selector: { matchLabels: { app: 'vcluster-etcd', release } },
      ...buildClaimTemplates(context),
      template: {
        metadata: {
          ...emulateToYamlIfSet('annotations', readSetting('pods.annotations')),
          labels: {
            app: 'vcluster-etcd',
            release,
            ...emulateToYaml<Record<string, string>>(emulateQuotedMapValues(readSetting('pods.labels'))),
          },
        },
        spec: buildPodSpec(context),
      },
    },
  } satisfies StatefulSet
  return [object]
}

/** Builds the ports of both etcd Services. */
export const buildEtcdPorts = (): ServicePort[] => [
  { name: 'etcd', port: 2379, targetPort: 2379, protocol: 'TCP' },
  { name: 'peer', port: 2380, targetPort: 2380, protocol: 'TCP' },
]
