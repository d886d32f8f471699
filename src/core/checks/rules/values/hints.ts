import { t } from '../../../../i18n/index.ts'
import { findChartSetting } from '../../../chart/catalog/fields.ts'
import { movedSettings } from '../../../chart/catalog/moved-settings.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { findK3sDatastorePath } from '../../../cluster/topology/topology.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read, formatPath, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, RawFinding, Rule } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules give assorted hints: about deprecated settings, and about settings that need something outside
// the chart, such as an open port or a flag of the Ingress controller.

/**
 * The ID ranges of OpenShift's namespaces begin here. Source: openshift/cluster-policy-controller, the
 * default of uidAllocatorRange.
 */
const firstOpenshiftId = 1_000_000_000

const policySyncPath = splitDottedPath('sync.toHost.networkPolicies.enabled')
const ingressPath = splitDottedPath('controlPlane.ingress')
const securityPath = [...paths.controlPlaneStatefulSet, 'security']

/** Replacements of deprecated settings. Source: config/config.go of loft-sh/vcluster at v0.36.1. */
const successors: Readonly<Record<string, string>> = {
  serviceCIDR: 'networking.serviceCIDR',
  plugin: 'plugins',
  'exportKubeConfig.secret': 'exportKubeConfig.additionalSecrets',
  // A moved setting can have several new paths, or none. The first one is named.
  ...Object.fromEntries(
    movedSettings.flatMap(({ from: oldPath, to: [newPath] }) =>
      newPath ? [[oldPath.join('.'), newPath.join('.')] as const] : [],
    ),
  ),
}

function reportDeprecatedSetting(path: Path, overrides: JsonObject): RawFinding {
  const name = formatPath(path)
  // Only private nodes read networking.serviceCIDR. Source: pkg/util/servicecidr/servicecidr.go at v0.36.1.
  const isUnread = name === 'serviceCIDR' && !read.isTrue(overrides, ['privateNodes', 'enabled'])
  const successor = isUnread ? undefined : successors[path.join('.')]
  if (successor === undefined)
    return {
      paths: [path],
      message: t`${name} is deprecated and has no replacement.`,
      fix: fix.toConfirm(t`Remove ${name}`, editValue.unset(path)),
    }
  const value = getAtPath(overrides, path)
  // Only strings have the same format in both places.
  const canMove = typeof value === 'string' && getAtPath(overrides, splitDottedPath(successor)) === undefined
  const moveEdits = canMove ? [editValue.unset(path), editValue.set(splitDottedPath(successor), value)] : []
  return {
    paths: [path],
    message: t`${name} is deprecated: use ${successor}.`,
    ...(canMove && { fix: fix.toConfirm(t`Move it to ${successor}`, ...moveEdits) }),
  }
}

const ingressExample = (spec: JsonObject): RuleExample =>
  ruleExample.controlPlane({ ingress: { enabled: true, host: 'a.example.com', spec } })
const buildUserOverrides = (runAsUser: number): JsonObject => ({
  controlPlane: { statefulSet: { security: { containerSecurityContext: { runAsUser } } } },
})

