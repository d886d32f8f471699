import { t } from '../../../../i18n/index.ts'
import type { JsonObject } from '../../../text/json.ts'
import { setAtPath } from '../../../text/values/tree.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import { toYamlFileName } from '../../../tool-names.ts'
import { chartSource } from '../shared/commands.ts'
import { findOfflineChartFolder } from '../shared/own-registry.ts'
import { type OwningObject, findOwningObject } from '../shared/owner.ts'
import { createPrivateFile, secretObjectsFile } from '../shared/private-files.ts'
import type { TargetFile } from '../shared/target-file.ts'
import {
  hasNull,
  buildNamespaceObject,
  type DownloadInput,
  type DownloadResult,
  formatYamlDocuments,
} from '../shared/target.ts'
import { listInstallWarnings } from '../shared/install-warnings.ts'
import type { DownloadValues } from '../shared/download-values.ts'
import { buildDownloadValues } from '../shared/download-values.ts'

// Writes the objects with which Flux installs one virtual cluster: a Namespace, a HelmRepository and a
// HelmRelease.

/** The chart source for Flux: its object, and the reference to it in a HelmRelease. */
interface FluxSource {
  readonly object: JsonObject
  readonly reference: JsonObject
}

const sourceApi = 'source.toolkit.fluxcd.io/v1'
const interval = '1h'

/** The registry folder and the name of a chart: `oci://host/path/vcluster`. */
const ociChartPattern = /^(oci:\/\/[^/]+(?:\/[^/]+)*)\/([^/]+)\/?$/

/**
 * Builds a HelmRepository for the public chart repository or for a registry; null if `ociChart` is not a
 * valid address. An OCIRepository would not work: Flux adds the digest of its artifact to the chart's version
 * (fluxcd/helm-controller docs/spec/v2), and the chart uses that version as the tag of its images.
 */
function buildChartSource(namespace: string, version: string, ociChart: string | null): FluxSource | null {
  const match = ociChart === null ? null : ociChartPattern.exec(ociChart)
  if (ociChart !== null && !match) return null
  const [, folder, chart] = match ?? []
  const kind = 'HelmRepository'
  const name = chartSource.chart
  const spec = folder === undefined ? { interval, url: chartSource.repository } : { type: 'oci', url: folder }
  return {
    object: { apiVersion: sourceApi, kind, metadata: { name, namespace }, spec },
    reference: { chart: { spec: { chart: chart ?? name, version, sourceRef: { kind, name } } } },
  }
}

/** The values of a HelmRelease. */
interface FluxValues {
  /** Fields of its `spec`. */
  readonly fields: JsonObject
  /** A ConfigMap with values that the HelmRelease cannot contain. */
  readonly configMap: JsonObject | null
  /** The Secret with the secret values. */
  readonly secret: JsonObject | null
}

const valuesKey = 'values.yaml'

/**
 * Values are part of the HelmRelease, unless one of them is null: applying it again drops nulls
 * (fluxcd/kustomize-controller issue 372), while text in a ConfigMap preserves them. Secret values are in a
 * Secret. Flux merges references in order.
 */
function buildFluxValues(
  { name, namespace }: OwningObject,
  { publicValues, secretValues }: DownloadValues,
): FluxValues {
  const buildValuesObject = (kind: string, suffix: string, content: JsonObject): JsonObject => ({
    apiVersion: 'v1',
    kind,
    metadata: { name: `${name}-${suffix}`, namespace },
    ...content,
  })
  const needsConfigMap = hasNull(publicValues)
  const references = [
    ...(needsConfigMap ? [{ kind: 'ConfigMap', name: `${name}-values`, valuesKey }] : []),
    ...(secretValues ? [{ kind: 'Secret', name: `${name}-secret-values`, valuesKey }] : []),
  ]
  return {
    fields: {
      ...(references.length > 0 ? { valuesFrom: references } : {}),
      ...(needsConfigMap || Object.keys(publicValues).length === 0 ? {} : { values: publicValues }),
    },
    configMap: needsConfigMap
      ? buildValuesObject('ConfigMap', 'values', { data: { [valuesKey]: dumpYaml(publicValues) } })
      : null,
    secret: secretValues
      ? buildValuesObject('Secret', 'secret-values', { stringData: { [valuesKey]: dumpYaml(secretValues) } })
      : null,
  }
}

