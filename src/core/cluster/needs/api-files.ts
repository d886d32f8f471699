import { t } from '../../../i18n/index.ts'
import type { JsonObject } from '../../text/json.ts'
import type { Release } from '../../config.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { read } from '../../text/values/tree.ts'
import { type ApiServerFile, parseFlagList } from '../topology/api-flags.ts'
import { valuePaths } from '../topology/paths.ts'
import { type HostCheck, buildFileSecretCheck, buildNamespacedObjectCheck } from './check.ts'
import type { ListFromValues } from './prerequisites.ts'

// The Kubernetes API server can read a file of the user, such as an audit policy, from a ConfigMap or Secret.
// This file builds the check that this object exists in the host cluster.

/**
 * Creates a function that lists the check for the file's ConfigMap, or no check if the values do not mount
 * the file.
 */
export function createConfigMapCheckLister(file: ApiServerFile): ListFromValues<HostCheck> {
  return (values, { release }) => (isFileMounted(values, file) ? [buildConfigMapCheck(file, release)] : [])
}

/**
 * Lists the checks for the objects that the fix for a flag's missing file has mounted. Such an object and its
 * volume are named after the flag.
 */
export const listFlagFileChecks: ListFromValues<HostCheck> = (values, { release }) => {
  const flags = Object.values(read.object(values, valuePaths.k8sDistro)).flatMap((component) =>
    parseFlagList(read.list(component, ['extraArgs'])),
  )
  const distinctFlags = new Map(flags.map((flag) => [`${flag.name}=${flag.value}`, flag]))
  const flagsByValue = groupItems([...distinctFlags.values()], ({ value }) => value)
  const volumesByName = groupItems(read.objectList(values, valuePaths.addVolumes), (volume) =>
    read.string(volume, ['name']),
  )
  return read.objectList(values, valuePaths.addVolumeMounts).flatMap((mount) => {
    const name = read.string(mount, ['name'])
    const fileName = read.string(mount, ['subPath'])
    const isOfFlag = flagsByValue
      .get(read.string(mount, ['mountPath']))
      ?.some((flag) => `--${name}`.startsWith(flag.name))
    if (!isOfFlag || fileName === '') return []
    const volume = volumesByName.get(name)?.[0]
    const provides = (source: string, nameField: string): boolean =>
      read.string(volume, [source, nameField]) === name &&
      read.string(volume, [source, 'items', '0', 'key']) === fileName
    if (provides('secret', 'secretName')) return [buildFileSecretCheck(name, release.namespace, [fileName])]
    return provides('configMap', 'name')
      ? [buildConfigMapCheck({ configMapName: name, fileName }, release)]
      : []
  })
}

function isFileMounted(values: JsonObject, { configMapName, fileName }: ApiServerFile): boolean {
  const volumes = read.objectList(values, valuePaths.addVolumes)
  return volumes.some((volume) => {
    const configMap = read.object(volume, ['configMap'])
    return configMap['name'] === configMapName && read.string(configMap, ['items', '0', 'key']) === fileName
  })
}

function buildConfigMapCheck(
  { configMapName, fileName }: Omit<ApiServerFile, 'flagName'>,
  { namespace, isUpgrade }: Release,
): HostCheck {
  const createCommand = formatCommandText(
    'kubectl create configmap',
    configMapName,
    ['--from-file', fileName],
    ['--namespace', namespace],
  )
  // For a new installation, the command is a required preparation. A running virtual cluster may have the
  // ConfigMap already, so the command is optional.
  const helpKind = isUpgrade ? 'commands' : 'preparation'
  return {
    ...buildNamespacedObjectCheck('ConfigMap', configMapName, namespace, [fileName]),
    help: { label: t`How to create it`, kind: helpKind, text: createCommand },
  }
}
