import { isStoreInsideControlPlane } from '../../topology/data-location.ts'
import { listEnabledDistros, resolveDistro } from '../../topology/distro.ts'
import { splitDottedPath } from '../../../text/values/tree.ts'
import { type ChangeEffect, createEffect } from '../effect.ts'
import { getChartMinorNumber, type RenderedRelease } from '../rendered-release.ts'
import { getReleaseStore } from './stores.ts'

// Lists what happens to a running virtual cluster if a change selects another Kubernetes distribution, such
// as k8s instead of k3s.

const firstMinorConvertingK3s = 25

/**
 * From this chart minor on, vCluster no longer rejects another distribution. It still converts k3s, but that
 * is no longer officially supported.
 */
const firstMinorWithoutDistroCheck = 33

/**
 * The only possible conversion is from k3s to k8s, and it cannot be undone. Sources: pkg/k8s/migrate.go and
 * `ValidateDistroChanges` in config/config.go of loft-sh/vcluster; vcluster-docs distro-migration.mdx.
 */
export function listDistroChangeEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const oldDistro = getReleaseDistro(runningRelease)
  const newDistro = getReleaseDistro(newRelease)
  if (oldDistro === newDistro) return []

  const paths = [newDistro, oldDistro].map((distro) =>
    splitDottedPath(`controlPlane.distro.${distro}.enabled`),
  )
  const newMinor = getChartMinorNumber(newRelease)
  const hasDistroCheck = newMinor < firstMinorWithoutDistroCheck
  const canConvert = oldDistro === 'k3s' && newMinor >= firstMinorConvertingK3s
  if (!canConvert) return [createEffect(hasDistroCheck ? 'distro-refused' : 'distro-unchecked', paths)]

  const conversionEffect = createEffect(hasDistroCheck ? 'distro-converted' : 'distro-converted-late', paths)
  // If the store is outside the control-plane pod, the conversion must recreate all pods of the tenants.
  const isStoreInControlPlanePod = isStoreInsideControlPlane(getReleaseStore(newRelease))
  if (isStoreInControlPlanePod) return [conversionEffect]
  return [conversionEffect, createEffect('tenant-pods-recreated', paths)]
}

export function getReleaseDistro(release: RenderedRelease): ReturnType<typeof resolveDistro> {
  // If a chart has rejected k3s or k0s, the upgrade to it has failed, and that distribution still runs.
  const rejectedValues = release.rejectedOriginal?.overrides
  const formerDistro = rejectedValues && listEnabledDistros(rejectedValues).find((distro) => distro !== 'k8s')
  return formerDistro ?? resolveDistro(release.effectiveValues, getChartMinorNumber(release))
}
