import { t } from '../../../i18n/index.ts'
import type { JsonObject } from '../../text/json.ts'
import type { Release } from '../../config.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import { read } from '../../text/values/tree.ts'
import type { ApiServerFile } from '../topology/api-flags.ts'
import { valuePaths } from '../topology/paths.ts'
import { type HostCheck, buildNamespacedObjectCheck } from './check.ts'
import type { ListFromValues } from './prerequisites.ts'

// The Kubernetes API server can read a file of the user, such as an audit policy, from a ConfigMap. This file
// builds the check that this ConfigMap exists in the host cluster.

/**
 * Creates a function that lists the check for the file's ConfigMap, or no check if the values do not mount
 * the file.
 */
export function createConfigMapCheckLister(file: ApiServerFile): ListFromValues<HostCheck> {
  return (values, { release }) => (isFileMounted(values, file) ? [buildConfigMapCheck(file, release)] : [])
}

function isFileMounted(values: JsonObject, { configMapName, fileName }: ApiServerFile): boolean {
  const volumes = read.objectList(values, valuePaths.addVolumes)
  return volumes.some((volume) => {
    const configMap = read.object(volume, ['configMap'])
    return configMap['name'] === configMapName && read.string(configMap, ['items', '0', 'key']) === fileName
  })
}

function buildConfigMapCheck(
  { configMapName, fileName }: ApiServerFile,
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
