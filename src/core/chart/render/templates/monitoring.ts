import { isTruthyInGo, printAndParseInQuotes } from '../../../text/go/print.ts'
import { type JsonObject } from '../../../text/json.ts'
import { type Template, type TemplateContext, type MetricsEndpoint } from '../context.ts'
import { alwaysTrue, whenAny, whenTruthy } from './conditions.ts'
import { hasOldBehaviour } from '../../facts/old-behaviours.ts'
import { buildChartMetadata, mergeAnnotations } from './metadata.ts'

// The chart's `templates/service-monitor.yaml`, ported to TypeScript. It tells Prometheus which metrics of
// the control plane to read.

const serviceMonitorSection = 'controlPlane.serviceMonitor'

const etcdSection = 'controlPlane.backingStore.etcd'
const hasEmbeddedEtcd = whenTruthy(`${etcdSection}.embedded.enabled`)
const hasEtcd = whenAny(
  hasEmbeddedEtcd,
  whenTruthy(`${etcdSection}.deploy.enabled`),
  whenTruthy(`${etcdSection}.external.enabled`),
)
const hasScheduler = whenAny(
  whenTruthy('controlPlane.distro.k8s.scheduler.enabled'),
  whenTruthy('controlPlane.advanced.virtualScheduler.enabled'),
)

/**
 * The metrics of the control plane's components in the newest chart. Templates read the table for their own
 * chart version from `context.versionSpecific`. Kine replaces etcd if there is none.
 */
export const metricsEndpoints: Readonly<Record<string, MetricsEndpoint>> = {
  apiserver: { path: '/metrics', isServed: alwaysTrue },
  'controller-manager': { path: '/metrics/controller-manager', isServed: alwaysTrue },
  syncer: { path: '/metrics/syncer', isServed: alwaysTrue },
  scheduler: { path: '/metrics/scheduler', isServed: hasScheduler },
  etcd: { path: '/metrics/etcd', isServed: hasEmbeddedEtcd },
  kine: { path: '/metrics/kine', isServed: (context) => !hasEtcd(context) },
}

/** The ServiceMonitor for the Prometheus operator. */
export const serviceMonitorTemplate: Template = (context) => {
  const { versionSpecific, release } = context
  if (!isTruthyInGo(context.getValue(`${serviceMonitorSection}.enabled`))) return []
  return [
    {
      apiVersion: 'monitoring.coreos.com/v1',
      kind: 'ServiceMonitor',
      metadata: buildChartMetadata(context, {
        name: `vc-${release.name}`,
        labels: context.getValue(`${serviceMonitorSection}.labels`),
        annotations: mergeAnnotations.preferOwn(context, `${serviceMonitorSection}.annotations`),
      }),
      spec: {
        selector: {
          matchLabels: {
            app: 'vcluster',
            release: printAndParseInQuotes(release.name),
            chart: versionSpecific.formatChartLabel(context),
            heritage: 'Helm',
            ...buildMonitorLabel(context),
          },
        },
        endpoints: buildScrapeEndpoints(context),
      },
    },
  ]
}

/**
 * Builds the endpoints for the metrics of the running components. Old charts read only those of the API
 * server.
 */
function buildScrapeEndpoints(context: TemplateContext): JsonObject[] {
  return Object.entries(context.versionSpecific.metricsEndpoints)
    .filter(([component]) => component === 'apiserver' || !hasOldSingleEndpointMonitor(context))
    .filter(([, endpoint]) => endpoint.isServed(context))
    .map(([component, { path }]) => buildScrapeEndpoint(context, component, path))
}

function hasOldSingleEndpointMonitor(context: TemplateContext): boolean {
  return hasOldBehaviour(context, 'basic-service-monitor')
}

/** Builds the label that makes the ServiceMonitor select the main Service, and not the headless Service. */
export const buildMonitorLabel = (context: TemplateContext): Record<string, string> =>
  hasOldSingleEndpointMonitor(context) ? {} : { 'vcluster.loft.sh/service': 'true' }

/** Builds an endpoint of the ServiceMonitor, which uses the client certificate from the kubeconfig Secret. */
function buildScrapeEndpoint(context: TemplateContext, component: string, path: string): JsonObject {
  const { versionSpecific, release } = context
  const secretName = `vc-${release.name}`
  return {
    interval: versionSpecific.getScrapeInterval(context),
    port: 'https',
    path,
    scheme: 'https',
    ...(!hasOldSingleEndpointMonitor(context) && {
      relabelings: [{ targetLabel: 'endpoint', replacement: component }],
    }),
    tlsConfig: {
      ca: { secret: { name: secretName, key: 'certificate-authority' } },
      cert: { secret: { name: secretName, key: 'client-certificate' } },
      keySecret: { name: secretName, key: 'client-key' },
    },
  }
}
