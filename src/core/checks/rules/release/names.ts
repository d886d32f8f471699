import { t } from '../../../../i18n/index.ts'
import { getMaxReleaseNameLength } from '../../../cluster/topology/topology.ts'
import { nameLimits } from '../../../chart/facts/name-limits.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Fix, Rule, RuleContext, RawFinding } from '../../engine/rule.ts'
import { toValidObjectName } from '../../engine/fixes.ts'

// These rules check the name and the namespace of the Helm release. The chart uses both in the names of its
// objects, so the limits of Kubernetes and of YAML apply to them.

/** The ClusterRole is called `vc-RELEASE-v-NAMESPACE`. This is the length of `vc-` and `-v-`. */
const fixedPartLength = 6
const maxCombinedLength = nameLimits.clusterRole - fixedPartLength
const minShortenedNameLength = 8
/** Matches lowercase letters, digits and dashes, with no dash at either end. */
const dnsLabelPattern = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/

const truncateName = (text: string, length: number): string => text.slice(0, length).replace(/-+$/, '')

/** Shortens the release name, or the namespace if that is not enough. */
function buildShortenFix({ release }: RuleContext): Fix {
  const maxNameLength = maxCombinedLength - release.namespace.length
  if (maxNameLength >= minShortenedNameLength) {
    const name = truncateName(release.name, maxNameLength)
    return { kind: 'safe', title: t`Use the name "${name}"`, patch: { release: { name } } }
  }
  const namespace = truncateName(release.namespace, maxCombinedLength - release.name.length)
  return { kind: 'safe', title: t`Use the namespace "${namespace}"`, patch: { release: { namespace } } }
}

const longRelease = {
  name: 'payments-production',
  namespace: 'vcluster-payments-production-europe-west-a',
}
const namespaceLengthExample = (length: number) => ({
  release: { name: 'payments1', namespace: 'n'.repeat(length) },
  ...ruleExample.syncFromHost({ nodes: { enabled: true } }),
})

export const clusterRoleNameRule: Rule = {
  id: 'clusterrole-name-truncated',
  severity: 'info',
  title: 'Two virtual clusters may share one ClusterRole',
  why: 'The chart truncates its name to 63 characters. If two names differ only after that, the second release fails to install or takes over the permissions of the first.',
  docs: ['loft-sh/vcluster chart/templates/_helper.tpl@v0.36.1'],
  check(context) {
    const { name, namespace } = context.release
    const length = name.length + namespace.length
    if (length <= maxCombinedLength || !context.renderedChart?.kinds.includes('ClusterRole')) return []
    const message = t`Name and namespace have ${length} characters together: beyond ${maxCombinedLength}, the name of the ClusterRole is truncated.`
    return [{ paths: [], configField: 'release.namespace', message, fix: buildShortenFix(context) }]
  },
  examples: {
    bad: [
      { release: longRelease, overrides: { sync: { fromHost: { nodes: { enabled: true } } } } },
      namespaceLengthExample(49),
      namespaceLengthExample(50),
    ],
    good: [
      ruleExample.syncFromHost({ nodes: { enabled: true } }),
      { release: longRelease, overrides: { rbac: { clusterRole: { enabled: false } } } },
      namespaceLengthExample(48),
    ],
  },
}

/**
 * Matches the names that YAML 1.1 reads as a boolean, null or a number. That matters because the chart writes
 * them without quotes.
 */
const nonStringYamlPattern = /^(true|false|yes|no|on|off|null|y|n|\d+(e\d+)?|0x[0-9a-f]+)$/i

const sharedNamespaces = ['default', 'kube-system', 'kube-public', 'kube-node-lease']

function reportNamespace(message: string, namespace: string): readonly RawFinding[] {
  const patch = { release: { namespace } }
  return [
    {
      paths: [],
      configField: 'release.namespace',
      message,
      fix: { kind: 'safe', title: t`Use the namespace "${namespace}"`, patch },
    },
  ]
}

