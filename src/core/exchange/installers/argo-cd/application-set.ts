import { t } from '../../../../i18n/index.ts'
import { addVclusterPrefix } from '../../../cluster/assumptions/fleet.ts'
import type { JsonObject } from '../../../text/json.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import {
  createFleetFile,
  fleetFolder,
  type FleetInput,
  type FleetStep,
  getFleetRepositoryUrl,
} from '../fleet/writer.ts'
import { publicChartSource } from '../shared/commands.ts'
import { createFileWithSecretsWarning, secretsFolder } from '../shared/private-files.ts'
import type { DownloadFile } from '../shared/download-file.ts'
import { buildIgnoreDifferences } from './application.ts'
import { getArgoChartRepositoryUrl } from './files.ts'

// Builds the parts of an Argo CD ApplicationSet for a fleet, which is a group of virtual clusters with shared
// values. Both kinds of fleet use them: a list of names, and one virtual cluster for each pull request.

/**
 * The parts of an Application that differ between the kinds of fleet. Each may contain Go templates, which
 * the ApplicationSet evaluates.
 */
interface ApplicationTemplateParts {
  readonly releaseName: string
  readonly chartVersion: string
  /** The values of one virtual cluster, which override the shared values file. */
  readonly valuesYaml: string
  readonly syncPolicy: JsonObject
  /**
   * Extra fields for the Git source, such as `path`, so that it supplies manifests as well as the values
   * file.
   */
  readonly gitSourceFields?: JsonObject
}

/**
 * An Application has the same name as the namespace of its virtual cluster: `team-a` gives `vcluster-team-a`.
 */
export function toFleetApplicationName(releaseName: string): string {
  return addVclusterPrefix(releaseName)
}

/**
 * Returns the template from which an ApplicationSet creates its Applications. The first source is the chart,
 * and the second supplies the shared values file from the default branch. Source: Argo CD manual, "Multiple
 * Sources".
 */
export function buildApplicationTemplate(
  { fleet, config, sharedValues }: FleetInput,
  { releaseName, chartVersion, valuesYaml, syncPolicy, gitSourceFields }: ApplicationTemplateParts,
): JsonObject {
  const helmSource = {
    repoURL: getArgoChartRepositoryUrl(config),
    chart: publicChartSource.chart,
    targetRevision: chartVersion,
    helm: { releaseName, valueFiles: [`$files/${fleetFolder}/values.yaml`], values: valuesYaml },
  }
  const gitSource = {
    repoURL: getFleetRepositoryUrl(fleet),
    targetRevision: 'HEAD',
    ref: 'files',
    ...gitSourceFields,
  }
  return {
    metadata: { name: toFleetApplicationName(releaseName) },
    spec: {
      project: 'default',
      sources: [helmSource, gitSource],
      destination: { server: 'https://kubernetes.default.svc', namespace: addVclusterPrefix(releaseName) },
      syncPolicy,
      ...buildIgnoreDifferences(releaseName, sharedValues),
    },
  }
}

export function formatApplicationSet(name: string, spec: JsonObject): string {
  return dumpYaml({
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'ApplicationSet',
    metadata: { name, namespace: 'argocd' },
    spec: { goTemplate: true, goTemplateOptions: ['missingkey=error'], ...spec },
  })
}

/**
 * Returns the file of the ApplicationSet. Argo CD cannot read Helm values from a Secret, so secret values are
 * written into this file. The file then goes into the folder that Git ignores. That works because the user
 * applies the file by hand.
 */
export function buildApplicationSetFile(input: FleetInput, text: string): DownloadFile {
  const hasSecretValues = input.getSecretValues !== null
  if (hasSecretValues) return createFileWithSecretsWarning(`${secretsFolder}/applicationset.yaml`, text)
  return createFleetFile('applicationset.yaml', text)
}

export function buildApplyApplicationSetStep(applicationSetFile: DownloadFile, note: string): FleetStep {
  return {
    id: 'install',
    title: t`Apply the ApplicationSet`,
    note,
    commands: [formatCommandText('kubectl apply', ['--filename', applicationSetFile.name])],
  }
}
