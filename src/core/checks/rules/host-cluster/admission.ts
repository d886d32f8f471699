import { t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { listWorkloadsWithPaths } from '../../../cluster/topology/scheduling.ts'
import type { Edit, Platform } from '../../../config.ts'
import { nonRootUserId, buildRestrictedSecurityContexts } from '../../../chart/facts/restricted-contexts.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { findPodSecurityFaults, isFixedBySecurityContexts } from '../../../cluster/needs/pod-security.ts'
import { isSameJson, getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { findInitSecurityContextPath } from '../pods/security-context.ts'

// Some platforms, such as Talos and RKE2, enforce a Pod Security level in all namespaces, without a label
// that would show it. These rules warn if such a cluster-wide policy may reject the pods of the chart.

const tenantLevelPath = splitDottedPath('policies.podSecurityStandard')
const pathMapperPath = splitDottedPath('controlPlane.hostPathMapper.enabled')

/**
 * Finds the workloads that a Pod Security level rejects. `pods` names them for a message, and `faults` are
 * the rejected fields.
 */
export function findPodsRejectedByLevel(context: RuleContext, level: string) {
  return listWorkloadsWithPaths(context).flatMap((workload) => {
    // The control plane creates CoreDNS with a security context that every level accepts.
    const pod = workload.name === 'CoreDNS' || workload.containers.length === 0 ? null : workload.podSpec
    const isOpenShift = context.cluster.platform === 'openshift'
    const faults = pod ? findPodSecurityFaults(level, pod, isOpenShift) : []
    return faults.length === 0 ? [] : [{ pods: workload.podsDisplayName, faults }]
  })
}

/**
 * Checks whether a field of a security context already has a value that "restricted" accepts: an ID other
 * than root, capabilities that drop ALL, or a seccomp profile of the type Localhost.
 */
const isAlreadyRestricted = (values: JsonObject, path: Path): boolean =>
  (read.number(values, path) ?? 0) > 0 ||
  read.list(values, [...path, 'drop']).includes('ALL') ||
  read.string(values, [...path, 'type']) === 'Localhost'

/**
 * Builds a fix that sets the security contexts that the "restricted" level requires. There is no fix if the
 * pods also violate the level in other ways.
 */
export function buildRestrictedLevelFix(context: RuleContext): Pick<RawFinding, 'fix'> {
  const { values, cluster, topology } = context
  const allFaults = findPodsRejectedByLevel(context, 'restricted').flatMap(({ faults }) => faults)
  if (!allFaults.every(isFixedBySecurityContexts)) return {}

  /** Keeps a user ID other than root if one is set. On OpenShift, the fix sets none of its own. */
  const chooseUser = (...contextPaths: readonly Path[]): number | null => {
    for (const contextPath of contextPaths) {
      const user = read.number(values, [...contextPath, 'runAsUser'])
      if (user) return user
    }
    return cluster.platform === 'openshift' ? null : nonRootUserId
  }

  const buildContextEdits = (contextPath: Path, requiredFields: JsonObject): readonly Edit[] => {
    // Null removes the root user that the chart sets by default.
    const mustRemoveRoot =
      !('runAsUser' in requiredFields) && read.number(values, [...contextPath, 'runAsUser']) === 0
    const fields: JsonObject = mustRemoveRoot ? { ...requiredFields, runAsUser: null } : requiredFields
    return Object.entries(fields).flatMap(([key, value]) => {
      const path = [...contextPath, key]
      return isSameJson(getAtPath(values, path), value) || isAlreadyRestricted(values, path)
        ? []
        : [editValue.set(path, value)]
    })
  }

  const edits = [
    paths.controlPlaneStatefulSet,
    ...(topology.hasEtcdStatefulSet ? [paths.etcdStatefulSet] : []),
  ].flatMap((workloadPath) => {
    const podContextPath = [...workloadPath, 'security', 'podSecurityContext']
    const containerContextPath = [...workloadPath, 'security', 'containerSecurityContext']
    const { podSecurityContext, containerSecurityContext } = buildRestrictedSecurityContexts({
      userId: chooseUser(containerContextPath, podContextPath),
    })
    return [
      ...buildContextEdits(podContextPath, podSecurityContext),
      ...buildContextEdits(containerContextPath, containerSecurityContext),
      ...(workloadPath === paths.controlPlaneStatefulSet
        ? buildContextEdits(findInitSecurityContextPath(values), containerSecurityContext)
        : []),
    ]
  })
  return edits.length === 0 ? {} : { fix: fix.toConfirm(t`Run without root and privileges`, ...edits) }
}

/**
 * Checks whether the cluster-wide Pod Security level applies to the release. A namespace label overrides it,
 * and kube-system is exempt.
 */
const hasClusterLevel = ({ host, release }: RuleContext): boolean =>
  release.namespace !== 'kube-system' &&
  !host?.namespaces?.some(({ name, enforce }) => name === release.namespace && enforce)

const selfManagedPlatforms: readonly (Platform | null)[] = ['bare-metal', 'other']

/**
 * Checks whether the host cluster is RKE2, or could be. A self-managed cluster could be, as long as we do not
 * know its node versions, which would end in `+rke2…`.
 */
function mayBeRke2({ host, cluster }: RuleContext): boolean {
  const versions = host?.nodes?.flatMap(({ version }) => version ?? []) ?? []
  if (cluster.platform === 'rke2' || versions.some((version) => version.includes('+rke2'))) return true
  return versions.length === 0 && selfManagedPlatforms.includes(cluster.platform)
}

/**
 * Lists the chart's violations of the "baseline" level. That includes the host path mapper, which is
 * installed separately.
 */
const listBaselineViolations = (context: RuleContext): readonly string[] => [
  ...new Set(findPodsRejectedByLevel(context, 'baseline').flatMap(({ faults }) => faults)),
  ...(read.isTrue(context.values, pathMapperPath) ? ['hostPathMapper'] : []),
]

const platformExample = (platform: Platform, overrides: JsonObject = {}): RuleExample => ({
  cluster: { platform },
  overrides,
  host: {},
})
const hostPathOverrides = {
  controlPlane: { statefulSet: { persistence: { addVolumes: [{ name: 'a', hostPath: { path: '/a' } }] } } },
}
const platformLocation = { paths: [], configField: 'cluster.platform' } as const

export const admissionRules: readonly Rule[] = [
  {
    id: 'aks-automatic-safeguards',
    severity: 'info',
    title: 'AKS Automatic may reject the chart',
    why: 'Its Deployment Safeguards forbid two Services with the same selector, which the chart has. This is inferred from its manual, and was not tried.',
    docs: ['https://learn.microsoft.com/azure/aks/deployment-safeguards'],
    check({ cluster, host, release }) {
      // The safeguards are policies of Gatekeeper.
      const hasPolicies = host?.namespaces?.some(({ name }) => name === 'gatekeeper-system') ?? true
      if (cluster.platform !== 'aks' || !hasPolicies) return []
      const excludeCommand = `az aks safeguards update --resource-group GROUP --name CLUSTER --level Enforce --excluded-ns ${release.namespace}`
      const message = t`On AKS Automatic, Deployment Safeguards may reject the chart (inferred, not tried). Exclude the namespace first: "${excludeCommand}".`
      return [{ ...platformLocation, message }]
    },
    examples: {
      bad: [platformExample('aks')],
      good: [platformExample('gke'), { ...platformExample('aks'), host: { namespaces: [] } }],
    },
  },
  {
    id: 'pod-security-baseline',
    severity: (context) =>
      context.cluster.platform === 'talos' && listBaselineViolations(context).length > 0 ? 'warning' : 'info',
    title: 'Talos rejects privileged pods',
    why: 'It enforces the Pod Security level "baseline" outside kube-system. The label pod-security.kubernetes.io/enforce=privileged exempts a namespace.',
    docs: ['siderolabs/docs public/kubernetes-guides/security/pod-security.mdx'],
    check(context) {
      const { platform } = context.cluster
      if ((platform !== 'talos' && !selfManagedPlatforms.includes(platform)) || !hasClusterLevel(context))
        return []
      const faults = listBaselineViolations(context).join(', ')
      if (faults !== '')
        return [{ ...platformLocation, message: t`Talos enforces "baseline", which rejects ${faults}.` }]
      if (platform !== 'talos' || read.string(context.values, tenantLevelPath) !== '') return []
      if (read.isTrue(context.values, ['privateNodes', 'enabled'])) return []
      return [
        {
          ...platformLocation,
          message: t`Talos enforces "baseline": the control plane passes, but workloads with hostPath, host network or privileges are rejected.`,
          fix: fix.toConfirm(
            t`Reject them in the virtual cluster`,
            editValue.set(tenantLevelPath, 'baseline'),
          ),
        },
      ]
    },
    examples: {
      bad: [
        platformExample('talos'),
        platformExample('talos', hostPathOverrides),
        platformExample('bare-metal', hostPathOverrides),
      ],
      good: [
        platformExample('bare-metal'),
        platformExample('talos', { policies: { podSecurityStandard: 'baseline' } }),
      ],
    },
  },
  {
    id: 'pod-security-restricted',
    severity: 'info',
    title: 'A hardened cluster rejects these pods',
    why: 'The level "restricted" accepts only pods without root, privilege escalation and capabilities, and with a seccomp profile.',
    docs: ['rancher/rke2-docs docs/security/pod_security_standards.md'],
    check(context) {
      if (!mayBeRke2(context) || !hasClusterLevel(context)) return []
      const [rejectedWorkload] = findPodsRejectedByLevel(context, 'restricted')
      if (!rejectedWorkload) return []
      const message = t`If the host cluster enforces the Pod Security level "restricted", as RKE2 does with "profile: cis", it rejects the ${rejectedWorkload.pods}.`
      return [{ ...platformLocation, message, ...buildRestrictedLevelFix(context) }]
    },
    examples: {
      bad: [
        platformExample('rke2'),
        platformExample('bare-metal', {
          controlPlane: { backingStore: { etcd: { deploy: { enabled: true } } } },
        }),
      ],
      good: [
        platformExample('k3s'),
        {
          ...platformExample('rke2'),
          host: { namespaces: [{ name: 'vcluster-my-vcluster', enforce: 'baseline' }] },
        },
      ],
    },
  },
]
