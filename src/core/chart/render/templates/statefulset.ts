import type { DeploymentSpec, DeploymentStrategy, StatefulSetSpec } from 'kubernetes-types/apps/v1'
import type { PodSpec, PodTemplateSpec, Secret } from 'kubernetes-types/core/v1'
import type { ObjectMeta } from 'kubernetes-types/meta/v1'
import { mergeLikeSprig } from '../../../text/go/merge.ts'
import { coerceToInt, isTruthyInGo } from '../../../text/go/print.ts'
import { toYaml, compareGoYamlKeys } from '../../../text/go/to-yaml.ts'
import { type Json, type JsonObject, isObject } from '../../../text/json.ts'
import { type TemplateContext, type ReleaseLabelPlace, type Template, HelmError } from '../context.ts'
import { configYamlBySecret } from '../manifests.ts'
import { buildControlPlaneContainer, buildInitContainers } from './container.ts'
import {
  emulateToYamlIfSet,
  emulateUnquotedIfSet,
  emulateUnquotedValue,
  emulateToYamlItems,
  emulateToYaml,
} from './helm-idioms.ts'
import {
  usesEmbeddedDatabase,
  buildPluginSidecars,
  buildControlPlaneVolumes,
  buildVolumeClaimTemplates,
} from './volumes.ts'
import { hasOldBehaviour } from '../../facts/old-behaviours.ts'

// A TypeScript port of the chart's templates/statefulset.yaml and config-secret.yaml: the control plane's
// workload and its configuration. `context.parts` holds the pieces that differ between chart versions.
//
// Helm prints text and parses it as YAML. `emulateUnquotedValue` returns what that gives for `{{ value }}`,
// and the `renderYaml…` helpers for `{{ toYaml value }}`. Those that end in `IfSet` leave out the key if the
// value is empty.

/** Fields of the control plane's spec that only a Deployment has. */
const buildDeploymentFields = (context: TemplateContext): Pick<DeploymentSpec, 'strategy'> => ({
  strategy: context.versionSpecific.buildDeploymentStrategy(context),
})

/** Starts new pods before old ones end. */
export const buildRollingUpdateStrategy = (context: TemplateContext): DeploymentStrategy => ({
  rollingUpdate: {
    maxSurge: 1,
    maxUnavailable:
      coerceToInt(context.getValue('controlPlane.statefulSet.highAvailability.replicas')) === 1 ? 0 : 1,
  },
  type: 'RollingUpdate',
})

/** Chooses `Recreate` for SQLite, so that two pods never use the database at the same time. */
export const buildDeploymentStrategy = (context: TemplateContext): DeploymentStrategy =>
  usesEmbeddedDatabase(context) ? { type: 'Recreate' } : buildRollingUpdateStrategy(context)

/** Builds the scheduling and security context of the control-plane pods. */
const buildSchedulingFields = (context: TemplateContext): Partial<PodSpec> => ({
  ...emulateUnquotedIfSet('priorityClassName', readStatefulSetValue(context, 'scheduling.priorityClassName')),
  ...emulateToYamlIfSet('securityContext', readStatefulSetValue(context, 'security.podSecurityContext')),
  ...emulateToYamlIfSet('nodeSelector', readStatefulSetValue(context, 'scheduling.nodeSelector')),
  ...emulateToYamlIfSet('affinity', readStatefulSetValue(context, 'scheduling.affinity')),
  ...emulateToYamlIfSet(
    'topologySpreadConstraints',
    readStatefulSetValue(context, 'scheduling.topologySpreadConstraints'),
  ),
  ...emulateToYamlIfSet('tolerations', readStatefulSetValue(context, 'scheduling.tolerations')),
})

const readStatefulSetValue = (context: TemplateContext, path: string): Json | undefined =>
  context.getValue(`controlPlane.statefulSet.${path}`)

/** Returns the service account of the control plane and its etcd. */
export function renderServiceAccountName(context: TemplateContext): string {
  const name = context.getValue('controlPlane.advanced.serviceAccount.name')
  return emulateUnquotedValue(isTruthyInGo(name) ? name : `vc-${context.release.name}`)
}

/**
 * Builds the control-plane pod. Settings that an older chart lacks are never in its values, so they need no
 * version-specific parts.
 */
