import { t } from '../../../../i18n/index.ts'
import { findDataLocation, isStoreInsideControlPlane } from '../../topology/data-location.ts'
import { listEnabledDistros, resolveDistro } from '../../topology/distro.ts'
import { splitDottedPath } from '../../../text/values/tree.ts'
import { type ChangeEffect, createEffect } from '../effect.ts'
import {
  findReleaseObjects,
  getChartMinorNumber,
  readReleaseValue,
  type RenderedRelease,
} from '../rendered-release.ts'
import { isSameVolume } from './data-loss.ts'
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

  // Source: loft-sh/vcluster pull request 4046, which was not merged.
  const syncsNodes = readReleaseValue(runningRelease, 'sync.fromHost.nodes.enabled') === true
  const detail = t`Synced nodes keep the finalizer wrangler.cattle.io/node of k3s, so a deleted node stays until you remove it.`
  const effects = [
    createEffect(
      hasDistroCheck ? 'distro-converted' : 'distro-converted-late',
      paths,
      syncsNodes ? { detail } : {},
    ),
  ]
  // If the store is outside the control-plane pod, the conversion must recreate all pods of the tenants.
  const isStoreInControlPlanePod = isStoreInsideControlPlane(getReleaseStore(newRelease))
  if (!isStoreInControlPlanePod) effects.push(createEffect('tenant-pods-recreated', paths))
  // The conversion copies the certificate authorities and the key for tokens from /data/server/tls.
  if (!keepsDataVolume(runningRelease, newRelease)) effects.push(createEffect('kubeconfigs-invalid', paths))
  return effects
}

function keepsDataVolume(runningRelease: RenderedRelease, newRelease: RenderedRelease): boolean {
  const oldLocation = findDataLocation(findReleaseObjects(runningRelease).controlPlane)
  const newLocation = findDataLocation(findReleaseObjects(newRelease).controlPlane)
  return oldLocation.kind !== 'emptyDir' && isSameVolume(oldLocation, newLocation)
}

export function getReleaseDistro(release: RenderedRelease): ReturnType<typeof resolveDistro> {
  // If a chart has rejected k3s or k0s, the upgrade to it has failed, and that distribution still runs.
  const rejectedValues = release.rejectedOriginal?.overrides
  const formerDistro = rejectedValues && listEnabledDistros(rejectedValues).find((distro) => distro !== 'k8s')
  return formerDistro ?? resolveDistro(release.effectiveValues, getChartMinorNumber(release))
}
