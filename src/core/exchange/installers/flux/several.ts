import { t } from '../../../../i18n/index.ts'
import { toFleetNamespace } from '../../../cluster/assumptions/fleet.ts'
import type { JsonObject } from '../../../text/json.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import { prependFirstMemberNote } from '../fleet/cluster-files.ts'
import {
  createFleetFile,
  fleetFolder,
  type FleetInput,
  type FleetWriter,
  formatKustomization,
} from '../fleet/writer.ts'
import { chartSource } from '../shared/commands.ts'
import { findOfflineChartFolder } from '../shared/own-registry.ts'
import { createPrivateFile, secretObjectsFile } from '../shared/private-files.ts'
import type { TargetFile } from '../shared/target-file.ts'
import { buildNamespaceObject, formatYamlDocuments } from '../shared/target.ts'

// Writes the Flux files for a fleet: several virtual clusters that share one values file.

const metadata = { name: 'vcluster' }
const helmRelease = { apiVersion: 'helm.toolkit.fluxcd.io/v2', kind: 'HelmRelease', metadata }

/**
 * Annotations that keep Flux from pruning an object when its file is deleted, and from substituting variables
 * in it. Source: Flux manual, "Kustomization".
 */
const protectiveAnnotations = {
  'kustomize.toolkit.fluxcd.io/prune': 'disabled',
  'kustomize.toolkit.fluxcd.io/substitute': 'disabled',
}

const secretName = 'vcluster-secret-values'
/**
 * With this label, Flux reconciles a HelmRelease as soon as the ConfigMap or Secret with its values changes.
 */
const watchLabels = { 'reconcile.fluxcd.io/watch': 'Enabled' }

/**
 * Returns the file, kept out of Git, with one Secret per virtual cluster. It also contains the Namespaces,
 * because it is applied before Flux creates them.
 */
function buildSecretFiles({ fleet, getSecretValues }: FleetInput): readonly TargetFile[] {
  if (!getSecretValues) return []
  const objects = fleet.names.flatMap((name): readonly JsonObject[] => [
    buildNamespaceObject({ namespace: toFleetNamespace(name) }),
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: {
        name: secretName,
        namespace: toFleetNamespace(name),
        labels: watchLabels,
        annotations: protectiveAnnotations,
      },
      stringData: { 'values.yaml': dumpYaml(getSecretValues(name)) },
    },
  ])
  return [createPrivateFile(secretObjectsFile, formatYamlDocuments(objects))]
}

/** Returns the objects of the Kustomize base. An overlay gives them the namespace of one virtual cluster. */
function buildBaseObjects({ config, getSecretValues }: FleetInput): readonly JsonObject[] {
  const folder = findOfflineChartFolder(config)
  const source = folder ? { type: 'oci', url: folder } : { interval: '1h', url: chartSource.repository }
  const chart = { spec: { chart: chartSource.chart, sourceRef: { kind: 'HelmRepository', ...metadata } } }
  const valuesFrom = [
    { kind: 'ConfigMap', name: 'vcluster-values' },
    ...(getSecretValues ? [{ kind: 'Secret', name: secretName }] : []),
  ]
  return [
    { apiVersion: 'v1', kind: 'Namespace', metadata },
    { apiVersion: 'source.toolkit.fluxcd.io/v1', kind: 'HelmRepository', metadata, spec: source },
    { ...helmRelease, spec: { interval: '10m', timeout: '10m', chart, valuesFrom } },
  ]
}

function formatOverlay({ chartVersion, getClusterOverrides }: FleetInput, name: string): string {
  const values = getClusterOverrides(name)
  const spec = {
    releaseName: name,
    chart: { spec: { version: chartVersion } },
    ...(Object.keys(values).length > 0 && { values }),
  }
  return formatKustomization({
    namespace: toFleetNamespace(name),
    resources: ['../../base'],
    patches: [{ patch: dumpYaml({ ...helmRelease, spec }) }],
  })
}

/**
 * Writes a Kustomize base, and an overlay for each name. `clusters/` has no kustomization.yaml, so Flux
 * discovers the overlays in it.
 */
export const writeFluxFleet: FleetWriter = (input) => {
  const { fleet, sharedValuesYaml } = input
  const base = formatKustomization({
    resources: ['release.yaml'],
    commonAnnotations: protectiveAnnotations,
    configMapGenerator: [
      {
        name: 'vcluster-values',
        files: ['values.yaml'],
        options: { disableNameSuffixHash: true, labels: watchLabels },
      },
    ],
  })
  const syncKustomization = dumpYaml({
    apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
    kind: 'Kustomization',
    metadata: { name: 'vclusters', namespace: 'flux-system' },
    spec: {
      interval: '10m',
      path: `./${fleetFolder}/clusters`,
      prune: true,
      sourceRef: { kind: 'GitRepository', name: 'flux-system' },
    },
  })
  const addLaterNote = t`To add a virtual cluster later, copy the folder of another one, and change the name in its file. Deleting or renaming a folder does not remove its virtual cluster.`
  return {
    files: [
      createFleetFile('sync.yaml', syncKustomization),
      createFleetFile('base/values.yaml', sharedValuesYaml),
      createFleetFile('base/release.yaml', formatYamlDocuments(buildBaseObjects(input))),
      createFleetFile('base/kustomization.yaml', base),
      ...fleet.names.map((name) =>
        createFleetFile(`clusters/${name}/kustomization.yaml`, formatOverlay(input, name)),
      ),
      ...buildSecretFiles(input),
    ],
    steps: [
      {
        id: 'install',
        title: t`Let Flux read the folder`,
        note: prependFirstMemberNote(
          input,
          'spec.values',
          input.getSecretValues ? `${addLaterNote} ${t`Each also needs its own Secret.`}` : addLaterNote,
        ),
        commands: [formatCommandText('kubectl apply', ['--filename', `${fleetFolder}/sync.yaml`])],
      },
    ],
    notes: [
      t`sync.yaml uses the repository that Flux was bootstrapped with. Keep ${fleetFolder} outside the path of that bootstrap.`,
    ],
  }
}
