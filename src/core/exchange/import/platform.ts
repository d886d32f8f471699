import { t } from '../../../i18n/index.ts'
import { compareVersions, parseVersion } from '../../text/go/semver.ts'
import { satisfiesVersionRange } from '../../text/go/semver-range.ts'
import { isObject, type Json, type JsonObject, asList, type Path } from '../../text/json.ts'
import { isSameJson, getAtPath } from '../../text/values/tree.ts'
import { getYamlErrorReason } from '../../text/values/yaml.ts'
import { toNameAndNamespace, readNonEmptyText } from './found-release.ts'
import { isVclusterChart } from './releases.ts'
import { type ImportNote, createMissingValuesNote, createNotIncludedNote } from './result.ts'
import { noteStrayValues } from './stray-values.ts'
import { noteTemplateActions } from './template-notes.ts'
import { readTemplatedValues } from './templates.ts'
import { buildRelease, type ReleaseReader, createUnreadableObjectFailure } from './value-layers.ts'

// Reads releases from the custom resources of vCluster Platform and of the Cluster API provider for vCluster.

const clusterApi = /^(?:infrastructure|controlplane)\.cluster\.x-k8s\.io\//

/**
 * The kinds of object that store a virtual cluster. `helm` is the path of their `helmRelease`, which has the
 * chart and the values as text.
 */
