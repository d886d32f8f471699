import { isTruthyInGo, printDoubleQuoted } from '../../../text/go/print.ts'
import { type JsonObject } from '../../../text/json.ts'
import { type Template, type TemplateContext, type MetricsEndpoint } from '../context.ts'
import { unconditional, whenAny, whenEnabled } from './conditions.ts'
import { hasOldBehaviour } from '../../facts/old-behaviours.ts'
import { buildChartMetadata, mergeAnnotations } from './metadata.ts'

// The chart's `templates/service-monitor.yaml`, ported to TypeScript. It tells Prometheus which metrics of
// the control plane to read.

const serviceMonitorSection = 'controlPlane.serviceMonitor'

const etcdSection = 'controlPlane.backingStore.etcd'
const hasEmbeddedEtcd = whenEnabled(`${etcdSection}.embedded.enabled`)
const hasEtcd = whenAny(
  hasEmbeddedEtcd,
  whenEnabled(`${etcdSection}.deploy.enabled`),
  whenEnabled(`${etcdSection}.external.enabled`),
)
const hasScheduler = whenAny(
  whenEnabled('controlPlane.distro.k8s.scheduler.enabled'),
  whenEnabled('controlPlane.advanced.virtualScheduler.enabled'),
)

/** The metrics of the control plane's components. Kine replaces etcd if there is none. */
export const metricsEndpoints: Readonly<Record<string, MetricsEndpoint>> = {
  apiserver: { path: '/metrics', when: unconditional },
  'controller-manager': { path: '/metrics/controller-manager', when: unconditional },
  syncer: { path: '/metrics/syncer', when: unconditional },
  scheduler: { path: '/metrics/scheduler', when: hasScheduler },
  etcd: { path: '/metrics/etcd', when: hasEmbeddedEtcd },
  kine: { path: '/metrics/kine', when: (context) => !hasEtcd(context) },
}

/** The ServiceMonitor for the Prometheus operator. */
export const serviceMonitorTemplate: Template = (context) => {
  const { parts, release } = context
  if (!isTruthyInGo(context.value(`${serviceMonitorSection}.enabled`))) return []
  return [
    {
      apiVersion: 'monitoring.coreos.com/v1',
      kind: 'ServiceMonitor',
      metadata: buildChartMetadata(context, {
        name: `vc-${release.name}`,
        labels: context.value(`${serviceMonitorSection}.labels`),
        annotations: mergeAnnotations.ownFirst(context, `${serviceMonitorSection}.annotations`),
      }),
      spec: {
        selector: {
          matchLabels: {
            app: 'vcluster',
            release: printDoubleQuoted(release.name),
            chart: parts.chartLabel(context),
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
 * Builds the endpoints for the metrics of the running components, with the client certificate from the
 * kubeconfig Secret.
 */
const buildScrapeEndpoints = (context: TemplateContext): JsonObject[] =>
  Object.entries(context.parts.metricsEndpoints)
    .filter(([component]) => component === 'apiserver' || !hasOldSingleEndpointMonitor(context))
    .filter(([, endpoint]) => endpoint.when(context))
    .map(([component, { path }]) => buildScrapeEndpoint(context, component, path))

const hasOldSingleEndpointMonitor = (context: TemplateContext): boolean =>
  hasOldBehaviour(context, 'basic-service-monitor')

/** Builds the label by which the ServiceMonitor tells the Service from the headless one. */
export const buildMonitorLabel = (context: TemplateContext): Record<string, string> =>
  hasOldSingleEndpointMonitor(context) ? {} : { 'vcluster.loft.sh/service': 'true' }

/** Builds an endpoint of the ServiceMonitor. */
function buildScrapeEndpoint(context: TemplateContext, component: string, path: string): JsonObject {
  const { parts, release } = context
  const secretName = `vc-${release.name}`
  return {
    interval: parts.scrapeInterval(context),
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
