import { t } from '../../../i18n/index.ts'
import { replaceName } from '../../cluster/assumptions/fleet.ts'
import { paths } from '../../cluster/topology/paths.ts'
import type { Installer } from '../../config.ts'
import { versionComment } from '../../text/values/file-header.ts'
import { equals, get } from '../../text/values/tree.ts'
import { dumpYaml } from '../../text/values/write-yaml.ts'
import { startsWithOneMember } from '../targets/first-member.ts'
import { privateFile, privateFolder, secretValuesFile } from '../targets/private-files.ts'
import type { TargetFile } from '../targets/target.ts'
import { fleetFile, fleetFolder, type FleetInput, type FleetMember } from './writer.ts'

/** The shared values, a values file for each name, and the secret values. Helm, the vCluster CLI and Terraform read the same files. */
export function fleetValuesFiles(input: FleetInput): readonly TargetFile[] {
  const { fleet, chartVersion, sharedText, ownFor, secretFor } = input
  const secrets = new Map(
    secretFor && fleet.names.map((name) => [secretFileOf(input, name), secretFor(name)]),
  )
  return [
    fleetFile('values.yaml', sharedText),
    ...fleet.names.map((name) => {
      const own = ownFor(name)
      const values = Object.keys(own).length > 0 ? dumpYaml(own) : ''
      return fleetFile(`clusters/${name}.yaml`, `${versionComment}${chartVersion}\n${values}`)
    }),
    ...Array.from(secrets, ([file, values]) => privateFile(file, dumpYaml(values))),
  ]
}

/** All virtual clusters share one file, unless its values contain the name, as a connection string does. */
const secretFileOf = ({ secretFor }: FleetInput, name: string): string =>
  equals(secretFor?.('a'), secretFor?.('b')) ? secretValuesFile : `${privateFolder}/${name}.values.yaml`

/** The file with the secret values as seen from the fleet's folder, if there is one. The name may be an expression of the tool. */
export const secretFilesFor = (input: FleetInput, name: string): readonly string[] =>
  input.secretFor ? [`../${secretFileOf(input, name)}`] : []

/** How to add a virtual cluster to these files. */
export function addLaterNote(input: FleetInput): string {
  const note = t`To add a virtual cluster later, add a file. If you delete or rename one, its virtual cluster keeps running.`
  return secretFileOf(input, 'NAME') === secretValuesFile
    ? note
    : `${note} ${t`Each also needs its own file in ${privateFolder}.`}`
}

/** Reads the values and not the manifests, because the files are also written for values that do not render yet. */
export const sharesEtcdMembers = ({ shared }: FleetInput): boolean =>
  startsWithOneMember(get(shared, paths.embeddedEtcdEnabled) === true, Number(get(shared, paths.replicas)))

/** For tools that install from Git. `key` is where the file of a virtual cluster has its values. */
export const withFirstMemberNote = (input: FleetInput, key: string, note: string): string =>
  sharesEtcdMembers(input)
    ? `${t`Several etcd members that start at the same time may form separate clusters. First set ${[key, ...paths.replicas].join('.')} to 1 for each new virtual cluster, and push. Remove that setting when its pod is ready.`} ${note}`
    : note

/** The virtual cluster of a pull request is installed in one stage. */
export const unattendedMemberNotes = (input: FleetInput): readonly string[] =>
  sharesEtcdMembers(input)
    ? [
        t`Several etcd members that start at the same time may form separate clusters. For pull requests, use 1 replica or another backing store.`,
      ]
    : []

/** The values files of one virtual cluster, as seen from the root of the repository. */
export function memberFiles({ name, kind, secrets }: FleetMember): Pick<Installer, 'valuesFiles'> {
  const text = JSON.stringify(secrets)
  const isOwn = kind === 'several' && replaceName(text, name, '') !== text
  return {
    valuesFiles: [
      `${fleetFolder}/values.yaml`,
      ...(secrets ? [isOwn ? `${privateFolder}/${name}.values.yaml` : secretValuesFile] : []),
      ...(kind === 'several' ? [`${fleetFolder}/clusters/${name}.yaml`] : []),
    ],
  }
}