const buildPodSpec = (context: TemplateContext): PodSpec => ({
  ...emulateToYamlIfSet('hostAliases', context.getValue('controlPlane.statefulSet.hostAliases')),
  ...emulateUnquotedIfSet('runtimeClassName', context.getValue('controlPlane.statefulSet.runtimeClassName')),
  terminationGracePeriodSeconds: hasOldBehaviour(context, 'short-grace-period') ? 10 : 15,
  ...buildSchedulingFields(context),
  ...emulateUnquotedIfSet('dnsPolicy', context.getValue('controlPlane.statefulSet.dnsPolicy')),
  ...emulateToYamlIfSet('dnsConfig', context.getValue('controlPlane.statefulSet.dnsConfig')),
  serviceAccountName: renderServiceAccountName(context),
  volumes: buildControlPlaneVolumes(context),
  ...(!isTruthyInGo(context.getValue('experimental.syncSettings.disableSync')) && {
    initContainers: buildInitContainers(context),
  }),
  enableServiceLinks: emulateUnquotedValue(context.getValue('controlPlane.statefulSet.enableServiceLinks')),
  containers: [
    buildControlPlaneContainer(context),
    ...buildPluginSidecars(context),
    ...emulateToYamlItems<never>(context.getValue('controlPlane.statefulSet.sidecarContainers')),
  ],
})

/**
 * Returns the release name for a label or selector. Where the chart omits the quotes, a name like `123`
 * becomes a number.
 */
export const renderReleaseLabel = (
  { versionSpecific, release }: TemplateContext,
  place: ReleaseLabelPlace,
): string =>
  versionSpecific.placesWithUnquotedReleaseName.includes(place)
    ? emulateUnquotedValue(release.name)
    : release.name

/**
 * Fields of the control plane's spec that only a StatefulSet has. The retention policy needs Kubernetes 1.27
 * or later.
 */
const buildStatefulSetFields = (context: TemplateContext): Partial<StatefulSetSpec> => ({
  ...(coerceToInt(context.kubeVersion.minor) >= 27 && {
    persistentVolumeClaimRetentionPolicy: {
      whenDeleted: emulateUnquotedValue(
        context.getValue('controlPlane.statefulSet.persistence.volumeClaim.retentionPolicy'),
      ),
    },
  }),
  serviceName: emulateUnquotedValue(`${context.release.name}-headless`),
  podManagementPolicy: emulateUnquotedValue(
    context.getValue('controlPlane.statefulSet.scheduling.podManagementPolicy'),
  ),
  ...buildVolumeClaimTemplates(context),
})

/**
 * Builds the control plane's StatefulSet or Deployment. `statefulSetTemplate` also validates the values
 * first.
 */
export const controlPlaneTemplate: Template = (context) => {
  const kind = context.versionSpecific.chooseWorkloadKind(context)
  const object = {
    apiVersion: 'apps/v1',
    kind,
    metadata: buildMetadata(context),
    spec: buildWorkloadSpec(
      context,
      kind === 'StatefulSet' ? buildStatefulSetFields(context) : buildDeploymentFields(context),
    ),
  }
  return [object]
}

const buildWorkloadSpec = <T extends Partial<StatefulSetSpec & DeploymentSpec>>(
  context: TemplateContext,
  kindSpecificFields: T,
): T & Pick<StatefulSetSpec, 'selector' | 'replicas' | 'template'> => ({
  selector: { matchLabels: { app: 'vcluster', release: renderReleaseLabel(context, 'selector') } },
  ...kindSpecificFields,
  replicas: emulateUnquotedValue(context.getValue('controlPlane.statefulSet.highAvailability.replicas')),
  template: buildPodTemplate(context),
})

const buildMetadata = (context: TemplateContext): ObjectMeta => ({
  name: emulateUnquotedValue(context.release.name),
  namespace: emulateUnquotedValue(context.release.namespace),
  labels: {
    app: 'vcluster',
    chart: context.versionSpecific.formatChartLabel(context),
    release: renderReleaseLabel(context, 'workload'),
    heritage: 'Helm',
    ...emulateToYaml<Record<string, string>>(context.getValue('controlPlane.statefulSet.labels')),
  },
  ...emulateToYamlIfSet(
    'annotations',
    mergeLikeSprig(
      {},
      context.getValue('controlPlane.statefulSet.annotations'),
      context.getValue('controlPlane.advanced.globalMetadata.annotations'),
    ),
  ),
})

