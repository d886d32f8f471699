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
  type FleetStep,
  type FleetWriter,
  secretValuesNamePlaceholder,
  getFleetRepositoryUrl,
} from '../fleet/writer.ts'
import { chartSource } from '../shared/commands.ts'
import { findOfflineChartFolder } from '../shared/own-registry.ts'
import { createPrivateFile, privateFolder } from '../shared/private-files.ts'
import type { TargetFile } from '../shared/target-file.ts'
import { buildIgnoreDifferences } from './application.ts'

// Writes the Argo CD ApplicationSet for a fleet: several virtual clusters that share one values file, and
// have one small file each.

/**
 * The parts of an Application that differ between generators. Each may contain Go templates, which the
 * ApplicationSet evaluates.
 */
interface TemplateParts {
  readonly name: string
  readonly version: string
  /** YAML that is applied after the shared file. */
  readonly values: string
  readonly syncPolicy: JsonObject
  /**
   * Extra fields for the Git source, such as `path`, so that it supplies manifests as well as the values
   * file.
   */
  readonly objects?: JsonObject
}

/**
 * Returns the template of an ApplicationSet. The shared file comes from the default branch. Source: Argo CD
 * manual, "Multiple Sources".
 */
export const buildApplicationTemplate = (
  { fleet, config, sharedValues }: FleetInput,
  { name, version, values, syncPolicy, objects }: TemplateParts,
): JsonObject => ({
  metadata: { name: toFleetNamespace(name) },
  spec: {
    project: 'default',
    sources: [
      {
        repoURL: findOfflineChartFolder(config)?.replace('oci://', '') ?? chartSource.repository,
        chart: chartSource.chart,
        targetRevision: version,
        helm: { releaseName: name, valueFiles: [`$files/${fleetFolder}/values.yaml`], values },
      },
      { repoURL: getFleetRepositoryUrl(fleet), targetRevision: 'HEAD', ref: 'files', ...objects },
    ],
    destination: { server: 'https://kubernetes.default.svc', namespace: toFleetNamespace(name) },
    syncPolicy,
    ...buildIgnoreDifferences(name, sharedValues),
  },
})

export const formatApplicationSet = (name: string, spec: JsonObject): string =>
  dumpYaml({
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'ApplicationSet',
    metadata: { name, namespace: 'argocd' },
    spec: { goTemplate: true, goTemplateOptions: ['missingkey=error'], ...spec },
  })

/**
 * With secret values, the ApplicationSet is a private file: Argo CD cannot read Helm values from a Secret,
 * but this file is applied by hand, so it can contain them and stay out of Git.
 */
export const buildApplicationSetFile = ({ getSecretValues }: FleetInput, text: string): TargetFile =>
  getSecretValues
    ? createPrivateFile(`${privateFolder}/applicationset.yaml`, text)
    : createFleetFile('applicationset.yaml', text)

export const buildApplyApplicationSetStep = ({ name }: TargetFile, note: string): FleetStep => ({
  id: 'install',
  title: t`Apply the ApplicationSet`,
  note,
  commands: [formatCommandText('kubectl apply', ['--filename', name])],
})

/** The Go template expression for the name of a virtual cluster: `clusters/team-a.yaml` gives `team-a`. */
const nameExpression = '.path.filename | trimSuffix ".yaml"'

/**
 * Returns the Go template for the values of one Application. Secret values are embedded as JSON, and the
 * `overrides` of its file take precedence.
 */
function formatValuesTemplate({ getSecretValues }: FleetInput): string {
  if (!getSecretValues) return '{{ toYaml .overrides }}'
  // The first call makes JSON, and the second quotes it as a Go string. `secretValuesNamePlaceholder` is a
  // placeholder for the name.
  const literal = JSON.stringify(JSON.stringify(getSecretValues(secretValuesNamePlaceholder)))
  return `{{- $secrets := ${literal} | replace "${secretValuesNamePlaceholder}" (${nameExpression}) | mustFromJson }}
{{- merge .overrides $secrets | toYaml }}`
}

/**
 * Writes files that create one Application for each file in `clusters/`. With `preserveResourcesOnDeletion`,
 * Applications get no finalizer, so deleting one leaves its virtual cluster running. Source: Argo CD manual,
 * applicationset/Generators-Git.md and Application-Deletion.md.
 */
export const writeArgoFleet: FleetWriter = (input) => {
  const { fleet, chartVersion, sharedValuesYaml, getClusterOverrides } = input
  const git = {
    repoURL: getFleetRepositoryUrl(fleet),
    revision: 'HEAD',
    files: [{ path: `${fleetFolder}/clusters/*.yaml` }],
  }
  const template = buildApplicationTemplate(input, {
    name: `{{ ${nameExpression} }}`,
    version: '{{ .version }}',
    values: formatValuesTemplate(input),
    syncPolicy: { syncOptions: ['CreateNamespace=true'] },
  })
  const spec = { generators: [{ git }], syncPolicy: { preserveResourcesOnDeletion: true }, template }
  const syncCommand = formatCommandText('argocd app sync', ...fleet.names.map(toFleetNamespace))
  const applicationSet = buildApplicationSetFile(input, formatApplicationSet('vclusters', spec))
  const applyStep = buildApplyApplicationSetStep(
    applicationSet,
    prependFirstMemberNote(
      input,
      'overrides',
      t`To add a virtual cluster later, add a file to the folder clusters. Deleting or renaming a file does not remove its virtual cluster.`,
    ),
  )
  return {
    files: [
      applicationSet,
      createFleetFile('values.yaml', sharedValuesYaml),
      ...fleet.names.map((name) =>
        createFleetFile(
          `clusters/${name}.yaml`,
          dumpYaml({ version: chartVersion, overrides: getClusterOverrides(name) }),
        ),
      ),
    ],
    steps: [
      applyStep,
      {
        id: 'sync',
        title: t`Sync the Applications`,
        note: t`Wait until Argo CD lists them.`,
        commands: [syncCommand],
      },
    ],
    notes: [t`Automatic sync is off: sync manually, or add syncPolicy.automated.`],
  }
}
