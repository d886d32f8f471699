import { t } from '../../../i18n/index.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import { read } from '../../text/values/tree.ts'
import type { ApiFile } from '../topology/api-flags.ts'
import { paths } from '../topology/paths.ts'
import { type HostCheck, buildNamespacedObjectCheck } from './check.ts'
import type { ListFromValues } from './prerequisites.ts'

/**
 * The API server can read a file of the user, such as an audit policy, from a ConfigMap. If the values mount
 * it, the returned function adds the check that the ConfigMap exists in the host cluster, with the command
 * that creates it.
 */
export const createApiFileCheck =
  ({ name, key }: ApiFile): ListFromValues<HostCheck> =>
  (values, { release: { namespace, isUpgrade } }) => {
    const configMaps = read
      .objectList(values, paths.addVolumes)
      .map((volume) => read.object(volume, ['configMap']))
    const isMounted = configMaps.some(
      (configMap) => configMap['name'] === name && read.string(configMap, ['items', '0', 'key']) === key,
    )
    if (!isMounted) return []
    const text = formatCommandText(
      'kubectl create configmap',
      name,
      ['--from-file', key],
      ['--namespace', namespace],
    )
    // `preparation` makes the command a step of the installation. A running virtual cluster may have the
    // ConfigMap already, so there it is only offered.
    const help = { label: t`How to create it`, kind: isUpgrade ? 'commands' : 'preparation', text } as const
    return [{ ...buildNamespacedObjectCheck('ConfigMap', name, namespace, [key]), help }]
  }
