import { isObject, type Json, type JsonObject } from '../../core/text/json.ts'
import { splitDocuments } from '../../core/text/values/documents.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { parseYaml } from '../../core/text/values/yaml.ts'
import { isVclusterChart } from '../../import/vcluster-chart-name.ts'

// Guesses from a file's text whether it has to do with vCluster, so that the rest of a repository is neither
// parsed nor reported. There are two tests:
// 1. Does the text have any hint of vCluster? This test is quick, and accepts too much.
// 2. Does the text "define" a virtual cluster, that is, install the chart or have its values? This test
//    parses the text if it can.

/**
 * Matches `vcluster` and `apps/vclusters`, but not the names of related products, such as
 * `vcluster-platform`.
 */
const vclusterNamePattern = /vcluster(?![-_]?(?:platform|hpm|control-plane|runtime)|\.loft\.sh)s?(?![a-z])/i

export const hasVclusterWord = (nameOrPath: string): boolean => vclusterNamePattern.test(nameOrPath)

/** Accepts `values-test.yaml`, `values/prod.yaml` and `envs/prod.yaml`, from the folder of a chart. */
export const isNamedLikeValuesFile = (path: string): boolean =>
  /\.ya?ml$/.test(path) && /(?<![a-z])values(?![a-z])|^(?:ci|envs?|environments)\//i.test(path)

// Test 1: hints.

/**
 * Hints that a text is about vCluster. A values file need not contain that word, so typical settings count
 * too.
 */
const hintPatterns: readonly RegExp[] = [
  /v(?:irtual)?cluster|charts\.loft\.sh/,
  // Top-level settings of current and old chart versions.
  /^(?:controlPlane|sync|privateNodes|mapServices|multiNamespaceMode|enableHA):/,
  /^syncer:\s+(?:extraArgs|kubeConfigContextName):/,
  // Settings at any depth, also in JSON.
  /\b(?:backingStore|toHost|fromHost|exportKubeConfig|controlPlane"?:[\s{"]*(?:distro|statefulSet))\b/,
  // `chart = var.name` in Terraform, which may have the name of the chart in another file.
  /^[ \t]*chart[ \t]*=[ \t]*(?:var|local)\./,
]
const anyHintPattern = new RegExp(hintPatterns.map(({ source }) => source).join('|'), 'im')

/**
 * Checks quickly whether a text can be about vCluster. Most files are about something else, and parsing them
 * is slow.
 */
export const mayConcernVcluster = (text: string): boolean => anyHintPattern.test(text)

// Test 2: definitions.

/**
 * Checks whether a text installs the chart or has its values. A comment, a label or a schema that names
 * vCluster does not count.
 */
export function textDefinesVcluster(text: string): boolean {
  if (!mayConcernVcluster(text)) return false
  return splitDocuments(text).some((document) => documentDefinesVcluster(document.text))
}

function documentDefinesVcluster(text: string): boolean {
  if (/^kind: CustomResourceDefinition\b/m.test(text)) return false
  const parsed = parseYaml(text)
  const isPlainYaml = parsed.ok && typeof parsed.value === 'object' && !text.includes('{{')
  return isPlainYaml ? jsonDefinesVcluster(parsed.value) : unparsedTextDefinesVcluster(text)
}

/**
 * Checks whether parsed YAML has the chart, its settings or an object that stands for a virtual cluster, at
 * any depth. `key` is the key under which `value` is written.
 */
export function jsonDefinesVcluster(value: Json, key = ''): boolean {
  if (typeof value === 'string') {
    const mayBeEmbeddedYaml = value.includes('\n')
    if (mayBeEmbeddedYaml) return unparsedTextDefinesVcluster(value)
    const isChartKey = /^(?:chart(?:_?name)?|url|repoURL)$/i.test(key)
    return isChartKey && isVclusterChart(value)
  }
  if (typeof value !== 'object' || value === null) return false
  // The schema in a CRD may describe the settings of vCluster, but installs nothing.
  if (key === 'openAPIV3Schema') return false
  if (isObject(value) && hasVclusterFields(value)) return true
  return Object.entries(value).some(([childKey, child]) => jsonDefinesVcluster(child, childKey))
}

/** The dotted paths of vCluster settings that other software does not have. */
export const distinctiveSettings: readonly string[] = [
  'controlPlane.distro',
  'controlPlane.backingStore',
  'controlPlane.statefulSet',
  'controlPlane.hostPathMapper',
  'sync.toHost',
  'sync.fromHost',
  'exportKubeConfig',
  'privateNodes',
]

/** Recognises a virtual-cluster object, a reference to the chart, or values for it. */
function hasVclusterFields(map: JsonObject): boolean {
  const { kind, name } = map
  const hasPath = (path: string): boolean => getAtPath(map, path.split('.')) !== undefined
  const hasVirtualClusterKind = typeof kind === 'string' && /^(?:VirtualCluster|VCluster)/.test(kind)
  if (hasVirtualClusterKind && hasPath('metadata')) return true
  const hasChartName = typeof name === 'string' && isVclusterChart(name)
  const hasChartReferenceField = (): boolean =>
    ['repo', 'repository', 'version', 'alias', 'releaseName'].some(hasPath)
  if (hasChartName && hasChartReferenceField()) return true
  return distinctiveSettings.some(hasPath)
}

/** Matches `chart: loft/vcluster` or `url = "oci://example.com/vcluster"`. */
const chartReferenceSource = [
  // The key, `:` or `=`, and perhaps quotes.
  String.raw`\b(?:chart|url|repoURL)["']?[ \t]*[:=][ \t]*["']?`,
  // The repository, if any.
  String.raw`[\w.:/-]{0,200}`,
  // The name of the chart, as a whole word at the end.
  String.raw`(?<![\w-])vcluster(?:-(?:pro|k8s|k0s|eks))?(?![\w./-])`,
].join('')

/** Matches in a text roughly what `jsonDefinesVcluster` finds in parsed YAML. */
const definitionPattern = new RegExp(
  [
    chartReferenceSource,
    // A dependency or release: `name: vcluster`, followed by a field such as `version`.
    String.raw`\bname:[ \t]*["']?vcluster["']?\s*(?:,\s*)?(?:repo|repository|version|alias|releaseName):`,
    // Settings of vCluster, also below the key of a wrapper chart.
    String.raw`\b(?:backingStore|toHost|fromHost|exportKubeConfig)["']?:`,
    String.raw`\bcontrolPlane["']?:[\s{]*(?:distro|statefulSet|\[)`,
    String.raw`\bvcluster:\s+controlPlane:`,
    // Objects of vCluster Platform and Cluster API.
    String.raw`^kind:[ \t]*(?:VirtualCluster|VCluster)`,
  ].join('|'),
  'm',
)

/** Checks a text that we do not parse: a template, a broken file, or YAML inside a string. */
function unparsedTextDefinesVcluster(text: string): boolean {
  return definitionPattern.test(stripYamlComments(text))
}

export function stripYamlComments(text: string): string {
  return text.replaceAll(/(?<!\S)#.*/g, '')
}
