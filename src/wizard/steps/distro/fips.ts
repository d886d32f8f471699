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
  hasPrivateNodes,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { readDistroId, getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { FormState, ConfigCondition, FormRow } from '../../form/step.ts'
import { diffOverridesToEdits, defineSwitch } from '../../form/switch.ts'
import type { SetUp } from '../../set-ups/set-up.ts'

// The switch "FIPS images". Turning it on changes three things in the overrides:
// 1. The vCluster image comes from the repository of the FIPS-compliant build.
// 2. The Kubernetes images are replaced by their FIPS-compliant builds.
// 3. CoreDNS is embedded in the control plane, because CoreDNS has no FIPS image.
//
// While the switch is on, `fipsSetUp` keeps 2 and 3 correct, for example when the chart version changes.

const vclusterRepositoryPath = controlPlaneImageRepositoryPath.join('.')
const corednsPath = 'controlPlane.coredns'
const dnsEmbeddedPath = `${corednsPath}.embedded`
const dnsDeploymentPath = `${corednsPath}.deployment`

const isFipsSwitchOn: ConfigCondition = ({ overrides }) => usesFips(overrides)

const fipsSwitch = defineSwitch(
  {
    questionId: 'fips',
    paths: [vclusterRepositoryPath],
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
  ownedPaths: [vclusterRepositoryPath],
  updateAfterChange: (before, after) => {
    const isFipsStillOn = usesFips(before.config.overrides) && usesFips(after.config.overrides)
    if (!isFipsStillOn) return after.config.overrides
    const overridesWithNewImages = updateKubernetesImages(before, after)
    return updateDnsSettings(overridesWithNewImages, before.config, after.config)
  },
}

/** FIPS is offered for the k8s distribution, except with the Docker driver. */
function canOfferFips(config: Config, effectiveValues: JsonObject): boolean {
  if (readDistroId(effectiveValues) !== 'k8s' || resolveDeploymentMode(config) === 'docker') return false
  if (usesSharedNodes(config)) return true
  // Private nodes and Standalone support FIPS only with the newer charts.
  return doesChartUseFipsTags(config)
}

function usesSharedNodes(config: Config): boolean {
  const hasHostCluster = resolveDeploymentMode(config) === null
  return hasHostCluster && !hasPrivateNodes(config.overrides)
}

/**
 * Newer charts select a FIPS build of Kubernetes by a tag with `-fips`. Older charts select it by a separate
 * repository. A chart whose version cannot be parsed counts as newer.
 */
function doesChartUseFipsTags({ chart }: Config): boolean {
  const chartMinor = parseMinorNumber(chart)
  return chartMinor === null || chartMinor >= firstChartMinorWithFipsTags
}

function buildFipsSwitchEdits(state: FormState, isOn: boolean): readonly Edit[] {
  const overrides = isOn ? withFipsOn(state) : withFipsOff(state)
  return diffOverridesToEdits(state, overrides)
}

function withFipsOn(state: FormState): JsonObject {
  let overrides = withDottedValue(state.config.overrides, vclusterRepositoryPath, fipsRepository)
  overrides = withFipsKubernetesImages(overrides, state)
  return mustEmbedDnsForFips(state.config) ? withEmbeddedDns(overrides) : overrides
}

function withFipsOff(state: FormState): JsonObject {
  let overrides = withDottedValue(state.config.overrides, vclusterRepositoryPath, undefined)
  overrides = withUsualKubernetesImages(overrides, state)
  return mustEmbedDnsForFips(state.config) ? withoutEmbeddedDns(overrides) : overrides
}

// The Kubernetes images.

/**
 * Checks whether the values decide which Kubernetes images run. They do so only for k8s on a host cluster.
 * With Standalone, for example, the install script selects the FIPS builds instead.
 */
function doValuesSelectKubernetesImages(config: Config): boolean {
  const hasHostCluster = resolveDeploymentMode(config) === null
  return hasHostCluster && readDistroId(config.overrides) === 'k8s'
}

/** Checks whether the tag of the Kubernetes image must have `-fips`. */
export function needsFipsTag(config: Config): boolean {
  const needsFipsKubernetesImages = usesFips(config.overrides) && doValuesSelectKubernetesImages(config)
  return needsFipsKubernetesImages && doesChartUseFipsTags(config)
}

function withFipsKubernetesImages(overrides: JsonObject, { config, catalog }: FormState): JsonObject {
  if (!doValuesSelectKubernetesImages(config)) return overrides
  const chartMinor = parseMinorNumber(catalog.minor) ?? 0
  return applyImageEdits(overrides, listEditsToUseFipsImages(overrides, catalog.defaults, chartMinor))
}

function withUsualKubernetesImages(overrides: JsonObject, { catalog }: FormState): JsonObject {
  return applyImageEdits(overrides, listEditsToLeaveFipsImages(overrides, catalog.defaults))
}

function applyImageEdits(
  overrides: JsonObject,
  imageEdits: ReturnType<typeof listEditsToLeaveFipsImages>,
): JsonObject {
  const edits = imageEdits.map(({ path, value }) => toSetOrUnsetEdit({ path, after: value }))
  return edits.reduce(applyEditToValues, overrides)
}

/**
 * Adapts the Kubernetes images to a change of the config. For example, each chart has its own version of
 * Kubernetes, so another chart needs other FIPS images.
 */
function updateKubernetesImages(before: FormState, after: FormState): JsonObject {
  const areImagesOutdated =
    before.config.chart !== after.config.chart ||
    before.config.version !== after.config.version ||
    doValuesSelectKubernetesImages(before.config) !== doValuesSelectKubernetesImages(after.config)
  if (!areImagesOutdated) return after.config.overrides
  const overridesWithUsualImages = withUsualKubernetesImages(after.config.overrides, before)
  return withFipsKubernetesImages(overridesWithUsualImages, after)
}

// CoreDNS.

/** FIPS needs to embed CoreDNS only on shared nodes, and only if CoreDNS is enabled. */
function mustEmbedDnsForFips(config: Config): boolean {
  return usesSharedNodes(config) && getDottedValue(config.overrides, `${corednsPath}.enabled`) !== false
}

/**
 * Embeds CoreDNS in the control plane. CoreDNS then has no Deployment, so the settings for that are removed.
 */
function withEmbeddedDns(overrides: JsonObject): JsonObject {
  const newOverrides = withDottedValue(overrides, dnsEmbeddedPath, true)
  return withDottedValue(newOverrides, dnsDeploymentPath, undefined)
}

function withoutEmbeddedDns(overrides: JsonObject): JsonObject {
  return withDottedValue(overrides, dnsEmbeddedPath, undefined)
}

/** Adapts the settings of CoreDNS to a change of the config. */
function updateDnsSettings(overrides: JsonObject, oldConfig: Config, newConfig: Config): JsonObject {
  // For example, turning on private nodes ends the embedding.
  const shouldEmbed = mustEmbedDnsForFips(newConfig)
  const hasEmbeddingChanged = shouldEmbed !== mustEmbedDnsForFips(oldConfig)
  if (hasEmbeddingChanged) return shouldEmbed ? withEmbeddedDns(overrides) : withoutEmbeddedDns(overrides)

  const isDnsEmbedded = getDottedValue(overrides, dnsEmbeddedPath) === true
  if (isDnsEmbedded && hasNewStartingPoint(oldConfig, newConfig)) {
    // The starting point may have added settings for the Deployment of CoreDNS, such as 2 replicas. They are
    // useless here, so we undo that addition. Usually there were no such settings before, and none remain.
    const oldDeploymentSettings = getDottedValue(oldConfig.overrides, dnsDeploymentPath)
    return withDottedValue(overrides, dnsDeploymentPath, oldDeploymentSettings)
  }
  return overrides
}

/** Checks whether the change has applied a starting point. Opening a values file does not count. */
function hasNewStartingPoint(oldConfig: Config, newConfig: Config): boolean {
  // Configs are immutable, so a changed `start` is another object.
  const hasStartChanged = newConfig.start !== oldConfig.start
  const isFromFile = newConfig.start.presetId === null
  return hasStartChanged && !isFromFile
}
