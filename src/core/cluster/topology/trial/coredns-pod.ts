import type { JsonObject } from '../../../text/json.ts'
import {
  type RenderedInstallation,
  chooseCoreDnsImage,
  defaultRegistrySettingPath,
} from '../images/images.ts'
import { type Workload, findControlPlaneWorkload, findCorednsSyncedToHost } from '../workloads.ts'
import { hasCustomCorednsManifests } from '../resources/host-rejections.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import { read } from '../../../text/values/tree.ts'
import { valuePaths } from '../paths.ts'

// The chart does not render CoreDNS. These are the fields of its pod that a policy of the host judges.
// Source: loft-sh/vcluster pkg/coredns@v0.36.1.

const firstMinorWithExplicitRegistry = 35
/** CoreDNS gets the user and group of the control plane, or this ID in place of root. */
const nonRootId = 1001

/** Returns null if the host cluster gets no CoreDNS pod, or one from the user's own manifests. */
export function buildCorednsForTrial(installation: RenderedInstallation): Workload | null {
  const { values } = installation
  const coredns = findCorednsSyncedToHost(values)
  if (!coredns || hasCustomCorednsManifests(values)) return null
  const readSecurity = (key: string, fallback: JsonObject): JsonObject => {
    const context = read.object(values, [...valuePaths.coredns, 'security', key])
    return Object.keys(context).length > 0 ? context : fallback
  }
  const hasStandard = read.string(values, ['policies', 'podSecurityStandard']) !== ''
  const syncedClasses = ['priorityClassName', 'runtimeClassName']
    .map((key) => [key, read.string(values, ['sync', 'toHost', 'pods', key])] as const)
    .filter(([, name]) => name !== '')
  const container = {
    ...coredns.containers[0],
    image: chooseImage(installation),
    imagePullPolicy: 'IfNotPresent',
    securityContext: readSecurity('containerSecurityContext', buildDefaultSecurityContext(installation)),
    livenessProbe: { httpGet: { path: '/health', port: 8080 } },
    readinessProbe: { httpGet: { path: '/ready', port: 8181 } },
  }
  const podSpec = {
    automountServiceAccountToken: false,
    nodeSelector: read.object(coredns.podSpec, ['nodeSelector']),
    tolerations: read.list(coredns.podSpec, ['tolerations']),
    securityContext: readSecurity(
      'podSecurityContext',
      hasStandard ? { seccompProfile: { type: 'RuntimeDefault' } } : {},
    ),
    ...Object.fromEntries(syncedClasses),
  }
  const annotations = read.object(coredns.podSpec, ['pods', 'annotations'])
  return {
    ...coredns,
    podSpec,
    containers: [container],
    object: { spec: { template: { metadata: { annotations } } } },
  }
}

function chooseImage(installation: RenderedInstallation): string {
  const { values, catalog } = installation
  const isCustom = read.string(values, [...valuePaths.coredns, 'deployment', 'image']) !== ''
  const namesDockerHub =
    !isCustom && (parseMinorNumber(catalog.minor) ?? Infinity) >= firstMinorWithExplicitRegistry
  const registry =
    read.string(values, defaultRegistrySettingPath).replace(/\/$/, '') || (namesDockerHub ? 'docker.io' : '')
  const image = [registry, chooseCoreDnsImage(installation)].filter(Boolean).join('/')
  return read.string(values, ['sync', 'toHost', 'pods', 'translateImage', image]) || image
}

function buildDefaultSecurityContext({ manifests }: RenderedInstallation): JsonObject {
  const podSpec = findControlPlaneWorkload(manifests)?.podSpec
  // Without an ID of the control plane, a platform such as OpenShift assigns one.
  const ids = ['runAsUser', 'runAsGroup'].flatMap((key) => {
    const id =
      read.number(podSpec, ['containers', '0', 'securityContext', key]) ??
      read.number(podSpec, ['securityContext', key])
    return typeof id === 'number' ? [[key, id || nonRootId] as const] : []
  })
  return {
    ...Object.fromEntries(ids),
    runAsNonRoot: true,
    allowPrivilegeEscalation: false,
    readOnlyRootFilesystem: true,
    capabilities: { add: ['NET_BIND_SERVICE'], drop: ['ALL'] },
  }
}
