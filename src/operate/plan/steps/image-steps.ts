import { t } from '../../../i18n/index.ts'
import { canRenderChartExactly } from '../../../core/chart/catalog/seen-releases.ts'
import { listApproximatedChartVersions } from '../../../core/cluster/changes/image-versions.ts'
import { migrateOlderOverrides } from '../../../core/cluster/changes/intermediate.ts'
import type { RenderedRelease } from '../../../core/cluster/changes/rendered-release.ts'
import {
  imagePaths,
  listMirroredImages,
  defaultRegistrySettingPath,
} from '../../../core/cluster/topology/images/images.ts'
import { valuePaths } from '../../../core/cluster/topology/paths.ts'
import { formatMirrorCommands } from '../../../core/exchange/installers/shared/own-registry.ts'
import type { Path } from '../../../core/text/json.ts'
import { wrapRawShellText } from '../../../core/text/shell/compose.ts'
import { read } from '../../../core/text/values/tree.ts'
import { type RunbookBlock, runbookBlock } from '../../runbook/write.ts'
import type { PlanInput, PlannedUpgrade, PlanStep } from '../input.ts'
import { formatPlanEdit } from '../upgrades.ts'

// The steps of an upgrade plan that prepare its container images: new digests for pinned tags, and copies in
// the user's own registry.

/** The value of a tag setting, such as `v1.35.0@sha256:…`. Missing parts are empty. */
interface TagSetting {
  readonly tag: string
  readonly digest: string
}

/** The settings that hold an image tag, to which a digest can be appended. */
const tagPaths: readonly Path[] = [
  ...imagePaths.map((path) => [...path, 'tag']),
  [...valuePaths.k8sDistro, 'version'],
]

/**
 * Returns the step that asks for the digests of new images; empty unless the values pin an image that
 * changes.
 * @param releases the chart versions with their values that the plan applies, in order
 */
export function buildDigestReplacementSteps(
  input: PlanInput,
  releases: readonly RenderedRelease[],
): readonly PlanStep[] {
  const editLines: string[] = []
  for (const path of tagPaths) {
    const releasesNeedingDigest = releases.filter((release) => needsNewDigest(input, release, path))
    const tags = new Set(releasesNeedingDigest.map(({ overrides }) => readTagSetting(overrides, path).tag))
    if (tags.size === 0) continue
    // The line is only shown to the user. If the plan passes through several tags, it lists them all.
    const tagListText = [...tags].map((tag) => `${tag}@sha256:DIGEST`).join(', ')
    editLines.push(formatPlanEdit(input, { op: 'set', path, value: tagListText }))
  }
  if (editLines.length === 0) return []
  const blocks = [
    runbookBlock.introduction(
      t`An old digest keeps the old image running, and a tag alone is not pinned. Before you apply one of these tags, add the digest of its image, which docker buildx imagetools inspect shows:`,
    ),
    ...runbookBlock.list(editLines),
  ]
  return [{ id: 'replace-digests', title: t`Replace the pinned digests`, blocks }]
}

/**
 * Checks whether the user must look up a digest for the tag at `path`. `plannedRelease` is one of the
 * releases that the plan applies. The plan may have written its tag.
 */
function needsNewDigest(input: PlanInput, plannedRelease: RenderedRelease, path: Path): boolean {
  const planned = readTagSetting(plannedRelease.overrides, path)
  if (planned.tag === '') return false
  // The running values are migrated to the planned chart, in case the setting had another path before.
  const { values: runningValues } = migrateOlderOverrides(
    input.runningRelease.overrides,
    plannedRelease.catalog,
  )
  const running = readTagSetting(runningValues, path)

  // A digest is outdated if the tag has changed without it, as from `v1@sha256:abc` to `v2@sha256:abc`.
  if (planned.digest !== '') return planned.digest === running.digest && planned.tag !== running.tag

  const userSettings = [running, readTagSetting(input.newRelease.overrides, path)]
  return hasPlanDroppedDigest(planned.tag, userSettings)
}

/**
 * Checks whether it is the plan's doing that a tag has no digest. For example, the user goes from
 * `v1@sha256:abc` to `v3@sha256:def`, and the plan passes through `v2`.
 * @param userSettings what the user has written in the running and in the new values
 */
