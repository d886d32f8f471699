import { t } from '../../../../i18n/index.ts'
import { listEgressDestinations, listRequiredNoProxyEntries } from '../../../cluster/topology/destinations.ts'
import { isExemptFromProxy, isLoopback, couldEntryMatchHostApi } from '../../../cluster/topology/no-proxy.ts'
import {
  type EnvVariable,
  listControlPlaneEnvVariables,
  splitCommaSeparatedList,
  findProxyVariable,
} from '../../../cluster/topology/env-variables.ts'
import { extractUncheckedHost } from '../../../text/formats/host-name.ts'
import type { JsonArray, JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { splitVariableReferences } from './variable-references.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'
import type { Edit, Release } from '../../../config.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { isReleaseNameOnlyDefault } from '../../engine/fix-safety.ts'
import type { Destination } from '../../../cluster/topology/network-endpoint.ts'

// If the control plane has an HTTP proxy, its connections to etcd, to the API of the host cluster and to some
// other destinations must bypass it. This rule checks that the variable NO_PROXY lists them.

/** A connection that must be direct, but goes through a proxy. */
interface ProxiedConnection {
  readonly destination: Destination
  readonly proxyVariable: EnvVariable
  /** The entry that NO_PROXY needs for it. */
  readonly missingEntry: string
}

/** The chart defines this variable before the user's variables, so they can refer to it. */
const releaseNameVariable = 'VCLUSTER_NAME'

const proxyVariableNamePattern = /^https?_proxy$/i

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

function checkNoProxy(context: RuleContext): readonly RawFinding[] {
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

/**
 * Returns the variables as the container gets them: Kubernetes replaces `$(NAME)` with an earlier variable,
 * and keeps other references. A value is null if we cannot know it.
 */
function expandVariables({ values, release }: RuleContext): readonly EnvVariable[] {
  const earlierValuesByName = new Map<string, string | null>([[releaseNameVariable, release.name]])
  return listControlPlaneEnvVariables(values).map((variable) => {
    const value = expandValue(variable.value, earlierValuesByName)
    earlierValuesByName.set(variable.name, value)
    return { ...variable, value }
  })
}

/**
 * Kubernetes cannot start a container with a longer value. The limit also protects us from nested references
 * that double the text at each step.
 */
const maxValueLength = 131_072

/** Matches the start of a placeholder that another tool fills in, such as `${NAME}` or `{{ name }}`. */
const placeholderStartPattern = /\$\{|\{\{/

/** Replaces the references in one value. Returns null if a part of it is unknown, or if it gets too long. */
function expandValue(
  writtenValue: string | null,
  valuesByName: ReadonlyMap<string, string | null>,
): string | null {
  if (writtenValue === null || placeholderStartPattern.test(writtenValue)) return null
  let expandedValue = ''
  for (const { literalText, referencedName } of splitVariableReferences(writtenValue)) {
    const refersToEarlierVariable = referencedName !== undefined && valuesByName.has(referencedName)
    const partText = refersToEarlierVariable ? valuesByName.get(referencedName) : literalText
    const isPartUnknown = typeof partText !== 'string'
    if (isPartUnknown) return null
    expandedValue += partText
    if (expandedValue.length > maxValueLength) return null
  }
  return expandedValue
}

function findProxiedConnections(
  context: RuleContext,
  variables: readonly EnvVariable[],
  existingEntries: readonly string[],
): readonly ProxiedConnection[] {
  const connections: ProxiedConnection[] = []
  for (const { destination, entry } of listDirectDestinations(context)) {
    if (!lacksNoProxyEntry(context, destination, existingEntries)) continue
    // The name is `HTTP_PROXY` or `HTTPS_PROXY`. It is null if the client for this destination never uses a
    // proxy.
    const { proxyVariable: variableName } = destination
    if (variableName === null) continue
    const proxyVariable = findProxyVariable(variables, variableName)
    if (proxyVariable) connections.push({ destination, proxyVariable, missingEntry: entry })
  }
  return connections
}

/**
 * Lists the destinations that must bypass the proxy, each with the entry that a fix would add to NO_PROXY.
 */
function listDirectDestinations(
  context: RuleContext,
): readonly { readonly destination: Destination; readonly entry: string }[] {
  const { values, release } = context
  const { platform } = context.cluster
  // We list the destinations twice. The check needs the real hosts, such as `shop-etcd`. The fix may need
  // `$(VCLUSTER_NAME)-etcd` instead, so its list is built with another release name.
  const destinations = listEgressDestinations(values, { release, platform })
  const destinationsForFix = listEgressDestinations(values, {
    release: getReleaseForNewEntries(context),
    platform,
  })
  return destinations.flatMap((destination, index) => {
    // Both lists have the same order. Only a destination that must bypass the proxy has a `noProxyEntry`.
    const entry = destinationsForFix[index]?.noProxyEntry ?? null
    return entry === null ? [] : [{ destination, entry }]
  })
}

/**
 * If the release name is only our default, the real name may differ. New entries then use `$(VCLUSTER_NAME)`.
 */
function getReleaseForNewEntries(context: RuleContext): Release {
  return isReleaseNameOnlyDefault(context)
    ? { ...context.release, name: `$(${releaseNameVariable})` }
    : context.release
}

/** These patterns match the entries of NO_PROXY for etcd, whatever the release is called. */
const etcdEntryPatterns: Partial<Record<Destination['kind'], RegExp>> = {
  // For example `shop-etcd`, `shop-etcd-headless` or `shop-etcd:2379`.
  'deployed-etcd': /^[^.*]+-etcd(?:-headless)?(?::2379)?$/,
  // For example `.shop-headless.team`.
  'embedded-etcd': /-headless\.[^.]+$/,
}

/** Checks whether a destination that must be reached directly is missing from the entries of NO_PROXY. */
function lacksNoProxyEntry(
  context: RuleContext,
  { kind, host, port }: Destination,
  existingEntries: readonly string[],
): boolean {
  if (kind === 'host-api') {
    // We do not know the address of that API, so any entry that could match it counts.
    return !existingEntries.some((entry) => couldEntryMatchHostApi(entry, context.cluster.platform))
  }
  if (isExemptFromProxy(existingEntries, host, port)) return false
  // For embedded etcd, the destination is the other members. A single member has nobody to connect to.
  const isOnlyEtcdMember = kind === 'embedded-etcd' && context.topology.controlPlaneReplicas === 1
  if (isOnlyEtcdMember) return false
  // If the release name is only our default, an entry for any release name counts.
  const anyReleasePattern = isReleaseNameOnlyDefault(context) ? etcdEntryPatterns[kind] : undefined
  if (!anyReleasePattern) return true
  return !existingEntries.some((entry) => anyReleasePattern.test(entry))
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
