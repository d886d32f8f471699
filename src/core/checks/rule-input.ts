import type { RenderedRelease } from '../cluster/changes/state.ts'
import type { Manifest, RenderResult } from '../chart/render/chart.ts'
import { readPrivateSettingPaths } from '../text/values/split-secrets.ts'
import { listHostChecks } from './host-checks.ts'
import { deriveTopology } from '../cluster/topology/topology.ts'
import type { Config } from '../config.ts'
import type { FastEncodings } from '../text/go/encodings.ts'
import type { JsonObject } from '../text/json.ts'
import type { KubernetesCheck } from './language/rejected-values.ts'
import { findMarkedValues } from './values-to-fill.ts'
import { type RenderedConfig, renderConfig, type LoadedChart } from '../chart/render-config.ts'
import type { Rendering, RuleInput } from './engine/rule.ts'
import { analyseRunningChanges, renderReleaseForComparison } from '../cluster/running-changes.ts'
import { isNameAssumed, resolvePurpose, resolveDeploymentMode } from '../cluster/assumptions/assume.ts'
import { type WrittenScalar, createWrittenScalarFinder } from '../text/values/written.ts'
import { memoizePerObject } from '../text/once-for.ts'

// Prepares the input of the rules, which check a config for faults: its values, its rendered objects and
// facts about its environment.

/** What the caller knows about the environment of a config. */
export interface RuleEnvironment extends Pick<RuleInput, 'unseen' | 'objectsBeside'> {
  /**
   * The current date, such as `2026-12-17`, to compare with end-of-support dates. Default: the day those
   * dates were collected.
   */
  readonly today?: string
  /** Faster encodings than the built-in ones. */
  readonly codec?: FastEncodings
  /**
   * Looks up a scalar as the user spelt it in the file, such as `1.10` for the number 1.1. Default: looks in
   * `config.text`.
   */
  readonly written?: WrittenScalar
  /**
   * The text of the values file, in which "TO FILL IN" comments mark missing values. Default: `config.text`.
   */
  readonly file?: string | null
  /** Finds values that Kubernetes rejects. The page shows these in its editor instead. */
  readonly kubernetes?: KubernetesCheck
  /** Whether vCluster Platform runs the virtual cluster. */
  readonly hasPlatform?: boolean
  /**
   * Whether a running cluster is upgraded by following the upgrade plan, one minor version at a time, and not
   * in one step.
   */
  readonly hasPlan?: boolean
  /** Whether the caller is the web page, where the user chooses the chart version from a list. */
  readonly isPage?: boolean
  /**
   * Whether the values may belong to a running virtual cluster although the config has none, as with a file
   * on the command line.
   */
  readonly mayBeRunning?: boolean
  /**
   * If the values were converted from a chart before 0.20, that chart's distribution, such as `k3s`;
   * otherwise null.
   */
  readonly convertedFrom?: string | null
}

/**
 * Collects everything that the rules need to check a config. Pass `renderedConfig` if you already have it, to
 * save a render.
 */
export function buildRuleInput(
  config: Config,
  chart: LoadedChart,
  environment: RuleEnvironment = {},
  renderedConfig: RenderedConfig = renderConfig(config, chart, environment.codec),
): RuleInput {
  const { catalog, effective } = renderedConfig
  const purpose = resolvePurpose(config)
  const fileText = environment.file ?? config.text
  const pathsInSecretsFile = readPrivateSettingPaths(fileText, config.overrides)
  return {
    values: effective,
    overrides: renderedConfig.minimal,
    allOverrides: config.overrides,
    release: config.release,
    confirmedChecks: config.confirmedChecks,
    cluster: { ...config.cluster, intent: purpose },
    assumedFacts: listAssumedInputs(config, purpose, environment),
    catalog,
    topology: deriveTopology(effective, catalog.minor),
    rejections: renderedConfig.rejections,
    written: environment.written ?? createWrittenScalarFinder(config.text),
    markedValues: findMarkedValues(effective, fileText),
    unseen: [...(environment.unseen ?? []), ...pathsInSecretsFile],
    objectsBeside: environment.objectsBeside,
    ...pickEnvironmentFields(environment),
    ...buildHostFields(config, renderedConfig),
    ...buildRenderFields(config, chart, environment, renderedConfig),
  }
}

