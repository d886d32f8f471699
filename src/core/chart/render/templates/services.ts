import type { Service, ServicePort, ServiceSpec } from 'kubernetes-types/core/v1'
import { isTruthyInGo, printAndParseInQuotes } from '../../../text/go/print.ts'
import { type Template, type TemplateContext, HelmError } from '../context.ts'
import { deploysEtcd, buildEtcdMetadata, buildEtcdPorts } from './etcd.ts'
import { emulateToYaml, emulateUnquotedValue } from './helm-idioms.ts'
import { renderReleaseLabel } from './statefulset.ts'
import { hasOldBehaviour } from '../../facts/old-behaviours.ts'
import { buildChartMetadata, mergeAnnotations } from './metadata.ts'
import { buildMonitorLabel } from './monitoring.ts'

// The chart's templates for the Services of the control plane and of etcd, rewritten in TypeScript. Each
// `Template` returns the objects that Helm would render from the file that its comment names. The `emulate…`
// helpers return what YAML reads from the text that the original template prints. `context.versionSpecific`
// has the functions that differ between chart versions.
//
// Each Service has the release name in its selector, but each original template prints that name in its own
// way. We must do the same, because the results differ for unusual names. For example, the name `123` without
// quotes becomes a number.

const serviceSection = 'controlPlane.service'
const specSection = `${serviceSection}.spec`

/**
 * Renders `service.yaml`, the control plane's Service. The original also fails if it finds vCluster Platform
 * installed next to it. That is left out, because its lookup finds nothing without a cluster.
 */
export const controlPlaneServiceTemplate: Template = (context) => {
  if (!isTruthyInGo(context.getValue(`${serviceSection}.enabled`))) return []
  const labels = emulateToYaml<Record<string, string> | null>(context.getValue(`${serviceSection}.labels`))
  const object = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: buildChartMetadata(context, {
      name: context.release.name,
      labels: { ...buildMonitorLabel(context), ...labels },
      // The chart's global annotations are added. In this template, they win over the Service's own.
      annotations: mergeAnnotations.preferGlobal(context, `${serviceSection}.annotations`),
    }),
    spec: buildServiceSpec(context),
  } satisfies Service
  return [object]
}

/**
 * Builds the user's spec, followed by the ports and the selector if it lacks them.
 * @throws HelmError if the user's spec is empty: the chart prints `{}`, and further keys after that are
 *   invalid YAML
 */
function buildServiceSpec(context: TemplateContext): ServiceSpec {
  const userSpec = context.getValue(specSection)
  const chartFields: ServiceSpec = {}
  const hasUserPorts = isTruthyInGo(context.getValue(`${specSection}.ports`))
  if (!hasUserPorts) chartFields.ports = buildServicePorts(context)
  const hasUserSelector = isTruthyInGo(context.getValue(`${specSection}.selector`))
  if (!hasUserSelector && context.versionSpecific.deploysControlPlanePods(context)) {
    chartFields.selector = {
      app: 'vcluster',
      // Older charts print the name without quotes.
      release: context.versionSpecific.getSelectorReleaseName(context),
    }
  }
  if (!isTruthyInGo(userSpec))
    throw new HelmError('manifest', 'the Service needs a spec, at least a type', specSection.split('.'))
  return { ...emulateToYaml<ServiceSpec>(userSpec), ...chartFields }
}

function buildServicePorts(context: TemplateContext): ServicePort[] {
  const { versionSpecific } = context
  const targetPortField = versionSpecific.deploysControlPlanePods(context) ? { targetPort: 8443 } : {}
  const readNodePort = (name: string): number =>
    emulateUnquotedValue(context.getValue(`${serviceSection}.${name}`))
  const httpsPort = {
    name: 'https',
    port: 443,
    ...targetPortField,
    nodePort: readNodePort('httpsNodePort'),
    protocol: 'TCP',
  }
  // The extra ports depend on the chart version. The newest chart has those of `buildSleepModeWakePorts`.
  const ports = [httpsPort, ...versionSpecific.buildExtraServicePorts(context)]
  const proxiesKubelets = isTruthyInGo(context.getValue('networking.advanced.proxyKubelets.byHostname'))
  if (!proxiesKubelets || isLoadBalancer(context)) return ports
  const kubeletPort = {
    name: 'kubelet',
    port: 10250,
    ...targetPortField,
    nodePort: readNodePort('kubeletNodePort'),
    protocol: 'TCP',
  }
  return [...ports, kubeletPort]
}

