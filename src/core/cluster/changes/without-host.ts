import { dockerSection, standaloneSwitch, deploymentModeIn } from '../topology/without-host.ts'
import type { JsonObject } from '../../text/json.ts'
import { dockerWorkers, joinSwitch } from '../assumptions/machines.ts'
import { equals, get, pathOf, read } from '../../text/values/tree.ts'
import { type ChangeEffect, effect } from './effect.ts'
import type { EffectName } from './effect-kinds.ts'
import type { State } from './state.ts'
import { storeOf } from './stores.ts'

/** Effects that do not depend on pods, volumes or Services. */
const everywhere: ReadonlySet<EffectName> = new Set([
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
export const deploymentModeEffects = (from: State, to: State): readonly ChangeEffect[] =>
  deploymentModeIn(to.overrides) === 'standalone' && deploymentModeIn(from.overrides) === null
    ? [effect('way-fixed', [standaloneSwitch])]
    : []

const workers = [...dockerSection, 'nodes']
const localVolumes = '/opt/local-path-provisioner'

const keepsVolumes = (container: JsonObject): boolean =>
  read.list(container, ['volumes']).some((one) => typeof one === 'string' && one.includes(`:${localVolumes}`))

/** The CLI replaces the container of the control plane, and leaves existing workers alone (loft-sh/vcluster pkg/cli/create_docker.go). */
function dockerEffects(from: State, to: State): readonly ChangeEffect[] {
  const after = new Map(dockerWorkers(to.overrides).map((node) => [read.text(node, ['name']), node]))
  const pairs = dockerWorkers(from.overrides).map((node) => [node, after.get(read.text(node, ['name']))])
  const isKept = [from, to].every(({ overrides }) => keepsVolumes(read.map(overrides, dockerSection)))
  return [
    effect('container-replaced'),
    ...(pairs.some(([, next]) => !next) ? [effect('workers-deleted', [workers])] : []),
    ...(pairs.some(([node, next]) => next && !equals(node, next))
      ? [effect('workers-unchanged', [workers])]
      : []),
    ...(isKept ? [] : [effect('local-volumes-lost')]),
  ]
}

/** Source: loft-sh/vcluster-docs deploy/control-plane/binary/basics.mdx. */
const fixed = [joinSwitch, pathOf('deploy.cni.flannel.enabled')]

function standaloneEffects(from: State, to: State): readonly ChangeEffect[] {
  const changed = fixed.filter((path) => !equals(get(from.effective, path), get(to.effective, path)))
  return [
    effect(storeOf(to) === 'sqlite' ? 'service-restarts' : 'services-restart'),
    ...(changed.length > 0 ? [effect('machines-fixed', changed)] : []),
  ]
}

/** The effects on Standalone or a Docker cluster. `asPods`: those that the same change would have on pods. */
export const effectsWithoutHost = (
  from: State,
  to: State,
  asPods: readonly ChangeEffect[],
): readonly ChangeEffect[] => [
  ...asPods.filter((one) => everywhere.has(one.effect)),
  ...(from.deploymentMode === 'docker' ? dockerEffects : standaloneEffects)(from, to),
]