/**
 * Builds the HelmRelease. An existing one keeps its name and namespace; a new one is in the namespace of the
 * release, where Helm would store it too.
 */
function buildHelmRelease({ config }: DownloadInput, chart: JsonObject, values: JsonObject): JsonObject {
  const { name, namespace } = config.release
  const owner = findOwningObject(config, 'flux', config.release)
  // An existing release keeps its storageNamespace: with another one, Flux would uninstall it.
  const storageNamespace = config.cluster.previous?.installer?.storageNamespace
  const namespaceFields = {
    ...(owner.namespace !== namespace && { targetNamespace: namespace }),
    ...(storageNamespace !== undefined && { storageNamespace }),
  }
  return {
    apiVersion: 'helm.toolkit.fluxcd.io/v2',
    kind: 'HelmRelease',
    metadata: { name: owner.name, namespace: owner.namespace },
    spec: { interval: '10m', timeout: '10m', releaseName: name, ...namespaceFields, ...chart, ...values },
  }
}

/** Checks for `${` and `$$`, which the variable substitution of Flux would change. */
const hasVariable = (object: JsonObject): boolean => /\$[{$]/.test(JSON.stringify(object))

/**
 * Keeps Flux from replacing variables in an object (fluxcd.io/flux/components/kustomize/kustomizations, "Post
 * build variable substitution").
 */
const disableSubstitution = (object: JsonObject): JsonObject =>
  hasVariable(object)
    ? setAtPath(object, ['metadata', 'annotations'], { 'kustomize.toolkit.fluxcd.io/substitute': 'disabled' })
    : object

/**
 * Returns the files for Flux. Source: the CRDs of fluxcd/source-controller and fluxcd/helm-controller
 * (HelmRelease v2).
 */
export function buildFluxFiles(input: DownloadInput): DownloadResult {
  const { config, catalog, options } = input
  const folder = findOfflineChartFolder(config)
  const offlineChart = folder === null ? null : `${folder}/${chartSource.chart}`
  const ociChart = options.ociChart ?? offlineChart
  const owner = findOwningObject(config, 'flux', config.release)
  const source = buildChartSource(owner.namespace, catalog.chartVersion, ociChart)
  if (!source)
    return {
      ok: false,
      message: t`The address of a chart in an OCI registry has the form oci://HOST/PATH/CHART.`,
    }
  const values = buildFluxValues(owner, buildDownloadValues(input))
  const objects = [
    buildNamespaceObject(config.release),
    source.object,
    ...(values.configMap ? [values.configMap] : []),
    buildHelmRelease(input, source.reference, values.fields),
  ].map(disableSubstitution)
  const secretFile: readonly TargetFile[] = values.secret
    ? [
        createPrivateFile(
          secretObjectsFile,
          formatYamlDocuments([buildNamespaceObject(config.release), disableSubstitution(values.secret)]),
        ),
      ]
    : []
  const hasVariables = [...objects, ...(values.secret ? [values.secret] : [])].some(hasVariable)
  return {
    ok: true,
    files: [
      { name: toYamlFileName(owner), text: formatYamlDocuments(objects), language: 'yaml' },
      ...secretFile,
    ],
    notes: [
      ...listInstallWarnings(input),
      ...(hasVariables
        ? [
            t`Some values contain \${…} or $$, which Flux would replace if the Kustomization has postBuild. An annotation prevents that: remove it if these are your variables.`,
          ]
        : []),
      ...(values.configMap
        ? [
            t`One value is null and would be lost when the HelmRelease is applied again, so the values are stored as text in a ConfigMap. Changes to it take effect at the next interval.`,
          ]
        : []),
      ...(config.release.isUpgrade
        ? [
            t`Flux adopts the release with this name and namespace at its next upgrade.`,
            t`Keep the Namespace in this file, unless another file in Git has it.`,
          ]
        : [t`The file creates the namespace. Flux keeps it, even if the file is removed.`]),
    ],
  }
}
