import {
  applyEditToValues,
  resolveDeploymentMode,
  fipsRepository,
  fipsImagePath,
  fipsTagsSince,
  type JsonObject,
  parseMinorNumber,
  listMissingFipsSettings,
  toSetOrUnsetEdit,
  usesFips,
  listNonFipsSettings,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { readDistroId, getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { FormState, ConfigCondition, FormRow } from '../../form/step.ts'
import { diffOverridesToEdits, defineSwitch } from '../../form/switch.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import type { Config } from '../../../core/config.ts'

// The switch "FIPS images". It selects the FIPS-compliant builds of vCluster and its components, and keeps
// them correct when the chart version or the starting point changes.

const repositoryPath = fipsImagePath.join('.')
const corednsPath = 'controlPlane.coredns'
const dnsPodsPath = `${corednsPath}.deployment`

/**
 * Standalone and Docker (the deployment modes) and private nodes do not share the nodes of a host cluster.
 */
const hasOwnNodes = (config: Config): boolean =>
  resolveDeploymentMode(config) !== null || getDottedValue(config.overrides, 'privateNodes.enabled') === true

/** A chart without a version number, such as the user's own, counts as new enough. */
const hasFipsTags = ({ chart }: Config): boolean =>
  (parseMinorNumber(chart) ?? fipsTagsSince) >= fipsTagsSince

/**
 * Checks whether the values choose the images. That is only so for k8s on a host cluster; the install script
 * of Standalone chooses them itself.
 */
const choosesImages = (config: Config): boolean =>
  resolveDeploymentMode(config) === null && readDistroId(config.overrides) === 'k8s'

/** Checks whether the image tag of Kubernetes must end in `-fips`. */
export const needsFipsTag = (config: Config): boolean =>
  usesFips(config.overrides) && choosesImages(config) && hasFipsTags(config)

/**
 * CoreDNS has no FIPS image, so it is embedded in the control plane instead. That is possible only on shared
 * nodes.
 */
const shouldEmbedDns = (config: Config): boolean =>
  !hasOwnNodes(config) && getDottedValue(config.overrides, `${corednsPath}.enabled`) !== false

/** Writes settings, each a path with its new value. */
const withSettings = (values: JsonObject, settings: ReturnType<typeof listNonFipsSettings>): JsonObject =>
  settings
    .map(({ path, value }) => toSetOrUnsetEdit({ path, after: value }))
    .reduce(applyEditToValues, values)

const withFipsImages = (values: JsonObject, { config, catalog }: FormState): JsonObject =>
  choosesImages(config)
    ? withSettings(
        values,
        listMissingFipsSettings(values, catalog.defaults, parseMinorNumber(catalog.minor) ?? 0),
      )
    : values

const withUsualImages = (values: JsonObject, { catalog }: FormState): JsonObject =>
  withSettings(values, listNonFipsSettings(values, catalog.defaults))

function withEmbeddedDns(values: JsonObject, isEmbedded: boolean): JsonObject {
  const newValues = withDottedValue(values, `${corednsPath}.embedded`, isEmbedded || undefined)
  return isEmbedded ? withDottedValue(newValues, dnsPodsPath, undefined) : newValues
}

/**
 * Takes back the settings for CoreDNS pods that a new starting point has written, such as 2 replicas:
 * embedded CoreDNS has no pods. Settings that the user types, or that come from a file, stay.
 */
function withoutGeneratedDnsPods(values: JsonObject, oldConfig: Config, { start }: Config): JsonObject {
  const isRegenerated = start !== oldConfig.start && start.presetId !== null
  const isEmbedded = getDottedValue(values, `${corednsPath}.embedded`) === true
  return isRegenerated && isEmbedded
    ? withDottedValue(values, dnsPodsPath, getDottedValue(oldConfig.overrides, dnsPodsPath))
    : values
}

const isActive: ConfigCondition = ({ overrides }) => usesFips(overrides)

const fipsQuestion = defineSwitch(
  {
    questionId: 'fips',
    paths: [repositoryPath],
    title: 'FIPS images',
    help: 'Needs a paid licence: vCluster Platform, Scale tier.',
  },
  isActive,
  (input, isOn) => {
    const { config } = input
    const values = withDottedValue(config.overrides, repositoryPath, isOn ? fipsRepository : undefined)
    const valuesWithImages = isOn ? withFipsImages(values, input) : withUsualImages(values, input)
    return diffOverridesToEdits(
      input,
      shouldEmbedDns(config) ? withEmbeddedDns(valuesWithImages, isOn) : valuesWithImages,
    )
  },
)

export const fipsSetUp: SetUp = {
  question: fipsQuestion,
  ownedPaths: [repositoryPath],
  // Each chart has its own version of Kubernetes, and older ones name its FIPS image differently.
  updateAfterChange: (before, after) => {
    const [oldConfig, newConfig] = [before.config, after.config]
    if (!usesFips(oldConfig.overrides) || !usesFips(newConfig.overrides)) return newConfig.overrides
    const keepsImages =
      oldConfig.chart === newConfig.chart && choosesImages(oldConfig) === choosesImages(newConfig)
    const values = keepsImages
      ? newConfig.overrides
      : withFipsImages(withUsualImages(newConfig.overrides, before), after)
    return shouldEmbedDns(oldConfig) === shouldEmbedDns(newConfig)
      ? withoutGeneratedDnsPods(values, oldConfig, newConfig)
      : withEmbeddedDns(values, shouldEmbedDns(newConfig))
  },
}

const hasFipsBuild: ConfigCondition = (config, { effective }) =>
  readDistroId(effective) === 'k8s' &&
  resolveDeploymentMode(config) !== 'docker' &&
  (!hasOwnNodes(config) || hasFipsTags(config))

export const fipsFold: FormRow = {
  title: 'FIPS images',
  when: (config, view) => isActive(config, view) || hasFipsBuild(config, view),
  summarise: (config, view) => (isActive(config, view) ? t`on` : t`off`),
  entries: [fipsQuestion],
}
