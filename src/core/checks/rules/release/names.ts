import { t } from '../../../../i18n/index.ts'
import { getMaxReleaseNameLength } from '../../../cluster/topology/topology.ts'
import { maxNameLengths } from '../../../chart/facts/name-limits.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Fix, Rule, RuleContext, RuleExample, RawFinding } from '../../engine/rule.ts'
import { toValidObjectName } from '../../engine/fixes.ts'

// These rules check the name and the namespace of the Helm release. The chart uses both in the names of its
// objects, so the limits of Kubernetes and of YAML apply to them.

/** The ClusterRole is called `vc-RELEASE-v-NAMESPACE`, which leaves this many characters for both names. */
const maxCombinedLength = maxNameLengths.clusterRole - 'vc--v-'.length

/**
 * A release name of this length fits every configuration. It is the limit with deployed etcd, which is the
 * lowest.
 */
const alwaysValidNameLength = maxNameLengths.releaseWithEtcdStatefulSet

/** Since Kubernetes 1.36, the name of a Service can start with a digit. */
const firstKubeMinorWithLeadingDigit = 36

/** Matches lowercase letters, digits and dashes, with no dash at either end. */
const dnsLabelPattern = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/

/**
 * Matches the names that YAML 1.1 reads as a boolean, null or a number, such as `on` and `1e3`. That matters
 * because the chart writes them without quotes.
 */
const nonStringYamlPattern = /^(true|false|yes|no|on|off|null|y|n|\d+(e\d+)?|0x[0-9a-f]+)$/i

const sharedNamespaces = ['default', 'kube-system', 'kube-public', 'kube-node-lease']

const exampleLongRelease = {
  name: 'payments-production',
  namespace: 'vcluster-payments-production-europe-west-a',
}

export const clusterRoleNameRule: Rule = {
  id: 'clusterrole-name-truncated',
  severity: 'info',
  title: 'Two virtual clusters may share one ClusterRole',
  why: 'The chart truncates its name to 63 characters. If two names differ only after that, the second release fails to install or takes over the permissions of the first.',
  docs: ['loft-sh/vcluster chart/templates/_helper.tpl@v0.36.1'],
  check(context) {
    const { name, namespace } = context.release
    const combinedLength = name.length + namespace.length
    if (combinedLength <= maxCombinedLength) return []
    const hasClusterRole = context.renderedChart?.kinds.includes('ClusterRole')
    if (!hasClusterRole) return []
    const message = t`Name and namespace have ${combinedLength} characters together: beyond ${maxCombinedLength}, the name of the ClusterRole is truncated.`
    return [{ paths: [], configField: 'release.namespace', message, fix: buildShortenFix(context) }]
  },
  examples: {
    bad: [
      { release: exampleLongRelease, overrides: { sync: { fromHost: { nodes: { enabled: true } } } } },
      combinedLengthExample(maxCombinedLength + 1),
      combinedLengthExample(maxCombinedLength + 2),
    ],
    good: [
      ruleExample.syncFromHost({ nodes: { enabled: true } }),
      { release: exampleLongRelease, overrides: { rbac: { clusterRole: { enabled: false } } } },
      combinedLengthExample(maxCombinedLength),
    ],
  },
}

