import { t } from '../../../../i18n/index.ts'
import {
  type Destination,
  listEgressDestinations,
  listNoProxyEntries,
} from '../../../cluster/topology/destinations.ts'
import { isExemptFromProxy, isLoopback, mayExemptHostApi } from '../../../cluster/topology/no-proxy.ts'
import {
  type EnvVariable,
  listControlPlaneVariables,
  splitNoProxyEntries,
  findProxyVariable,
} from '../../../cluster/topology/proxy.ts'
import { extractHost } from '../../../text/formats/host-name.ts'
import type { JsonArray, JsonObject } from '../../../text/json.ts'
import { ruleExample } from '../../engine/example.ts'
import { splitVariableReferences } from '../persistence/expansion.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { isNameUnknown } from '../../engine/fix-safety.ts'

// If the control plane has an HTTP proxy, its connections to etcd and to the API of the host cluster must
// bypass it. This rule checks that NO_PROXY lists those "destinations". A destination has the `entry` that
// NO_PROXY needs for it (null if a proxy can usually reach it), and the proxy `variable` that applies to it.

/** The chart defines this variable before the user's variables, so they can refer to it. */
const nameVariable = 'VCLUSTER_NAME'

/**
 * Kubernetes cannot start a container with a longer value. The limit also protects us from nested references
 * that double the text at each step.
 */
const maxValueLength = 131_072

/**
 * Returns the variables as the container gets them: Kubernetes replaces `$(NAME)` with an earlier variable,
 * and keeps other references. A value is null if we cannot know it.
 */