/** Go's `eq` treats a missing value as unequal, and fails for anything but strings. */
function isLoadBalancer(context: TemplateContext): boolean {
  const type = context.getValue(`${serviceSection}.spec.type`)
  if (type === undefined || typeof type === 'string') return type === 'LoadBalancer'
  throw new HelmError('render', 'error calling eq: incompatible types for comparison', [
    ...serviceSection.split('.'),
    'spec',
    'type',
  ])
}

/**
 * With Istio, builds the port for requests that wake a sleeping virtual cluster. As in the chart, it has the
 * node port of `https`.
 */
export function buildSleepModeWakePorts(context: TemplateContext): readonly ServicePort[] {
  if (!isTruthyInGo(context.getValue('integrations.istio.enabled'))) return []
  const nodePort: number = emulateUnquotedValue(context.getValue(`${serviceSection}.httpsNodePort`))
  return [{ name: 'wake-http', port: 9090, nodePort, protocol: 'TCP' }]
}

/** Renders `headless-service.yaml`, the Service that provides the DNS names of a StatefulSet's replicas. */
export const headlessServiceTemplate: Template = (context) => {
  const { versionSpecific, release } = context
  if (versionSpecific.chooseWorkloadKind(context) !== 'StatefulSet') return []
  const section = 'controlPlane.advanced.headlessService'
  const embeddedEtcdPorts = isTruthyInGo(context.getValue('controlPlane.backingStore.etcd.embedded.enabled'))
    ? buildEtcdPorts()
    : []
  const object = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: buildChartMetadata(context, {
      name: `${release.name}-headless`,
      labels: context.getValue(`${section}.labels`),
      annotations: mergeAnnotations.preferOwn(context, `${section}.annotations`),
    }),
    spec: {
      publishNotReadyAddresses: true,
      ports: [{ name: 'https', port: 443, targetPort: 8443, protocol: 'TCP' }, ...embeddedEtcdPorts],
      clusterIP: 'None',
      // The template prints `"{{ .Release.Name }}"`, so YAML resolves any escapes in the name.
      selector: { app: 'vcluster', release: printAndParseInQuotes(release.name) },
    },
  } satisfies Service
  return [object]
}

/** Renders `etcd-service.yaml`, the Service through which the control plane reaches etcd. */
export const etcdServiceTemplate: Template = (context) => {
  const section = 'controlPlane.backingStore.etcd.deploy.service'
  if (!deploysEtcd(context) || !isTruthyInGo(context.getValue(`${section}.enabled`))) return []
  const object = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: buildEtcdMetadata(context, '-etcd', {
      annotations: context.getValue(`${section}.annotations`),
    }),
    spec: {
      type: 'ClusterIP',
      ports: buildEtcdPorts(),
      // Some older charts print the name without quotes in the objects of etcd.
      selector: { app: 'vcluster-etcd', release: renderReleaseLabel(context, 'etcd') },
    },
  } satisfies Service
  return [object]
}

/** Renders `etcd-headless-service.yaml`, the Service through which the etcd members find each other. */
export const etcdHeadlessServiceTemplate: Template = (context) => {
  const section = 'controlPlane.backingStore.etcd.deploy.headlessService'
  if (!deploysEtcd(context)) return []
  const isOptional = hasOldBehaviour(context, 'optional-etcd-headless-service')
  if (isOptional && !isTruthyInGo(context.getValue(`${section}.enabled`))) return []
  const annotations = context.getValue(`${section}.annotations`)
  const object = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: buildEtcdMetadata(context, '-etcd-headless', { annotations }),
    spec: {
      publishNotReadyAddresses: true,
      ports: buildEtcdPorts(),
      clusterIP: 'None',
      // Here every chart version keeps the name exactly as it is.
      selector: { app: 'vcluster-etcd', release: context.release.name },
    },
  } satisfies Service
  return [object]
}
