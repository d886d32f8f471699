import { t } from '../../../../i18n/index.ts'
import type { JsonObject } from '../../../text/json.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import { prependEtcdStartAdvice } from '../fleet/etcd-advice.ts'
import {
  createFleetFile,
  fleetFolder,
  type FleetInput,
  type FleetOutput,
  type FleetStep,
  secretValuesNamePlaceholder,
  getFleetRepositoryUrl,
} from '../fleet/writer.ts'
import type { DownloadFile } from '../shared/download-file.ts'
import {
  buildApplicationSetFile,
  buildApplicationTemplate,
  buildApplyApplicationSetStep,
  formatApplicationSet,
  toFleetApplicationName,
} from './application-set.ts'

// Builds the files and steps with which Argo CD installs a fleet that has a list of names. The virtual
// clusters share one values file, and each has a small file in `clusters/`, for which an ApplicationSet
// creates an Application.

/** The Go template expression for the name of a virtual cluster: `clusters/team-a.yaml` gives `team-a`. */
const nameExpression = '.path.filename | trimSuffix ".yaml"'

/** The key below which a file in `clusters/` has the values of its virtual cluster. */
const clusterValuesKey = 'overrides'

export function buildArgoNamedFleet(input: FleetInput): FleetOutput {
  const applicationSetYaml = formatApplicationSet('vclusters', buildApplicationSetSpec(input))
  const applicationSetFile = buildApplicationSetFile(input, applicationSetYaml)
  const clusterFiles = input.fleet.names.map((name) => buildClusterFile(input, name))
  const addLaterNote = t`To add a virtual cluster later, add a file to the folder clusters. Deleting or renaming a file does not remove its virtual cluster.`
  // With several etcd members, the note first advises to start with one, which is set below
  // `clusterValuesKey`.
  const applyNote = prependEtcdStartAdvice(input, clusterValuesKey, addLaterNote)
  return {
    files: [applicationSetFile, createFleetFile('values.yaml', input.sharedValuesYaml), ...clusterFiles],
    steps: [buildApplyApplicationSetStep(applicationSetFile, applyNote), buildSyncStep(input)],
    notes: [t`Automatic sync is off: sync manually, or add syncPolicy.automated.`],
  }
}

/**
 * With `preserveResourcesOnDeletion`, Applications get no finalizer, so deleting one leaves its virtual
 * cluster running. Source: Argo CD manual, applicationset/Generators-Git.md and Application-Deletion.md.
 */
function buildApplicationSetSpec(input: FleetInput): JsonObject {
  const gitGenerator = {
    repoURL: getFleetRepositoryUrl(input.fleet),
    revision: 'HEAD',
    files: [{ path: `${fleetFolder}/clusters/*.yaml` }],
  }
  const template = buildApplicationTemplate(input, {
    releaseName: `{{ ${nameExpression} }}`,
    chartVersion: '{{ .version }}',
    valuesYaml: formatValuesTemplate(input),
    syncPolicy: { syncOptions: ['CreateNamespace=true'] },
  })
  return { generators: [{ git: gitGenerator }], syncPolicy: { preserveResourcesOnDeletion: true }, template }
}

/**
 * Returns the Go template that prints the values of one Application: the `overrides` of its file, merged over
 * the secret values if there are any.
 */
function formatValuesTemplate({ getSecretValues }: FleetInput): string {
  const hasSecretValues = getSecretValues !== null
  if (!hasSecretValues) return '{{ toYaml .overrides }}'
  const secretsJson = JSON.stringify(getSecretValues(secretValuesNamePlaceholder))
  // A JSON string is also a valid string literal in a Go template.
  const secretsLiteral = JSON.stringify(secretsJson)
  const fillInName = `replace "${secretValuesNamePlaceholder}" (${nameExpression})`
  const defineSecrets = `{{- $secrets := ${secretsLiteral} | ${fillInName} | mustFromJson }}`
  const printMergedValues = '{{- merge .overrides $secrets | toYaml }}'
  return `${defineSecrets}\n${printMergedValues}`
}

function buildClusterFile({ chartVersion, getClusterOverrides }: FleetInput, name: string): DownloadFile {
  const content = { version: chartVersion, [clusterValuesKey]: getClusterOverrides(name) }
  return createFleetFile(`clusters/${name}.yaml`, dumpYaml(content))
}

function buildSyncStep({ fleet }: FleetInput): FleetStep {
  return {
    id: 'sync',
    title: t`Sync the Applications`,
    note: t`Wait until Argo CD lists them.`,
    commands: [formatCommandText('argocd app sync', ...fleet.names.map(toFleetApplicationName))],
  }
}
