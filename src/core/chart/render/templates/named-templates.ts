import { type TemplateContext } from '../context.ts'
import { formatControlPlaneImage } from './container.ts'
import { createsClusterRole, rbacNames } from './rbac.ts'
import { usesEmbeddedDatabase } from './volumes.ts'

// The chart's named templates (`define` blocks), ported to TypeScript. A string in the values can use them,
// as in `{{ include "vcluster.kind" . }}`.

type NamedTemplates = Readonly<Record<string, (context: TemplateContext) => string>>

/** Creates a named template that prints `true` or nothing. */
const createFlagTemplate =
  (condition: (context: TemplateContext) => boolean) =>
  (context: TemplateContext): string =>
    condition(context) ? 'true' : ''

/**
 * The chart's named templates that strings in the values may reasonably include. Those that print whole lists
 * are excluded.
 */
export const namedTemplates: NamedTemplates = {
  'vcluster.version.label': (context) => context.versionSpecific.formatChartLabel(context),
  'vcluster.kind': (context) => context.versionSpecific.chooseWorkloadKind(context),
  'vcluster.controlPlane.image': formatControlPlaneImage,
  'vcluster.persistence.volumeClaim.enabled': createFlagTemplate((context) =>
    context.versionSpecific.isVolumeClaimEnabled(context),
  ),
  'vcluster.database.embedded.enabled': createFlagTemplate(usesEmbeddedDatabase),
  'vcluster.clusterRoleName': rbacNames.clusterRole,
  'vcluster.clusterRoleNameMultinamespace': rbacNames.multiNamespaceRole,
  'vcluster.rbac.platformRoleName': rbacNames.platformRole,
  'vcluster.rbac.platformRoleBindingName': rbacNames.platformRoleBinding,
  'vcluster.createClusterRole': createFlagTemplate(createsClusterRole),
}
