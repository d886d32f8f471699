import {
  apply,
  type Catalog,
  type Config,
  diff,
  type Edit,
  equals,
  get,
  type JsonObject,
  type Path,
  type PathChange,
  toEdit,
} from '../../core/index.ts'
import { networkNeeds, withItems } from '../steps/isolation/network.ts'
import { nodeShare, ownLimits, ownShare, portShare, quotaAmounts, roomFor } from '../steps/isolation/quota.ts'
import { hasLimits, hasNetworkIsolation, hasQuota } from '../steps/isolation/policies.ts'
import { isOwn } from '../steps/start/follow.ts'
import { followProxy } from '../steps/start/proxy.ts'
import { type Charts, inputOf } from './choice.ts'

function listsOf(config: Config, charts: Charts): ReturnType<typeof networkNeeds> {
  const { chart, cluster, release } = config
  const { view } = inputOf(config, charts)
  const ground = { chart, platform: cluster.platform, namespace: release.namespace }
  return hasNetworkIsolation(config, view) ? networkNeeds(ground, view.effective) : []
}

/** The exceptions of the network policy. Those for another chart leave the keys that this one lacks. */
function followLists(before: Config, after: Config, charts: Charts): JsonObject {
  const was = listsOf(before, charts)
  return listsOf(after, charts).reduce<JsonObject>((values, needed, index) => {
    const [path = null, former = []] = was[index] ?? []
    if (path === needed[0]) return equals(former, needed[1]) ? values : withItems(values, needed, former)
    return withItems(withItems(values, [path, []], former), needed, former)
  }, after.overrides)
}

/** In an opened file, every limit is the user's own. */
function limitsOf(config: Config, charts: Charts): JsonObject {
  const { view } = inputOf(config, charts)
  const isOurs = (path: Path): boolean => config.start.presetId !== null && isOwn(config, [path])
  return hasLimits(config, view) ? ownLimits(view.effective, isOurs) : {}
}

/** Room in the quota for what the virtual cluster itself takes. That for its pods is null if they cannot be rendered. */
function roomOf(
  config: Config,
  charts: Charts,
): { readonly pods: JsonObject | null; readonly services: JsonObject } {
  const { view } = inputOf(config, charts)
  if (!hasQuota(config, view)) return { pods: {}, services: {} }
  const { effective } = view
  const manifests = charts.manifestsOf(config)
  const nodes = config.host?.nodes?.length ?? config.cluster.nodes
  return {
    pods: manifests.length > 0 ? roomFor(ownShare({ manifests, effective })) : null,
    services: roomFor(new Map([...nodeShare(effective, nodes), ...portShare(effective)])),
  }
}

/** Makes the changes, except where the user has set another value. */
const withChanges = (config: Config, changes: readonly PathChange[]): Config =>
  apply(config, {
    edits: changes
      .filter(({ path, before }) =>
        [undefined, before].some((one) => equals(get(config.overrides, path), one)),
      )
      .map(toEdit),
  })

/**
 * Lets the needs of the quota, the default limits, network isolation and the proxy follow a change, so that it does not matter which came first. Only
 * needs that the change affects are written.
 */
export function followNeeds(before: Config, changed: Config, charts: Charts): Config {
  const after = followProxy(before, changed)
  if ([before, after].every(({ overrides }) => overrides['policies'] === undefined)) return after
  const limits = diff(limitsOf(before, charts), limitsOf(after, charts))
  const next = withChanges(apply(after, { overrides: followLists(before, after, charts) }), limits)
  const [was, is] = [roomOf(before, charts), roomOf(next, charts)]
  return withChanges(next, [
    ...(is.pods ? diff(was.pods ?? {}, is.pods) : []),
    ...diff(was.services, is.services),
  ])
}

/** The edits of a field, and those that keep it working under the policies and behind a proxy. Nothing is rendered, because this runs for every key. */
export function withNeeds(config: Config, catalog: Catalog, edits: readonly Edit[]): readonly Edit[] {
  // Of the policies, only the amounts have needs: node ports follow the number of load balancers.
  if (edits.some(({ path }) => path[0] === 'policies' && !path.join('.').startsWith(quotaAmounts)))
    return edits
  const edited = apply(config, { edits })
  const next = followNeeds(config, edited, { catalogOf: () => catalog, manifestsOf: () => [] })
  // A limit that is being retyped is empty for a moment.
  const further = diff(edited.overrides, next.overrides).filter(
    ({ path }) => path[0] === 'policies' || path.at(-1) === 'env',
  )
  return [...edits, ...further.map(toEdit)]
}
