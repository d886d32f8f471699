import { findPodSecurityLevel } from '../../../cluster/topology/resources/known-objects.ts'
import { t } from '../../../../i18n/index.ts'
import type { Platform } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { addRestrictedLevelAdvice, findWorkloadsRejectedByLevel } from './rejected-workloads.ts'
import { formatExcludeCommand, listSafeguardChecks } from '../../../cluster/needs/aks-safeguards.ts'
import { isAksAutomatic } from '../../../cluster/host/host-cluster.ts'
import { buildExampleNode } from './host-nodes.ts'
import { hasPrivateNodes } from '../../../cluster/topology/paths.ts'

// Some platforms, such as Talos and RKE2, enforce a Pod Security level in all namespaces, without a label
// that would show it. These rules warn if such a cluster-wide policy may reject the pods of the chart.

const tenantSecurityLevelPath = splitDottedPath('policies.podSecurityStandard')
const hostPathMapperPath = splitDottedPath('controlPlane.hostPathMapper.enabled')
/** A host cluster of these kinds may be Talos or RKE2 without the user saying so. */
const selfManagedPlatforms: readonly (Platform | null)[] = ['bare-metal', 'other']

const hostPathExampleOverrides = {
  controlPlane: { statefulSet: { persistence: { addVolumes: [{ name: 'a', hostPath: { path: '/a' } }] } } },
}

export const admissionRules: readonly Rule[] = [
  {
    id: 'aks-automatic-safeguards',
    severity: ({ host }) => (isAksAutomatic(host) ? 'warning' : 'info'),
    title: 'AKS Automatic may reject the chart',
    why: 'Its Deployment Safeguards forbid two Services with the same selector, which the chart has. This is inferred from its manual, and was not tried.',
    docs: ['https://learn.microsoft.com/azure/aks/deployment-safeguards'],
    check({ cluster, host, release, renderedChart }) {
      const [hostCheck] = listSafeguardChecks(
        { cluster, host: host ?? null, release },
        renderedChart?.objects ?? [],
      )
      if (!hostCheck) return []
      const excludeCommand = formatExcludeCommand(release.namespace)
      const message = t`On AKS Automatic, Deployment Safeguards may reject the chart (inferred, not tried). Exclude the namespace first: "${excludeCommand}".`
      return [{ ...reportAtPlatformField(message), clearedByCheckId: hostCheck.id }]
    },
    examples: {
      bad: [
        platformExample('aks'),
        { host: { nodes: [buildExampleNode({ name: 'aks-hostedpool-1-vms1' })] } },
      ],
      good: [platformExample('gke'), { ...platformExample('aks'), host: { namespaces: [] } }],
    },
  },
  {
    id: 'pod-security-baseline',
    severity: (context) =>
      context.cluster.platform === 'talos' && listBaselineFaults(context).length > 0 ? 'warning' : 'info',
    title: 'Talos rejects privileged pods',
    why: 'It enforces the Pod Security level "baseline" outside kube-system. The label pod-security.kubernetes.io/enforce=privileged exempts a namespace.',
    docs: ['siderolabs/docs public/kubernetes-guides/security/pod-security.mdx'],
    check(context) {
      const { platform } = context.cluster
      const isTalos = platform === 'talos'
      const mayBeTalos = isTalos || selfManagedPlatforms.includes(platform)
      if (!mayBeTalos || isExemptFromClusterLevel(context)) return []
      const faults = listBaselineFaults(context)
      if (faults.length > 0) {
        return [reportAtPlatformField(t`Talos enforces "baseline", which rejects ${faults.join(', ')}.`)]
      }
      return isTalos ? checkTenantPodsOnTalos(context) : []
    },
    examples: {
      bad: [
        platformExample('talos'),
        platformExample('talos', hostPathExampleOverrides),
        platformExample('bare-metal', hostPathExampleOverrides),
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
      if (!mayBeRke2(context) || isExemptFromClusterLevel(context)) return []
      const [rejectedWorkload] = findWorkloadsRejectedByLevel(context, 'restricted')
      if (!rejectedWorkload) return []
      const finding = reportAtPlatformField(
        t`If the host cluster enforces the Pod Security level "restricted", as RKE2 does with "profile: cis", it rejects the ${rejectedWorkload.podsDisplayName}.`,
      )
      return [addRestrictedLevelAdvice(finding, rejectedWorkload, context)]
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

/** Builds a finding that concerns no setting, and is shown at the form field for the platform. */
function reportAtPlatformField(message: string): RawFinding {
  return { paths: [], configField: 'cluster.platform', message }
}

/**
 * Checks whether a cluster-wide Pod Security level would skip the namespace of the release. That is so for
 * kube-system, and for a namespace whose label sets a level of its own.
 */
function isExemptFromClusterLevel({ host, release }: RuleContext): boolean {
  if (release.namespace === 'kube-system') return true
  return Boolean(findPodSecurityLevel(host, release.namespace))
}

/**
 * Lists the fields for which the "baseline" level rejects the chart's pods. That includes the host path
 * mapper, which is installed separately.
 */
function listBaselineFaults(context: RuleContext): readonly string[] {
  const podFaults = findWorkloadsRejectedByLevel(context, 'baseline').flatMap((workload) => workload.faults)
  const faults = [...new Set(podFaults)]
  if (read.isTrue(context.values, hostPathMapperPath)) faults.push('hostPathMapper')
  return faults
}

/** Reports that the virtual cluster accepts pods of tenants which Talos then rejects in the host cluster. */
function checkTenantPodsOnTalos({ values }: RuleContext): readonly RawFinding[] {
  const hasLevelForTenants = read.string(values, tenantSecurityLevelPath) !== ''
  if (hasLevelForTenants || hasPrivateNodes(values)) return []
  const finding = reportAtPlatformField(
    t`Talos enforces "baseline": the control plane passes, but workloads with hostPath, host network or privileges are rejected.`,
  )
  const baselineFix = fix.toConfirm(
    t`Reject them in the virtual cluster`,
    editValue.set(tenantSecurityLevelPath, 'baseline'),
  )
  return [{ ...finding, fix: baselineFix }]
}

/**
 * Checks whether the host cluster is RKE2, or could be. A self-managed cluster could be, as long as we do not
 * know its node versions, which would end in `+rke2…`.
 */
function mayBeRke2({ host, cluster }: RuleContext): boolean {
  if (cluster.platform === 'rke2') return true
  const nodes = host?.nodes ?? []
  const knownVersions = nodes.map((node) => node.version).filter((version) => typeof version === 'string')
  if (knownVersions.length === 0) return selfManagedPlatforms.includes(cluster.platform)
  return knownVersions.some((version) => version.includes('+rke2'))
}

function platformExample(platform: Platform, overrides: JsonObject = {}): RuleExample {
  return { cluster: { platform }, overrides, host: {} }
}
