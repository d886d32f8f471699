import {
  applyEditToValues,
  resolveDeploymentMode,
  fipsRepository,
  controlPlaneImageRepositoryPath,
  firstChartMinorWithFipsTags,
  type JsonObject,
  parseMinorNumber,
  listEditsToUseFipsImages,
  toSetOrUnsetEdit,
  usesFips,
  listEditsToLeaveFipsImages,
  type Config,
  type Edit,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { readDistroId, getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { FormState, ConfigCondition, FormRow } from '../../form/step.ts'
import { diffOverridesToEdits, defineSwitch } from '../../form/switch.ts'
import type { SetUp } from '../../set-ups/set-up.ts'

// The switch "FIPS images". It selects the FIPS-compliant builds of vCluster and its components, and keeps
// them correct when the chart version or the starting point changes.

const repositoryPath = controlPlaneImageRepositoryPath.join('.')
const corednsPath = 'controlPlane.coredns'
const dnsEmbeddedPath = `${corednsPath}.embedded`
const dnsDeploymentPath = `${corednsPath}.deployment`

const usesFipsImages: ConfigCondition = ({ overrides }) => usesFips(overrides)

const fipsSwitch = defineSwitch(
  {
    questionId: 'fips',
    paths: [repositoryPath],
    title: 'FIPS images',
    help: 'Needs a paid licence: vCluster Platform, Scale tier.',
  },
  usesFipsImages,
  buildFipsSwitchEdits,
)

export const fipsImagesRow: FormRow = {
  title: 'FIPS images',
  when: (config, view) => usesFipsImages(config, view) || canOfferFips(config, view.effectiveValues),
  summarise: (config, view) => (usesFipsImages(config, view) ? t`on` : t`off`),
  entries: [fipsSwitch],
}

export const fipsSetUp: SetUp = {
  question: fipsSwitch,
  ownedPaths: [repositoryPath],
  updateAfterChange: (before, after) => {
    const isFipsStillOn = usesFips(before.config.overrides) && usesFips(after.config.overrides)
    if (!isFipsStillOn) return after.config.overrides
    const valuesWithNewImages = replaceOutdatedFipsImages(before, after)
    return updateDnsEmbedding(valuesWithNewImages, before.config, after.config)
  },
}

/** Checks whether the image tag of Kubernetes must end in `-fips`. */
export const needsFipsTag = (config: Config): boolean =>
  usesFips(config.overrides) && areImagesSetInValues(config) && doesChartUseFipsTags(config)

/**
 * FIPS is offered for the k8s distribution, except with the Docker driver. Private nodes and Standalone also
 * need a chart that is new enough to have `-fips` tags.
 */
function canOfferFips(config: Config, effectiveValues: JsonObject): boolean {
  if (readDistroId(effectiveValues) !== 'k8s' || resolveDeploymentMode(config) === 'docker') return false
  return usesSharedNodes(config) || doesChartUseFipsTags(config)
}

function usesSharedNodes(config: Config): boolean {
  const hasHostCluster = resolveDeploymentMode(config) === null
  return hasHostCluster && getDottedValue(config.overrides, 'privateNodes.enabled') !== true
}

/** A chart without a version number, such as the user's own, counts as new enough. */
function doesChartUseFipsTags({ chart }: Config): boolean {
  const chartMinor = parseMinorNumber(chart)
  return chartMinor === null || chartMinor >= firstChartMinorWithFipsTags
}

/**
 * The values select the images only for k8s on a host cluster. The install script of Standalone does it
 * itself.
 */
function areImagesSetInValues(config: Config): boolean {
  return resolveDeploymentMode(config) === null && readDistroId(config.overrides) === 'k8s'
}

/**
 * CoreDNS has no FIPS image, so it is embedded in the control plane instead. That is possible only on shared
 * nodes.
 */
function shouldEmbedDns(config: Config): boolean {
  return usesSharedNodes(config) && getDottedValue(config.overrides, `${corednsPath}.enabled`) !== false
}

function buildFipsSwitchEdits(state: FormState, isOn: boolean): readonly Edit[] {
  let values = withDottedValue(state.config.overrides, repositoryPath, isOn ? fipsRepository : undefined)
  values = isOn ? withFipsImages(values, state) : withoutFipsImages(values, state)
  if (shouldEmbedDns(state.config)) values = isOn ? withEmbeddedDns(values) : withoutEmbeddedDns(values)
  return diffOverridesToEdits(state, values)
}

/**
 * Each chart has its own version of Kubernetes, and older ones name its FIPS image differently. So the images
 * of the old chart are replaced with those of the new one.
 */
function replaceOutdatedFipsImages(before: FormState, after: FormState): JsonObject {
  const isSameChart = before.config.chart === after.config.chart
  const isSameImageSource = areImagesSetInValues(before.config) === areImagesSetInValues(after.config)
  if (isSameChart && isSameImageSource) return after.config.overrides
  const valuesWithoutOldImages = withoutFipsImages(after.config.overrides, before)
  return withFipsImages(valuesWithoutOldImages, after)
}

/**
 * Embeds CoreDNS, or stops embedding it, if a change requires that, such as turning on private nodes.
 * Otherwise, it only removes the settings for CoreDNS pods that a new starting point has brought.
 */
function updateDnsEmbedding(values: JsonObject, oldConfig: Config, newConfig: Config): JsonObject {
  const shouldEmbed = shouldEmbedDns(newConfig)
  const hasEmbeddingChanged = shouldEmbed !== shouldEmbedDns(oldConfig)
  if (hasEmbeddingChanged) return shouldEmbed ? withEmbeddedDns(values) : withoutEmbeddedDns(values)
  return undoGeneratedDnsPodSettings(values, oldConfig, newConfig)
}

/**
 * A newly generated starting point writes settings for CoreDNS pods, such as 2 replicas. Embedded CoreDNS has
 * no pods, so this restores what was there before. Settings that the user types, or that come from a file,
 * stay.
 */
function undoGeneratedDnsPodSettings(values: JsonObject, oldConfig: Config, newConfig: Config): JsonObject {
  // Configs are immutable, so a changed starting point is another object.
  const hasNewStartingPoint = newConfig.start !== oldConfig.start
  const isGenerated = newConfig.start.presetId !== null
  const isDnsEmbedded = getDottedValue(values, dnsEmbeddedPath) === true
  if (!hasNewStartingPoint || !isGenerated || !isDnsEmbedded) return values
  return withDottedValue(values, dnsDeploymentPath, getDottedValue(oldConfig.overrides, dnsDeploymentPath))
}

function withFipsImages(values: JsonObject, { config, catalog }: FormState): JsonObject {
  if (!areImagesSetInValues(config)) return values
  const chartMinor = parseMinorNumber(catalog.minor) ?? 0
  const editsToFips = listEditsToUseFipsImages(values, catalog.defaults, chartMinor)
  return applyImageEdits(values, editsToFips)
}

function withoutFipsImages(values: JsonObject, { catalog }: FormState): JsonObject {
  const editsThatUndoFips = listEditsToLeaveFipsImages(values, catalog.defaults)
  return applyImageEdits(values, editsThatUndoFips)
}

function applyImageEdits(
  values: JsonObject,
  imageEdits: ReturnType<typeof listEditsToLeaveFipsImages>,
): JsonObject {
  const edits = imageEdits.map(({ path, value }) => toSetOrUnsetEdit({ path, after: value }))
  return edits.reduce(applyEditToValues, values)
}

/** Embeds CoreDNS in the control plane, and removes the settings for its pods. */
function withEmbeddedDns(values: JsonObject): JsonObject {
  const newValues = withDottedValue(values, dnsEmbeddedPath, true)
  return withDottedValue(newValues, dnsDeploymentPath, undefined)
}

function withoutEmbeddedDns(values: JsonObject): JsonObject {
  return withDottedValue(values, dnsEmbeddedPath, undefined)
}
