import { t } from '../../../i18n/index.ts'
import { compareVersions, parseVersion, satisfies } from '../../text/go/semver.ts'
import { isObject, type Json, type JsonObject, listOf, type Path } from '../../text/json.ts'
import { equals, get } from '../../text/values/tree.ts'
import { reasonOf } from '../../text/values/yaml.ts'
import { releaseOf, textAt } from './found-release.ts'
import { isVclusterChart } from './releases.ts'
import { type ImportNote, noteOpen, noteSkipped } from './result.ts'
import { noteStrayValues } from './stray-values.ts'
import { noteActions } from './template-notes.ts'
import { readTemplated } from './templates.ts'
import { buildRelease, type ReleaseReader, unusable } from './value-layers.ts'

const clusterApi = /^(?:infrastructure|controlplane)\.cluster\.x-k8s\.io\//

/** Objects in which another tool stores a virtual cluster: the path to their `helmRelease`, with chart and values as text. */
const keepers: readonly { readonly kind: string; readonly api: RegExp; readonly helm: Path }[] = [
  { kind: 'VirtualClusterInstance', api: /\bloft\.sh\//, helm: ['spec', 'template', 'helmRelease'] },
  { kind: 'VirtualClusterTemplate', api: /\bloft\.sh\//, helm: ['spec', 'template', 'helmRelease'] },
  { kind: 'VirtualCluster', api: /\bloft\.sh\//, helm: ['spec', 'helmRelease'] },
  { kind: 'VCluster', api: clusterApi, helm: ['spec', 'helmRelease'] },
  {
    kind: 'VClusterTemplate',
    api: clusterApi,
    helm: ['spec', 'template', 'spec', 'helmRelease'],
  },
]

/**
 * Virtual clusters and templates stored by vCluster Platform, and resources of the Cluster API provider. Sources: loft-sh/api,
 * apis/storage/v1, virtualcluster_types.go; loft-sh/cluster-api-provider-vcluster, api and controllers/vcluster_controller.go.
 */
export const keeper: ReleaseReader = (placed, all) => {
  const { object } = placed
  const api = textAt(object, ['apiVersion']) ?? ''
  const row = keepers.find((one) => one.kind === object['kind'] && one.api.test(api))
  if (!row) return null
  const { kind } = row
  const name = textAt(object, ['metadata', 'name'])
  const isOfTemplate = textAt(object, ['spec', 'templateRef', 'name']) !== null
  const helm = isOfTemplate ? filledIn : (versionAt(object, row.helm, null) ?? row.helm)
  const template = isOfTemplate && !isObject(get(object, filledIn)) ? templateOf(object, all) : null
  const chart = (template ? template.helm : get(object, helm)) ?? null
  const chartName = textAt(chart, ['chart', 'name']) ?? ''
  const hasObject = row.api === clusterApi && (get(chart, ['valuesObject']) ?? null) !== null
  if (hasObject && textAt(chart, ['values']) !== null)
    return unusable(placed, t`The provider rejects a helmRelease with both values and valuesObject.`)
  const field = hasObject ? 'valuesObject' : 'values'
  return buildRelease(placed, {
    layers: { own: template ? { computed: template.values } : [...helm, field] },
    kind: kind.startsWith('VCluster') ? 'cluster-api' : 'platform',
    title: `${kind} ${name ?? ''}`.trim(),
    chart: {
      // These objects always install vCluster, also from a copy of the chart with another name.
      name: isVclusterChart(chartName) ? chartName : 'vcluster',
      version: textAt(chart, ['chart', 'version']),
      why: 'helmRelease.chart.version',
    },
    release:
      kind === 'VCluster' || kind === 'VirtualCluster'
        ? releaseOf(name, textAt(object, ['metadata', 'namespace']))
        : platformRelease(object),
    ...(kind === 'VCluster' && {
      installer: { tool: 'cluster-api', ...releaseOf(name, textAt(object, ['metadata', 'namespace'])) },
    }),
    notes: [
      ...(template?.notes ?? otherVersions(object, helm)),
      ...noteStrayValues(
        object,
        [
          [helm.slice(0, -1), ['helmRelease', 'parameters']],
          [helm, ['values', field]],
          [[...helm, 'chart'], []],
        ],
        [...helm, field],
      ),
    ],
    used: template?.used ?? [],
  })
}

/** The release of an instance. Until the platform has chosen a name and namespace, these follow from the instance and its project. */
function platformRelease(object: JsonObject): ReturnType<typeof releaseOf> {
  const name = object['kind'] === 'VirtualClusterInstance' ? textAt(object, ['metadata', 'name']) : null
  const project = /^(?:loft-)?p-(.+)$/.exec(textAt(object, ['metadata', 'namespace']) ?? '')?.[1]
  return releaseOf(
    textAt(object, ['spec', 'clusterRef', 'virtualCluster']) ?? name,
    textAt(object, ['spec', 'clusterRef', 'namespace']) ??
      (name === null || project === undefined ? null : `loft-${project}-v-${name}`),
  )
}

/** Where the platform stores the template of an instance with its parameters filled in. */
const filledIn: Path = ['status', 'virtualCluster', 'helmRelease']

/**
 * The path to the `helmRelease` in the newest version of a template. `range`: versions to select from, such as `1.0.x`; the template
 * outside of the list only counts if the list is empty. Null if no version fits. Sources: loft-sh/api, apis/storage/v1, TemplateRef;
 * loft-sh/vcluster, pkg/platform, ResolveVirtualClusterTemplate.
 */
function versionAt(object: JsonObject, helm: Path, range: string | null): Path | null {
  const versions = listOf(get(object, ['spec', 'versions']))
  if (range === null && versions.length === 0) return helm
  const [latest] = versions
    .map((entry, index) => ({ index, version: parseVersion(textAt(entry, ['version']) ?? '0.0.0') }))
    .filter(({ version }) => range === null || satisfies(range, version))
    .toSorted((a, b) => compareVersions(b.version, a.version))
  return latest ? ['spec', 'versions', String(latest.index), 'template', 'helmRelease'] : null
}

/** A template can have several versions, of which one is read. */
function otherVersions(object: JsonObject, helm: Path): readonly ImportNote[] {
  const path = ['spec', 'versions']
  const versions = get(object, path)
  if (!Array.isArray(versions)) return []
  const names = (versions as readonly Json[]).flatMap((entry, index) =>
    helm[1] === 'versions' && helm[2] === String(index) ? [] : (textAt(entry, ['version']) ?? []),
  )
  const own = ['spec', 'template']
  const isOther =
    helm[1] === 'versions' &&
    ![undefined, get(object, helm)].some((one) => equals(one, get(object, [...own, 'helmRelease'])))
  const message = t`This template has other versions, which are not read: ${names.join(', ')}.`
  const unversioned = t`Instances use the newest entry of "versions" by default, so this part is not read.`
  return [
    ...(names.length === 0 ? [] : [noteSkipped(message, path)]),
    ...(isOther ? [noteSkipped(unversioned, own)] : []),
  ]
}

interface Template {
  readonly values: JsonObject
  readonly helm: Json
  readonly notes: readonly ImportNote[]
  readonly used: readonly JsonObject[]
}

/** The template that an instance names, if it is among the objects. */
function templateOf(object: JsonObject, all: readonly JsonObject[]): Template {
  const path = ['spec', 'templateRef']
  const name = textAt(object, [...path, 'name']) ?? ''
  const range = textAt(object, [...path, 'version'])
  const found = all.find(
    (one) => one['kind'] === 'VirtualClusterTemplate' && textAt(one, ['metadata', 'name']) === name,
  )
  const at = found ? versionAt(found, ['spec', 'template', 'helmRelease'], range) : null
  const helm = found && at ? get(found, at) : undefined
  const parameters = found && at ? parametersOf(object, get(found, [...at.slice(0, -2), 'parameters'])) : {}
  const read =
    helm === undefined ? null : readTemplated(withParameters(textAt(helm, ['values']) ?? '', parameters))
  if (found && helm !== undefined && read?.ok) {
    const notes = noteActions({ text: read.text, at: [] })
    return { values: read.values, helm, notes, used: [found] }
  }
  if (found && read?.ok === false) {
    const message = t`The values in ${`VirtualClusterTemplate ${name}`} cannot be read: ${reasonOf(read)}`
    return { values: {}, helm: helm ?? null, notes: [noteOpen(message, path)], used: [found] }
  }
  const message =
    found && !at
      ? t`The template ${JSON.stringify(name)} has no version ${range ?? ''}, so the values are unknown.`
      : t`The values are in the template ${JSON.stringify(name)}, not in this file.`
  return { values: {}, helm: null, notes: [noteOpen(message, path)], used: [] }
}

/** The value of each parameter that a template declares: that of the instance, else its default. */
function parametersOf(instance: JsonObject, declared: Json | undefined): JsonObject {
  const given = readTemplated(textAt(instance, ['spec', 'parameters']) ?? '')
  return Object.fromEntries(
    listOf(declared).map((one) => {
      const name = textAt(one, ['variable']) ?? ''
      return [
        name,
        (given.ok ? get(given.values, name.split('.')) : undefined) ?? get(one, ['defaultValue']) ?? null,
      ]
    }),
  )
}

const withParameters = (text: string, parameters: JsonObject): string =>
  text.replaceAll(/\{\{ *\.Values\.([\w.]+) *(\| *quote *)?\}\}/g, (all, name: string, quote?: string) => {
    const value = get(parameters, [name]) ?? null
    if (typeof value === 'object' || String(value).length > 500) return all
    return quote === undefined ? String(value) : JSON.stringify(String(value))
  })