export const namespaceRules: readonly Rule[] = [
  {
    id: 'namespace-pattern',
    severity: 'error',
    title: 'Invalid namespace name',
    why: 'It can contain lowercase letters, digits and dashes, must start and end with a letter or digit, and has at most 63 characters. It must not be a number or a YAML keyword, because the chart writes it without quotes.',
    docs: ['https://kubernetes.io/docs/concepts/overview/working-with-objects/names/'],
    check({ release }) {
      const name = release.namespace
      if (nonStringYamlPattern.test(name))
        return reportNamespace(
          t`YAML does not read "${name}" as a string, and the chart writes it without quotes.`,
          `vcluster-${name.toLowerCase()}`,
        )
      if (dnsLabelPattern.test(name) && name.length <= nameLimits.namespace) return []
      const validNamespace = truncateName(
        toValidObjectName(name === '' ? `vcluster-${release.name}` : name, 'vcluster-'),
        nameLimits.namespace,
      )
      return reportNamespace(
        name.length > nameLimits.namespace
          ? t`The namespace has ${name.length} characters, but only 63 are possible.`
          : t`"${name}" is not a valid namespace name.`,
        validNamespace,
      )
    },
    examples: {
      bad: [
        { release: { namespace: 'Team_A' } },
        { release: { namespace: 'n'.repeat(64) } },
        { release: { namespace: '1e3' } },
        { release: { namespace: `${'n'.repeat(62)}_` } },
      ],
      good: [{ release: { namespace: '1-team' } }, { release: { namespace: 'n'.repeat(63) } }],
    },
  },
  {
    id: 'namespace-platform',
    severity: 'error',
    versions: { from: '0.26' },
    title: 'Namespace is reserved for vCluster Platform',
    why: 'The chart stops if the namespace contains the Service "loft". vCluster Platform usually runs in vcluster-platform.',
    docs: ['loft-sh/vcluster chart/templates/service.yaml@v0.26.5'],
    check: ({ release }) =>
      release.namespace === 'vcluster-platform'
        ? reportNamespace(
            t`vcluster-platform belongs to vCluster Platform: a virtual cluster needs its own namespace.`,
            truncateName(toValidObjectName(`vcluster-${release.name}`), nameLimits.namespace),
          )
        : [],
    examples: {
      bad: [{ release: { namespace: 'vcluster-platform' } }],
      good: [{ release: { namespace: 'vcluster-team-a' } }],
    },
  },
  {
    id: 'namespace-system',
    severity: 'warning',
    title: 'Namespace is shared with the host cluster',
    why: 'All synced workloads run there, and the control plane can change its pods, Secrets and Services. Quotas and network policies apply to everything in it.',
    docs: ['loft-sh/vcluster chart/templates/role.yaml@v0.24.2'],
    check: ({ release }) =>
      sharedNamespaces.includes(release.namespace)
        ? reportNamespace(
            t`The control plane could change all pods and Secrets in "${release.namespace}": give it a namespace of its own.`,
            truncateName(toValidObjectName(`vcluster-${release.name}`), nameLimits.namespace),
          )
        : [],
    examples: {
      bad: [{ release: { namespace: 'default' } }, { release: { namespace: 'kube-system' } }],
      good: [{ release: { namespace: 'vcluster-my-vcluster' } }],
    },
  },
  {
    id: 'service-name-taken',
    severity: 'error',
    title: 'Service name is already in use',
    why: 'The chart creates a Service with the name of the release, and Helm does not adopt objects that it did not create.',
    docs: ['loft-sh/vcluster chart/templates/service.yaml@v0.36.1'],
    check: ({ release }) =>
      release.name === 'kubernetes' && release.namespace === 'default'
        ? reportReleaseName(t`The namespace "default" already has a Service called "kubernetes".`, {
            kind: 'safe',
            title: t`Use the name "vc-kubernetes"`,
            patch: { release: { name: 'vc-kubernetes' } },
          })
        : [],
    examples: {
      bad: [{ release: { name: 'kubernetes', namespace: 'default' } }],
      good: [{ release: { name: 'kubernetes' } }],
    },
  },
]

/** Suggests a name that passes every rule in this file. */
function buildRenameFix(name: string, limit: number = nameLimits.etcdStatefulSet): Fix {
  const slugName = toValidObjectName(name)
  const allowedName = nonStringYamlPattern.test(slugName) || slugName === 'loft' ? `vc-${slugName}` : slugName
  const newName = truncateName(allowedName, limit)
  return { kind: 'safe', title: t`Use the name "${newName}"`, patch: { release: { name: newName } } }
}

