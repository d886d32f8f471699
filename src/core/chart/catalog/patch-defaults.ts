import { isLaterPatch } from '../../text/formats/minor.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { splitDottedPath, setAtPath } from '../../text/values/tree.ts'

// We store only the defaults of each minor version's latest patch release. This file lists how those of
// earlier patch releases differ.

/**
 * A default that patch releases changed: within the minor version of each release in `until`, all earlier
 * ones have `value`.
 */
type ChangedDefault = readonly [path: string, value: Json, ...until: string[]]

const etcdTag = 'controlPlane.backingStore.etcd.deploy.statefulSet.image.tag'
const k8sTag = 'controlPlane.distro.k8s.image.tag'
const k3sTag = 'controlPlane.distro.k3s.image.tag'

/**
 * If two rows apply to a path, the later one counts. Sources: loft-sh/vcluster chart/values.yaml at every tag
 * from v0.20.0 to v0.36.1; for 0.37, that of v0.37.0-rc.1 and the release notes.
 */
const changedDefaults: readonly ChangedDefault[] = [
  [etcdTag, '3.5.15-0', '0.22.5'],
  [etcdTag, '3.5.17-0', '0.24.2'],
  [etcdTag, '3.5.21-0', '0.26.5', '0.27.3', '0.28.2'],
  [etcdTag, '3.6.8-0', '0.37.5'],
  [k8sTag, 'v1.32.1', '0.25.2', '0.26.1'],
  [k8sTag, 'v1.33.1', '0.27.1'],
  [k8sTag, 'v1.36.5', '0.37.5'],
  [k8sTag, 'v1.36.0', '0.37.4'],
  [k3sTag, 'v1.32.1-k3s1', '0.25.2', '0.26.1'],
  [k3sTag, 'v1.33.1-k3s1', '0.27.1'],
  ['controlPlane.statefulSet.resources.requests.ephemeral-storage', '400Mi', '0.26.2', '0.27.1'],
  ['controlPlane.backingStore.etcd.deploy.headlessService.enabled', true, '0.20.6', '0.21.2'],
]

/** Returns the defaults of a chart release (`0.24.1`), given those of the latest patch release. */
export const applyPatchDefaults = (latestDefaults: JsonObject, chartVersion: string): JsonObject =>
  changedDefaults.reduce(
    (defaults, [path, value, ...until]) =>
      until.some((release) => isLaterPatch(release, chartVersion))
        ? setAtPath(defaults, splitDottedPath(path), value)
        : defaults,
    latestDefaults,
  )
