import { t } from '../../i18n/index.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { type FoundRelease, keepLiteralNameAndNamespace, readNonEmptyText } from '../found-release.ts'
import {
  findNewestVersionIndex,
  getVersionPath,
  listUnreadVersionNotes,
  readReferencedTemplate,
} from './platform-template.ts'
import type { ObjectInDocument } from './read-documents.ts'
import { isVclusterChart } from '../vcluster-chart-name.ts'
import type { ImportFailure, ImportNote, InstalledBy, ReleaseNameAndNamespace } from '../result.ts'
import { noteStrayValues } from './stray-values.ts'
import { buildRelease, createUnreadableObjectFailure } from './value-layers.ts'

// Reads releases from the custom resources of vCluster Platform and of the Cluster API provider for vCluster.
// Each of these resources has a field `helmRelease` with the chart and the values.

type Product = 'platform' | 'cluster-api'

interface ResourceType {
  readonly kind: string
  readonly product: Product
  readonly helmReleasePath: Path
}

/** The `helmRelease` field that applies to a resource. */
interface HelmReleaseField {
  readonly content: Json
  /** The path of the field in the resource. */
  readonly path: Path
  /** The values, if the field comes from a separate VirtualClusterTemplate; otherwise null. */
  readonly templateValues: JsonObject | null
  readonly notes: readonly ImportNote[]
  /** The VirtualClusterTemplate from which the field was taken, if any. */
  readonly usedObjects: readonly JsonObject[]
}

const resourceTypes: readonly ResourceType[] = [
  {
    kind: 'VirtualClusterInstance',
    product: 'platform',
    helmReleasePath: ['spec', 'template', 'helmRelease'],
  },
  {
    kind: 'VirtualClusterTemplate',
    product: 'platform',
    helmReleasePath: ['spec', 'template', 'helmRelease'],
  },
  { kind: 'VirtualCluster', product: 'platform', helmReleasePath: ['spec', 'helmRelease'] },
  { kind: 'VCluster', product: 'cluster-api', helmReleasePath: ['spec', 'helmRelease'] },
  {
    kind: 'VClusterTemplate',
    product: 'cluster-api',
    helmReleasePath: ['spec', 'template', 'spec', 'helmRelease'],
  },
]

const apiVersionPatternsByProduct: Readonly<Record<Product, RegExp>> = {
  platform: /\bloft\.sh\//,
  'cluster-api': /^(?:infrastructure|controlplane)\.cluster\.x-k8s\.io\//,
}

/**
 * vCluster Platform copies the template of a VirtualClusterInstance to this path, and fills in its
 * parameters.
 */
const statusHelmReleasePath: Path = ['status', 'virtualCluster', 'helmRelease']

/** Matches the namespace of a project in vCluster Platform: `p-team` or `loft-p-team`. */
const projectNamespacePattern = /^(?:loft-)?p-(?<project>.+)$/

/**
 * Reads a virtual cluster or template of vCluster Platform, or a resource of the Cluster API provider.
 * Returns null for other objects. Sources: loft-sh/api, apis/storage/v1, virtualcluster_types.go;
 * loft-sh/cluster-api-provider-vcluster, api and controllers/vcluster_controller.go.
 */
export function readPlatformOrClusterApiResource(
  objectInDocument: ObjectInDocument,
  allObjects: readonly JsonObject[],
): FoundRelease | ImportFailure | null {
  const resource = objectInDocument.object
  const resourceType = findResourceType(resource)
  if (!resourceType) return null

  const helmReleaseField = selectHelmRelease(resource, resourceType, allObjects)
  // `values` is a YAML text. The Cluster API provider also accepts a map in `valuesObject` instead.
  const valuesObject = getAtPath(helmReleaseField.content, ['valuesObject']) ?? null
  const usesValuesObject = resourceType.product === 'cluster-api' && valuesObject !== null
  const hasValuesText = readNonEmptyText(helmReleaseField.content, ['values']) !== null
  if (usesValuesObject && hasValuesText) {
    const message = t`The provider rejects a helmRelease with both values and valuesObject.`
    return createUnreadableObjectFailure(objectInDocument, message)
  }

  const valuesField = usesValuesObject ? 'valuesObject' : 'values'
  const mainValuesSource = helmReleaseField.templateValues
    ? { decodedValues: helmReleaseField.templateValues }
    : { path: [...helmReleaseField.path, valuesField] }
  const installer = findInstaller(resource)
  return buildRelease(objectInDocument, {
    layers: { mainValues: mainValuesSource },
    kind: resourceType.product,
    title: `${resourceType.kind} ${readNonEmptyText(resource, ['metadata', 'name']) ?? ''}`.trim(),
    chart: readChart(helmReleaseField.content),
    release: readReleaseNameAndNamespace(resource),
    ...(installer && { installer }),
    notes: [...helmReleaseField.notes, ...listStrayValueNotes(resource, helmReleaseField.path, valuesField)],
    valuesSourceObjects: helmReleaseField.usedObjects,
  })
}

function findResourceType(object: JsonObject): ResourceType | undefined {
  const apiVersion = readNonEmptyText(object, ['apiVersion']) ?? ''
  return resourceTypes.find(
    ({ kind, product }) => kind === object['kind'] && apiVersionPatternsByProduct[product].test(apiVersion),
  )
}

