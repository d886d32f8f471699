import { dockerSection, standaloneEnabledPath, detectDeploymentMode } from '../topology/without-host.ts'
import type { JsonObject } from '../../text/json.ts'
import { readDockerWorkers, joinNodeEnabledPath } from '../assumptions/machines.ts'
import { isSameJson, getAtPath, splitDottedPath, read } from '../../text/values/tree.ts'
import { type ChangeEffect, createEffect } from './effect.ts'
import type { EffectName } from './effect-kinds.ts'
import type { RenderedRelease } from './rendered-release.ts'
import { getReleaseStore } from './stores.ts'

// Lists the effects of changing a running virtual cluster that has no host cluster: Standalone (a service on
// Linux machines) or the Docker driver. `from` is the running release, and `to` the new one.

/** Effects that do not depend on pods, volumes or Services. */
const hostIndependentEffects: ReadonlySet<EffectName> = new Set([
  'tenant-emptied',
  'tenant-scrambled',
  'store-unchecked',
  'store-perhaps-unchecked',
  'store-copy-unsupported',
  'store-refused',
  'other-place',
  'replicas-refused',
  'kubernetes-back',
  'kubernetes-skips',
  'kubernetes-minor',
  'minors-skipped',
  'downgrade',
  'manifests-deleted',
  'charts-uninstalled',
  'service-range-changed',
  'domain-changed',
  'vpn-fixed',
])

/** A virtual cluster that runs as pods cannot move to machines. */
export const listDeploymentModeEffects = (
  from: RenderedRelease,
  to: RenderedRelease,
): readonly ChangeEffect[] =>
  detectDeploymentMode(to.overrides) === 'standalone' && detectDeploymentMode(from.overrides) === null
    ? [createEffect('way-fixed', [standaloneEnabledPath])]
    : []

const workersPath = [...dockerSection, 'nodes']
const localVolumesFolder = '/opt/local-path-provisioner'

const persistsLocalVolumes = (container: JsonObject): boolean =>
  read
    .list(container, ['volumes'])
    .some((volume) => typeof volume === 'string' && volume.includes(`:${localVolumesFolder}`))

/**
 * The CLI replaces the container of the control plane, and leaves existing workers alone (loft-sh/vcluster
 * pkg/cli/create_docker.go).
 */
function listDockerEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const newWorkers = new Map(
    readDockerWorkers(to.overrides).map((node) => [read.string(node, ['name']), node]),
  )
  const pairs = readDockerWorkers(from.overrides).map((node) => [
    node,
    newWorkers.get(read.string(node, ['name'])),
  ])
  const effects = [createEffect('container-replaced')]
  if (pairs.some(([, newWorker]) => !newWorker)) effects.push(createEffect('workers-deleted', [workersPath]))
  if (pairs.some(([oldWorker, newWorker]) => newWorker && !isSameJson(oldWorker, newWorker)))
    effects.push(createEffect('workers-unchanged', [workersPath]))
  const areVolumesKept = [from, to].every(({ overrides }) =>
    persistsLocalVolumes(read.object(overrides, dockerSection)),
  )
  if (!areVolumesKept) effects.push(createEffect('local-volumes-lost'))
  return effects
}

/**
 * The settings of Standalone that are fixed at installation. Source: loft-sh/vcluster-docs
 * deploy/control-plane/binary/basics.mdx.
 */
const installTimePaths = [joinNodeEnabledPath, splitDottedPath('deploy.cni.flannel.enabled')]

function listStandaloneEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const changedPaths = installTimePaths.filter(
    (path) => !isSameJson(getAtPath(from.effective, path), getAtPath(to.effective, path)),
  )
  return [
    // With SQLite, there is one control-plane machine. With another store, they restart one at a time.
    createEffect(getReleaseStore(to) === 'sqlite' ? 'service-restarts' : 'services-restart'),
    ...(changedPaths.length > 0 ? [createEffect('machines-fixed', changedPaths)] : []),
  ]
}

/**
 * Lists the effects on Standalone or a Docker cluster. `effectsAsPods` are those that the same change would
 * have on a host cluster.
 */
export const listHostlessChangeEffects = (
  from: RenderedRelease,
  to: RenderedRelease,
  effectsAsPods: readonly ChangeEffect[],
): readonly ChangeEffect[] => [
  ...effectsAsPods.filter((change) => hostIndependentEffects.has(change.name)),
  ...(from.deploymentMode === 'docker' ? listDockerEffects(from, to) : listStandaloneEffects(from, to)),
]
