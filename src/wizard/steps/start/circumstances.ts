import {
  apply,
  type Config,
  confirm,
  equals,
  isObject,
  type Json,
  type JsonObject,
  type Patch,
  renameRelease,
  usualInstaller,
} from '../../../core/index.ts'
import { rewriteAside } from '../../actions/aside.ts'
import { setUps } from '../../set-ups/index.ts'
import { follow } from './follow.ts'
import { presetInputOf } from './write.ts'

/** Replaces the release name in all label selectors for its pods. */
function reselect(value: Json, name: string, next: string): Json {
  if (Array.isArray(value)) return value.map((item: Json) => reselect(item, name, next))
  if (!isObject(value)) return value
  const { app, release } = value
  const isOurs = release === name && (app === 'vcluster' || app === 'vcluster-etcd')
  return isOurs
    ? { ...value, release: next }
    : Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, reselect(inner, name, next)]))
}

/**
 * Applies a patch. If it changes the name or the host cluster, the starting point, the selectors and the set-ups follow, also in what is set
 * aside. For a release that exists, another name is only a correction.
 */
export function withCircumstances(config: Config, { release, cluster, host, ...others }: Patch): Config {
  const before = apply(config, others)
  const patch = {
    ...(release && { release }),
    ...(cluster && { cluster }),
    ...(host !== undefined && { host }),
  }
  const after = apply(before, patch)
  if (equals({ ...presetInputOf(before) }, { ...presetInputOf(after) })) return after
  const [from, to] = [before.cluster.platform, after.cluster.platform]
  const name = before.cluster.previous ? before.release.name : after.release.name
  const rewrite = (values: JsonObject): JsonObject =>
    setUps.reduce(
      (all, { move }) => (move && from !== to ? move(all, from, to) : all),
      reselect(values, before.release.name, name) as JsonObject,
    )
  const next = name === after.release.name ? follow(before, patch) : after
  return rewriteAside(apply(next, { overrides: rewrite(next.overrides) }), rewrite)
}

/** Another name, and with it another namespace unless the user chose one. A correction confirms nothing: the namespace may be a guess. */
export function namePatch(config: Config, name: string): Patch {
  const release = { ...config.release, ...renameRelease(config.release, name) }
  const { previous } = config.cluster
  if (!previous) return confirm(config, ['name'], { release })
  const { installer } = previous
  return installer?.name === config.release.name
    ? { release, cluster: { previous: { ...previous, installer: usualInstaller(installer.tool, release) } } }
    : { release }
}
