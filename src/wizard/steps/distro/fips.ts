import {
  applyEdit,
  type Config,
  deploymentModeOf,
  fipsRepository,
  fipsSwitch,
  fipsTagsSince,
  type JsonObject,
  minorOf,
  missingFipsImages,
  toEdit,
  usesFips,
  usualImages,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { distroIn, valueAt, withValue } from '../../form/conditions.ts'
import type { ChoiceInput, ConfigTest, FieldSet } from '../../form/step.ts'
import { editsTo, switchEntry } from '../../form/switch.ts'
import type { SetUp } from '../../set-ups/set-up.ts'

const repository = fipsSwitch.join('.')
const coredns = 'controlPlane.coredns'

const hasOwnNodes = (config: Config): boolean =>
  deploymentModeOf(config) !== null || valueAt(config.overrides, 'privateNodes.enabled') === true

const hasFipsTags = ({ chart }: Config): boolean => (minorOf(chart) ?? fipsTagsSince) >= fipsTagsSince

/** The install script of Standalone chooses the images itself. */
const hasImages = (config: Config): boolean =>
  deploymentModeOf(config) === null && distroIn(config.overrides) === 'k8s'

/** Whether the tag of Kubernetes must end in `-fips`. */
export const needsFipsTag = (config: Config): boolean =>
  usesFips(config.overrides) && hasImages(config) && hasFipsTags(config)

/** CoreDNS has no FIPS image. It can be embedded only on shared nodes. */
const embedsDns = (config: Config): boolean =>
  !hasOwnNodes(config) && valueAt(config.overrides, `${coredns}.enabled`) !== false

const written = (values: JsonObject, settings: ReturnType<typeof usualImages>): JsonObject =>
  settings.map(([path, after]) => toEdit({ path, after })).reduce(applyEdit, values)

const withFipsImages = (values: JsonObject, { config, catalog }: ChoiceInput): JsonObject =>
  hasImages(config)
    ? written(values, missingFipsImages(values, catalog.defaults, minorOf(catalog.minor) ?? 0))
    : values

const withUsualImages = (values: JsonObject, { catalog }: ChoiceInput): JsonObject =>
  written(values, usualImages(values, catalog.defaults))

function withEmbeddedDns(values: JsonObject, isWanted: boolean): JsonObject {
  const next = withValue(values, `${coredns}.embedded`, isWanted || undefined)
  return isWanted ? withValue(next, `${coredns}.deployment`, undefined) : next
}

const isActive: ConfigTest = ({ overrides }) => usesFips(overrides)

const question = switchEntry(
  {
    choice: 'fips',
    paths: [repository],
    title: 'FIPS images',
    help: 'Needs a paid licence: vCluster Platform, Scale tier.',
  },
  isActive,
  (input, isOn) => {
    const { config } = input
    const values = withValue(config.overrides, repository, isOn ? fipsRepository : undefined)
    const next = (isOn ? withFipsImages : withUsualImages)(values, input)
    return editsTo(input, embedsDns(config) ? withEmbeddedDns(next, isOn) : next)
  },
)

export const fipsImages: SetUp = {
  question,
  settings: [repository],
  // Each chart has its own version of Kubernetes, and older ones name its FIPS image differently.
  needs: (before, after) => {
    const [was, is] = [before.config, after.config]
    if (!usesFips(was.overrides) || !usesFips(is.overrides)) return is.overrides
    const isSame = was.chart === is.chart && hasImages(was) === hasImages(is)
    const values = isSame ? is.overrides : withFipsImages(withUsualImages(is.overrides, before), after)
    return embedsDns(was) === embedsDns(is) ? values : withEmbeddedDns(values, embedsDns(is))
  },
}

const hasFipsBuild: ConfigTest = (config, { effective }) =>
  distroIn(effective) === 'k8s' &&
  deploymentModeOf(config) !== 'docker' &&
  (!hasOwnNodes(config) || hasFipsTags(config))

export const fipsFold: FieldSet = {
  title: 'FIPS images',
  when: (config, view) => isActive(config, view) || hasFipsBuild(config, view),
  summarise: (config, view) => (isActive(config, view) ? t`on` : t`off`),
  entries: [question],
}
