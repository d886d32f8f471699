import {
  applyPatch,
  isSameJson,
  isObject,
  type Json,
  type JsonObject,
  mergeValuesInOrder,
  applyEditToValues,
  diffValues,
  toSetOrUnsetEdit,
  type Config,
} from '../../../core/index.ts'
import { type ActionEnvironment, buildFormState, applyEditsToConfig } from '../../actions/question-input.ts'
import {
  podComponentPaths,
  nodeSpreadQuestions,
  type PodComponentId,
  countComponentReplicas,
  getReplicasPath,
} from '../../form/pod-components.ts'
import { buildSetOrUnsetEdit, hasEtcdPods, getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { FormState } from '../../form/step.ts'
import { readStoreId } from '../backing-store/stores.ts'
import {
  buildDeployedEtcd,
  buildDnsReplicas,
  buildSsdPersistence,
  buildProductionResources,
  buildSpreadScheduling,
} from '../start/preset-values.ts'
import { buildStartingPointInput } from '../start/write.ts'
import { hasDnsPods } from './step.ts'
import { computeAddedContainerLimits } from '../isolation/policies.ts'

// Scales the control plane, etcd and CoreDNS so that a given number of nodes may fail. A component with
// several replicas also gets the settings of "the preset", which here is always "Highly available".
//
// The config does not store how many nodes may fail. The form computes that number from the replica counts:
// it is the number of failures that the weakest component survives.

interface ComponentSize {
  readonly component: PodComponentId
  readonly replicaCount: number
}

const presetControlPlaneReplicas = 3
const presetDnsReplicas = 2

// Two answers to the question whether the pods of a component must run on different nodes.
const requiredSpreadAnswer = 'always'
const preferredSpreadAnswer = 'if-possible'

/**
 * Sets the replicas of each component so that `toleratedFailures` nodes (0, 1 or 2) may fail, and requires
 * the replicas to run on different nodes.
 */
export function scaleToSurviveFailures(
  oldConfig: Config,
  toleratedFailures: number,
  environment: ActionEnvironment,
): Config {
  let config = oldConfig
  for (const size of listComponentSizes(buildFormState(oldConfig, environment), toleratedFailures)) {
    config =
      size.replicaCount > 1
        ? scaleToSeveralPods(config, size, environment)
        : scaleToOnePod(config, size, environment)
  }
  return config
}

/** Lists the replica count for each component that has pods. */
function listComponentSizes(state: FormState, toleratedFailures: number): readonly ComponentSize[] {
  const { config, view } = state
  const sizes: ComponentSize[] = [
    { component: 'controlPlane', replicaCount: countControlPlaneReplicas(state, toleratedFailures) },
  ]
  if (hasEtcdPods(config, view))
    sizes.push({ component: 'etcd', replicaCount: countEtcdMembers(toleratedFailures) })
  if (hasDnsPods(config, view)) sizes.push({ component: 'coredns', replicaCount: toleratedFailures + 1 })
  return sizes
}

/** A majority of the members must remain after the failures. */
function countEtcdMembers(toleratedFailures: number): number {
  return 2 * toleratedFailures + 1
}

function countControlPlaneReplicas(state: FormState, toleratedFailures: number): number {
  // With embedded etcd, each pod of the control plane is a member of etcd.
  if (readStoreId(state.view.effectiveValues) === 'embedded-etcd') return countEtcdMembers(toleratedFailures)
  const minReplicas = toleratedFailures + 1
  if (toleratedFailures !== 1) return minReplicas

  // For one failure, we prefer the preset's 3 pods to the minimum of 2. These 3 pods survive two failures,
  // but the form still shows "one" as long as etcd or CoreDNS is weaker. Without such a component, it would
  // show "two".
  return isControlPlaneOnlyComponentOnHost(state) ? minReplicas : presetControlPlaneReplicas
}

function isControlPlaneOnlyComponentOnHost({ config, view }: FormState): boolean {
  // With private nodes, CoreDNS runs on those nodes, and not on the host cluster.
  const usesPrivateNodes = getDottedValue(view.effectiveValues, 'privateNodes.enabled') === true
  const hasDnsPodsOnHost = hasDnsPods(config, view) && !usesPrivateNodes
  return !hasEtcdPods(config, view) && !hasDnsPodsOnHost
}

function scaleToOnePod(config: Config, size: ComponentSize, environment: ActionEnvironment): Config {
  const overrides = withoutPresetSpreadRules(config, size.component)
  return setReplicaCount(applyPatch(config, { overrides }), size, environment)
}

/** Adds the preset's values, sets the replica count, and makes sure that the pods run on different nodes. */
function scaleToSeveralPods(config: Config, size: ComponentSize, environment: ActionEnvironment): Config {
  const overrides = mergeOverridesWithPreset(config, size.component, environment)
  const scaledConfig = setReplicaCount(applyPatch(config, { overrides }), size, environment)
  return requireDifferentNodes(scaledConfig, size.component, environment)
}

function setReplicaCount(
  config: Config,
  { component, replicaCount }: ComponentSize,
  environment: ActionEnvironment,
): Config {
  const edit = buildSetOrUnsetEdit(getReplicasPath(component), replicaCount)
  return applyEditsToConfig(buildFormState(config, environment), [edit])
}

function requireDifferentNodes(
  config: Config,
  component: PodComponentId,
  environment: ActionEnvironment,
): Config {
  const state = buildFormState(config, environment)
  const spreadQuestion = nodeSpreadQuestions[component]
  if (spreadQuestion.read(state) === requiredSpreadAnswer) return config
  return applyEditsToConfig(state, spreadQuestion.applyAnswer(state, requiredSpreadAnswer))
}

/**
 * Returns the overrides, completed by the preset's values for a component. If the pods of the component
 * already require different nodes, the overrides are returned unchanged.
 */
function mergeOverridesWithPreset(
  config: Config,
  component: PodComponentId,
  environment: ActionEnvironment,
): JsonObject {
  const state = buildFormState(config, environment)
  const hasSeveralPods = countComponentReplicas(state.view.effectiveValues, component) > 1
  const spreadAnswer = hasSeveralPods ? nodeSpreadQuestions[component].read(state) : null
  if (spreadAnswer === requiredSpreadAnswer) return config.overrides

  // The preset has a rule about different nodes too. If the pods have a weaker form of that rule, the merge
  // would leave both rules side by side. So the weaker rule is made a requirement before the merge.
  const prefersDifferentNodes = spreadAnswer === preferredSpreadAnswer
  const { overrides } = prefersDifferentNodes ? requireDifferentNodes(config, component, environment) : config

  // If there is a LimitRange, the overrides also contain container limits that the wizard has added. The
  // preset may replace those limits, but nothing that the user has set.
  const userValues = withoutSettings(overrides, computeAddedContainerLimits(state))
  // Later values win. Starting from `overrides` keeps the order of their keys.
  return mergeValuesInOrder([overrides, buildPresetValues(component, config), userValues])
}

/** Removes from `values` every setting that `settingsToRemove` has. */
function withoutSettings(values: JsonObject, settingsToRemove: JsonObject): JsonObject {
  // The difference to an empty map lists every setting as a removal.
  const removalEdits = diffValues(settingsToRemove, {}).map(toSetOrUnsetEdit)
  return removalEdits.reduce(applyEditToValues, values)
}

/** Returns the settings that the preset has for a component, such as resources and scheduling. */
function buildPresetValues(component: PodComponentId, config: Config): JsonObject {
  const presetInput = buildStartingPointInput(config)
  if (component === 'etcd') return { controlPlane: { backingStore: buildDeployedEtcd(presetInput) } }
  if (component === 'coredns')
    return { controlPlane: { coredns: buildDnsReplicas(presetDnsReplicas, presetInput) } }
  const appLabel = 'vcluster'
  const statefulSet: Record<string, Json> = {
    resources: buildProductionResources(config.chart),
    scheduling: buildSpreadScheduling(appLabel, presetInput),
  }
  if (readStoreId(config.overrides) === 'embedded-etcd')
    statefulSet['persistence'] = buildSsdPersistence('10Gi', presetInput)
  return { controlPlane: { statefulSet } }
}

/**
 * Returns the overrides without the preset's anti-affinity and topology spread, which a single pod does not
 * need. Rules that the user wrote are kept.
 */
function withoutPresetSpreadRules(config: Config, component: PodComponentId): JsonObject {
  const presetValues = buildPresetValues(component, config)
  const schedulingPath =
    component === 'coredns' ? podComponentPaths.coredns : `${podComponentPaths[component]}.scheduling`
  let values = config.overrides
  for (const key of ['affinity.podAntiAffinity', 'topologySpreadConstraints']) {
    const path = `${schedulingPath}.${key}`
    const currentRules = withoutStrictness(getDottedValue(config.overrides, path))
    const presetRules = withoutStrictness(getDottedValue(presetValues, path))
    if (isSameJson(currentRules, presetRules)) values = withDottedValue(values, path, undefined)
  }
  return values
}

/**
 * Blanks the fields that distinguish a required topology spread from a preferred one, so that the two compare
 * as equal.
 */
function withoutStrictness(rules: Json | undefined): Json | undefined {
  if (!Array.isArray(rules)) return rules
  return rules.map((rule: Json) =>
    isObject(rule) ? { ...rule, whenUnsatisfiable: null, minDomains: null } : rule,
  )
}
