import { t } from '../../../i18n/index.ts'
import {
  directEntries,
  type EnvVariable,
  envVariables,
  type EtcdAddress,
  etcdAddresses,
  hostApiEntry,
  noProxyEntries,
  proxyVariable,
} from '../../cluster/topology/proxy.ts'
import { hostIn } from '../../text/formats/host-name.ts'
import type { JsonArray, JsonObject } from '../../text/json.ts'
import { editFix, editList, fix, isNameUnknown } from './fixes.ts'
import { isExempt, isLoopback, mayExemptHostApi } from './no-proxy.ts'
import type { Example, Problem, Rule, RuleContext } from './rule.ts'

/** The chart defines this variable before the user's variables, so they can refer to it. */
const nameVariable = 'VCLUSTER_NAME'

/** Kubernetes cannot start a container with more, and references to references could double the text at each step. */
const longestValue = 131_072

/** The variables as the container gets them: Kubernetes replaces `$(NAME)` with an earlier variable, and keeps other references. */
function resolved({ values, release }: RuleContext): readonly EnvVariable[] {
  const known = new Map<string, string | null>([[nameVariable, release.name]])
  return envVariables(values).map((variable) => {
    // Another tool fills in placeholders.
    let room = variable.value === null || /\$\{|\{\{/.test(variable.value) ? -1 : longestValue
    const text = (variable.value ?? '').replaceAll(/\$\$|\$\(([^()]*)\)/g, (whole, name?: string) => {
      const value = name === undefined ? '$' : known.has(name) ? known.get(name) : whole
      room -= value?.length ?? Infinity
      return room < 0 ? '' : (value ?? '')
    })
    const value = room < 0 ? null : text
    known.set(variable.name, value)
    return { ...variable, value }
  })
}

/** The addresses of etcd that the entries do not exempt. If nobody gave the name of the release, an entry for any name counts. */
function proxiedEtcd(context: RuleContext, entries: readonly string[]): readonly EtcdAddress[] {
  const { values, release, topology } = context
  const isUnknown = isNameUnknown(context)
  const forAnyName = { deployed: /^[^.*]+-etcd(?:-headless)?(?::2379)?$/, embedded: /-headless\.[^.]+$/ }
  const named = isUnknown ? etcdAddresses(values, { ...release, name: `$(${nameVariable})` }) : []
  return etcdAddresses(values, release).flatMap((address, index) => {
    const { kind, host, port } = address
    const isSilent =
      isExempt(entries, host, port) ||
      (kind === 'embedded' && topology.replicas === 1) ||
      (isUnknown && kind !== 'external' && entries.some((entry) => forAnyName[kind].test(entry)))
    return isSilent ? [] : { ...address, entry: named[index]?.entry ?? address.entry }
  })
}

function check(context: RuleContext): readonly Problem[] {
  const { values, release } = context
  const variables = resolved(context)
  // etcd and the API server use TLS, so HTTP_PROXY does not apply.
  const proxy = proxyVariable(variables, 'HTTPS_PROXY')
  const noProxy = proxyVariable(variables, 'NO_PROXY')
  if (!proxy || noProxy?.value === null || context.later.some((path) => path.includes('env'))) return []
  const entries = noProxyEntries(noProxy?.value ?? '')
  const etcd = proxiedEtcd(context, entries)
  const hidesApi = !entries.some((entry) => mayExemptHostApi(entry, context.cluster.platform))
  const missing = [...etcd.map(({ entry }) => entry), ...(hidesApi ? [hostApiEntry] : [])]
  if (missing.length === 0) return []
  const list = missing.join(', ')
  const written = envVariables(values)[noProxy ? variables.indexOf(noProxy) : -1]?.value ?? ''
  const name = isNameUnknown(context) ? `$(${nameVariable})` : release.name
  const edit = noProxy
    ? editFix.set([...noProxy.path, 'value'], [written.replace(/,$/, ''), ...missing].join(','))
    : editList.append(context, proxy.path.slice(0, -1), {
        name: 'NO_PROXY',
        value: directEntries(values, { ...release, name }).join(','),
      })
  // Only a proxy next to the control plane resolves a short name. Other addresses may be within its reach.
  const isCertain =
    etcd.some(({ kind }) => kind === 'deployed') && !isLoopback(hostIn(proxy.value ?? '') ?? '')
  const target = hidesApi
    ? etcd.length > 0
      ? t`etcd and the host cluster’s API`
      : t`the host cluster’s API`
    : 'etcd'
  return [
    {
      paths: [(noProxy ?? proxy).path],
      severity: isCertain ? 'error' : 'warning',
      message: isCertain
        ? t`The control plane connects to ${target} through the proxy, and will not start. Add ${list} to NO_PROXY.`
        : t`The control plane connects to ${target} through the proxy, which usually fails. Add ${list} to NO_PROXY.`,
      fix: fix.safe(t`Add to NO_PROXY`, edit),
    },
  ]
}

const https = { name: 'HTTPS_PROXY', value: 'http://proxy.example.com:3128' }
const exempt = (value: string): JsonObject => ({ name: 'NO_PROXY', value })
const deployed = { etcd: { deploy: { enabled: true } } }
const withEnv = (env: JsonArray, backingStore?: JsonObject): Example => ({
  release: { name: 'shop' },
  overrides: { controlPlane: { ...(backingStore && { backingStore }), statefulSet: { env } } },
})
const embeddedWith = (replicas: number): Example => ({
  release: { name: 'shop' },
  overrides: {
    controlPlane: {
      backingStore: { etcd: { embedded: { enabled: true } } },
      statefulSet: { env: [https, exempt('$(KUBERNETES_SERVICE_HOST)')], highAvailability: { replicas } },
    },
  },
})

export const noProxyIncomplete: Rule = {
  id: 'no-proxy-incomplete',
  severity: 'error',
  title: 'Internal connections go through the proxy',
  why: 'NO_PROXY is compared with the address as it is written. The control plane reaches etcd by a name without .svc, and the API of the host cluster by its IP address.',
  docs: [
    'loft-sh/vcluster-docs deploy/control-plane/kubernetes-pod/security/corporate-proxy.mdx',
    'https://pkg.go.dev/golang.org/x/net/http/httpproxy',
  ],
  check,
  examples: {
    bad: [
      withEnv([https, exempt('localhost,.svc,10.0.0.0/8')], deployed),
      withEnv([https, exempt('localhost,127.0.0.1,.svc,kubernetes.default')]),
      withEnv([https], deployed),
      embeddedWith(2),
      { ...withEnv([https, exempt('.svc,10.0.0.0/8')]), cluster: { platform: 'gke' } },
    ],
    good: [
      withEnv([https, exempt('shop-etcd,.svc,10.0.0.0/8')], deployed),
      withEnv([https, exempt('$(VCLUSTER_NAME)-etcd,$(KUBERNETES_SERVICE_HOST)')], deployed),
      withEnv([{ ...https, name: 'HTTP_PROXY' }], deployed),
      embeddedWith(1),
      { ...withEnv([https, exempt('.svc,34.118.224.0/20')]), cluster: { platform: 'gke' } },
    ],
  },
}
