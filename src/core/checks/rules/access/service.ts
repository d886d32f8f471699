import { t } from '../../../../i18n/index.ts'
import type { JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { joinNamesWithAnd, toShortText } from '../../engine/wording.ts'

// These rules check the Service in front of the control plane, mainly its node ports.

const serviceEnabledPath = splitDottedPath('controlPlane.service.enabled')
const serviceTypePath = splitDottedPath('controlPlane.service.spec.type')
const serviceSpecPath = splitDottedPath('controlPlane.service.spec')
const httpsNodePortPath = splitDottedPath('controlPlane.service.httpsNodePort')
const kubeletNodePortPath = splitDottedPath('controlPlane.service.kubeletNodePort')
const proxyPortPath = splitDottedPath('controlPlane.proxy.port')
const istioEnabledPath = splitDottedPath('integrations.istio.enabled')
const serviceTemplateSource = 'loft-sh/vcluster chart/templates/service.yaml@v0.36.1'

/** As a node port, 0 lets Kubernetes choose one. */
const automaticPort = 0
const minNodePort = 30000
const maxNodePort = 32767
const apiContainerPort = 8443

/** Lists the node ports that the values set and the chart renders. Custom ports replace them. */
function readFixedNodePorts({ values }: RuleContext) {
  if (read.list(values, [...serviceSpecPath, 'ports']).length > 0) return []
  const hasKubeletPort =
    read.isTrue(values, splitDottedPath('networking.advanced.proxyKubelets.byHostname')) &&
    read.string(values, serviceTypePath) !== 'LoadBalancer'
  return (hasKubeletPort ? [httpsNodePortPath, kubeletNodePortPath] : [httpsNodePortPath])
    .map((path) => ({ path, port: read.number(values, path) ?? automaticPort }))
    .filter(({ port }) => port !== automaticPort)
}

const serviceExample = (settings: JsonObject): RuleExample => ruleExample.controlPlane({ service: settings })

export const serviceRules: readonly Rule[] = [
  {
    id: 'nodeport-collision',
    severity: 'error',
    stops: 'api',
    title: 'Duplicate node port',
    why: 'A node port can belong to only one port of one Service.',
    docs: [serviceTemplateSource],
    check(context) {
      const [first, second] = readFixedNodePorts(context)
      if (!first || !second || first.port !== second.port) return []
      const message = t`Both ports of the Service use node port ${first.port}.`
      return [
        {
          paths: [kubeletNodePortPath, httpsNodePortPath],
          message,
          fix: fix.safe(
            t`Choose the kubelet port automatically`,
            editValue.set(kubeletNodePortPath, automaticPort),
          ),
        },
      ]
    },
    examples: {
      bad: [serviceExample({ spec: { type: 'NodePort' }, httpsNodePort: 30443, kubeletNodePort: 30443 })],
      good: [
        serviceExample({ spec: { type: 'NodePort' }, httpsNodePort: 30443, kubeletNodePort: 30444 }),
        {},
      ],
    },
  },
  {
    id: 'nodeport-istio',
    severity: 'error',
    versions: { from: '0.25' },
    stops: 'api',
    title: 'Duplicate node port',
    why: 'With the Istio integration, the Service has another port that wakes the cluster, and the chart gives it the node port of the API.',
    docs: [serviceTemplateSource],
    check(context) {
      const port = readFixedNodePorts(context).find(({ path }) => path === httpsNodePortPath)?.port
      if (!port || !read.isTrue(context.values, istioEnabledPath)) return []
      const message = t`With Istio, two ports of the Service use node port ${port}.`
      return [
        {
          paths: [httpsNodePortPath, istioEnabledPath],
          message,
          fix: fix.safe(t`Choose the port automatically`, editValue.set(httpsNodePortPath, automaticPort)),
        },
      ]
    },
    examples: {
      bad: [
        {
          overrides: {
            controlPlane: { service: { spec: { type: 'NodePort' }, httpsNodePort: 30443 } },
            integrations: { istio: { enabled: true } },
          },
        },
      ],
      good: [
        serviceExample({ spec: { type: 'NodePort' }, httpsNodePort: 30443 }),
        { overrides: { integrations: { istio: { enabled: true } } } },
      ],
    },
  },
  {
    id: 'nodeport-range',
    severity: 'error',
    title: 'Node port is out of range',
    why: 'Node ports go from 30000 to 32767, unless the host cluster is configured differently.',
    docs: ['https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport'],
    check: (context) =>
      readFixedNodePorts(context)
        .filter(({ port }) => port < minNodePort || port > maxNodePort)
        .map(({ path, port }) => ({
          paths: [path],
          message: t`${port} is not a valid node port: use 30000 to 32767.`,
          fix: fix.safe(t`Choose the port automatically`, editValue.set(path, automaticPort)),
        })),
    examples: {
      bad: [
        serviceExample({ spec: { type: 'NodePort' }, httpsNodePort: 8443 }),
        ...[29999, 32768].map((httpsNodePort) =>
          serviceExample({ spec: { type: 'NodePort' }, httpsNodePort }),
        ),
      ],
      good: [
        serviceExample({ spec: { type: 'NodePort' }, httpsNodePort: 30443 }),
        {},
        serviceExample({ spec: { type: 'NodePort' }, httpsNodePort: 30000, kubeletNodePort: 32767 }),
      ],
    },
  },
  {
    id: 'nodeport-wrong-type',
    severity: 'error',
    stops: 'api',
    title: 'Node port needs a different Service type',
    why: 'Only the types NodePort and LoadBalancer have them.',
    docs: [serviceTemplateSource],
    check(context) {
      const fixedPorts = readFixedNodePorts(context)
      const serviceType = read.string(context.values, serviceTypePath) || 'ClusterIP'
      if (serviceType !== 'ClusterIP' || fixedPorts.length === 0) return []
      const ports = joinNamesWithAnd(fixedPorts.map(({ port }) => String(port)))
      return [
        {
          paths: [...fixedPorts.map(({ path }) => path), serviceTypePath],
          message:
            fixedPorts.length === 1
              ? t`A Service of type ClusterIP has no node ports, but ${ports} is set.`
              : t`A Service of type ClusterIP has no node ports, but ${ports} are set.`,
          fix: fix.safe(t`Use the type NodePort`, editValue.set(serviceTypePath, 'NodePort')),
        },
      ]
    },
    examples: {
      bad: [serviceExample({ httpsNodePort: 30443 })],
      good: [serviceExample({ httpsNodePort: 30443, spec: { type: 'NodePort' } }), {}],
    },
  },
  {
    id: 'proxy-port',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    stops: 'api',
    title: 'The API port cannot be changed',
    why: 'The Service, probes and network policies of the chart all use 8443.',
    docs: ['loft-sh/vcluster chart/values.yaml@v0.36.1', serviceTemplateSource],
    check({ values }) {
      const port = getAtPath(values, proxyPortPath)
      if (port === undefined || port === null || port === apiContainerPort) return []
      return [
        {
          paths: [proxyPortPath],
          message: t`The chart expects port 8443, not ${toShortText(port)}.`,
          fix: fix.safe(t`Use port 8443`, editValue.unset(proxyPortPath)),
        },
      ]
    },
    examples: { bad: [ruleExample.controlPlane({ proxy: { port: 6443 } })], good: [{}] },
  },
  {
    id: 'service-disabled',
    severity: 'error',
    title: 'Control-plane Service is disabled',
    why: 'The control plane looks up this Service at startup, because it owns all synced objects. Without it, the control plane exits.',
    docs: ['loft-sh/vcluster pkg/util/servicecidr/servicecidr.go@v0.36.1'],
    check({ values }) {
      // This matches both the boolean and the string "false".
      const isDisabled = read.switchAsString(values, serviceEnabledPath) === 'false'
      if (!isDisabled) return []
      return [
        {
          paths: [serviceEnabledPath],
          message: t`The Service of the control plane is disabled, so it will not start unless you create a Service with the name of the release.`,
          fix: fix.safe(t`Enable the Service`, editValue.unset(serviceEnabledPath)),
        },
      ]
    },
    examples: { bad: [serviceExample({ enabled: false })], good: [{}] },
  },
]
