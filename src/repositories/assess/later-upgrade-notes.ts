import { buildKubernetesVersionEdit, type RenderedRelease } from '../../core/cluster/changes/index.ts'
import type { LoadedChart } from '../../core/derive.ts'
import { isMinorAtLeast, parseMinorNumber, toMinor } from '../../core/text/formats/minor.ts'
import type { JsonObject, Path } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { t } from '../../i18n/index.ts'

// Tells the user what lies beyond the next upgrade of a virtual cluster, on the way to the latest chart: the
// removal of the distributions k3s and k0s, and a Kubernetes version that stays behind.

export const firstMinorWithoutK3s = '0.33'
const firstMinorWithoutK0s = '0.26'

export function usesDistro({ effectiveValues }: RenderedRelease, distro: 'k3s' | 'k0s'): boolean {
  return getAtPath(effectiveValues, ['controlPlane', 'distro', distro, 'enabled']) === true
}

interface UpgradePath {
  readonly runningRelease: RenderedRelease
  readonly runningMinor: string
  /** The minor versions after the running one, up to the latest. */
  readonly newerMinors: readonly string[]
  readonly latestChart: LoadedChart
  /** Whether the next upgrade already converts k3s to k8s. */
  readonly isK3sConvertedNext: boolean
}

/** Lists what the user will have to do after the next upgrade. */
export function listLaterUpgradeNotes(upgradePath: UpgradePath): readonly string[] {
  const { runningRelease, runningMinor, newerMinors, latestChart, isK3sConvertedNext } = upgradePath
  const notes: string[] = []
  const keepsK3s = usesDistro(runningRelease, 'k3s') && !isK3sConvertedNext
  if (keepsK3s && newerMinors.some((minor) => isMinorAtLeast(minor, firstMinorWithoutK3s))) {
    notes.push(t`On 0.32, k3s must be converted to k8s, because 0.33 removes it. This cannot be undone.`)
  }
  if (usesDistro(runningRelease, 'k0s') && !isMinorAtLeast(runningMinor, firstMinorWithoutK0s)) {
    notes.push(
      t`0.26 removes k0s, which cannot be converted. Create a second virtual cluster, and migrate the workloads.`,
    )
  }
  return [...notes, ...listPinnedKubernetesNotes(runningRelease, latestChart)]
}

const k8sTagPath: Path = ['controlPlane', 'distro', 'k8s', 'image', 'tag']

/**
 * Returns a note if the values pin a Kubernetes version that is older than the default of the given chart,
 * because upgrading the chart will not change it.
 */
function listPinnedKubernetesNotes(
  runningRelease: RenderedRelease,
  { catalog }: LoadedChart,
): readonly string[] {
  // Which setting pins the version depends on the distribution and the chart. An edit of the version has the
  // path of that setting, whatever tag it writes.
  const { path: versionPath } = buildKubernetesVersionEdit(runningRelease, '')
  const pinnedKubeMinor = readKubeMinor(runningRelease.overrides, versionPath)
  const defaultKubeMinor = readKubeMinor(catalog.defaults, k8sTagPath)
  if (!pinnedKubeMinor || !defaultKubeMinor || pinnedKubeMinor >= defaultKubeMinor) return []
  return [
    t`The values keep Kubernetes at 1.${pinnedKubeMinor}, but chart ${toMinor(catalog.minor)} comes with 1.${defaultKubeMinor}. Upgrade it one minor version at a time.`,
  ]
}

/** Returns 33 for the image tag `v1.33.4`. */
function readKubeMinor(values: JsonObject, imageTagPath: Path): number | null {
  const imageTag = getAtPath(values, imageTagPath)
  return parseMinorNumber(typeof imageTag === 'string' ? imageTag : null)
}
