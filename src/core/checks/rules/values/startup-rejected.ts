import { t } from '../../../../i18n/index.ts'
import { installerTraitsById } from '../../../tool-names.ts'
import type { Path } from '../../../text/json.ts'
import {
  findCreateCommandRejections,
  findStartupRejections,
  type StartupRejection,
} from '../../startup-validation/index.ts'
import { formatPath, isPathPrefix } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Fix, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// Helm accepts some values that vCluster itself then rejects, at the startup of the control plane or in
// `vcluster create`. These rules report such rejections, unless a more specific rule explains them.

export const startupRejectionRules: readonly Rule[] = [
  {
    id: 'start-refused',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    stops: 'api',
    title: 'The control plane will not start',
    why: 'Helm installs this value, but the control plane rejects it and exits, so its pod restarts again and again.',
    docs: ['loft-sh/vcluster config/config.go@v0.36.1', 'loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
    check(context) {
      const findings = reportStartupRejections(findStartupRejections(context), context)
      return findings.filter((finding) => !isAboutConvertedK3sReplicas(finding, context))
    },
    examples: {
      bad: [
        ruleExample.syncToHost({ pods: { enforceTolerations: ['a:b:c'] } }),
        { overrides: { networking: { resolveDNS: [{ service: 'a/b' }] } } },
        { chart: '0.36', overrides: { sleep: { auto: { afterInactivity: '1d' } } } },
        { chart: '0.36', overrides: { sync: { toHost: { pods: { patches: [{ path: 'spec.a' }] } } } } },
      ],
      good: [
        ruleExample.syncToHost({ pods: { enforceTolerations: ['a=b:NoSchedule'] } }),
        { chart: '0.36', overrides: { sleep: { auto: { afterInactivity: '24h' } } } },
        {},
      ],
    },
  },
  {
    id: 'create-refused',
    severity({ cluster }) {
      // Without a stated installer, the user may well run `vcluster create`.
      const installerId = cluster.tool ?? 'vcluster'
      return installerTraitsById[installerId].validatesValues ? 'warning' : 'info'
    },
    versions: { from: '0.26' },
    title: 'Rejected by vcluster create',
    why: 'The vCluster CLI checks more than the control plane. Helm still installs these values, but vcluster create stops with an error.',
    docs: ['loft-sh/vcluster pkg/cli/create_helm.go@v0.36.1'],
    check: (context) => reportStartupRejections(findCreateCommandRejections(context), context),
    examples: {
      bad: [
        {
          release: { name: 'my-vcluster', namespace: 'team-x' },
          ...ruleExample.syncToHost({ namespaces: { enabled: true, mappings: { byName: { a: 'team-x' } } } }),
        },
      ],
      good: [
        ruleExample.syncToHost({ namespaces: { enabled: true, mappings: { byName: { a: 'other' } } } }),
        {},
      ],
    },
  },
]

/**
 * Turns rejections into findings. It skips those that depend on a placeholder which another tool fills in
 * later.
 */
export function reportStartupRejections(
  rejections: Iterable<StartupRejection>,
  { placeholderPaths }: RuleContext,
): readonly RawFinding[] {
  const involvesPlaceholder = (path: Path): boolean =>
    placeholderPaths.some(
      (placeholderPath) => isPathPrefix(placeholderPath, path) || isPathPrefix(path, placeholderPath),
    )
  const findings: RawFinding[] = []
  for (const rejection of rejections) {
    if (rejection.relatedPaths?.some(involvesPlaceholder)) continue
    const finding = { paths: [rejection.path], message: rejection.message }
    const suggestedFix = suggestFix(rejection)
    findings.push(suggestedFix ? { ...finding, fix: suggestedFix } : finding)
  }
  return findings
}

function suggestFix({ pathToRemove, sectionToDisable }: StartupRejection): Fix | null {
  if (pathToRemove) {
    const keyToRemove = pathToRemove.at(-1) ?? ''
    return fix.toConfirm(t`Remove ${keyToRemove}`, editValue.unset(pathToRemove))
  }
  if (!sectionToDisable) return null
  const disableEdit = editValue.set([...sectionToDisable, 'enabled'], false)
  return fix.toConfirm(t`Disable ${formatPath(sectionToDisable)}`, disableEdit)
}

/**
 * Recognizes a finding that the rule `ha-sqlite-replicas` reports instead.
 *
 * Charts before 0.20 allow several replicas if a variable or flag of k3s names an external store. After such
 * values are converted, `backingStore` still says SQLite, so the control plane rejects the replicas.
 */
function isAboutConvertedK3sReplicas(
  finding: RawFinding,
  { convertedFromDistro, topology }: RuleContext,
): boolean {
  if (!convertedFromDistro) return false
  // `declaredStore` is what `backingStore` says, and `store` is what the virtual cluster really uses.
  const isStoreSetOutsideBackingStore = topology.declaredStore === 'sqlite' && topology.store !== 'sqlite'
  const [mainPath] = finding.paths
  return isStoreSetOutsideBackingStore && mainPath?.at(-1) === 'replicas'
}
