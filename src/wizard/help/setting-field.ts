import { type ChartSetting, groupItems, type Path } from '../../core/index.ts'
import type { FieldEntry, FormState } from '../form/step.ts'
import { formatFullPath } from '../search/path-text.ts'
import { fieldsWithoutLens } from '../steps/field-index.ts'
import { findHelpText } from './index.ts'
import { findTranslatedSettingTitle } from './setting-title.ts'

// Provides a form field for every setting of the chart: the one that a wizard step declares, or else a
// fallback that is built from the setting's help and type.

/**
 * The accepted values of string settings that no wizard step has a field for, by the end of their path. `[]`
 * stands for any list item. Sources: the Kubernetes API reference (containers, taints, label selectors,
 * network policies, admission webhooks, Ingress), the Pod Security Standards, and the sections of
 * snapshots.auto.storage.
 */
const optionsByPathEnd: Readonly<Record<string, readonly string[]>> = {
  imagePullPolicy: ['', 'IfNotPresent', 'Always', 'Never'],
  'taints.[].effect': ['NoSchedule', 'PreferNoSchedule', 'NoExecute'],
  'matchExpressions.[].operator': ['In', 'NotIn', 'Exists', 'DoesNotExist'],
  'addVolumeMounts.[].mountPropagation': ['', 'None', 'HostToContainer', 'Bidirectional'],
  'ports.[].protocol': ['', 'TCP', 'UDP', 'SCTP'],
  'webhooks.[].failurePolicy': ['', 'Fail', 'Ignore'],
  'webhooks.[].matchPolicy': ['', 'Exact', 'Equivalent'],
  'webhooks.[].sideEffects': ['', 'None', 'NoneOnDryRun'],
  'webhooks.[].reinvocationPolicy': ['', 'Never', 'IfNeeded'],
  'controlPlane.ingress.pathType': ['Exact', 'Prefix', 'ImplementationSpecific'],
  'policies.podSecurityStandard': ['', 'privileged', 'baseline', 'restricted'],
  'logging.encoding': ['console', 'json'],
  'snapshots.auto.storage.type': ['', 's3', 'oci', 'container', 'azure'],
}

/** Matches a key that is the index of a list item, such as `0`. */
const listIndexPattern = /^\d+$/

/** The wizard's fields that edit a whole setting, by its dotted path. */
const fieldsByPath = groupItems(fieldsWithoutLens, ({ path }) => path)

/**
 * Finds the field that a wizard step has for a setting, or returns null. Of several fields for one setting,
 * it takes the first that is shown now, or the last one if all are hidden.
 */
export function findWizardField(path: Path, { config, view }: FormState): FieldEntry | null {
  // No field has a key with a dot, and joining such a path could give that of another setting.
  const hasKeyWithDot = path.some((key) => key.includes('.'))
  if (hasKeyWithDot) return null
  const fields = fieldsByPath.get(path.join('.')) ?? []
  const shownField = fields.find(({ when }) => when === undefined || when(config, view))
  return shownField ?? fields.at(-1) ?? null
}

/**
 * Builds a form field for a setting that no wizard step has. If we have no texts for the setting, the title
 * is its last key, and the help is the description from the chart's schema.
 */
export function buildFallbackField({ path, type, description = '' }: ChartSetting): FieldEntry {
  const lastKey = path.at(-1) ?? ''
  const field: FieldEntry = {
    path: formatFullPath(path),
    title: findTranslatedSettingTitle(path) ?? lastKey,
    help: findHelpText(path) ?? description,
  }
  const isReplicaCount = type === 'integer' && lastKey === 'replicas'
  if (isReplicaCount) return { ...field, format: 'natural' }
  const options = type === 'string' ? findKnownOptions(path) : undefined
  return options ? { ...field, options } : field
}

/**
 * Returns the accepted values of a string setting, if they are known. The longest matching end of the path
 * wins.
 */
function findKnownOptions(path: Path): readonly string[] | undefined {
  const keys = path.map((key) => (listIndexPattern.test(key) ? '[]' : key))
  for (const startIndex of keys.keys()) {
    const pathEnd = keys.slice(startIndex).join('.')
    if (Object.hasOwn(optionsByPathEnd, pathEnd)) return optionsByPathEnd[pathEnd]
  }
  return undefined
}