export const namespaceRules: readonly Rule[] = [
  {
    id: 'namespace-pattern',
    severity: 'error',
    stops: 'api',
    title: 'Invalid namespace name',
    why: 'It can contain lowercase letters, digits and dashes, must start and end with a letter or digit, and has at most 63 characters. It must not be a number or a YAML keyword, because the chart writes it without quotes.',
    docs: ['https://kubernetes.io/docs/concepts/overview/working-with-objects/names/'],
    check: checkNamespaceSpelling,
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
    check({ release }) {
      if (release.namespace !== 'vcluster-platform') return []
      const message = t`vcluster-platform belongs to vCluster Platform: a virtual cluster needs its own namespace.`
      return reportNamespace(message, buildOwnNamespaceFix(release.name))
    },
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
    check({ release }) {
      if (!sharedNamespaces.includes(release.namespace)) return []
      const message = t`The control plane could change all pods and Secrets in "${release.namespace}": give it a namespace of its own.`
      return reportNamespace(message, buildOwnNamespaceFix(release.name))
    },
    examples: {
      bad: [{ release: { namespace: 'default' } }, { release: { namespace: 'kube-system' } }],
      good: [{ release: { namespace: 'vcluster-my-vcluster' } }],
    },
  },
  {
    id: 'service-name-taken',
    severity: 'error',
    stops: 'api',
    title: 'Service name is already in use',
    why: 'The chart creates a Service with the name of the release, and Helm does not adopt objects that it did not create.',
    docs: ['loft-sh/vcluster chart/templates/service.yaml@v0.36.1'],
    check({ release }) {
      if (release.name !== 'kubernetes' || release.namespace !== 'default') return []
      return reportReleaseName(t`The namespace "default" already has a Service called "kubernetes".`, {
        kind: 'safe',
        title: t`Use the name "vc-kubernetes"`,
        patch: { release: { name: 'vc-kubernetes' } },
      })
    },
    examples: {
      bad: [{ release: { name: 'kubernetes', namespace: 'default' } }],
      good: [{ release: { name: 'kubernetes' } }],
    },
  },
]

