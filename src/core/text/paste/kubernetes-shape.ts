import type { Lifetime, KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { buildPathTree } from '../values/pattern-tree.ts'

// The chart's schema does not describe the inside of `affinity`, `tolerations` and similar settings. This
// file lists their paths, so that lost indentation can be restored there too. `[]` stands for a list item and
// `*` for any key.

const selectorPaths = [
  'matchLabels.*',
  'matchExpressions[].key',
  'matchExpressions[].operator',
  'matchExpressions[].values[]',
]

const podTermPaths = [
  'topologyKey',
  'namespaces[]',
  ...prefixPaths('labelSelector', selectorPaths),
  ...prefixPaths('namespaceSelector', selectorPaths),
]
const nodeTermPaths = ['matchExpressions[]', 'matchFields[]'].flatMap((list) =>
  prefixPaths(list, ['key', 'operator', 'values[]']),
)
const requiredKey = 'requiredDuringSchedulingIgnoredDuringExecution'
const preferredKey = 'preferredDuringSchedulingIgnoredDuringExecution'
const podAffinityPaths = [
  ...prefixPaths(`${requiredKey}[]`, podTermPaths),
  `${preferredKey}[].weight`,
  ...prefixPaths(`${preferredKey}[].podAffinityTerm`, podTermPaths),
]

const schedulingPaths = [
  ...prefixPaths('affinity.podAntiAffinity', podAffinityPaths),
  ...prefixPaths('affinity.podAffinity', podAffinityPaths),
  ...prefixPaths(`affinity.nodeAffinity.${requiredKey}.nodeSelectorTerms[]`, nodeTermPaths),
  `affinity.nodeAffinity.${preferredKey}[].weight`,
  ...prefixPaths(`affinity.nodeAffinity.${preferredKey}[].preference`, nodeTermPaths),
  ...prefixPaths('topologySpreadConstraints[]', [
    'maxSkew',
    'minDomains',
    'topologyKey',
    'whenUnsatisfiable',
    'nodeAffinityPolicy',
    'nodeTaintsPolicy',
    'matchLabelKeys[]',
    ...prefixPaths('labelSelector', selectorPaths),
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
  schedulingPaths.map((pattern) => [pattern, allVersions] as const),
)

function prefixPaths(parentPath: string, childPaths: readonly string[]): readonly string[] {
  return childPaths.map((childPath) => `${parentPath}.${childPath}`)
}
