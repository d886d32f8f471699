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
//
// CoreDNS has no FIPS image, so the switch also embeds CoreDNS in the control plane.

const repositoryPath = controlPlaneImageRepositoryPath.join('.')
const corednsPath = 'controlPlane.coredns'
const dnsEmbeddedPath = `${corednsPath}.embedded`
const dnsDeploymentPath = `${corednsPath}.deployment`

const isFipsSwitchOn: ConfigCondition = ({ overrides }) => usesFips(overrides)

const fipsSwitch = defineSwitch(
  {
    questionId: 'fips',
    paths: [repositoryPath],
    title: 'FIPS images',
    help: 'Needs a paid licence: vCluster Platform, Scale tier.',
  },
  isFipsSwitchOn,
  buildFipsSwitchEdits,
)

export const fipsImagesRow: FormRow = {
  title: 'FIPS images',
  when: (config, view) => isFipsSwitchOn(config, view) || canOfferFips(config, view.effectiveValues),
  summarise: (config, view) => (isFipsSwitchOn(config, view) ? t`on` : t`off`),
  entries: [fipsSwitch],
}

export const fipsSetUp: SetUp = {
  question: fipsSwitch,
  ownedPaths: [repositoryPath],
  updateAfterChange: (before, after) => {
    const isFipsStillOn = usesFips(before.config.overrides) && usesFips(after.config.overrides)
    if (!isFipsStillOn) return after.config.overrides
    const overridesWithNewImages = replaceOutdatedFipsImages(before, after)
    return updateDnsSettings(overridesWithNewImages, before.config, after.config)
  },
}

/** Checks whether the image tag of Kubernetes must end in `-fips`. */
export const needsFipsTag = (config: Config): boolean =>
  usesFips(config.overrides) && canValuesSelectImages(config) && doesChartUseFipsTags(config)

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

/** A chart whose version cannot be parsed counts as new enough. */
function doesChartUseFipsTags({ chart }: Config): boolean {
  const chartMinor = parseMinorNumber(chart)
  return chartMinor === null || chartMinor >= firstChartMinorWithFipsTags
}

/**
 * The values can select the FIPS images of Kubernetes only for k8s on a host cluster. With Standalone, the
 * install script selects the FIPS builds.
 */
function canValuesSelectImages(config: Config): boolean {
  return resolveDeploymentMode(config) === null && readDistroId(config.overrides) === 'k8s'
}

/**
 * Checks whether FIPS needs to embed CoreDNS. That applies only on shared nodes, and only if CoreDNS is
 * enabled.
 */
function mustEmbedDnsForFips(config: Config): boolean {
  return usesSharedNodes(config) && getDottedValue(config.overrides, `${corednsPath}.enabled`) !== false
}

function buildFipsSwitchEdits(state: FormState, isOn: boolean): readonly Edit[] {
  let overrides = withDottedValue(state.config.overrides, repositoryPath, isOn ? fipsRepository : undefined)
  overrides = isOn ? withFipsImages(overrides, state) : withoutFipsImages(overrides, state)
  if (mustEmbedDnsForFips(state.config))
    overrides = isOn ? withEmbeddedDns(overrides) : withoutEmbeddedDns(overrides)
  return diffOverridesToEdits(state, overrides)
}

/**
 * Replaces the FIPS images of the old config with those of the new config. Each chart has its own version of
 * Kubernetes, and older charts name the FIPS image differently.
 */
function replaceOutdatedFipsImages(before: FormState, after: FormState): JsonObject {
  const areImagesOutdated =
    before.config.chart !== after.config.chart ||
    canValuesSelectImages(before.config) !== canValuesSelectImages(after.config)
  if (!areImagesOutdated) return after.config.overrides
  const overridesWithoutOldImages = withoutFipsImages(after.config.overrides, before)
  return withFipsImages(overridesWithoutOldImages, after)
}

/** Adapts the settings of CoreDNS to a change of the config. */
function updateDnsSettings(overrides: JsonObject, oldConfig: Config, newConfig: Config): JsonObject {
  // For example, turning on private nodes ends the embedding.
  const shouldEmbed = mustEmbedDnsForFips(newConfig)
  const hasEmbeddingChanged = shouldEmbed !== mustEmbedDnsForFips(oldConfig)
  if (hasEmbeddingChanged) return shouldEmbed ? withEmbeddedDns(overrides) : withoutEmbeddedDns(overrides)

  // A starting point writes settings for CoreDNS pods, such as 2 replicas. Embedded CoreDNS has no pods, so
  // the earlier settings are restored.
  const isDnsEmbedded = getDottedValue(overrides, dnsEmbeddedPath) === true
  if (!isDnsEmbedded || !hasNewStartingPoint(oldConfig, newConfig)) return overrides
  return withDottedValue(overrides, dnsDeploymentPath, getDottedValue(oldConfig.overrides, dnsDeploymentPath))
}

/** Checks whether the change has applied a starting point. Opening a values file does not count. */
function hasNewStartingPoint(oldConfig: Config, newConfig: Config): boolean {
  // Configs are immutable, so a changed `start` is another object.
  const hasStartChanged = newConfig.start !== oldConfig.start
  const isFromFile = newConfig.start.presetId === null
  return hasStartChanged && !isFromFile
}

function withFipsImages(overrides: JsonObject, { config, catalog }: FormState): JsonObject {
  if (!canValuesSelectImages(config)) return overrides
  const chartMinor = parseMinorNumber(catalog.minor) ?? 0
  const editsToFips = listEditsToUseFipsImages(overrides, catalog.defaults, chartMinor)
  return applyImageEdits(overrides, editsToFips)
}

function withoutFipsImages(overrides: JsonObject, { catalog }: FormState): JsonObject {
  const editsThatUndoFips = listEditsToLeaveFipsImages(overrides, catalog.defaults)
  return applyImageEdits(overrides, editsThatUndoFips)
}

function applyImageEdits(
  overrides: JsonObject,
  imageEdits: ReturnType<typeof listEditsToLeaveFipsImages>,
): JsonObject {
  const edits = imageEdits.map(({ path, value }) => toSetOrUnsetEdit({ path, after: value }))
  return edits.reduce(applyEditToValues, overrides)
}

/** Embeds CoreDNS in the control plane, and removes the settings for its pods. */
function withEmbeddedDns(overrides: JsonObject): JsonObject {
  const newOverrides = withDottedValue(overrides, dnsEmbeddedPath, true)
  return withDottedValue(newOverrides, dnsDeploymentPath, undefined)
}

function withoutEmbeddedDns(overrides: JsonObject): JsonObject {
  return withDottedValue(overrides, dnsEmbeddedPath, undefined)
}
