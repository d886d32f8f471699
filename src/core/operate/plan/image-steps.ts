import { t } from '../../../i18n/index.ts'
import { hasSeenChart } from '../../chart/catalog/seen-releases.ts'
import { listUnseenCharts } from '../../cluster/changes/image-versions.ts'
import { migrateRunningOverrides } from '../../cluster/changes/intermediate.ts'
import type { RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import { imagePaths, listMirroredImages, registryPath } from '../../cluster/topology/images.ts'
import { paths } from '../../cluster/topology/paths.ts'
import { formatMirrorCommands } from '../../exchange/installers/shared/own-registry.ts'
import type { Path } from '../../text/json.ts'
import { wrapRawShellText } from '../../text/shell/compose.ts'
import { read } from '../../text/values/tree.ts'
import { type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import type { PlanInput, PlannedUpgrade, PlanStep } from './input.ts'
import { formatPlanEdit } from './upgrades.ts'

// The steps of an upgrade plan that prepare its container images: new digests for pinned tags, and copies in
// the user's own registry.

/** The settings that hold an image tag, to which a digest can be appended. */
const tagPaths: readonly Path[] = [
  ...imagePaths.map((path) => [...path, 'tag']),
  [...paths.k8sDistro, 'version'],
]

/** Reads a setting such as `v1.35.0@sha256:…` from the user's values. Missing parts are empty. */
function readPin(overrides: RenderedRelease['overrides'], path: Path): { tag: string; digest: string } {
  const [tag = '', digest = ''] = read.string(overrides, path).split('@')
  return { tag, digest }
}

/**
 * Returns the tag that a state has at `path` if the reader must supply its digest, and otherwise null. That
 * is so if the plan has written a bare tag in place of a pinned one, or if a new tag still has the old
 * digest.
 */
function findTagThatNeedsDigest(
  { runningRelease, newRelease }: PlanInput,
  state: RenderedRelease,
  path: Path,
): string | null {
  const { tag, digest } = readPin(state.overrides, path)
  if (tag === '') return null
  const runningPin = readPin(migrateRunningOverrides(runningRelease.overrides, state.catalog).values, path)
  if (digest !== '') return digest === runningPin.digest && tag !== runningPin.tag ? tag : null
  const newPin = readPin(newRelease.overrides, path)
  const isWrittenByUser = [runningPin, newPin].some((pin) => pin.tag === tag && pin.digest === '')
  return !isWrittenByUser && (runningPin.digest !== '' || newPin.digest !== '') ? tag : null
}

/**
 * Returns the step that asks for the digests of new images; empty unless the values pin an image that
 * changes.
 * @param states those that the plan applies, in order
 */
export function buildDigestSteps(input: PlanInput, states: readonly RenderedRelease[]): readonly PlanStep[] {
  const settings = tagPaths.flatMap((path) => {
    const tags = new Set(states.flatMap((state) => findTagThatNeedsDigest(input, state, path) ?? []))
    const value = [...tags].map((tag) => `${tag}@sha256:DIGEST`).join(', ')
    return tags.size > 0 ? [formatPlanEdit(input, { op: 'set', path, value })] : []
  })
  if (settings.length === 0) return []
  const blocks = [
    runbookBlock.introduction(
      t`An old digest keeps the old image running, and a tag alone is not pinned. Before you apply one of these tags, add the digest of its image, which docker buildx imagetools inspect shows:`,
    ),
    ...runbookBlock.list(settings),
  ]
  return [{ id: 'replace-digests', title: t`Replace the pinned digests`, blocks }]
}

/** Checks whether the values take all images, or one of them, from another registry than the chart does. */
const usesOwnRegistry = ({ effective, catalog }: RenderedRelease): boolean =>
  [registryPath, ...imagePaths.map((path) => [...path, 'registry'])].some(
    (path) => read.string(effective, path) !== read.string(catalog.defaults, path),
  )

/**
 * Returns the instructions to copy the images that an upgrade adds. With a chart that we have not seen, we
 * cannot tell which are new, so all of them are copied.
 */
function buildMirrorBlocks(
  { config: { cluster } }: PlanInput,
  { from, to, targetVersionLabel }: PlannedUpgrade,
): readonly RunbookBlock[] {
  const changesOnlyValues = targetVersionLabel === ''
  if (changesOnlyValues || to.deploymentMode || !usesOwnRegistry(to)) return []
  const [before = [], after = []] = [from, to].map((state) =>
    listMirroredImages({ ...state, values: state.effective, cluster }),
  )
  const isUncertain = listUnseenCharts(from, to).length > 0
  // `image.to` is the name of the copy in the user's registry.
  const images = isUncertain
    ? after
    : after.filter((image) => !before.some((oldImage) => oldImage.to === image.to))
  const blocks = isUncertain ? [adviseCopyingAllImages(from, to)] : []
  if (images.length === 0) return blocks
  const commands = wrapRawShellText(formatMirrorCommands(to, to.catalog, images), { changeScope: 'machine' })
  return [...blocks, runbookBlock.titledCommand(t`Copy the images of ${targetVersionLabel}`, commands)]
}

/** Each release on GitHub has a file that lists its images. Source: Justfile of loft-sh/vcluster. */
function adviseCopyingAllImages(from: RenderedRelease, to: RenderedRelease): RunbookBlock {
  const [oldVersion, newVersion] = [from.catalog.chartVersion, to.catalog.chartVersion]
  return hasSeenChart(to.catalog)
    ? runbookBlock.text(
        t`We have not seen chart ${oldVersion}, so any image may be new. Copy all images of ${newVersion}.`,
      )
    : runbookBlock.warning(
        t`We have not seen chart ${newVersion}, so it may need other images than we know. Copy all images that are listed in the assets of its GitHub release.`,
      )
}

/** Returns the step that copies the images of all new versions into the user's own registry. */
export function buildMirrorSteps(input: PlanInput, upgrades: readonly PlannedUpgrade[]): readonly PlanStep[] {
  const blocks = upgrades.flatMap((upgrade) => buildMirrorBlocks(input, upgrade))
  return blocks.length > 0 ? [{ id: 'mirror', title: t`Copy the new images to your registry`, blocks }] : []
}