/** Some of the optional fields of `RuleInput`, while they are being collected. */
type OptionalFields = { -readonly [Key in keyof RuleInput]?: RuleInput[Key] }

function listAssumedInputs(
  config: Config,
  purpose: Config['cluster']['intent'],
  { isPage }: RuleEnvironment,
): readonly ('name' | 'purpose')[] {
  const isPurposeStated = purpose === config.cluster.intent
  // The page shows the purpose of a starting point in a field, where the user can correct it.
  const isPurposeShown = isPage === true && config.start.presetId !== null
  const assumedInputs: ('name' | 'purpose')[] = []
  if (isNameAssumed(config)) assumedInputs.push('name')
  if (!isPurposeStated && !isPurposeShown) assumedInputs.push('purpose')
  return assumedInputs
}

/** Copies the fields that the caller has set, and that the rules read unchanged. */
function pickEnvironmentFields(environment: RuleEnvironment): OptionalFields {
  const fields: OptionalFields = {}
  if (environment.today !== undefined) fields.today = environment.today
  if (environment.kubernetes) fields.kubernetes = environment.kubernetes
  if (environment.hasPlatform === true) fields.hasPlatform = true
  if (environment.isPage === true) fields.isPage = true
  if (environment.convertedFrom) fields.convertedFrom = environment.convertedFrom
  return fields
}

/** Host facts count only if vCluster runs on a host cluster, and they describe a real one. */
function buildHostFields(config: Config, { effective, result }: RenderedConfig): OptionalFields {
  const deploymentMode = resolveDeploymentMode(config)
  if (deploymentMode) return { deploymentMode }
  const { host } = config
  if (!host || host.isVirtual) return {}
  const manifests = result?.ok ? result.manifests : []
  const unmetChecks = listHostChecks(config, { manifests, effective }).filter(({ isMet }) => isMet === false)
  return { host, unmetHostNeeds: unmetChecks.map(({ needs }) => needs) }
}

/**
 * Provides the rendered chart, its effects on a running virtual cluster, and the functions with which rules
 * try out other overrides.
 */
function buildRenderFields(
  config: Config,
  chart: LoadedChart,
  { codec, hasPlan, mayBeRunning }: RuleEnvironment,
  renderedConfig: RenderedConfig,
): OptionalFields {
  const fields: OptionalFields = {}
  if (renderedConfig.result) fields.rendering = summariseRendering(renderedConfig.result)
  const areValuesAccepted = renderedConfig.rejections.length === 0
  if (areValuesAccepted) fields.renderObjects = createObjectRenderer(config, chart, codec)
  const changes = analyseRunningChanges(config, chart, codec, renderedConfig, hasPlan)
  if (changes) fields.changes = changes
  const mayAffectRunningCluster = config.release.isUpgrade || mayBeRunning === true
  if (mayAffectRunningCluster) {
    fields.render = (overrides): RenderedRelease =>
      renderReleaseForComparison({ ...config, overrides }, chart, codec)
  }
  return fields
}

/** Reduces a render result to what the rules need. */
function summariseRendering(result: RenderResult): Rendering {
  if (!result.ok) {
    const { ok: _, ...rejection } = result
    return { rejection, kinds: [], objects: [] }
  }
  const objects = listRenderedObjects(result.manifests)
  const kinds = objects.map((object) => object['kind'])
  return {
    rejection: null,
    kinds: kinds.filter((kind) => typeof kind === 'string'),
    objects,
    manifests: result.manifests,
  }
}

const listRenderedObjects = (manifests: readonly Manifest[]): readonly JsonObject[] =>
  manifests.flatMap(({ object }) => (object ? [object] : []))

/**
 * Returns a function that renders the config with other overrides, cached by the identity of the overrides
 * object.
 */
function createObjectRenderer(
  config: Config,
  chart: LoadedChart,
  codec?: FastEncodings,
): (overrides: JsonObject) => readonly JsonObject[] {
  return memoizePerObject((overrides: JsonObject) => {
    const { result } = renderConfig({ ...config, overrides }, chart, codec)
    return result?.ok ? listRenderedObjects(result.manifests) : []
  })
}
