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
// `vcluster create`. These rules report them, unless a more specific rule explains the same fault.

/**
 * Turns startup errors of the control plane into problems. It skips errors that depend on a placeholder which
 * another tool fills in later.
 */
export function reportStartupRejections(
  rejections: Iterable<StartupRejection>,
  { placeholderPaths }: RuleContext,
): readonly RawFinding[] {
  const isFilledLater = (path: Path): boolean =>
    placeholderPaths.some(
      (placeholderPath) => isPathPrefix(placeholderPath, path) || isPathPrefix(path, placeholderPath),
    )
  return [...rejections]
    .filter(({ relatedPaths: involvedPaths = [] }) => !involvedPaths.some(isFilledLater))
    .map((rejection) => {
      const suggestedFix = suggestFix(rejection)
      return {
        paths: [rejection.path],
        message: rejection.message,
        ...(suggestedFix && { fix: suggestedFix }),
      }
    })
}

function suggestFix({ pathToRemove, sectionToDisable }: StartupRejection): Fix | null {
  if (pathToRemove)
    return fix.toConfirm(t`Remove ${pathToRemove.at(-1) ?? ''}`, editValue.unset(pathToRemove))
  return sectionToDisable
    ? fix.toConfirm(
        t`Disable ${formatPath(sectionToDisable)}`,
        editValue.set([...sectionToDisable, 'enabled'], false),
      )
    : null
}

/**
 * Charts before 0.20 accept replicas with a store that only k3s knows. For values converted from them,
 * `ha-sqlite-replicas` reports that instead. In that case, `backingStore` declares SQLite, but another store
 * takes effect.
 */
const isLegacyReplicaProblem = (
  { paths: [path = []] }: RawFinding,
  { convertedFromDistro, topology }: RuleContext,
): boolean =>
  Boolean(convertedFromDistro) &&
  topology.declaredStore === 'sqlite' &&
  topology.store !== 'sqlite' &&
  path.at(-1) === 'replicas'

export const startupRejectionRules: readonly Rule[] = [
  {
    id: 'start-refused',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    title: 'The control plane will not start',
    why: 'Helm installs this value, but the control plane rejects it and exits, so its pod restarts again and again.',
    docs: ['loft-sh/vcluster config/config.go@v0.36.1', 'loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
    check: (context) =>
      reportStartupRejections(findStartupRejections(context), context).filter(
        (problem) => !isLegacyReplicaProblem(problem, context),
      ),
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
    severity: ({ cluster }) =>
      installerTraitsById[cluster.tool ?? 'vcluster'].validatesValues ? 'warning' : 'info',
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
