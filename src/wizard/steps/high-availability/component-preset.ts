import {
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
import { podComponentPaths, type PodComponentId } from '../../form/pod-components.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { FormState } from '../../form/step.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { computeAddedContainerLimits } from '../isolation/policies.ts'
import {
  buildDeployedEtcd,
  buildDnsReplicas,
  buildSsdPersistence,
  buildProductionResources,
  buildSpreadScheduling,
} from '../start/preset-values.ts'
import { buildStartingPointInput } from '../start/write.ts'

// Adds or removes the settings that the preset "Highly available" has for one component: the control plane,
// etcd or CoreDNS.

const presetDnsReplicas = 2

/** Returns the settings that the preset has for a component, such as resources and scheduling. */
function buildPresetValues(
  component: PodComponentId,
  config: Config,
  presetInput = buildStartingPointInput(config),
): JsonObject {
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

/** Removes from `values` every setting that `settingsToRemove` has. */
function withoutSettings(values: JsonObject, settingsToRemove: JsonObject): JsonObject {
  // The difference to an empty map lists every setting as a removal.
  const removalEdits = diffValues(settingsToRemove, {}).map(toSetOrUnsetEdit)
  return removalEdits.reduce(applyEditToValues, values)
}

/** Adds the preset's settings for a component to the overrides. Whatever the user has set is kept. */
export function withPresetValues(
  overrides: JsonObject,
  component: PodComponentId,
  state: FormState,
): JsonObject {
  // Not all overrides come from the user. If the virtual cluster has a LimitRange, the wizard adds container
  // limits, so that its pods do not get the defaults of that LimitRange.
  const limitsFromWizard = computeAddedContainerLimits(state)
  const valuesFromUser = withoutSettings(overrides, limitsFromWizard)
  // The preset replaces the wizard's limits. Existing keys keep their order.
  const overridesWithPreset = mergeValuesInOrder([overrides, buildPresetValues(component, state.config)])
  // The preset may also have replaced values of the user, so those are put back.
  return mergeValuesInOrder([overridesWithPreset, valuesFromUser])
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

/**
 * Returns the overrides without the preset's anti-affinity and topology spread, which a single pod does not
 * need. Rules that the user wrote are kept.
 */
export function withoutPresetSpreadRules(config: Config, component: PodComponentId): JsonObject {
  const presetsOfBothForms = [null, config.release.name].map((selectedRelease) =>
    buildPresetValues(component, config, { ...buildStartingPointInput(config), selectedRelease }),
  )
  // CoreDNS has its rules directly in its section. The other components have them below `scheduling`.
  const schedulingPath =
    component === 'coredns' ? podComponentPaths.coredns : `${podComponentPaths[component]}.scheduling`
  let values = config.overrides
  for (const key of ['affinity.podAntiAffinity', 'topologySpreadConstraints']) {
    const path = `${schedulingPath}.${key}`
    const currentRules = withoutStrictness(getDottedValue(config.overrides, path))
    const areOurs = presetsOfBothForms.some((presetValues) =>
      isSameJson(currentRules, withoutStrictness(getDottedValue(presetValues, path))),
    )
    if (areOurs) values = withDottedValue(values, path, undefined)
  }
  return values
}