function reportReleaseName(message: string, fix: Fix): readonly RawFinding[] {
  return [{ paths: [], configField: 'release.name', message, fix }]
}

export const releaseNameRules: readonly Rule[] = [
  {
    id: 'release-name-length',
    severity: 'error',
    title: 'Release name is too long',
    why: 'A label of each pod contains the name and a hash, and labels have at most 63 characters. With a longer name, no pod is created.',
    docs: [
      'kubernetes/kubernetes issue 64023',
      'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1',
    ],
    check(context) {
      const limit = getMaxReleaseNameLength(context.topology)
      const { name } = context.release
      if (name.length <= limit) return []
      const message = context.topology.hasEtcdStatefulSet
        ? t`The name has ${name.length} characters, but only ${limit} are possible with an etcd StatefulSet.`
        : t`The name has ${name.length} characters, but only ${limit} are possible with a ${context.topology.controlPlaneKind}.`
      return reportReleaseName(message, buildRenameFix(name, limit))
    },
    examples: {
      bad: [
        { release: { name: 'a'.repeat(53) } },
        {
          release: { name: 'b'.repeat(48) },
          ...ruleExample.storeAndStatefulSet({ etcd: { deploy: { enabled: true } } }),
        },
      ],
      good: [{ release: { name: 'a'.repeat(52) } }],
    },
  },
  {
    id: 'release-name-loft',
    severity: 'error',
    versions: { from: '0.26' },
    title: 'The release name "loft" blocks upgrades',
    why: 'The chart mistakes its own Service for vCluster Platform, so every upgrade fails.',
    docs: ['loft-sh/vcluster chart/templates/service.yaml@v0.36.1'],
    check: ({ release }) =>
      release.name === 'loft'
        ? reportReleaseName(
            t`The name "loft" is reserved for vCluster Platform.`,
            buildRenameFix(release.name),
          )
        : [],
    examples: { bad: [{ release: { name: 'loft' } }], good: [{ release: { name: 'loft-team' } }] },
  },
  {
    id: 'release-name-pattern',
    // Only Kubernetes before 1.36 rejects a digit at the start.
    severity: ({ release, cluster }) =>
      dnsLabelPattern.test(release.name) && cluster.kubeVersion === null ? 'warning' : 'error',
    title: 'Invalid release name',
    why: 'Helm accepts this name, but Kubernetes rejects the Services named after it, so the installation fails halfway.',
    docs: [
      'loft-sh/vcluster chart/templates/service.yaml@v0.36.1',
      'helm/helm pkg/chartutil/validate_name.go@v3.14.4',
    ],
    check({ release: { name }, cluster }) {
      const hasValidStart = /^[a-z]/.test(name) || (parseMinorNumber(cluster.kubeVersion) ?? 0) >= 36
      if (hasValidStart && dnsLabelPattern.test(name)) return []
      if (name === '')
        return reportReleaseName(t`The release name is missing.`, buildRenameFix('my-vcluster'))
      return reportReleaseName(
        t`A Service cannot be named "${name}": use lowercase letters, digits and dashes, starting with a letter.`,
        buildRenameFix(name),
      )
    },
    examples: {
      bad: [
        { release: { name: '1st-cluster' } },
        { release: { name: 'Team.A' } },
        { release: { name: '' } },
        { release: { name: '1st-cluster' }, cluster: { kubeVersion: '1.35' } },
      ],
      good: [
        { release: { name: 'team-a' } },
        { release: { name: '1st-cluster' }, cluster: { kubeVersion: '1.36' } },
      ],
    },
  },
  {
    id: 'release-name-yaml-type',
    severity: 'error',
    title: 'Release name is not read as a string',
    why: 'The chart writes it without quotes, so Kubernetes gets a boolean, a number or null, and rejects it.',
    docs: [
      'loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1',
      'loft-sh/vcluster chart/templates/service.yaml@v0.24.2',
    ],
    check: ({ release }) =>
      nonStringYamlPattern.test(release.name)
        ? reportReleaseName(
            t`YAML does not read "${release.name}" as a string, and the chart writes it without quotes.`,
            buildRenameFix(release.name),
          )
        : [],
    examples: {
      bad: [{ release: { name: 'true' } }, { release: { name: '123' } }, { release: { name: 'on' } }],
      good: [{ release: { name: 'truest' } }],
    },
  },
]
