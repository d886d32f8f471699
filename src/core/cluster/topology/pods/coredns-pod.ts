import type { JsonObject } from '../../../text/json.ts'
import { type Workload, findCorednsSyncedToHost } from '../workloads.ts'
import { read } from '../../../text/values/tree.ts'
import { valuePaths } from '../paths.ts'
import { t } from '../../../../i18n/index.ts'

// The chart does not render CoreDNS. These are the fields of its pod that a policy of the host judges.
// Source: loft-sh/vcluster pkg/coredns@v0.36.1.

/** CoreDNS gets the user and group of the control plane, or this ID in place of root. */
const nonRootId = 1001

export const corednsCapability = 'NET_BIND_SERVICE'

export const firstMinorWithCorednsContexts = 26

export const describePrivilegedLevel = (): string =>
  t`Before 0.26, CoreDNS needs podSecurityStandard for its seccomp profile. "privileged" rejects no pod, but replaces the levels that tenants set on their namespaces.`

type ContextKey = 'podSecurityContext' | 'containerSecurityContext'

export const hasCustomCorednsManifests = (values: JsonObject): boolean =>
  read.string(values, [...valuePaths.coredns, 'overwriteManifests']) !== ''

const readOwnContext = (values: JsonObject, key: ContextKey): JsonObject =>
  read.object(values, [...valuePaths.coredns, 'security', key])

export const hasOwnCorednsContext = (values: JsonObject, key: ContextKey): boolean =>
  Object.keys(readOwnContext(values, key)).length > 0

/** Returns null if the host cluster gets no CoreDNS pod. The image is left out: it depends on the host. */
export function buildCorednsPod(values: JsonObject): Workload | null {
  const coredns = findCorednsSyncedToHost(values)
  if (!coredns) return null
  const readSecurity = (key: ContextKey, fallback: JsonObject): JsonObject =>
    hasOwnCorednsContext(values, key) ? readOwnContext(values, key) : fallback
  const hasStandard = read.string(values, valuePaths.podSecurityStandard) !== ''
  const syncedClasses = ['priorityClassName', 'runtimeClassName']
    .map((key) => [key, read.string(values, ['sync', 'toHost', 'pods', key])] as const)
    .filter(([, name]) => name !== '')
  const container = {
    ...coredns.containers[0],
    imagePullPolicy: 'IfNotPresent',
    securityContext: readSecurity('containerSecurityContext', buildDefaultSecurityContext(values)),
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
    containers: [container],
  }
  const annotations = read.object(coredns.podSpec, ['pods', 'annotations'])
  return {
    ...coredns,
    podSpec,
    containers: [container],
    object: { spec: { template: { metadata: { annotations } } } },
  }
}

function buildDefaultSecurityContext(values: JsonObject): JsonObject {
  const security = read.object(values, [...valuePaths.controlPlaneStatefulSet, 'security'])
  // Without an ID of the control plane, a platform such as OpenShift assigns one.
  const ids = ['runAsUser', 'runAsGroup'].flatMap((key) => {
    const id =
      read.number(security, ['containerSecurityContext', key]) ??
      read.number(security, ['podSecurityContext', key])
    return typeof id === 'number' ? [[key, id || nonRootId] as const] : []
  })
  return {
    ...Object.fromEntries(ids),
    runAsNonRoot: true,
    allowPrivilegeEscalation: false,
    readOnlyRootFilesystem: true,
    capabilities: { add: [corednsCapability], drop: ['ALL'] },
  }
}
