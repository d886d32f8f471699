import { t } from '../../../../i18n/index.ts'
import { namePlaceholder, replaceName } from '../../../cluster/assumptions/fleet.ts'
import type { InstallerDetails } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import { chartVersionCommentPrefix } from '../../../text/values/comments/file-header.ts'
import { isSameJson } from '../../../text/values/tree.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import { createFileWithSecretsWarning, secretsFolder, secretValuesFile } from '../shared/private-files.ts'
import type { DownloadFile } from '../shared/target.ts'
import { createFleetFile, fleetFolder, type FleetInput, type FleetMember } from './writer.ts'

// Builds and names the values files of a fleet: several virtual clusters that share one values file, and have
// one small file each.
//
// Secret values go into a private folder. Usually all virtual clusters share one secret file. If a secret
// contains the name of its virtual cluster, as a connection string may, each virtual cluster gets its own
// secret file.

/** `name` is the name of a virtual cluster. It matters only if the file is not shared. */
function getSecretFilePath(name: string, { isShared }: { readonly isShared: boolean }): string {
  return isShared ? secretValuesFile : `${secretsFolder}/${name}.values.yaml`
}

/** Checks whether all virtual clusters of a fleet have the same secret values. */
function areSecretsShared({ getSecretValues }: FleetInput): boolean {
  // Any two different names show whether the secrets depend on the name.
  return isSameJson(getSecretValues?.('a'), getSecretValues?.('b'))
}

/**
 * Returns the file of shared values, a file for each virtual cluster, and the files of secret values. Helm,
 * the vCluster CLI and Terraform read the same files.
 */
export function buildFleetValuesFiles(input: FleetInput): readonly DownloadFile[] {
  return [
    createFleetFile('values.yaml', input.sharedValuesYaml),
    ...input.fleet.names.map((name) => buildClusterFile(input, name)),
    ...buildSecretFiles(input),
  ]
}

/** The file starts with a comment that names the chart version. */
function buildClusterFile({ chartVersion, getClusterOverrides }: FleetInput, name: string): DownloadFile {
  const overrides = getClusterOverrides(name)
  const overridesYaml = Object.keys(overrides).length > 0 ? dumpYaml(overrides) : ''
  return createFleetFile(
    `clusters/${name}.yaml`,
    `${chartVersionCommentPrefix}${chartVersion}\n${overridesYaml}`,
  )
}

function buildSecretFiles(input: FleetInput): readonly DownloadFile[] {
  const { fleet, getSecretValues } = input
  // A fleet without secrets has no function to compute them.
  if (!getSecretValues) return []
  const isShared = areSecretsShared(input)
  // If the secrets are shared, every name gives the same path, so the map gets only one entry.
  const secretsByFilePath = new Map<string, JsonObject>()
  for (const name of fleet.names)
    secretsByFilePath.set(getSecretFilePath(name, { isShared }), getSecretValues(name))
  return Array.from(secretsByFilePath, ([filePath, secrets]) =>
    createFileWithSecretsWarning(filePath, dumpYaml(secrets)),
  )
}

/**
 * Returns a list with the path of the virtual cluster's secret file, relative to the fleet's folder. The list
 * is empty if there are no secrets. `name` may be an expression, such as `$name`.
 */
export function listRelativeSecretFilePaths(input: FleetInput, name: string): readonly string[] {
  if (!input.getSecretValues) return []
  return [`../${getSecretFilePath(name, { isShared: areSecretsShared(input) })}`]
}

export function explainAddingToFleet(input: FleetInput): string {
  const advice = t`To add a virtual cluster later, add a file to the folder clusters. Deleting or renaming a file does not remove its virtual cluster.`
  if (areSecretsShared(input)) return advice
  const secretFileAdvice = t`Each also needs its own file in ${secretsFolder}.`
  return `${advice} ${secretFileAdvice}`
}

/**
 * Returns the `valuesFiles` of one virtual cluster in Helm's order, as seen from the root of the repository.
 */
export function getFleetValuesFilesField({
  name,
  kind,
  secrets,
}: FleetMember): Pick<InstallerDetails, 'valuesFiles'> {
  // A fleet of the kind `several` has a list of names. In a fleet of the kind `pull-requests`, the names are
  // not known in advance, so a virtual cluster has no files of its own.
  const hasOwnFiles = kind === 'several'
  const valuesFiles = [`${fleetFolder}/values.yaml`]
  if (secrets) {
    // Here we have the secrets of only one virtual cluster, and cannot compare them with those of another. So
    // we look for its name in them.
    const hasOwnSecretFile = hasOwnFiles && containsClusterName(secrets, name)
    valuesFiles.push(getSecretFilePath(name, { isShared: !hasOwnSecretFile }))
  }
  if (hasOwnFiles) valuesFiles.push(`${fleetFolder}/clusters/${name}.yaml`)
  return { valuesFiles }
}

/** Checks whether the secrets contain the name, or the placeholder that the user can type for the name. */
function containsClusterName(secrets: JsonObject, name: string): boolean {
  const secretsJson = JSON.stringify(secrets)
  return containsWholeWord(secretsJson, name) || containsWholeWord(secretsJson, namePlaceholder)
}

function containsWholeWord(text: string, word: string): boolean {
  // `replaceName` replaces only whole words.
  const textWithoutWord = replaceName(text, word, '')
  return textWithoutWord !== text
}
