import { t } from '../../../../i18n/index.ts'
import { canRenderChartExactly } from '../../../chart/catalog/seen-releases.ts'
import { hasDefect } from '../../../chart/facts/defects.ts'
import { isOlderKubernetesVersion } from '../../../chart/facts/platform.ts'
import type { Config, InstallerDetails } from '../../../config.ts'
import type { InstallerId } from '../../../tool-names.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import { findPlaceholderPaths, isRenderedByChart } from '../../../text/values/placeholders.ts'
import { formatPath, read, splitDottedPath } from '../../../text/values/tree.ts'
import { hasMoreInputs } from '../../assumptions/assume.ts'
import { findDataLocation } from '../../topology/data-location.ts'
import { findEtcdWorkload } from '../../topology/workloads.ts'
import { readEtcdTag } from '../release-versions.ts'
import type { RenderedRelease } from '../rendered-release.ts'

// What rules out every rebuild of a release's etcd, whatever the change is. A text that names the rebuild
// before there is a change must ask `canRebuildEtcd`.

type Release = Pick<RenderedRelease, 'catalog' | 'overrides' | 'effectiveValues' | 'manifests'>

/** Flux is missing, because its controllers have never run in our tests. */
const rebuildingTools: readonly InstallerId[] = ['helm', 'argo-cd', 'terraform']

const firstKubeVersionWithGates = '1.27'

/** From etcd 3.7 on, a list of keys lacks their leases, so expiring keys would enter the fingerprint. */
export const lastRebuiltEtcdMinor = 6

export const canRebuildEtcd = (...input: Parameters<typeof listRebuildLimits>): boolean =>
  listRebuildLimits(...input).length === 0

/** Checks whether the installer gives the control plane the hash of the values that we render. */
export const canPredictConfigHash = (...input: Parameters<typeof listHashLimits>): boolean =>
  listHashLimits(...input).length === 0

/** The rebuild tells the old and the new values apart by their hash. */
function listHashLimits(
  release: Release,
  installer: InstallerDetails,
  { gitChart = installer.gitChart }: Config['cluster'],
): readonly string[] {
  const { chartVersion } = release.catalog
  const limits: string[] = []
  // A wrapper chart changes the hash, and a chart from Git its label.
  const hasOtherChart = installer.wrapper !== undefined || installer.isRendered || gitChart !== undefined
  if (!rebuildingTools.includes(installer.tool) || hasOtherChart)
    limits.push(
      t`The rebuild needs a release that you deploy with Helm, Argo CD or Terraform, from the packaged vCluster chart.`,
    )
  else if (installer.tool === 'helm' && hasMoreInputs(installer))
    limits.push(
      t`With Helm, the rebuild needs one values file that you pass to Helm yourself, without Helmfile, variables or further options.`,
    )
  // Helm's dry run would show other values before the lock. Argo CD and Terraform show them too late.
  const placeholder =
    installer.tool !== 'helm' &&
    findPlaceholderPaths(release.overrides).find((path) => !isRenderedByChart(path))
  if (placeholder)
    limits.push(
      t`The rebuild needs the real value of ${formatPath(placeholder)}. Plan from values without variables.`,
    )
  if (!canRenderChartExactly(release.catalog))
    limits.push(
      t`We have not seen chart ${chartVersion}, so the rebuild needs its package (--charts on the command line).`,
    )
  if (hasDefect(chartVersion, 'hash-of-private-nodes-only')) limits.push(describeUselessHash())
  return limits
}

export function listRebuildLimits(
  release: Release,
  installer: InstallerDetails,
  cluster: Config['cluster'],
): readonly string[] {
  const limits = [...listHashLimits(release, installer, cluster)]
  if (isOlderKubernetesVersion(cluster.kubeVersion, firstKubeVersionWithGates))
    limits.push(t`The rebuild needs Kubernetes ${firstKubeVersionWithGates} or later on the host cluster.`)
  if ((parseMinorNumber(readEtcdTag(release)) ?? 0) > lastRebuiltEtcdMinor)
    limits.push(t`The rebuild cannot verify the data of etcd 3.7 or later.`)
  if (!hasChartsOwnClaims(release))
    limits.push(
      t`The rebuild needs 1 to 20 members with the chart's own volume claims, before and after the change.`,
    )
  return limits
}

export const describeUselessHash = (): string =>
  t`This chart does not show which values run. Upgrade it first.`

/** The commands name each member, and the chart's certificates cover no more. */
const maxMembers = 20

const ownTemplatesPath = splitDottedPath(
  'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaimTemplates',
)

function hasChartsOwnClaims({ manifests, effectiveValues }: Release): boolean {
  const etcd = findEtcdWorkload(manifests)
  if (!etcd || etcd.replicas < 1 || etcd.replicas > maxMembers) return false
  return read.list(effectiveValues, ownTemplatesPath).length === 0 && findDataLocation(etcd).kind === 'claims'
}
