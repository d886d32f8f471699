import {
  apply,
  isSameJson,
  isObject,
  type Json,
  type JsonObject,
  mergeValuesFiles,
  applyEditToValues,
  diffValues,
  toSetOrUnsetEdit,
} from '../../../core/index.ts'
import { type LoadedCharts, buildFormState, applyEditsToConfig } from '../../actions/question-input.ts'
import {
  workloadPaths,
  nodeSpreadQuestions,
  type PodComponentId,
  countComponentReplicas,
  getReplicasPath,
} from '../../form/components.ts'
import {
  buildSetOrUnsetEdit,
  hasEtcdPods,
  whenSettingIsTrue,
  getDottedValue,
  withDottedValue,
} from '../../form/conditions.ts'
import type { QuestionEntry, FormState } from '../../form/step.ts'
import { readStoreId } from '../backing-store/stores.ts'
import {
  buildDeployedEtcd,
  buildDnsReplicas,
  buildSsdPersistence,
  buildProductionResources,
  buildSpreadScheduling,
} from '../start/preset-values.ts'
import { buildPresetInput } from '../start/write.ts'
import { runsDnsPods } from './step.ts'
import { computeAddedLimits } from '../isolation/policies.ts'
import type { Config } from '../../../core/config.ts'

// Scales the control plane, etcd and CoreDNS so that a given number of nodes may fail.
// `scaleToSurviveFailures` is the entry point.

/**
 * Lists the replica count with which each component tolerates exactly `failures` failed nodes. Components
 * without pods are left out.
 */
function listReplicaCounts(
  { config, view }: FormState,
  failures: number,
): readonly (readonly [PodComponentId, number])[] {
  const [hasEtcd, hasDns] = [hasEtcdPods(config, view), runsDnsPods(config, view)]
  // A majority of the members must remain.
  const etcdMembers = 2 * failures + 1
  // The control plane gets the usual 3 replicas if etcd or CoreDNS already limits the tolerated failures to
  // the chosen number.
  const isLimited = hasEtcd || (hasDns && !whenSettingIsTrue('privateNodes.enabled')(config, view))
  const controlPlaneReplicas = failures > 0 && isLimited ? 3 : failures + 1
  return [
    ['controlPlane', readStoreId(view.effective) === 'embedded-etcd' ? etcdMembers : controlPlaneReplicas],
    ...(hasEtcd ? [['etcd', etcdMembers] as const] : []),
    ...(hasDns ? [['coredns', failures + 1] as const] : []),
  ]
}

/**
 * Returns the settings that the ready-made configuration "Highly available" has for a component, such as
 * resources and scheduling.
 */
function buildPresetValues(component: PodComponentId, config: Config): JsonObject {
  const presetInput = buildPresetInput(config)
  if (component === 'etcd') return { controlPlane: { backingStore: buildDeployedEtcd(presetInput) } }
  if (component === 'coredns') return { controlPlane: { coredns: buildDnsReplicas(2, presetInput) } }
  const statefulSet = {
    resources: buildProductionResources(config.chart),
    scheduling: buildSpreadScheduling('vcluster', presetInput),
    ...(readStoreId(config.overrides) === 'embedded-etcd' && {
      persistence: buildSsdPersistence('10Gi', presetInput),
    }),
  }
  return { controlPlane: { statefulSet } }
}

const listSpreadPaths = (component: PodComponentId): readonly string[] =>
  ['affinity.podAntiAffinity', 'topologySpreadConstraints'].map(
    (key) => `${workloadPaths[component]}${component === 'coredns' ? '' : '.scheduling'}.${key}`,
  )

/**
 * Blanks the fields that distinguish a required topology spread from a preferred one, so that the two compare
 * as equal.
 */
const withoutStrictness = (rules: Json | undefined): Json | undefined =>
  Array.isArray(rules)
    ? rules.map((rule: Json) =>
        isObject(rule) ? { ...rule, whenUnsatisfiable: null, minDomains: null } : rule,
      )
    : rules

/**
 * Removes the wizard's anti-affinity and topology spread, which a single pod does not need. Rules that the
 * user wrote are kept.
 */
const withoutSpreadRules = (
  values: JsonObject,
  component: PodComponentId,
  presetValues: JsonObject,
): JsonObject =>
  listSpreadPaths(component)
    .filter((path) =>
      isSameJson(
        withoutStrictness(getDottedValue(values, path)),
        withoutStrictness(getDottedValue(presetValues, path)),
      ),
    )
    .reduce((result, path) => withDottedValue(result, path, undefined), values)

function withAnswer(config: Config, entry: QuestionEntry, answer: string, charts: LoadedCharts): Config {
  const input = buildFormState(config, charts)
  return entry.read(input) === answer ? config : applyEditsToConfig(input, entry.applyAnswer(input, answer))
}

/**
 * Sets the replicas of one component. Several replicas also get the values of "Highly available", and a
 * required anti-affinity (the answer `always`; `if-possible` is a preferred one).
 */
function withReplicas(
  config: Config,
  [component, count]: readonly [PodComponentId, number],
  charts: LoadedCharts,
): Config {
  const presetValues = buildPresetValues(component, config)
  const input = buildFormState(config, charts)
  const antiAffinity =
    countComponentReplicas(input.view.effective, component) > 1
      ? nodeSpreadQuestions[component].read(input)
      : null
  const isAlreadySpread = antiAffinity === 'always'
  // A preferred anti-affinity is replaced first, or the preset values would add a required one beside it.
  const { overrides } =
    count > 1 && antiAffinity === 'if-possible'
      ? withAnswer(config, nodeSpreadQuestions[component], 'always', charts)
      : config
  // Container limits that the wizard has added do not count as the user's values, so they are removed.
  const userValues = diffValues(computeAddedLimits(input), {})
    .map(toSetOrUnsetEdit)
    .reduce(applyEditToValues, overrides)
  // The user's values win, and their keys keep their order.
  const mergedValues = isAlreadySpread ? overrides : mergeValuesFiles([overrides, presetValues, userValues])
  const preparedConfig = apply(config, {
    overrides: count > 1 ? mergedValues : withoutSpreadRules(overrides, component, presetValues),
  })
  const configWithCount = applyEditsToConfig(buildFormState(preparedConfig, charts), [
    buildSetOrUnsetEdit(getReplicasPath(component), count),
  ])
  return count > 1
    ? withAnswer(configWithCount, nodeSpreadQuestions[component], 'always', charts)
    : configWithCount
}

/**
 * Sets the replicas of each component so that `failures` nodes may fail, and requires the replicas to run on
 * different nodes.
 */
export const scaleToSurviveFailures = (config: Config, failures: number, charts: LoadedCharts): Config =>
  listReplicaCounts(buildFormState(config, charts), failures).reduce(
    (scaledConfig, replicaCount) => withReplicas(scaledConfig, replicaCount, charts),
    config,
  )
