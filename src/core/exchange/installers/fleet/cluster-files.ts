import { t } from '../../../../i18n/index.ts'
import { namePlaceholder, replaceName } from '../../../cluster/assumptions/fleet.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import type { InstallerDetails } from '../../../config.ts'
import { chartVersionCommentPrefix } from '../../../text/values/file-header.ts'
import { isSameJson, getAtPath } from '../../../text/values/tree.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import { mustStartWithOneMember } from '../shared/first-member.ts'
import { createPrivateFile, privateFolder, secretValuesFile } from '../shared/private-files.ts'
import type { TargetFile } from '../shared/target.ts'
import { createFleetFile, fleetFolder, type FleetInput, type FleetMember } from './writer.ts'

// The values files and notes of a fleet: several virtual clusters that share one values file, and have one
// small file each.

/**
 * Returns the shared values, a values file for each name, and the secret values. Helm, the vCluster CLI and
 * Terraform read the same files.
 */
export function buildFleetValuesFiles(input: FleetInput): readonly TargetFile[] {
  const { fleet, chartVersion, sharedValuesYaml, getClusterOverrides, getSecretValues } = input
  // Keyed by file name, so that a file which all virtual clusters share is written once.
  const secrets = new Map<string, ReturnType<typeof getClusterOverrides>>()
  if (getSecretValues)
    for (const name of fleet.names) secrets.set(getSecretFileName(input, name), getSecretValues(name))
  return [
    createFleetFile('values.yaml', sharedValuesYaml),
    ...fleet.names.map((name) => {
      const memberOverrides = getClusterOverrides(name)
      const values = Object.keys(memberOverrides).length > 0 ? dumpYaml(memberOverrides) : ''
      return createFleetFile(
        `clusters/${name}.yaml`,
        `${chartVersionCommentPrefix}${chartVersion}\n${values}`,
      )
    }),
    ...Array.from(secrets, ([file, values]) => createPrivateFile(file, dumpYaml(values))),
  ]
}

/**
 * Returns the file with the secret values of `name`. All virtual clusters share one, unless a secret contains
 * the name, as a connection string may. To find that out, it compares the secrets of two arbitrary names.
 */
const getSecretFileName = ({ getSecretValues }: FleetInput, name: string): string =>
  isSameJson(getSecretValues?.('a'), getSecretValues?.('b'))
    ? secretValuesFile
    : `${privateFolder}/${name}.values.yaml`

/**
 * Lists the path of the secret values relative to the fleet's folder; empty without secrets. `name` may be an
 * expression, such as `$name`.
 */
export const listFleetSecretFiles = (input: FleetInput, name: string): readonly string[] =>
  input.getSecretValues ? [`../${getSecretFileName(input, name)}`] : []

/** Returns the note that explains how to add a virtual cluster to the fleet later. */
export function explainAddingToFleet(input: FleetInput): string {
  const note = t`To add a virtual cluster later, add a file to the folder clusters. Deleting or renaming a file does not remove its virtual cluster.`
  return getSecretFileName(input, 'NAME') === secretValuesFile
    ? note
    : `${note} ${t`Each also needs its own file in ${privateFolder}.`}`
}

/**
 * Checks whether the shared values have embedded etcd with several replicas, so that each new virtual cluster
 * must start with 1. Reads the values and not the manifests, because the files are also written for values
 * that do not render yet.
 */
export const fleetHasSeveralEtcdMembers = ({ sharedValues }: FleetInput): boolean =>
  mustStartWithOneMember(
    getAtPath(sharedValues, paths.embeddedEtcdEnabled) === true,
    Number(getAtPath(sharedValues, paths.controlPlaneReplicas)),
  )

/**
 * Puts the advice to start with 1 etcd member before `note`, if it applies. For tools that install from Git.
 * @param key where the file of one virtual cluster has its values, such as `spec.values`
 */
export const prependFirstMemberNote = (input: FleetInput, key: string, note: string): string =>
  fleetHasSeveralEtcdMembers(input)
    ? `${t`Several etcd members that start at the same time may form separate clusters. First set ${[key, ...paths.controlPlaneReplicas].join('.')} to 1 for each new virtual cluster, and push. Remove that setting when its pod is ready.`} ${note}`
    : note

/**
 * Warns about several embedded etcd members: a pull request is installed unattended, so it cannot start with
 * 1 member first.
 */
export const warnOfUnattendedEtcdStart = (input: FleetInput): readonly string[] =>
  fleetHasSeveralEtcdMembers(input)
    ? [
        t`Several etcd members that start at the same time may form separate clusters. For pull requests, use 1 replica or another backing store.`,
      ]
    : []

/** Lists the values files of one virtual cluster, as seen from the root of the repository. */
export function listFleetMemberFiles({
  name,
  kind,
  secrets,
}: FleetMember): Pick<InstallerDetails, 'valuesFiles'> {
  const secretsJson = JSON.stringify(secrets)
  // A text contains a name if removing that name changes it.
  const secretsContain = (word: string): boolean => replaceName(secretsJson, word, '') !== secretsJson
  const dependsOnName = kind === 'several' && (secretsContain(name) || secretsContain(namePlaceholder))
  const secretFile = dependsOnName ? `${privateFolder}/${name}.values.yaml` : secretValuesFile
  return {
    valuesFiles: [
      `${fleetFolder}/values.yaml`,
      ...(secrets ? [secretFile] : []),
      ...(kind === 'several' ? [`${fleetFolder}/clusters/${name}.yaml`] : []),
    ],
  }
}
