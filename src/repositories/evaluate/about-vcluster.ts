import { isObject, type Json } from '../../core/text/json.ts'
import { splitDocuments } from '../../core/text/values/documents.ts'
import { get } from '../../core/text/values/tree.ts'
import { parseYaml } from '../../core/text/values/yaml.ts'
import { isVclusterChart } from '../../core/exchange/import/releases.ts'

/** Values need not contain the name, and Terraform may have the name of the chart in another file. */
const mention =
  /v(?:irtual)?cluster|charts\.loft\.sh|^(?:controlPlane|sync|privateNodes|mapServices|multiNamespaceMode|enableHA):|^syncer:\s+(?:extraArgs|kubeConfigContextName):|\b(?:backingStore|toHost|fromHost|exportKubeConfig|controlPlane"?:[\s{"]*(?:distro|statefulSet))\b|^[ \t]*chart[ \t]*=[ \t]*(?:var|local)\./im

/** Whether a text can be about vCluster. Most files are about something else, and parsing them takes long. */
export const mentionsVcluster = (text: string): boolean => mention.test(text)

/** Whether a name or path is that of vCluster, and not of another product of its makers. */
export const namesVcluster = (text: string): boolean =>
  /vcluster(?![-_]?(?:platform|hpm|control-plane|runtime)|\.loft\.sh)s?(?![a-z])/i.test(text)

export const withoutComments = (text: string): string => text.replaceAll(/(?<!\S)#.*/g, '')

/** Settings that other software does not have. */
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

/** The signs of `hasRelease`, for templates and broken files. */
const releaseInText = new RegExp(
  [
    String.raw`\b(?:chart|url|repoURL)["']?[ \t]*[:=][ \t]*["']?[\w.:/-]{0,200}(?<![\w-])vcluster(?:-(?:pro|k8s|k0s|eks))?(?![\w./-])`,
    String.raw`\bname:[ \t]*["']?vcluster["']?\s*(?:,\s*)?(?:repo|repository|version|alias|releaseName):`,
    String.raw`\b(?:backingStore|toHost|fromHost|exportKubeConfig)["']?:`,
    String.raw`\bcontrolPlane["']?:[\s{]*(?:distro|statefulSet|\[)`,
    String.raw`\bvcluster:\s+controlPlane:`,
    String.raw`^kind:[ \t]*(?:VirtualCluster|VCluster)`,
  ].join('|'),
  'm',
)

/** Whether a text installs the chart or has its values. A comment, a label or a schema that names vCluster does neither. */
export const installsVcluster = (text: string): boolean =>
  mentionsVcluster(text) &&
  splitDocuments(text).some((document) => {
    if (/^kind: CustomResourceDefinition\b/m.test(document.text)) return false
    const read = parseYaml(document.text)
    return read.ok && typeof read.value === 'object' && !document.text.includes('{{')
      ? hasRelease(read.value)
      : releaseInText.test(withoutComments(document.text))
  })

/** Whether parsed YAML has the chart, its settings or an object that stands for a virtual cluster, at any depth. */
export function hasRelease(value: Json, key = ''): boolean {
  if (typeof value === 'string')
    return value.includes('\n')
      ? releaseInText.test(withoutComments(value))
      : /^(?:chart(?:_?name)?|url|repoURL)$/i.test(key) && isVclusterChart(value)
  if (typeof value !== 'object' || value === null || key === 'openAPIV3Schema') return false
  if (isObject(value)) {
    const { kind, name } = value
    const has = (path: string): boolean => get(value, path.split('.')) !== undefined
    if (typeof kind === 'string' && /^(?:VirtualCluster|VCluster)/.test(kind) && has('metadata')) return true
    const isChart = typeof name === 'string' && isVclusterChart(name)
    if (isChart && ['repo', 'repository', 'version', 'alias', 'releaseName'].some(has)) return true
    if (distinctiveSettings.some(has)) return true
  }
  return Object.entries(value).some(([name, item]) => hasRelease(item, name))
}