function hasPlanDroppedDigest(tagWithoutDigest: string, userSettings: readonly TagSetting[]): boolean {
  const isUsersOwnTag = userSettings.some(({ tag, digest }) => tag === tagWithoutDigest && digest === '')
  if (isUsersOwnTag) return false
  return userSettings.some(({ digest }) => digest !== '')
}

function readTagSetting(overrides: RenderedRelease['overrides'], path: Path): TagSetting {
  const [tag = '', digest = ''] = read.string(overrides, path).split('@')
  return { tag, digest }
}

/** Returns the step that copies the images of all new versions into the user's own registry. */
export function buildMirrorSteps(input: PlanInput, upgrades: readonly PlannedUpgrade[]): readonly PlanStep[] {
  const blocks = upgrades.flatMap((upgrade) => buildMirrorBlocks(input, upgrade))
  return blocks.length > 0 ? [{ id: 'mirror', title: t`Copy the new images to your registry`, blocks }] : []
}

/** Returns the instructions to copy the images that an upgrade adds. */
function buildMirrorBlocks(
  input: PlanInput,
  { from: releaseBefore, to: releaseAfter, targetVersionLabel }: PlannedUpgrade,
): readonly RunbookBlock[] {
  // An upgrade that changes only values has no target version.
  const changesOnlyValues = targetVersionLabel === ''
  const hasHostCluster = !releaseAfter.deploymentMode
  if (changesOnlyValues || !hasHostCluster || !usesOwnRegistry(releaseAfter)) return []

  const blocks: RunbookBlock[] = []
  let imagesToCopy = listImages(input, releaseAfter)
  // We lack the templates of some patch releases, and can only approximate these charts. We then cannot tell
  // which images are new, so all images are copied.
  const hasApproximatedChart = listApproximatedChartVersions(releaseBefore, releaseAfter).length > 0
  if (hasApproximatedChart) {
    blocks.push(buildCopyAllImagesAdvice(releaseBefore, releaseAfter))
  } else {
    // The field `to` of an image is the name of its copy in the user's registry.
    const existingCopies = new Set(listImages(input, releaseBefore).map((image) => image.to))
    imagesToCopy = imagesToCopy.filter((image) => !existingCopies.has(image.to))
  }
  if (imagesToCopy.length > 0) {
    const script = formatMirrorCommands(releaseAfter, releaseAfter.catalog, imagesToCopy)
    const commands = wrapRawShellText(script, { changeScope: 'machine' })
    blocks.push(runbookBlock.titledCommand(t`Copy the images of ${targetVersionLabel}`, commands))
  }
  return blocks
}

/** Checks whether the values take all images, or one of them, from another registry than the chart does. */
function usesOwnRegistry({ effectiveValues, catalog }: RenderedRelease): boolean {
  const registryPaths = [defaultRegistrySettingPath, ...imagePaths.map((path) => [...path, 'registry'])]
  return registryPaths.some(
    (path) => read.string(effectiveValues, path) !== read.string(catalog.defaults, path),
  )
}

function listImages({ config: { cluster } }: PlanInput, release: RenderedRelease) {
  return listMirroredImages({ ...release, values: release.effectiveValues, cluster })
}

/**
 * Tells the user to copy all images, because we can only approximate the old or the new chart. Each release
 * on GitHub has a file that lists its images. Source: Justfile of loft-sh/vcluster.
 */
function buildCopyAllImagesAdvice(
  releaseBefore: RenderedRelease,
  releaseAfter: RenderedRelease,
): RunbookBlock {
  const oldVersion = releaseBefore.catalog.chartVersion
  const newVersion = releaseAfter.catalog.chartVersion
  const isOnlyOldChartApproximated = canRenderChartExactly(releaseAfter.catalog)
  if (isOnlyOldChartApproximated) {
    return runbookBlock.text(
      t`We have not seen chart ${oldVersion}, so any image may be new. Copy all images of ${newVersion}.`,
    )
  }
  return runbookBlock.warning(
    t`We have not seen chart ${newVersion}, so it may need other images than we know. Copy all images that are listed in the assets of its GitHub release.`,
  )
}
