import type { Lifetime, KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { buildPathTree } from '../values/pattern-tree.ts'

// The chart's schema does not describe the inside of `affinity`, `tolerations` and similar settings. This
// file lists their paths, so that lost indentation can be restored there too. `[]` stands for a list item and
// `*` for any key.

const selectorFields = [
  'matchLabels.*',
  'matchExpressions[].key',
  'matchExpressions[].operator',
  'matchExpressions[].values[]',
]
const prefixPaths = (path: string, fields: readonly string[]): readonly string[] =>
  fields.map((field) => `${path}.${field}`)

const podTerm = [
  'topologyKey',
  'namespaces[]',
  ...prefixPaths('labelSelector', selectorFields),
  ...prefixPaths('namespaceSelector', selectorFields),
]
const nodeTerm = ['matchExpressions[]', 'matchFields[]'].flatMap((list) =>
  prefixPaths(list, ['key', 'operator', 'values[]']),
)
const required = 'requiredDuringSchedulingIgnoredDuringExecution'
const preferred = 'preferredDuringSchedulingIgnoredDuringExecution[]'
const podRules = [
  ...prefixPaths(`${required}[]`, podTerm),
  `${preferred}.weight`,
  ...prefixPaths(`${preferred}.podAffinityTerm`, podTerm),
]

const patterns = [
  ...prefixPaths('affinity.podAntiAffinity', podRules),
  ...prefixPaths('affinity.podAffinity', podRules),
  ...prefixPaths(`affinity.nodeAffinity.${required}.nodeSelectorTerms[]`, nodeTerm),
  `affinity.nodeAffinity.${preferred}.weight`,
  ...prefixPaths(`affinity.nodeAffinity.${preferred}.preference`, nodeTerm),
  ...prefixPaths('topologySpreadConstraints[]', [
    'maxSkew',
    'minDomains',
    'topologyKey',
    'whenUnsatisfiable',
    'nodeAffinityPolicy',
    'nodeTaintsPolicy',
    'matchLabelKeys[]',
    ...prefixPaths('labelSelector', selectorFields),
  ]),
  ...prefixPaths('tolerations[]', ['key', 'operator', 'value', 'effect', 'tolerationSeconds']),
]

/** The tree needs a range of chart versions for each path, but only its structure is used here. */
const allVersions: Lifetime = { first: '', last: '' }

/**
 * The structure of scheduling settings, which the schema of the chart leaves to Kubernetes. Source:
 * kubernetes.io/docs/reference, PodSpec in core/v1.
 */
export const kubernetesSchedulingShape: KnownSettingsTree = buildPathTree(
  patterns.map((pattern) => [pattern, allVersions] as const),
)