export const hintRules: readonly Rule[] = [
  {
    id: 'eks-dns-port',
    severity: 'info',
    title: 'EKS security groups may block DNS',
    why: 'CoreDNS of the virtual cluster listens on port 1053. A security group for nodes that allows only port 53 between them blocks queries from other nodes.',
    docs: ['loft-sh/vcluster-docs deploy/control-plane/kubernetes-pod/environment/eks.mdx'],
    check: ({ values, cluster }) =>
      cluster.platform === 'eks' &&
      read.switchAsString(values, [...paths.coredns, 'enabled']) !== 'false' &&
      !read.isTrue(values, ['privateNodes', 'enabled'])
        ? [
            {
              paths: [],
              configField: 'cluster.platform',
              message: t`The security groups of your nodes must allow port 1053 (UDP and TCP) between them.`,
            },
          ]
        : [],
    examples: {
      bad: [{ cluster: { platform: 'eks' } }],
      good: [
        {},
        { cluster: { platform: 'gke' } },
        { cluster: { platform: 'eks' }, overrides: { controlPlane: { coredns: { enabled: false } } } },
      ],
    },
  },
  {
    id: 'tenant-dns-port',
    severity: 'info',
    title: 'Egress policies may block DNS',
    why: 'The DNS pods (k8s-app: vcluster-kube-dns) listen on port 1053, so allowing port 53 alone is not enough.',
    docs: ['loft-sh/vcluster issues 390 and 2452'],
    check: ({ values }) =>
      read.isTrue(values, policySyncPath)
        ? [
            {
              paths: [policySyncPath],
              message: t`Egress policies in the virtual cluster must allow port 1053 (UDP and TCP) as well as port 53.`,
            },
          ]
        : [],
    examples: {
      bad: [ruleExample.syncToHost({ networkPolicies: { enabled: true } })],
      good: [{}],
    },
  },
  {
    id: 'value-deprecated',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    title: 'Deprecated setting',
    why: 'It still works in this version, but will be removed.',
    docs: ['loft-sh/vcluster chart/values.schema.json@v0.36.1'],
    check: ({ catalog, overrides }) =>
      catalog.deprecated
        // Other rules cover these.
        .filter((dottedPath) => !/distro|virtualScheduler|volumeSnapshot/i.test(dottedPath))
        .map((dottedPath) => dottedPath.split('.'))
        .filter(
          (path) =>
            getAtPath(overrides, path) !== undefined &&
            findChartSetting(catalog, path)?.isRejectedByChart === false,
        )
        .map((path) => reportDeprecatedSetting(path, overrides)),
    examples: {
      bad: [
        { chart: '0.36', overrides: { serviceCIDR: '10.96.0.0/12' } },
        { chart: '0.36', overrides: { exportKubeConfig: { secret: { name: 'kubeconfig' } } } },
        { chart: '0.24', overrides: { pro: true } },
        { chart: '0.36', overrides: { serviceCIDR: '10.96.0.0/12', privateNodes: { enabled: true } } },
      ],
      good: [{}],
    },
  },
  {
    id: 'ingress-passthrough-flag',
    severity: 'info',
    title: 'The Ingress controller may not pass TLS through',
    why: 'TLS passthrough is disabled by default. Without it, clients see a certificate named "Kubernetes Ingress Controller Fake Certificate" or "ingress.local".',
    docs: ['loft-sh/vcluster-docs manage/accessing-vcluster.mdx'],
    check({ values }) {
      const className = read.string(values, [...ingressPath, 'spec', 'ingressClassName'])
      const annotations = Object.keys(read.object(values, [...ingressPath, 'annotations']))
      const isNginx =
        className === ''
          ? !annotations.some((key) => /cilium|haproxy|traefik/.test(key))
          : className.includes('nginx')
      if (!read.isTrue(values, [...ingressPath, 'enabled']) || !isNginx) return []
      return [
        {
          paths: [[...ingressPath, 'enabled']],
          message: t`The Ingress controller needs the flag --enable-ssl-passthrough.`,
        },
      ]
    },
    examples: {
      bad: [ingressExample({ ingressClassName: 'nginx' })],
      good: [
        ingressExample({ ingressClassName: 'traefik' }),
        ruleExample.controlPlane({
          ingress: { enabled: true, annotations: { 'ingress.cilium.io/tls-passthrough': 'enabled' } },
        }),
        {},
      ],
    },
  },
  {
    id: 'openshift-uid-fixed',
    severity: 'warning',
    title: 'OpenShift rejects this user ID',
    why: 'It accepts only IDs from the range of the namespace, unless the service account may use the SCC nonroot-v2 or anyuid.',
    docs: ['loft-sh/vcluster issue 1030'],
    check({ values, cluster }) {
      if (cluster.platform !== 'openshift') return []
      const idPaths = [
        ...['containerSecurityContext', 'podSecurityContext'].map((key) => [
          ...securityPath,
          key,
          'runAsUser',
        ]),
        [...securityPath, 'podSecurityContext', 'fsGroup'],
      ]
      const fixedIdPaths = idPaths.filter((path) => (read.number(values, path) ?? 0) > 0)
      const [firstPath] = fixedIdPaths
      if (!firstPath) return []
      return [
        {
          paths: fixedIdPaths,
          ...(fixedIdPaths.every((path) => (read.number(values, path) ?? 0) >= firstOpenshiftId) && {
            severity: 'info' as const,
          }),
          message: t`${read.number(values, firstPath) ?? 0} must be in the ID range of the namespace, or the service account needs the SCC nonroot-v2.`,
        },
      ]
    },
    examples: {
      bad: [
        { cluster: { platform: 'openshift' }, overrides: buildUserOverrides(10001) },
        ...[1, 999_999_999, 1_000_000_000].map((user): RuleExample => ({
          cluster: { platform: 'openshift' },
          overrides: buildUserOverrides(user),
        })),
      ],
      good: [{ overrides: buildUserOverrides(10001) }, { cluster: { platform: 'openshift' } }],
    },
  },
  {
    id: 'store-by-variable',
    isSkippedIfStoreUnknown: true,
    severity: 'info',
    versions: { to: '0.32' },
    title: 'The store is configured outside backingStore',
    why: 'Only k3s reads this variable or flag. The chart still creates a volume for SQLite.',
    docs: ['loft-sh/vcluster issue 2475'],
    check({ values }) {
      const path = findK3sDatastorePath(values)
      return path
        ? [{ paths: [path], message: t`Set the store in backingStore.database.external instead.` }]
        : []
    },
    examples: {
      bad: [
        {
          chart: '0.32',
          ...ruleExample.statefulSet({ env: [{ name: 'K3S_DATASTORE_ENDPOINT', value: 'postgres://db' }] }),
        },
        {
          chart: '0.30',
          ...ruleExample.distro({ k3s: { enabled: true, extraArgs: ['--datastore-endpoint=mysql://db'] } }),
        },
      ],
      good: [{}],
    },
  },
]
