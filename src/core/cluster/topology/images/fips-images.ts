import type { JsonObject, Path } from '../../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'

// FIPS builds use certified cryptography. This file lists the edits that switch the Kubernetes images of a
// virtual cluster to these builds, and back. Keys such as `image.tag` are relative to
// `controlPlane.distro.k8s`.

interface ImageEdit {
  readonly path: Path
  /** Undefined removes the setting. */
  readonly value: string | undefined
}

/** Returns the override of a key, or else the chart's default. */
type SettingReader = (key: string) => string

/**
 * From chart 0.31 on, a tag selects the FIPS build of an image. Older charts get FIPS images from another
 * repository. Chart 0.31 is also the first with FIPS builds for private nodes and Standalone.
 */
export const firstChartMinorWithFipsTags = 31

/** In older charts, each Kubernetes component has an image of its own. */
const firstChartMinorWithSingleImage = 25
const componentImageKeys = ['apiServer.image', 'controllerManager.image', 'scheduler.image']

const kubernetesFipsRegistry = 'ghcr.io'
const kubernetesFipsRepository = 'loft-sh/kubernetes-fips'

/** Matches `v1.35.0` and `v1.35.0-full`. */
const plainTagPattern = /^(?<version>v\d+\.\d+\.\d+)(?<variant>-full)?$/

/**
 * Lists the edits that the values still need for FIPS images of Kubernetes. Source: loft-sh/vcluster-docs
 * security/fips.mdx of 0.25 to 0.37, and _partials/deploy/fips-config.mdx.
 * @checked 2026-12-27
 */
export function listEditsToUseFipsImages(
  overrides: JsonObject,
  defaults: JsonObject,
  chartMinor: number,
): readonly ImageEdit[] {
  const readSetting: SettingReader = (key) =>
    read.string(overrides, toDistroPath(key)) || read.string(defaults, toDistroPath(key))
  const imageKeys = chartMinor < firstChartMinorWithSingleImage ? componentImageKeys : ['image']
  // An image from a FIPS repository needs no edit, whatever its tag is.
  const nonFipsImageKeys = imageKeys.filter(
    (imageKey) => !readSetting(`${imageKey}.repository`).includes('fips'),
  )
  if (nonFipsImageKeys.length === 0) return []
  if (chartMinor < firstChartMinorWithFipsTags) {
    return nonFipsImageKeys.flatMap((imageKey) => listFipsRepositoryEdits(imageKey, readSetting))
  }
  return listFipsTagEdits(readSetting)
}

/**
 * Lists the edits that switch from FIPS images of Kubernetes back to the usual ones, for any chart version.
 */
export function listEditsToLeaveFipsImages(
  overrides: JsonObject,
  defaults: JsonObject,
): readonly ImageEdit[] {
  const imageKeys = ['image', ...componentImageKeys]
  const tagKeys = ['version', ...imageKeys.map((imageKey) => `${imageKey}.tag`)]
  const repositoryEdits = imageKeys.flatMap((imageKey) => listFipsRepositoryRemovals(imageKey, overrides))
  return [...repositoryEdits, ...listPlainTagEdits(tagKeys, overrides, defaults)]
}

/**
 * Returns the tag of the FIPS build of the same Kubernetes version: `v1.35.0-full` becomes
 * `v1.35.0-fips-full`.
 */
export function toFipsTag(tag: string): string {
  return tag.replace(plainTagPattern, '$<version>-fips$<variant>')
}

function listFipsRepositoryEdits(imageKey: string, readSetting: SettingReader): readonly ImageEdit[] {
  const edits: ImageEdit[] = []
  if (readSetting(`${imageKey}.registry`) === 'registry.k8s.io') {
    edits.push({ path: toDistroPath(`${imageKey}.registry`), value: kubernetesFipsRegistry })
  }
  edits.push({ path: toDistroPath(`${imageKey}.repository`), value: kubernetesFipsRepository })
  return edits
}

function listFipsTagEdits(readSetting: SettingReader): readonly ImageEdit[] {
  // If `version` is set, the chart uses it instead of the tag of the image.
  const tagKey = readSetting('version') === '' ? 'image.tag' : 'version'
  const tag = readSetting(tagKey)
  const fipsTag = toFipsTag(tag)
  return fipsTag === tag ? [] : [{ path: toDistroPath(tagKey), value: fipsTag }]
}

function listFipsRepositoryRemovals(imageKey: string, overrides: JsonObject): readonly ImageEdit[] {
  const repositoryPath = toDistroPath(`${imageKey}.repository`)
  if (getAtPath(overrides, repositoryPath) !== kubernetesFipsRepository) return []
  const edits: ImageEdit[] = [{ path: repositoryPath, value: undefined }]
  const registryPath = toDistroPath(`${imageKey}.registry`)
  if (getAtPath(overrides, registryPath) === kubernetesFipsRegistry)
    edits.push({ path: registryPath, value: undefined })
  return edits
}

/**
 * Removes `-fips` from each tag. If that leaves the chart's default Kubernetes version, the setting is
 * removed.
 */
function listPlainTagEdits(
  tagKeys: readonly string[],
  overrides: JsonObject,
  defaults: JsonObject,
): readonly ImageEdit[] {
  const defaultVersion = getAtPath(defaults, toDistroPath('image.tag'))
  const edits: ImageEdit[] = []
  for (const tagKey of tagKeys) {
    const path = toDistroPath(tagKey)
    const tag = read.string(overrides, path)
    if (!tag.includes('-fips')) continue
    const plainTag = tag.replace('-fips', '')
    edits.push({ path, value: plainTag === defaultVersion ? undefined : plainTag })
  }
  return edits
}

function toDistroPath(key: string): Path {
  return splitDottedPath(`controlPlane.distro.k8s.${key}`)
}
