import { applyPatch, type JsonObject, type Config } from '../../../core/index.ts'
import { type ActionEnvironment, buildFormState, applyEditsToConfig } from '../../actions/question-input.ts'
import {
  nodeSpreadQuestions,
  type PodComponentId,
  countComponentReplicas,
  getReplicasPath,
} from '../../form/pod-components.ts'
import { buildSetOrUnsetEdit, hasEtcdPods, getDottedValue } from '../../form/conditions.ts'
import type { FormState } from '../../form/step.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { withoutPresetSpreadRules, withPresetValues } from './component-preset.ts'
import { hasDnsPods } from './step.ts'

// Scales the control plane, etcd and CoreDNS so that a given number of nodes may fail. A component with
// several replicas also gets the settings of "the preset", which here is always "Highly available".

interface ComponentSize {
  readonly component: PodComponentId
  readonly replicaCount: number
}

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

const presetControlPlaneReplicas = 3

function countControlPlaneReplicas(state: FormState, toleratedFailures: number): number {
  // With embedded etcd, each pod of the control plane is a member of etcd.
  if (readStoreId(state.view.effectiveValues) === 'embedded-etcd') return countEtcdMembers(toleratedFailures)
  const minReplicas = toleratedFailures + 1
  if (toleratedFailures !== 1) return minReplicas

  // The user has chosen one failure. 2 pods are enough for that, but we prefer the 3 pods of the preset.
  //
  // There is one exception. The form does not store the user's choice. It shows how many failures the weakest
  // component survives. If the control plane is the only component, 3 pods would make the form show two
  // failures, although the user has chosen one.
  return isControlPlaneOnlyComponentOnHost(state) ? minReplicas : presetControlPlaneReplicas
}

function isControlPlaneOnlyComponentOnHost({ config, view }: FormState): boolean {
  // With private nodes, CoreDNS runs on those nodes, and not on the host cluster.
  const usesPrivateNodes = getDottedValue(view.effectiveValues, 'privateNodes.enabled') === true
  const hasDnsPodsOnHost = hasDnsPods(config, view) && !usesPrivateNodes
  return !hasEtcdPods(config, view) && !hasDnsPodsOnHost
}

function setReplicaCount(
  config: Config,
  { component, replicaCount }: ComponentSize,
  environment: ActionEnvironment,
): Config {
  const edit = buildSetOrUnsetEdit(getReplicasPath(component), replicaCount)
  return applyEditsToConfig(buildFormState(config, environment), [edit])
}

function scaleToOnePod(config: Config, size: ComponentSize, environment: ActionEnvironment): Config {
  const overrides = withoutPresetSpreadRules(config, size.component)
  return setReplicaCount(applyPatch(config, { overrides }), size, environment)
}

// Each component has a question whether its pods must run on different nodes. These are two of the answers.
const requiredSpreadAnswer = 'always'
const preferredSpreadAnswer = 'if-possible'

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

function scaleToSeveralPods(config: Config, size: ComponentSize, environment: ActionEnvironment): Config {
  const overrides = addPresetIfNeeded(config, size.component, environment)
  const scaledConfig = setReplicaCount(applyPatch(config, { overrides }), size, environment)
  // The preset requires different nodes. But the user's own scheduling settings win against the preset, so
  // the requirement may still be missing.
  return requireDifferentNodes(scaledConfig, size.component, environment)
}

/**
 * Returns the overrides with the preset's settings for a component. A component that already has several
 * pods, and requires different nodes for them, does not need the preset.
 */
function addPresetIfNeeded(
  config: Config,
  component: PodComponentId,
  environment: ActionEnvironment,
): JsonObject {
  const state = buildFormState(config, environment)
  const hasSeveralPods = countComponentReplicas(state.view.effectiveValues, component) > 1
  const spreadAnswer = hasSeveralPods ? nodeSpreadQuestions[component].read(state) : null
  if (spreadAnswer === requiredSpreadAnswer) return config.overrides

  // The pods may merely prefer different nodes. Adding the preset would then leave that preference beside the
  // preset's requirement. So the preference is turned into a requirement first.
  const prefersDifferentNodes = spreadAnswer === preferredSpreadAnswer
  const { overrides } = prefersDifferentNodes ? requireDifferentNodes(config, component, environment) : config
  return withPresetValues(overrides, component, state)
}