export const releaseNameRules: readonly Rule[] = [
  {
    id: 'release-name-length',
    severity: 'error',
    stops: 'api',
    title: 'Release name is too long',
    why: 'A label of each pod contains the name and a hash, and labels have at most 63 characters. With a longer name, no pod is created.',
    docs: [
      'kubernetes/kubernetes issue 64023',
      'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1',
    ],
    check(context) {
      const maxLength = getMaxReleaseNameLength(context.topology)
      const { name } = context.release
      if (name.length <= maxLength) return []
      const message = context.topology.hasEtcdStatefulSet
        ? t`The name has ${name.length} characters, but only ${maxLength} are possible with an etcd StatefulSet.`
        : t`The name has ${name.length} characters, but only ${maxLength} are possible with a ${context.topology.controlPlaneKind}.`
      return reportReleaseName(message, buildValidNameFix(name, maxLength))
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
    check({ release }) {
      if (release.name !== 'loft') return []
      return reportReleaseName(
        t`The name "loft" is reserved for vCluster Platform.`,
        buildValidNameFix(release.name),
      )
    },
    examples: { bad: [{ release: { name: 'loft' } }], good: [{ release: { name: 'loft-team' } }] },
  },
  {
    id: 'release-name-pattern',
    severity({ release, cluster }) {
      // A name such as `1st-cluster` is a valid DNS label, but Kubernetes accepts its leading digit only
      // since 1.36. If the version of the host cluster is unknown, the name may therefore work.
      const mayBeAccepted = dnsLabelPattern.test(release.name) && cluster.kubeVersion === null
      return mayBeAccepted ? 'warning' : 'error'
    },
    stops: 'api',
    title: 'Invalid release name',
    why: 'Helm accepts this name, but Kubernetes rejects the Services named after it, so the installation fails halfway.',
    docs: [
      'loft-sh/vcluster chart/templates/service.yaml@v0.36.1',
      'helm/helm pkg/chartutil/validate_name.go@v3.14.4',
    ],
    check: checkReleaseNameSpelling,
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
    stops: 'api',
    title: 'Release name is not read as a string',
    why: 'The chart writes it without quotes, so Kubernetes gets a boolean, a number or null, and rejects it.',
    docs: [
      'loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1',
      'loft-sh/vcluster chart/templates/service.yaml@v0.24.2',
    ],
    check({ release }) {
      if (!nonStringYamlPattern.test(release.name)) return []
      const message = t`YAML does not read "${release.name}" as a string, and the chart writes it without quotes.`
      return reportReleaseName(message, buildValidNameFix(release.name))
    },
    examples: {
      bad: [{ release: { name: 'true' } }, { release: { name: '123' } }, { release: { name: 'on' } }],
      good: [{ release: { name: 'truest' } }],
    },
  },
]

function checkNamespaceSpelling({ release }: RuleContext): readonly RawFinding[] {
  const { namespace } = release
  if (nonStringYamlPattern.test(namespace)) {
    const message = t`YAML does not read "${namespace}" as a string, and the chart writes it without quotes.`
    return reportNamespace(message, buildSetNamespaceFix(`vcluster-${namespace.toLowerCase()}`))
  }
  const isTooLong = namespace.length > maxNameLengths.namespace
  if (dnsLabelPattern.test(namespace) && !isTooLong) return []
  const message = isTooLong
    ? t`The namespace has ${namespace.length} characters, but only 63 are possible.`
    : t`"${namespace}" is not a valid namespace name.`
  if (namespace === '') return reportNamespace(message, buildOwnNamespaceFix(release.name))
  // The prefix is added only if the name does not start with a letter.
  const validNamespace = truncateName(toValidObjectName(namespace, 'vcluster-'), maxNameLengths.namespace)
  return reportNamespace(message, buildSetNamespaceFix(validNamespace))
}

function checkReleaseNameSpelling({ release: { name }, cluster }: RuleContext): readonly RawFinding[] {
  if (name === '') return reportReleaseName(t`The release name is missing.`, buildValidNameFix('my-vcluster'))
  const kubeMinor = parseMinorNumber(cluster.kubeVersion)
  const canStartWithDigit = kubeMinor !== null && kubeMinor >= firstKubeMinorWithLeadingDigit
  const hasValidStart = /^[a-z]/.test(name) || canStartWithDigit
  if (hasValidStart && dnsLabelPattern.test(name)) return []
  const message = t`A Service cannot be named "${name}": use lowercase letters, digits and dashes, starting with a letter.`
  return reportReleaseName(message, buildValidNameFix(name))
}

function reportNamespace(message: string, fix: Fix): readonly RawFinding[] {
  return [{ paths: [], configField: 'release.namespace', message, fix }]
}

function reportReleaseName(message: string, fix: Fix): readonly RawFinding[] {
  return [{ paths: [], configField: 'release.name', message, fix }]
}

const minShortenedNameLength = 8

/** Shortens the release name, or the namespace if too little of the name would remain. */
function buildShortenFix({ release }: RuleContext): Fix {
  const maxNameLength = maxCombinedLength - release.namespace.length
  if (maxNameLength >= minShortenedNameLength)
    return buildSetNameFix(truncateName(release.name, maxNameLength))
  return buildSetNamespaceFix(truncateName(release.namespace, maxCombinedLength - release.name.length))
}

/** Suggests a release name that is as close to `wantedName` as the rules about release names allow. */
function buildValidNameFix(wantedName: string, maxLength: number = alwaysValidNameLength): Fix {
  const objectName = toValidObjectName(wantedName)
  const isReserved = nonStringYamlPattern.test(objectName) || objectName === 'loft'
  const validName = isReserved ? `vc-${objectName}` : objectName
  return buildSetNameFix(truncateName(validName, maxLength))
}

/** Suggests a namespace for this release alone, such as `vcluster-shop`. */
function buildOwnNamespaceFix(releaseName: string): Fix {
  return buildSetNamespaceFix(
    truncateName(toValidObjectName(`vcluster-${releaseName}`), maxNameLengths.namespace),
  )
}

function buildSetNameFix(name: string): Fix {
  return { kind: 'safe', title: t`Use the name "${name}"`, patch: { release: { name } } }
}

function buildSetNamespaceFix(namespace: string): Fix {
  return { kind: 'safe', title: t`Use the namespace "${namespace}"`, patch: { release: { namespace } } }
}

/** Cuts a name to a length, and removes any dashes at its new end. */
function truncateName(name: string, maxLength: number): string {
  return name.slice(0, maxLength).replace(/-+$/, '')
}

/** Builds an example with a ClusterRole, whose name and namespace have this many characters together. */
function combinedLengthExample(combinedLength: number): RuleExample {
  const name = 'payments1'
  return {
    release: { name, namespace: 'n'.repeat(combinedLength - name.length) },
    ...ruleExample.syncFromHost({ nodes: { enabled: true } }),
  }
}
