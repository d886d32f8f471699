import { buildRenderInput, type LoadedChart, type RenderedConfig } from './chart/render-config.ts'
import { runRules } from './checks/engine/findings.ts'
import { listHostChecks } from './checks/host-checks.ts'
import { newestKnownKubeMinor, validateObjects } from './checks/kubernetes/validate.ts'
import { buildRuleInput, type RuleEnvironment } from './checks/rule-input.ts'
import { rules } from './checks/rules/index.ts'
import { findNodeShortage } from './cluster/failures/shortage.ts'
import type { Config } from './config.ts'
import { deriveValuesOnly } from './derive-values.ts'
import { derive, getManifests } from './derive.ts'
import { buildValuesFileText } from './exchange/values-file/file-text.ts'
import { dumpValuesYaml } from './text/values/write-yaml.ts'

/**
 * Runs the parts of `derive` one by one, pauses after each, and discards the results. JavaScript
 * engines compile a function on its first call. Doing that in short, separate tasks keeps a slow phone
 * responsive, and makes the first real call as fast as later ones.
 */
export function* warmUpDerive(config: Config, loadedChart: LoadedChart): Generator<undefined> {
  const renderedConfig = yield* warmUpRendering(config, loadedChart)
  yield* warmUpRules(config, loadedChart, renderedConfig)

  const { catalog, minimalOverrides, effectiveValues } = renderedConfig
  dumpValuesYaml(catalog, minimalOverrides)
  yield
  buildValuesFileText(config, catalog, minimalOverrides)
  yield
  const manifests = getManifests(renderedConfig)
  findNodeShortage(config, { manifests, effectiveValues })
  yield
  const noMirrorCommands = ''
  listHostChecks(config, { manifests, effectiveValues, lacksClusterRole: false }, noMirrorCommands)
  yield
  derive(config, loadedChart, { rulesToRun: [] })
  yield
}

function* warmUpRendering(
  config: Config,
  { catalog, chart }: LoadedChart,
): Generator<undefined, RenderedConfig> {
  const { minimalOverrides, effectiveValues } = deriveValuesOnly(config, catalog)
  yield
  yield* chart.warmUpInSteps(buildRenderInput(config, effectiveValues))
  const rejections = chart.validate(effectiveValues)
  yield
  const renderResult = chart.render(buildRenderInput(config, effectiveValues))
  yield
  return { catalog, minimalOverrides, effectiveValues, rejections, renderResult }
}

/** Running this many rules takes about as long as rendering one template. */
const rulesPerWarmUpStep = 3

function* warmUpRules(
  config: Config,
  loadedChart: LoadedChart,
  renderedConfig: RenderedConfig,
): Generator<undefined> {
  const defaultEnvironment: RuleEnvironment = {}
  const ruleInput = buildRuleInput(toNewInstallation(config), loadedChart, defaultEnvironment, renderedConfig)
  for (const object of ruleInput.renderedChart?.objects ?? []) {
    validateObjects([object], newestKnownKubeMinor)
    yield
  }
  for (let index = 0; index < rules.length; index += rulesPerWarmUpStep) {
    runRules(ruleInput, rules.slice(index, index + rulesPerWarmUpStep))
    yield
  }
}

/** Returns the config as a new installation, so that the rules do not render the running release as well. */
function toNewInstallation(config: Config): Config {
  return {
    ...config,
    release: { ...config.release, isUpgrade: false },
    cluster: { ...config.cluster, previous: null },
  }
}
