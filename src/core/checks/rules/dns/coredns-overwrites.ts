import { t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { runsPods, corednsExample } from './coredns.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { RuleExample, Rule } from '../../engine/rule.ts'
import {
  containsTextFilledLater,
  buildInitManifestExample,
  initManifestPaths,
  type InitManifest,
  listInitManifests,
  parseManifestsText,
} from '../manifests/parse-init-manifests.ts'
import { skipWithPrivateNodes } from '../workloads/synced-only.ts'

// The user can replace the configuration file of CoreDNS (the Corefile) or all its manifests. These rules
// check that the replacement still resolves Services, runs a pod and has its Service.

const overwriteConfigPath = [...paths.coredns, 'overwriteConfig']
const overwriteManifestsPath = [...paths.coredns, 'overwriteManifests']
const docs = [
  'loft-sh/vcluster pkg/coredns/template.go@v0.36.1',
  'loft-sh/vcluster-docs configure/vcluster-yaml/control-plane/components/coredns.mdx',
]

const needsDns = (values: JsonObject): boolean =>
  read.switchAsString(values, [...paths.coredns, 'enabled']) !== 'false' && runsPods(values)

const stripComments = (text: string): string => text.replaceAll(/#.*/g, '')

/**
 * Matches the DNS of the host cluster (`/etc/resolv.conf`) and the well-known public resolvers, such as
 * 8.8.8.8. They do not know the Services of the virtual cluster.
 */
const outsideServerPattern =
  /^(?:\/etc\/resolv\.conf|(?:\w+:\/\/)?(?:8\.8\.[48]\.[48]|1\.[01]\.[01]\.1|9\.9\.9\.9)(?::\d+)?)$/

const resolvingPluginPattern = /(?:^|[\s{])(?:kubernetes|kubernetai|import)(?:[\s{}]|$)/
/** Matches the start of a variable or a template: `{$NAME}`, `{%NAME%}` or `{{ … }}`. */
const placeholderPattern = /\{[$%{]/

/** Checks whether a plugin, an import, a variable or another DNS server may resolve the names of Services. */
function mayResolveServices(corefile: string): boolean {
  const lines = stripComments(corefile).split('\n')
  return lines.some((line) => {
    if (resolvingPluginPattern.test(line) || placeholderPattern.test(line)) return true
    // A line such as `forward . 8.8.8.8` has the plugin, a zone, and then the servers.
    const [plugin = '', , ...servers] = line.split(/[\s{}]+/).filter(Boolean)
    return (
      ['forward', 'grpc'].includes(plugin) && !servers.every((server) => outsideServerPattern.test(server))
    )
  })
}

const corefileExample = (...plugins: readonly string[]): RuleExample =>
  corednsExample({ overwriteConfig: `.:1053 {\n  ${plugins.join('\n  ')}\n}\n` })

const noKubernetesPluginRule: Rule = {
  id: 'coredns-no-kubernetes',
  severity: 'warning',
  title: 'The Corefile does not resolve Services',
  why: 'overwriteConfig replaces the whole Corefile. Only its kubernetes plugin knows the Services of the virtual cluster.',
  docs,
  check({ values }) {
    const corefile = read.string(values, overwriteConfigPath)
    const isUsed = corefile !== '' && read.string(values, overwriteManifestsPath) === '' && needsDns(values)
    if (!isUsed || mayResolveServices(corefile)) return []
    return [
      {
        paths: [overwriteConfigPath],
        message: t`The Corefile has no kubernetes plugin, so Service names do not resolve.`,
        fix: fix.toConfirm(t`Use the default Corefile`, editValue.unset(overwriteConfigPath)),
      },
    ]
  },
  examples: {
    bad: [
      corefileExample('forward . /etc/resolv.conf'),
      corefileExample('# kubernetes cluster.local', 'forward . 8.8.8.8'),
    ],
    good: [
      {},
      corefileExample('kubernetes cluster.local', 'forward . /etc/resolv.conf'),
      corefileExample('import /etc/coredns/custom/*.override'),
      corefileExample('forward cluster.local 10.96.0.53'),
    ],
  },
}

/** Matches a workload, or a template that may produce one. */
const workloadPattern =
  /\bkind["']?\s*:\s*["']?(?:Deployment|DaemonSet|StatefulSet|Replica\w+|Pod|HelmChart|HelmRelease)\b|^\s*\{\{/m

const buildManifest = (kind: string): string =>
  `kind: ${kind}\nmetadata:\n  name: coredns\n  namespace: kube-system\n`
const configMap = `apiVersion: v1\n${buildManifest('ConfigMap')}`

const noWorkloadRule: Rule = {
  id: 'coredns-no-workload',
  severity: 'warning',
  hidesAllFindingsOf: ['coredns-no-service'],
  title: 'The manifests do not run CoreDNS',
  why: 'overwriteManifests replaces all manifests of CoreDNS, including its Deployment and its Service.',
  docs,
  check({ values }) {
    const text = read.string(values, overwriteManifestsPath)
    if (text === '' || !needsDns(values) || read.isTrue(values, [...paths.coredns, 'embedded'])) return []
    // The user may also deploy CoreDNS with the manifests that are applied inside the virtual cluster.
    const initManifests = ['manifests', 'manifestsTemplate'].map((key) =>
      read.string(values, ['experimental', 'deploy', 'vcluster', key]),
    )
    const candidates = [text, ...initManifests.filter((manifest) => manifest.includes('coredns'))]
    if (candidates.some((manifest) => workloadPattern.test(stripComments(manifest)))) return []
    return [
      {
        paths: [overwriteManifestsPath],
        message: t`overwriteManifests has no Deployment, so no CoreDNS pod is created.`,
        fix: fix.toConfirm(t`Use the default manifests`, editValue.unset(overwriteManifestsPath)),
      },
    ]
  },
  examples: {
    bad: [corednsExample({ overwriteManifests: configMap })],
    good: [
      {},
      corednsExample({
        overwriteManifests: `${configMap}---\napiVersion: apps/v1\n${buildManifest('Deployment')}`,
      }),
      corednsExample({ overwriteManifests: configMap, embedded: true }),
    ],
  },
}

const mayEqual = (text: string, expected: string): boolean =>
  text === expected || containsTextFilledLater(text)

const mayBeDnsService = (object: JsonObject): boolean =>
  mayEqual(read.string(object, ['kind']), 'Service') &&
  mayEqual(read.string(object, ['metadata', 'name']), 'kube-dns') &&
  mayEqual(read.string(object, ['metadata', 'namespace']), 'kube-system')

/** Checks whether a document has the Service kube-dns, or may have it once it is complete. */
const mayContainDnsService = ({ objects, errorMessage, mayHaveUnreadObjects }: InitManifest): boolean =>
  mayHaveUnreadObjects || errorMessage !== null || objects.some(mayBeDnsService)

const deployment = `apiVersion: apps/v1\n${buildManifest('Deployment')}`
const buildService = (name: string, namespace = 'kube-system'): string =>
  `apiVersion: v1\nkind: Service\nmetadata:\n  name: ${name}\n  namespace: ${namespace}\n`
const manifestsExample = (...documents: readonly string[]): RuleExample =>
  corednsExample({ overwriteManifests: documents.join('---\n') })
const withoutService = { controlPlane: { coredns: { overwriteManifests: deployment } } }

const noServiceRule: Rule = {
  id: 'coredns-no-service',
  severity: 'warning',
  title: 'The manifests lack the DNS Service',
  why: 'overwriteManifests also replaces the Service kube-dns. vCluster writes its address into every pod, and creates no pod in the host cluster until it exists.',
  docs: [...docs, 'loft-sh/vcluster pkg/controllers/resources/pods/translate.go@v0.36.1'],
  check({ values }) {
    const text = read.string(values, overwriteManifestsPath)
    if (text === '' || !needsDns(values)) return []
    // The Service may also come from the manifests or charts that are applied inside the virtual cluster.
    const manifests = [...parseManifestsText(text, overwriteManifestsPath), ...listInitManifests(values)]
    const hasDnsChart = /coredns|kube-dns/.test(JSON.stringify(read.list(values, initManifestPaths.helm)))
    if (hasDnsChart || manifests.some(mayContainDnsService)) return []
    return [
      {
        paths: [overwriteManifestsPath],
        message: t`overwriteManifests has no Service kube-dns in kube-system, so no workload starts. Add that Service.`,
        fix: fix.toConfirm(t`Use the default manifests`, editValue.unset(overwriteManifestsPath)),
      },
    ]
  },
  examples: {
    bad: [
      manifestsExample(deployment),
      manifestsExample(deployment, buildService('coredns')),
      manifestsExample(deployment, buildService('kube-dns', 'dns')),
    ],
    good: [
      {},
      manifestsExample(deployment, buildService('kube-dns')),
      manifestsExample(deployment, buildService('${DNS_NAME}')),
      buildInitManifestExample({ manifests: buildService('kube-dns') }, withoutService),
      corednsExample({ overwriteManifests: deployment, enabled: false }),
    ],
  },
}

export const corednsOverwriteRules: readonly Rule[] = [
  noKubernetesPluginRule,
  noWorkloadRule,
  skipWithPrivateNodes(noServiceRule),
]