/** Computes the hash before building the spec, which may change the values. */
function buildPodTemplate(context: TemplateContext): PodTemplateSpec {
  const pods = 'controlPlane.statefulSet.pods'
  return {
    metadata: {
      annotations: {
        vClusterConfigHash: context.versionSpecific.computeConfigHash(context),
        ...emulateToYaml<Record<string, string>>(context.getValue(`${pods}.annotations`)),
      },
      labels: {
        app: 'vcluster',
        release: renderReleaseLabel(context, 'pods'),
        ...emulateToYaml<Record<string, string>>(context.getValue(`${pods}.labels`)),
      },
    },
    spec: buildPodSpec(context),
  }
}

// templates/statefulset.yaml

/** The control plane's workload; the chart first checks values that belong to no other template. */
export const statefulSetTemplate: Template = (context) => {
  for (const check of context.versionSpecific.valueValidators) check(context)
  return controlPlaneTemplate(context)
}

/** Caches the YAML of each section. Sections are shared between renders while the user types. */
const yamlCache = new WeakMap<object, { readonly key: string; readonly text: string }>()

/**
 * Returns the `toYaml` of a whole values tree, identical to Go's output, without the final newline. Empty if
 * a value cannot be written.
 */
export function renderConfigYaml(values: JsonObject): string {
  const keys = Object.keys(values).toSorted(compareGoYamlKeys)
  if (keys.length === 0) return toYaml(values)
  const sections = keys.map((key) => renderSectionYaml(key, values[key] ?? null))
  // An empty section means that `toYaml` failed.
  return sections.includes('') ? '' : sections.join('\n')
}

function renderSectionYaml(key: string, value: Json): string {
  if (typeof value !== 'object' || value === null) return toYaml({ [key]: value })
  const cacheEntry = yamlCache.get(value)
  if (cacheEntry?.key === key) return cacheEntry.text
  const text = toYaml({ [key]: value })
  yamlCache.set(value, { key, text })
  return text
}

/**
 * Returns the annotation that restarts the pod when the values change (`vcluster.vClusterConfigHash`): the
 * hexadecimal SHA-256 of the base64 text. Node pools can change without a restart, so
 * `privateNodes.autoNodes` is excluded.
 */
export function computeConfigHash(context: TemplateContext): string {
  const { values, encodings } = context
  const privateNodes = values['privateNodes']
  if (!isObject(privateNodes))
    throw new HelmError('render', 'wrong type for value; expected map[string]interface {}', ['privateNodes'])
  const hashedYaml = hasOldBehaviour(context, 'hash-of-private-nodes-only')
    ? toYaml(omitAutoNodes(privateNodes))
    : renderConfigYaml({ ...values, privateNodes: omitAutoNodes(privateNodes) })
  return encodings.sha256(encodings.base64(hashedYaml))
}

/** Caches the copy without `autoNodes`, so that its YAML is generated once. */
const privateNodesCache = new WeakMap<JsonObject, JsonObject>()

function omitAutoNodes(privateNodes: JsonObject): JsonObject {
  const cachedCopy = privateNodesCache.get(privateNodes)
  if (cachedCopy) return cachedCopy
  const { autoNodes: _, ...rest } = privateNodes
  privateNodesCache.set(privateNodes, rest)
  return rest
}

/**
 * Returns the kind of the control plane's workload (`vcluster.kind`): embedded etcd needs stable names even
 * without a volume claim.
 */
export const chooseWorkloadKind = (context: TemplateContext): 'StatefulSet' | 'Deployment' =>
  context.versionSpecific.isVolumeClaimEnabled(context) ||
  isTruthyInGo(context.getValue('controlPlane.backingStore.etcd.embedded.enabled'))
    ? 'StatefulSet'
    : 'Deployment'

// templates/config-secret.yaml

/** The Secret that passes the effective values to the control plane. */
export const configSecretTemplate: Template = (context) => {
  const { release, versionSpecific, values, encodings } = context
  const config = renderConfigYaml(values)
  const object = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: {
      name: `vc-config-${release.name}`,
      namespace: emulateUnquotedValue(release.namespace),
      labels: {
        app: 'vcluster',
        chart: versionSpecific.formatChartLabel(context),
        release: release.name,
        heritage: 'Helm',
      },
      ...emulateToYamlIfSet(
        'annotations',
        context.getValue('controlPlane.advanced.globalMetadata.annotations'),
      ),
    },
    type: 'Opaque',
    data: { 'config.yaml': encodings.base64(config) },
  } satisfies Secret
  configYamlBySecret.set(object, config)
  return [object]
}