function expandVariables({ values, release }: RuleContext): readonly EnvVariable[] {
  const valuesByName = new Map<string, string | null>([[nameVariable, release.name]])

  const expand = (writtenValue: string | null): string | null => {
    // Placeholders such as ${NAME} are filled in by another tool.
    if (writtenValue === null || /\$\{|\{\{/.test(writtenValue)) return null
    let expandedValue = ''
    for (const { text, name } of splitVariableReferences(writtenValue)) {
      const piece = name !== undefined && valuesByName.has(name) ? valuesByName.get(name) : text
      if (typeof piece !== 'string' || expandedValue.length + piece.length > maxValueLength) return null
      expandedValue += piece
    }
    return expandedValue
  }

  return listControlPlaneVariables(values).map((variable) => {
    const value = expand(variable.value)
    valuesByName.set(variable.name, value)
    return { ...variable, value }
  })
}

/**
 * Finds the destinations that must be reached directly, but that the entries of NO_PROXY do not cover. If the
 * name of the release is unknown, an entry for any release name counts.
 */
function findProxiedDestinations(context: RuleContext, entries: readonly string[]): readonly Destination[] {
  const { values, release, topology } = context
  const { platform } = context.cluster
  const isReleaseNameUnknown = isNameUnknown(context)
  // These match `shop-etcd:2379` and `shop-headless.team`, whatever the release is called.
  const patternsForAnyRelease: Partial<Record<Destination['kind'], RegExp>> = isReleaseNameUnknown
    ? { 'deployed-etcd': /^[^.*]+-etcd(?:-headless)?(?::2379)?$/, 'embedded-etcd': /-headless\.[^.]+$/ }
    : {}
  // A new entry refers to the name through a variable if the name is unknown. Both lists have the same order.
  const name = isReleaseNameUnknown ? `$(${nameVariable})` : release.name
  const destinationsForEntries = listEgressDestinations(values, { release: { ...release, name }, platform })
  return listEgressDestinations(values, { release, platform })
    .map((destination, index) => ({ ...destination, entry: destinationsForEntries[index]?.entry ?? null }))
    .filter(({ kind, host, port, entry }) => {
      if (kind === 'host-api')
        return !entries.some((noProxyEntry) => mayExemptHostApi(noProxyEntry, platform))
      if (entry === null || isExemptFromProxy(entries, host, port)) return false
      const hasNoOtherMembers = kind === 'embedded-etcd' && topology.controlPlaneReplicas === 1
      if (hasNoOtherMembers) return false
      return !entries.some((noProxyEntry) => patternsForAnyRelease[kind]?.test(noProxyEntry))
    })
}

function describeDestinations(destinations: readonly Destination[]): string {
  const hasEtcd = destinations.some(({ kind }) => kind.endsWith('etcd'))
  const hasApi = destinations.some(({ kind }) => kind === 'host-api')
  if (hasApi) return hasEtcd ? t`etcd and the host cluster’s API` : t`the host cluster’s API`
  return hasEtcd ? 'etcd' : destinations.map(({ host }) => host).join(', ')
}

function checkNoProxy(context: RuleContext): readonly RawFinding[] {
  const { values, release } = context
  const variables = expandVariables(context)
  const noProxy = findProxyVariable(variables, 'NO_PROXY')
  const findProxy = ({ variable }: Destination) =>
    variable ? findProxyVariable(variables, variable) : undefined
  const hasProxy = variables.some(({ name }) => /^https?_proxy$/i.test(name))
  const isNoProxyUnknown =
    noProxy?.value === null || context.placeholderPaths.some((path) => path.includes('env'))
  if (!hasProxy || isNoProxyUnknown) return []
  const destinations = findProxiedDestinations(context, splitNoProxyEntries(noProxy?.value ?? '')).filter(
    findProxy,
  )
  const [proxy] = destinations.map(findProxy)
  if (!proxy) return []
  const missingEntries = [...new Set(destinations.map(({ entry }) => entry))]
  const missingText = missingEntries.join(', ')

  // The fix extends NO_PROXY as the user wrote it, with its references, or else adds the variable.
  const unexpandedNoProxy = noProxy && listControlPlaneVariables(values)[variables.indexOf(noProxy)]
  const writtenNoProxy = unexpandedNoProxy?.value ?? ''
  const name = isNameUnknown(context) ? `$(${nameVariable})` : release.name
  const edit = noProxy
    ? editValue.set(
        [...noProxy.path, 'value'],
        [writtenNoProxy.replace(/,$/, ''), ...missingEntries].join(','),
      )
    : editList.append(context, proxy.path.slice(0, -1), {
        name: 'NO_PROXY',
        value: listNoProxyEntries(values, { ...release, name }).join(','),
      })
  // The short name of deployed etcd is certain to fail, unless the proxy runs next to the control plane.
  // Other addresses may be within its reach.
  const isCertain =
    destinations.some(({ kind }) => kind === 'deployed-etcd') &&
    !isLoopback(extractHost(proxy.value ?? '') ?? '')
  const target = describeDestinations(destinations)
  return [
    {
      paths: [(noProxy ?? proxy).path],
      severity: isCertain ? 'error' : 'warning',
      message: isCertain
        ? t`The control plane connects to ${target} through the proxy, and will not start. Add ${missingText} to NO_PROXY.`
        : t`The control plane connects to ${target} through the proxy, which usually fails. Add ${missingText} to NO_PROXY.`,
      fix: fix.safe(t`Add to NO_PROXY`, edit),
    },
  ]
}

const httpsProxy = { name: 'HTTPS_PROXY', value: 'http://proxy.example.com:3128' }
const buildNoProxy = (value: string): JsonObject => ({ name: 'NO_PROXY', value })
const deployedEtcd = { etcd: { deploy: { enabled: true } } }
const envExample = (env: JsonArray, backingStore?: JsonObject): RuleExample => ({
  release: { name: 'shop' },
  ...ruleExample.controlPlane({ ...(backingStore && { backingStore }), statefulSet: { env } }),
})
const embeddedEtcdExample = (replicas: number): RuleExample => ({
  release: { name: 'shop' },
  ...ruleExample.storeAndStatefulSet(
    { etcd: { embedded: { enabled: true } } },
    { env: [httpsProxy, buildNoProxy('$(KUBERNETES_SERVICE_HOST)')], highAvailability: { replicas } },
  ),
})

const podIdentityExample = (entries: string): RuleExample => ({
  ...envExample([{ ...httpsProxy, name: 'HTTP_PROXY' }, buildNoProxy(entries)], {
    database: {
      external: { enabled: true, identityProvider: 'aws', dataSource: 'postgres://vc@db.example.com/team' },
    },
  }),
  chart: '0.36',
  cluster: { platform: 'eks' },
})

export const noProxyIncompleteRule: Rule = {
  id: 'no-proxy-incomplete',
  severity: 'error',
  title: 'Internal connections go through the proxy',
  why: 'NO_PROXY is compared with the address as it is written. The control plane reaches etcd by a name without .svc, and the API of the host cluster by its IP address.',
  docs: [
    'loft-sh/vcluster-docs deploy/control-plane/kubernetes-pod/security/corporate-proxy.mdx',
    'https://pkg.go.dev/golang.org/x/net/http/httpproxy',
  ],
  check: checkNoProxy,
  examples: {
    bad: [
      envExample([httpsProxy, buildNoProxy('localhost,.svc,10.0.0.0/8')], deployedEtcd),
      envExample([httpsProxy, buildNoProxy('localhost,127.0.0.1,.svc,kubernetes.default')]),
      envExample([httpsProxy], deployedEtcd),
      embeddedEtcdExample(2),
      { ...envExample([httpsProxy, buildNoProxy('.svc,10.0.0.0/8')]), cluster: { platform: 'gke' } },
      podIdentityExample('10.0.0.0/8'),
    ],
    good: [
      envExample([httpsProxy, buildNoProxy('shop-etcd,.svc,10.0.0.0/8')], deployedEtcd),
      envExample(
        [httpsProxy, buildNoProxy('$(VCLUSTER_NAME)-etcd,$(KUBERNETES_SERVICE_HOST)')],
        deployedEtcd,
      ),
      envExample([{ ...httpsProxy, name: 'HTTP_PROXY' }], deployedEtcd),
      embeddedEtcdExample(1),
      { ...envExample([httpsProxy, buildNoProxy('.svc,34.118.224.0/20')]), cluster: { platform: 'gke' } },
      podIdentityExample('10.0.0.0/8,169.254.170.23'),
    ],
  },
}
