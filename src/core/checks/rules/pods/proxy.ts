import { t } from '../../../../i18n/index.ts'
import { listRequiredNoProxyEntries } from '../../../cluster/topology/network/destinations.ts'
import { isLoopback } from '../../../cluster/topology/network/no-proxy.ts'
import {
  type EnvVariable,
  splitCommaSeparatedList,
  findProxyVariable,
} from '../../../cluster/topology/env-variables.ts'
import { extractUncheckedHost } from '../../../text/formats/host-name.ts'
import type { JsonArray, JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { expandVariables } from './expand-variables.ts'
import { findProxiedConnections, getReleaseForNewEntries } from './proxied-connections.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'
import type { Edit } from '../../../config.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import type { Destination } from '../../../cluster/topology/network/network-endpoint.ts'

// If the control plane has an HTTP proxy, its connections to etcd, to the API of the host cluster and to some
// other destinations must bypass it. This rule checks that the variable NO_PROXY lists them.

// The examples of the rule use these settings and helpers.
const httpsProxy = { name: 'HTTPS_PROXY', value: 'http://proxy.example.com:3128' }
const deployedEtcd = { etcd: { deploy: { enabled: true } } }

function noProxyVariable(value: string): JsonObject {
  return { name: 'NO_PROXY', value }
}

function envExample(env: JsonArray, backingStore?: JsonObject): RuleExample {
  const statefulSet = { env }
  const controlPlane = backingStore ? { backingStore, statefulSet } : { statefulSet }
  return { release: { name: 'shop' }, ...ruleExample.controlPlane(controlPlane) }
}

function embeddedEtcdExample({ replicas }: { replicas: number }): RuleExample {
  const backingStore = { etcd: { embedded: { enabled: true } } }
  const statefulSet = {
    env: [httpsProxy, noProxyVariable('$(KUBERNETES_SERVICE_HOST)')],
    highAvailability: { replicas },
  }
  return { release: { name: 'shop' }, ...ruleExample.storeAndStatefulSet(backingStore, statefulSet) }
}

/**
 * Builds an example on EKS in which the control plane gets its database login from the Pod Identity agent.
 */
function podIdentityExample(noProxyValue: string): RuleExample {
  const env = [{ ...httpsProxy, name: 'HTTP_PROXY' }, noProxyVariable(noProxyValue)]
  const external = { enabled: true, identityProvider: 'aws', dataSource: 'postgres://vc@db.example.com/team' }
  return { ...envExample(env, { database: { external } }), chart: '0.36', cluster: { platform: 'eks' } }
}

export const noProxyIncompleteRule: Rule = {
  id: 'no-proxy-incomplete',
  severity: 'error',
  stops: 'api',
  title: 'Internal connections go through the proxy',
  why: 'NO_PROXY is compared with the address as it is written. The control plane reaches etcd by a name without .svc, and the API of the host cluster by its IP address.',
  docs: [
    'loft-sh/vcluster-docs deploy/control-plane/kubernetes-pod/security/corporate-proxy.mdx',
    'https://pkg.go.dev/golang.org/x/net/http/httpproxy',
  ],
  check: checkNoProxy,
  examples: {
    bad: [
      envExample([httpsProxy, noProxyVariable('localhost,.svc,10.0.0.0/8')], deployedEtcd),
      envExample([httpsProxy, noProxyVariable('localhost,127.0.0.1,.svc,kubernetes.default')]),
      envExample([httpsProxy], deployedEtcd),
      embeddedEtcdExample({ replicas: 2 }),
      { ...envExample([httpsProxy, noProxyVariable('.svc,10.0.0.0/8')]), cluster: { platform: 'gke' } },
      podIdentityExample('10.0.0.0/8'),
    ],
    good: [
      envExample([httpsProxy, noProxyVariable('shop-etcd,.svc,10.0.0.0/8')], deployedEtcd),
      envExample(
        [httpsProxy, noProxyVariable('$(VCLUSTER_NAME)-etcd,$(KUBERNETES_SERVICE_HOST)')],
        deployedEtcd,
      ),
      envExample([{ ...httpsProxy, name: 'HTTP_PROXY' }], deployedEtcd),
      embeddedEtcdExample({ replicas: 1 }),
      { ...envExample([httpsProxy, noProxyVariable('.svc,34.118.224.0/20')]), cluster: { platform: 'gke' } },
      podIdentityExample('10.0.0.0/8,169.254.170.23'),
    ],
  },
}

const proxyVariableNamePattern = /^https?_proxy$/i

function checkNoProxy(context: RuleContext): readonly RawFinding[] {
  // These are the environment variables of the control plane, with references such as `$(NAME)` replaced.
  const variables = expandVariables(context)
  const hasProxy = variables.some(({ name }) => proxyVariableNamePattern.test(name))
  const noProxy = findProxyVariable(variables, 'NO_PROXY')
  // Another tool may fill in a placeholder within an `env` list, so we would not see all variables.
  const hasPlaceholderInEnv = context.placeholderPaths.some((path) => path.includes('env'))
  // A value is null if `expandVariables` cannot work it out.
  const isNoProxyUnknown = noProxy?.value === null || hasPlaceholderInEnv
  if (!hasProxy || isNoProxyUnknown) return []

  const existingEntries = splitCommaSeparatedList(noProxy?.value ?? '')
  const connections = findProxiedConnections(context, variables, existingEntries)
  const [firstConnection] = connections
  if (!firstConnection) return []
  const { proxyVariable } = firstConnection
  const destinations = connections.map(({ destination }) => destination)
  const missingEntries = [...new Set(connections.map(({ missingEntry }) => missingEntry))]
  const edit = noProxy
    ? buildExtendNoProxyEdit(context, noProxy, missingEntries)
    : buildAddNoProxyEdit(context, proxyVariable)
  return [
    {
      paths: [(noProxy ?? proxyVariable).path],
      ...describeConsequence(destinations, proxyVariable, missingEntries.join(', ')),
      fix: fix.safe(t`Add to NO_PROXY`, edit),
    },
  ]
}

/** Appends entries to NO_PROXY as the user wrote it, so that its references remain. */
function buildExtendNoProxyEdit(
  { values }: RuleContext,
  noProxy: EnvVariable,
  newEntries: readonly string[],
): Edit {
  const valuePath = [...noProxy.path, 'value']
  const writtenEntries = read.scalarAsString(values, valuePath).replace(/,$/, '')
  return editValue.set(valuePath, [writtenEntries, ...newEntries].join(','))
}

/** Adds a complete NO_PROXY to the list that has the proxy variable. */
function buildAddNoProxyEdit(context: RuleContext, proxyVariable: EnvVariable): Edit {
  const envListPath = proxyVariable.path.slice(0, -1)
  const entries = listRequiredNoProxyEntries(context.values, getReleaseForNewEntries(context))
  return editList.append(context, envListPath, { name: 'NO_PROXY', value: entries.join(',') })
}

function describeConsequence(
  destinations: readonly Destination[],
  proxyVariable: EnvVariable,
  missingEntriesText: string,
): Pick<RawFinding, 'severity' | 'message'> {
  const destinationNames = describeDestinations(destinations)
  const proxyHost = extractUncheckedHost(proxyVariable.value ?? '') ?? ''
  // Only a proxy in the pod of the control plane, on a loopback address, can resolve the short name of
  // deployed etcd. Any proxy might be able to reach the other destinations.
  const isCertainToFail = destinations.some(({ kind }) => kind === 'deployed-etcd') && !isLoopback(proxyHost)
  if (isCertainToFail) {
    const message = t`The control plane connects to ${destinationNames} through the proxy, and will not start. Add ${missingEntriesText} to NO_PROXY.`
    return { severity: 'error', message }
  }
  const message = t`The control plane connects to ${destinationNames} through the proxy, which usually fails. Add ${missingEntriesText} to NO_PROXY.`
  return { severity: 'warning', message }
}

function describeDestinations(destinations: readonly Destination[]): string {
  const hasEtcd = destinations.some(({ kind }) => kind.endsWith('etcd'))
  const hasHostApi = destinations.some(({ kind }) => kind === 'host-api')
  if (hasEtcd && hasHostApi) return t`etcd and the host cluster’s API`
  if (hasHostApi) return t`the host cluster’s API`
  if (hasEtcd) return 'etcd'
  return destinations.map(({ host }) => host).join(', ')
}