/**
 * Finds the `helmRelease` field that applies: in the `spec` of the resource, in its `status`, or in the
 * VirtualClusterTemplate that it names.
 */
function selectHelmRelease(
  resource: JsonObject,
  resourceType: ResourceType,
  allObjects: readonly JsonObject[],
): HelmReleaseField {
  const namesTemplate = readNonEmptyText(resource, ['spec', 'templateRef', 'name']) !== null
  if (!namesTemplate) return readHelmReleaseInSpec(resource, resourceType)

  const hasCopyInStatus = isObject(getAtPath(resource, statusHelmReleasePath))
  if (hasCopyInStatus) return readHelmReleaseAtPath(resource, statusHelmReleasePath, { versionIndex: null })

  // The status has no copy of the template yet, so we read the template itself. The returned path is the
  // place where the copy will be.
  const { helmRelease, values, notes, usedObjects } = readReferencedTemplate(resource, allObjects)
  return { content: helmRelease, path: statusHelmReleasePath, templateValues: values, notes, usedObjects }
}

/** Reads the `helmRelease` field in `spec`. If the resource lists `spec.versions`, the newest is read. */
function readHelmReleaseInSpec(resource: JsonObject, { helmReleasePath }: ResourceType): HelmReleaseField {
  const anyVersionRange = null
  const versionIndex = findNewestVersionIndex(resource, anyVersionRange)
  const hasVersions = versionIndex !== null
  const path = hasVersions ? [...getVersionPath(versionIndex), 'template', 'helmRelease'] : helmReleasePath
  return readHelmReleaseAtPath(resource, path, { versionIndex })
}

/**
 * Reads the `helmRelease` field at `path`. `versionIndex` is the item of `spec.versions` that contains the
 * field, or null if the field is elsewhere. The notes tell the user that the other items are not read.
 */
function readHelmReleaseAtPath(
  resource: JsonObject,
  path: Path,
  { versionIndex }: { readonly versionIndex: number | null },
): HelmReleaseField {
  return {
    content: getAtPath(resource, path) ?? null,
    path,
    templateValues: null,
    notes: listUnreadVersionNotes(resource, versionIndex),
    usedObjects: [],
  }
}

function readChart(helmRelease: Json): FoundRelease['chart'] {
  const chartName = readNonEmptyText(helmRelease, ['chart', 'name']) ?? ''
  return {
    // These resources always install vCluster, also from a copy of the chart with another name.
    name: isVclusterChart(chartName) ? chartName : 'vcluster',
    version: readNonEmptyText(helmRelease, ['chart', 'version']),
    versionSource: 'helmRelease.chart.version',
  }
}

/** A template installs nothing. An external instance was installed by another tool, and only registered. */
function findInstaller(resource: JsonObject): InstalledBy | null {
  if (resource['kind'] === 'VCluster')
    return { tool: 'cluster-api', ...readReleaseNameAndNamespace(resource) }
  const isManaged =
    resource['kind'] === 'VirtualClusterInstance' && getAtPath(resource, ['spec', 'external']) !== true
  return isManaged ? { tool: 'platform', ...readReleaseNameAndNamespace(resource) } : null
}

function readReleaseNameAndNamespace(resource: JsonObject): ReleaseNameAndNamespace {
  const kind = resource['kind']
  const resourceName = readNonEmptyText(resource, ['metadata', 'name'])
  const resourceNamespace = readNonEmptyText(resource, ['metadata', 'namespace'])
  const isNamedAfterResource = kind === 'VCluster' || kind === 'VirtualCluster'
  if (isNamedAfterResource) return keepLiteralNameAndNamespace(resourceName, resourceNamespace)

  // vCluster Platform writes the name and namespace of the release into `spec.clusterRef`. Until then, we
  // derive both from the name and the project of the instance.
  const instanceName = kind === 'VirtualClusterInstance' ? resourceName : null
  const project = projectNamespacePattern.exec(resourceNamespace ?? '')?.groups?.['project']
  const canDeriveNamespace = instanceName !== null && project !== undefined
  const derivedNamespace = canDeriveNamespace ? `loft-${project}-v-${instanceName}` : null
  return keepLiteralNameAndNamespace(
    readNonEmptyText(resource, ['spec', 'clusterRef', 'virtualCluster']) ?? instanceName,
    readNonEmptyText(resource, ['spec', 'clusterRef', 'namespace']) ?? derivedNamespace,
  )
}

/**
 * Returns notes about stray values: fields that look like Helm values, but have no effect where they are. An
 * example is a `controlPlane` directly below `helmRelease`.
 */
function listStrayValueNotes(
  resource: JsonObject,
  helmReleasePath: Path,
  valuesField: 'values' | 'valuesObject',
): readonly ImportNote[] {
  const parentPath = helmReleasePath.slice(0, -1)
  // `validFields` are the fields that belong in a map, although they look like Helm values. `values` is valid
  // even if `valuesObject` is used, because an empty `values` may stand next to it.
  const mapsToCheck = [
    { mapPath: parentPath, validFields: ['helmRelease', 'parameters'] },
    { mapPath: helmReleasePath, validFields: ['values', valuesField] },
    { mapPath: [...helmReleasePath, 'chart'], validFields: [] },
  ]
  const correctValuesPath = [...helmReleasePath, valuesField]
  return noteStrayValues(resource, mapsToCheck, correctValuesPath)
}
