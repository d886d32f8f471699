import { isSameJson, splitDottedPath } from '../../../text/values/tree.ts'
import { flagSettingsByDistro, readStoreFlags, listDefaultEtcdServers } from '../../topology/store-flags.ts'
import { type ChangeEffect, createEffect } from '../effect.ts'
import { getChartMinorNumber, type RenderedRelease } from '../rendered-release.ts'
import { getReleaseDistro } from './distro-effects.ts'

// Lists the changes of flags that cut the API server off from its data. Measured with Kubernetes 1.34: under
// another prefix it is ready but finds no objects, and without its keys it cannot read Secrets.

/** Older control planes keep their own `--etcd-servers`, so that the user's servers add to it. */
const firstMinorReplacingFlags = 26

/** Keeping the encryption flag works only if its file stays mounted. */
const volumePaths = ['addVolumes', 'addVolumeMounts'].map((key) =>
  splitDottedPath(`controlPlane.statefulSet.persistence.${key}`),
)

export function listStoreFlagEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const oldDistro = getReleaseDistro(oldRelease)
  const newDistro = getReleaseDistro(newRelease)
  const oldFlags = readStoreFlags(oldRelease.effectiveValues, oldDistro)
  const newFlags = readStoreFlags(newRelease.effectiveValues, newDistro)
  const paths = [...new Set([newDistro, oldDistro])].flatMap((distro) =>
    flagSettingsByDistro[distro].toReversed().map((path) => ['controlPlane', 'distro', distro, ...path]),
  )

  const effects: ChangeEffect[] = []
  if (oldFlags.etcdPrefix !== newFlags.etcdPrefix) effects.push(createEffect('etcd-prefix-changed', paths))
  // If the flag stays the same, another address is a change of the store, which has its own effects.
  const haveServersChanged =
    !isSameJson(oldFlags.etcdServers, newFlags.etcdServers) &&
    !isSameJson(
      listEffectiveServers(oldRelease, oldFlags.etcdServers),
      listEffectiveServers(newRelease, newFlags.etcdServers),
    )
  if (haveServersChanged) effects.push(createEffect('etcd-servers-changed', paths))
  if (oldFlags.isEncrypted && !newFlags.isEncrypted)
    effects.push(createEffect('encryption-removed', [...paths, ...volumePaths]))
  return effects
}

function listEffectiveServers(
  release: RenderedRelease,
  serversInFlags: readonly string[],
): readonly string[] {
  const keepsDefault = serversInFlags.length === 0 || getChartMinorNumber(release) < firstMinorReplacingFlags
  const defaultServers = keepsDefault ? listDefaultEtcdServers(release) : []
  return [...new Set([...defaultServers, ...serversInFlags])].toSorted()
}
