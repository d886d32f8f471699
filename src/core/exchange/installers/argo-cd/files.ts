import { t } from '../../../../i18n/index.ts'
import type { JsonObject } from '../../../text/json.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import { toYamlFileName } from '../../../tool-names.ts'
import { chartSource } from '../shared/commands.ts'
import { findOfflineChartFolder } from '../shared/own-registry.ts'
import { hasNull, type DownloadInput, type DownloadResult } from '../shared/target.ts'
import { getArgoApplication, buildIgnoreDifferences } from './application.ts'
import { listInstallWarnings } from '../shared/install-warnings.ts'
import { buildDownloadValues } from '../shared/download-values.ts'

/**
 * Values with a null are passed as text, because Argo CD drops nulls in `valuesObject` (argoproj/argo-cd
 * issues 16312 and 19781).
 */
function buildHelmValuesField(values: JsonObject): JsonObject {
  if (Object.keys(values).length === 0) return {}
  return hasNull(values) ? { values: dumpYaml(values) } : { valuesObject: values }
}

/**
 * Writes the Argo CD Application that installs a virtual cluster (argoproj.io/v1alpha1, argo-cd
 * manifests/crds/application-crd.yaml).
 */
export function buildArgoFiles(input: DownloadInput): DownloadResult {
  const { config, catalog } = input
  const { name, namespace } = config.release
  const { allValues } = buildDownloadValues(input)
  const owner = getArgoApplication(config)
  // Set only for an installation without internet access, from the user's own OCI registry.
  const registryFolder = findOfflineChartFolder(config)
  const application: JsonObject = {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Application',
    metadata: { name: owner.name, namespace: owner.namespace },
    spec: {
      project: 'default',
      source: {
        // Argo CD expects a Helm registry without `oci://`.
        repoURL: registryFolder?.replace('oci://', '') ?? chartSource.repository,
        chart: chartSource.chart,
        targetRevision: catalog.chartVersion,
        helm: { releaseName: name, ...buildHelmValuesField(allValues) },
      },
      destination: { server: 'https://kubernetes.default.svc', namespace },
      syncPolicy: { syncOptions: ['CreateNamespace=true'] },
      ...buildIgnoreDifferences(name, input.view.minimalOverrides),
    },
  }
  return {
    ok: true,
    files: [{ name: toYamlFileName(owner), text: dumpYaml(application), language: 'yaml' }],
    notes: [
      ...listInstallWarnings(input),
      t`The Application uses the namespace argocd and the project default, and installs into the cluster in which Argo CD runs. Adapt it to your setup.`,
      ...(registryFolder
        ? [t`Argo CD must know the registry ${registryFolder}: add it as a Helm repository with OCI enabled.`]
        : []),
      t`Automatic sync is off: sync manually, or add syncPolicy.automated.`,
      t`All Applications of an Argo CD instance share a namespace: if two releases have the same name, change metadata.name of this one, but not releaseName.`,
      t`Argo CD renders with helm template and applies the result, so helm list does not show the release.`,
    ],
  }
}
