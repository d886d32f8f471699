import {
  dockerSectionPath,
  standaloneEnabledPath,
  detectDeploymentModeFromValues,
} from '../../topology/without-host.ts'
import type { JsonObject } from '../../../text/json.ts'
import { readDockerWorkers, joinNodeEnabledPath } from '../../assumptions/machines.ts'
import { isSameJson, getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { type ChangeEffect, createEffect } from '../effect.ts'
import type { EffectId } from '../effect-kinds.ts'
import type { RenderedRelease } from '../rendered-release.ts'
import { getReleaseStore } from './stores.ts'

// Lists the effects of changing a running virtual cluster that has no host cluster: Standalone (a service on
// Linux machines) or the Docker driver. `from` is the running release, and `to` the new one.

/**
 * The IDs of the effects that do not depend on pods, volumes or Services, and so also occur without a host
 * cluster.
 */
const hostIndependentEffectIds: ReadonlySet<EffectId> = new Set([
  // The backing store starts empty, changes its kind or address, or cannot have several replicas.
  'tenant-emptied',
  'tenant-scrambled',
  'store-unchecked',
  'store-perhaps-unchecked',
  'store-copy-unsupported',
  'store-refused',
  'other-place',
  'replicas-refused',
  // A flag cuts the API server off from its data.
  'etcd-prefix-changed',
  'etcd-servers-changed',
  'encryption-removed',
  // Kubernetes or the chart is downgraded or upgraded.
  'kubernetes-back',
  'kubernetes-skips',
  'kubernetes-minor',
  'minors-skipped',
  'downgrade',
  // Manifests or charts are removed from the virtual cluster.
  'manifests-deleted',
  'charts-uninstalled',
  // A network setting changes that should keep the value of the installation.
  'service-range-changed',
  'domain-changed',
  'vpn-fixed',
])

const dockerWorkersPath = [...dockerSectionPath, 'nodes']
const localVolumesFolder = '/opt/local-path-provisioner'

/**
 * The settings of Standalone that cannot change after the installation. Source: loft-sh/vcluster-docs
 * deploy/control-plane/binary/basics.mdx.
 */
const immutableStandalonePaths = [joinNodeEnabledPath, splitDottedPath('deploy.cni.flannel.enabled')]

/**
 * Lists the effects of a change on Standalone or Docker. `effectsOnHostCluster` are the effects that the same
 * change would have on a virtual cluster that runs as pods.
 */
export function listEffectsWithoutHostCluster(
  from: RenderedRelease,
  to: RenderedRelease,
  effectsOnHostCluster: readonly ChangeEffect[],
): readonly ChangeEffect[] {
  const commonEffects = effectsOnHostCluster.filter((effect) => hostIndependentEffectIds.has(effect.name))
  if (from.deploymentMode === 'docker') return [...commonEffects, ...listDockerEffects(from, to)]
  return [...commonEffects, ...listStandaloneEffects(from, to)]
}

/**
 * Returns an error if the new values turn Standalone on for a virtual cluster that runs as pods, because it
 * cannot move off its host cluster. This compares the modes that the old and the new values ask for.
 */
export function listMoveToStandaloneEffects(
  from: RenderedRelease,
  to: RenderedRelease,
): readonly ChangeEffect[] {
  if (detectDeploymentModeFromValues(to.overrides) !== 'standalone') return []
  const isRunningAsPods = detectDeploymentModeFromValues(from.overrides) === null
  if (!isRunningAsPods) return []
  const immutableModeEffect = createEffect('way-fixed', [standaloneEnabledPath])
  return [immutableModeEffect]
}

/**
 * The vCluster CLI replaces the container of the control plane (loft-sh/vcluster pkg/cli/create_docker.go).
 */
function listDockerEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const effects = [createEffect('container-replaced'), ...listDockerWorkerEffects(from, to)]
  const areLocalVolumesKept = hasMountForLocalVolumes(from) && hasMountForLocalVolumes(to)
  if (!areLocalVolumesKept) effects.push(createEffect('local-volumes-lost'))
  return effects
}

/**
 * A worker that leaves the values is deleted. A worker that stays ignores its new settings, because the
 * vCluster CLI leaves existing workers alone.
 */
function listDockerWorkerEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const newWorkersByName = new Map(
    readDockerWorkers(to.overrides).map((worker) => [readWorkerName(worker), worker]),
  )
  let hasRemovedWorker = false
  let hasIgnoredWorkerChange = false
  for (const oldWorker of readDockerWorkers(from.overrides)) {
    const newWorker = newWorkersByName.get(readWorkerName(oldWorker))
    if (!newWorker) hasRemovedWorker = true
    else if (!isSameJson(oldWorker, newWorker)) hasIgnoredWorkerChange = true
  }

  const effects: ChangeEffect[] = []
  if (hasRemovedWorker) effects.push(createEffect('workers-deleted', [dockerWorkersPath]))
  if (hasIgnoredWorkerChange) effects.push(createEffect('workers-unchanged', [dockerWorkersPath]))
  return effects
}

function readWorkerName(worker: JsonObject): string {
  return read.string(worker, ['name'])
}

/**
 * Checks whether the control-plane container mounts a Docker volume at the folder that holds local volumes.
 */
function hasMountForLocalVolumes({ overrides }: RenderedRelease): boolean {
  const mounts = read.list(overrides, [...dockerSectionPath, 'volumes'])
  return mounts.some((mount) => typeof mount === 'string' && mount.includes(`:${localVolumesFolder}`))
}

function listStandaloneEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const restartEffect = createStandaloneRestartEffect(to)
  const changedImmutablePaths = immutableStandalonePaths.filter(
    (path) => !isSameJson(getAtPath(from.effectiveValues, path), getAtPath(to.effectiveValues, path)),
  )
  if (changedImmutablePaths.length === 0) return [restartEffect]
  const immutableSettingEffect = createEffect('machines-fixed', changedImmutablePaths)
  return [restartEffect, immutableSettingEffect]
}

function createStandaloneRestartEffect(to: RenderedRelease): ChangeEffect {
  // With SQLite, there is only one control-plane machine, so the API is down while its service restarts.
  if (getReleaseStore(to) === 'sqlite') {
    const singleMachineRestartEffect = createEffect('service-restarts')
    return singleMachineRestartEffect
  }
  // With another store, the control-plane machines restart one at a time.
  const rollingRestartEffect = createEffect('services-restart')
  return rollingRestartEffect
}
