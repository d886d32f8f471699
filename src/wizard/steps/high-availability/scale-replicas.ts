import { applyPatch, type JsonObject, type Config, hasPrivateNodes } from '../../../core/index.ts'
import { type ActionEnvironment, buildFormState, applyEditsToConfig } from '../../actions/question-input.ts'
import {
  nodeSpreadQuestions,
  type PodComponentId,
  countComponentReplicas,
  getReplicasPath,
} from '../../form/pod-components.ts'
import { hasDnsPods, buildSetOrUnsetEdit, hasEtcdPods } from '../../form/conditions.ts'
import type { FormState } from '../../form/step.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { withoutPresetSpreadRules, withPresetValues } from './component-preset.ts'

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

  // The user has chosen to survive one failure. 2 pods are enough for that, but we prefer the 3 pods of the
  // preset, as long as the form still shows the user's choice.
  //
  // The form does not store that choice. It shows how many failures the weakest component on the host cluster
  // survives:
  // - If the control plane is alone there, 3 pods would make the form show two failures. So we use 2 pods.
  // - If etcd or CoreDNS is there too, that component survives only one failure. So we can use 3 pods.
  return isControlPlaneAloneOnHost(state) ? minReplicas : presetControlPlaneReplicas
}

function isControlPlaneAloneOnHost({ config, view }: FormState): boolean {
  // With private nodes, CoreDNS runs on those nodes, and not on the host cluster.
  const usesPrivateNodes = hasPrivateNodes(view.effectiveValues)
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

/** Answers the component's question with "always", so that its pods must run on different nodes. */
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
  const overrides = prepareOverridesForSeveralPods(config, size.component, environment)
  const scaledConfig = setReplicaCount(applyPatch(config, { overrides }), size, environment)
  // The preset normally requires different nodes. But if the user has written their own scheduling settings,
  // those were kept instead of the preset's. The requirement is then still missing.
  return requireDifferentNodes(scaledConfig, size.component, environment)
}

/**
 * Returns the overrides with the settings that a component needs for several pods, except for the replica
 * count. The result depends on the component's current pods:
 * - Several pods that require different nodes: nothing changes.
 * - Several pods that only prefer different nodes: the preference becomes a requirement, and the preset's
 *   settings are added.
 * - Otherwise, the preset's settings are added.
 */
function prepareOverridesForSeveralPods(
  config: Config,
  component: PodComponentId,
  environment: ActionEnvironment,
): JsonObject {
  const state = buildFormState(config, environment)
  const hasSeveralPods = countComponentReplicas(state.view.effectiveValues, component) > 1
  const spreadAnswer = hasSeveralPods ? nodeSpreadQuestions[component].read(state) : null
  if (spreadAnswer === requiredSpreadAnswer) return config.overrides

  // The preference must be converted before the preset is added. Otherwise, the overrides would contain both
  // the old preference and the preset's requirement.
  const prefersDifferentNodes = spreadAnswer === preferredSpreadAnswer
  const { overrides } = prefersDifferentNodes ? requireDifferentNodes(config, component, environment) : config
  return withPresetValues(overrides, component, state)
}
