import { isLaterPatchOfSameMinor } from '../../text/formats/minor.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { splitDottedPath, setAtPath } from '../../text/values/tree.ts'

// We store only the chart defaults of the latest patch version of each minor version. This file derives the
// defaults of earlier patch versions.

/** A default that a patch version has changed. */
interface ChangedDefault {
  readonly path: string
  readonly oldValue: Json
  /**
   * The versions that changed it. `0.24.2` means that 0.24.0 and 0.24.1 have the old value, and says nothing
   * about 0.23.
   */
  readonly changedInVersions: readonly string[]
}

const etcdTagPath = 'controlPlane.backingStore.etcd.deploy.statefulSet.image.tag'
const k8sTagPath = 'controlPlane.distro.k8s.image.tag'
const k3sTagPath = 'controlPlane.distro.k3s.image.tag'

/**
 * If two rows apply to a path, the later row in this list wins. So if a default changed twice within one
 * minor version, the earlier change must come last.
 * Sources: loft-sh/vcluster chart/values.yaml at every tag from v0.20.0 to v0.36.1; for 0.37, that of
 * v0.37.0-rc.1 and the release notes.
 */
const changedDefaults: readonly ChangedDefault[] = [
  { path: etcdTagPath, oldValue: '3.5.15-0', changedInVersions: ['0.22.5'] },
  { path: etcdTagPath, oldValue: '3.5.17-0', changedInVersions: ['0.24.2'] },
  { path: etcdTagPath, oldValue: '3.5.21-0', changedInVersions: ['0.26.5', '0.27.3', '0.28.2'] },
  { path: etcdTagPath, oldValue: '3.6.8-0', changedInVersions: ['0.37.5'] },
  { path: k8sTagPath, oldValue: 'v1.32.1', changedInVersions: ['0.25.2', '0.26.1'] },
  { path: k8sTagPath, oldValue: 'v1.33.1', changedInVersions: ['0.27.1'] },
  { path: k8sTagPath, oldValue: 'v1.36.5', changedInVersions: ['0.37.5'] },
  { path: k8sTagPath, oldValue: 'v1.36.0', changedInVersions: ['0.37.4'] },
  { path: k3sTagPath, oldValue: 'v1.32.1-k3s1', changedInVersions: ['0.25.2', '0.26.1'] },
  { path: k3sTagPath, oldValue: 'v1.33.1-k3s1', changedInVersions: ['0.27.1'] },
  {
    path: 'controlPlane.statefulSet.resources.requests.ephemeral-storage',
    oldValue: '400Mi',
    changedInVersions: ['0.26.2', '0.27.1'],
  },
  {
    path: 'controlPlane.backingStore.etcd.deploy.headlessService.enabled',
    oldValue: true,
    changedInVersions: ['0.20.6', '0.21.2'],
  },
]

/** Returns the defaults of an exact chart version (`0.24.1`), given those of the latest patch version. */
export function applyPatchDefaults(latestDefaults: JsonObject, chartVersion: string): JsonObject {
  let defaults = latestDefaults
  for (const { path, oldValue, changedInVersions } of changedDefaults) {
    const isChangedInLaterPatch = changedInVersions.some((version) =>
      isLaterPatchOfSameMinor(version, chartVersion),
    )
    if (isChangedInLaterPatch) defaults = setAtPath(defaults, splitDottedPath(path), oldValue)
  }
  return defaults
}