const resourceKinds: readonly { readonly kind: string; readonly api: RegExp; readonly helm: Path }[] = [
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
 * Reads a virtual cluster or template of vCluster Platform, or a resource of the Cluster API provider.
 * Sources: loft-sh/api, apis/storage/v1, virtualcluster_types.go; loft-sh/cluster-api-provider-vcluster, api
 * and controllers/vcluster_controller.go.
 */
export const platformResourceReader: ReleaseReader = (placedObject, allObjects) => {
  const { object } = placedObject
  const api = readNonEmptyText(object, ['apiVersion']) ?? ''
  const resourceKind = resourceKinds.find(
    (candidate) => candidate.kind === object['kind'] && candidate.api.test(api),
  )
  if (!resourceKind) return null
  const { kind } = resourceKind
  const name = readNonEmptyText(object, ['metadata', 'name'])
  const usesTemplate = readNonEmptyText(object, ['spec', 'templateRef', 'name']) !== null
  // An instance that names a template has the resolved values in its status. Without that status, the
  // template is looked up among the other objects.
  const helmReleasePath = usesTemplate
    ? resolvedTemplatePath
    : (findNewestVersionPath(object, resourceKind.helm, null) ?? resourceKind.helm)
  const template =
    usesTemplate && !isObject(getAtPath(object, resolvedTemplatePath))
      ? resolveTemplate(object, allObjects)
      : null
  const helmRelease = (template ? template.helm : getAtPath(object, helmReleasePath)) ?? null
  const chartName = readNonEmptyText(helmRelease, ['chart', 'name']) ?? ''
  const hasValuesObject =
    resourceKind.api === clusterApi && (getAtPath(helmRelease, ['valuesObject']) ?? null) !== null
  if (hasValuesObject && readNonEmptyText(helmRelease, ['values']) !== null)
    return createUnreadableObjectFailure(
      placedObject,
      t`The provider rejects a helmRelease with both values and valuesObject.`,
    )
  const field = hasValuesObject ? 'valuesObject' : 'values'
  return buildRelease(placedObject, {
    layers: {
      mainValuesSource: template ? { decodedValues: template.values } : { path: [...helmReleasePath, field] },
    },
    kind: kind.startsWith('VCluster') ? 'cluster-api' : 'platform',
    title: `${kind} ${name ?? ''}`.trim(),
    chart: {
      // These objects always install vCluster, also from a copy of the chart with another name.
      name: isVclusterChart(chartName) ? chartName : 'vcluster',
      version: readNonEmptyText(helmRelease, ['chart', 'version']),
      versionSource: 'helmRelease.chart.version',
    },
    release:
      kind === 'VCluster' || kind === 'VirtualCluster'
        ? toNameAndNamespace(name, readNonEmptyText(object, ['metadata', 'namespace']))
        : getInstanceReleaseName(object),
    ...(kind === 'VCluster' && {
      installer: {
        tool: 'cluster-api',
        ...toNameAndNamespace(name, readNonEmptyText(object, ['metadata', 'namespace'])),
      },
    }),
    notes: [
      ...(template?.notes ?? noteUnreadVersions(object, helmReleasePath)),
      ...noteStrayValues(
        object,
        // Each pair is a map and the values-related fields that are read in it. Others are misplaced.
        [
          [helmReleasePath.slice(0, -1), ['helmRelease', 'parameters']],
          [helmReleasePath, ['values', field]],
          [[...helmReleasePath, 'chart'], []],
        ],
        [...helmReleasePath, field],
      ),
    ],
    valuesSourceObjects: template?.usedObjects ?? [],
  })
}

/**
 * Returns the release of an instance. Until the platform has chosen a name and namespace, these follow from
 * the instance and its project.
 */
function getInstanceReleaseName(object: JsonObject): ReturnType<typeof toNameAndNamespace> {
  const name =
    object['kind'] === 'VirtualClusterInstance' ? readNonEmptyText(object, ['metadata', 'name']) : null
  // The namespace of a project is `p-NAME` or `loft-p-NAME`.
  const project = /^(?:loft-)?p-(.+)$/.exec(readNonEmptyText(object, ['metadata', 'namespace']) ?? '')?.[1]
  return toNameAndNamespace(
    readNonEmptyText(object, ['spec', 'clusterRef', 'virtualCluster']) ?? name,
    readNonEmptyText(object, ['spec', 'clusterRef', 'namespace']) ??
      (name === null || project === undefined ? null : `loft-${project}-v-${name}`),
  )
}

/** Where the platform stores the template of an instance with its parameters filled in. */
const resolvedTemplatePath: Path = ['status', 'virtualCluster', 'helmRelease']

/**
 * Returns the path of the `helmRelease` in the newest version of a template, or null if no version fits. The
 * template outside `spec.versions` only counts if that list is empty. Sources: loft-sh/api, apis/storage/v1,
 * TemplateRef; loft-sh/vcluster, pkg/platform, ResolveVirtualClusterTemplate.
 * @param range the versions to select from, such as `1.0.x`; null for all
 */
function findNewestVersionPath(object: JsonObject, helmReleasePath: Path, range: string | null): Path | null {
  const versions = asList(getAtPath(object, ['spec', 'versions']))
  if (range === null && versions.length === 0) return helmReleasePath
  const [latest] = versions
    .map((entry, index) => ({
      index,
      version: parseVersion(readNonEmptyText(entry, ['version']) ?? '0.0.0'),
    }))
    .filter(({ version }) => range === null || satisfiesVersionRange(range, version))
    .toSorted((a, b) => compareVersions(b.version, a.version))
  return latest ? ['spec', 'versions', String(latest.index), 'template', 'helmRelease'] : null
}

/** Returns notes about the versions of a template other than the one that is read. */
function noteUnreadVersions(object: JsonObject, helmReleasePath: Path): readonly ImportNote[] {
  const path = ['spec', 'versions']
  const versions = getAtPath(object, path)
  if (!Array.isArray(versions)) return []
  // The path is `spec.versions.<index>.…` if one of the versions is read.
  const [, specField, readIndex] = helmReleasePath
  const isVersionRead = specField === 'versions'
  const names = (versions as readonly Json[]).flatMap((entry, index) =>
    isVersionRead && readIndex === String(index) ? [] : (readNonEmptyText(entry, ['version']) ?? []),
  )
  const templatePath = ['spec', 'template']
  const unversionedRelease = getAtPath(object, [...templatePath, 'helmRelease'])
  const hasDifferentUnversionedPart =
    isVersionRead &&
    unversionedRelease !== undefined &&
    !isSameJson(getAtPath(object, helmReleasePath), unversionedRelease)
  const message = t`This template has other versions, which are not read: ${names.join(', ')}.`
  const unversioned = t`Instances use the newest entry of "versions" by default, so this part is not read.`
  return [
    ...(names.length === 0 ? [] : [createNotIncludedNote(message, path)]),
    ...(hasDifferentUnversionedPart ? [createNotIncludedNote(unversioned, templatePath)] : []),
  ]
}

interface Template {
  readonly values: JsonObject
  /** Its `helmRelease` field; null if that is unknown. */
  readonly helm: Json
  readonly notes: readonly ImportNote[]
  /** The template object, if it was found. */
  readonly usedObjects: readonly JsonObject[]
}

/**
 * Reads the values of the template that an instance names, or returns a note that explains why they are
 * unknown.
 */
function resolveTemplate(object: JsonObject, allObjects: readonly JsonObject[]): Template {
  const path = ['spec', 'templateRef']
  const name = readNonEmptyText(object, [...path, 'name']) ?? ''
  const range = readNonEmptyText(object, [...path, 'version'])
  const template = allObjects.find(
    (candidate) =>
      candidate['kind'] === 'VirtualClusterTemplate' &&
      readNonEmptyText(candidate, ['metadata', 'name']) === name,
  )
  const versionPath = template
    ? findNewestVersionPath(template, ['spec', 'template', 'helmRelease'], range)
    : null
  const helmRelease = template && versionPath ? getAtPath(template, versionPath) : undefined
  // `parameters` is next to `template`, two levels above `helmRelease`.
  const parameters =
    template && versionPath
      ? resolveParameters(object, getAtPath(template, [...versionPath.slice(0, -2), 'parameters']))
      : {}
  const parsed =
    helmRelease === undefined
      ? null
      : readTemplatedValues(fillParameters(readNonEmptyText(helmRelease, ['values']) ?? '', parameters))
  if (template && helmRelease !== undefined && parsed?.ok) {
    const notes = noteTemplateActions({ text: parsed.text, valuesPath: [] })
    return { values: parsed.values, helm: helmRelease, notes, usedObjects: [template] }
  }
  if (template && parsed?.ok === false) {
    const message = t`The values in ${`VirtualClusterTemplate ${name}`} cannot be read: ${getYamlErrorReason(parsed)}`
    return {
      values: {},
      helm: helmRelease ?? null,
      notes: [createMissingValuesNote(message, path)],
      usedObjects: [template],
    }
  }
  const message =
    template && !versionPath
      ? t`The template ${JSON.stringify(name)} has no version ${range ?? ''}, so the values are unknown.`
      : t`The values are in the template ${JSON.stringify(name)}, not in this file.`
  return { values: {}, helm: null, notes: [createMissingValuesNote(message, path)], usedObjects: [] }
}

/** Returns the value of each parameter that a template declares: the instance's value, else the default. */
function resolveParameters(instance: JsonObject, declared: Json | undefined): JsonObject {
  const instanceParameters = readTemplatedValues(readNonEmptyText(instance, ['spec', 'parameters']) ?? '')
  return Object.fromEntries(
    asList(declared).map((parameter) => {
      const name = readNonEmptyText(parameter, ['variable']) ?? ''
      return [
        name,
        (instanceParameters.ok ? getAtPath(instanceParameters.values, name.split('.')) : undefined) ??
          getAtPath(parameter, ['defaultValue']) ??
          null,
      ]
    }),
  )
}

/**
 * Fills in `{{ .Values.name }}` and `{{ .Values.name | quote }}`. Missing, nested and very long values stay
 * unfilled.
 */
const fillParameters = (text: string, parameters: JsonObject): string =>
  text.replaceAll(/\{\{ *\.Values\.([\w.]+) *(\| *quote *)?\}\}/g, (match, name: string, quote?: string) => {
    const value = getAtPath(parameters, [name]) ?? null
    if (typeof value === 'object' || String(value).length > 500) return match
    return quote === undefined ? String(value) : JSON.stringify(String(value))
  })
