import { t } from '../../../i18n/index.ts'
import { commandText } from '../../text/shell/command.ts'
import { read } from '../../text/values/tree.ts'
import type { ApiFile } from '../topology/api-flags.ts'
import { paths } from '../topology/paths.ts'
import { type HostCheck, namespacedObject } from './check.ts'
import type { ForFeature } from './prerequisites.ts'

/** The ConfigMap with a file of the user for the API server, and how to create it. */
export const apiFileCheck =
  ({ name, key }: ApiFile): ForFeature<HostCheck> =>
  (values, { release: { namespace, isUpgrade } }) => {
    const sources = read.maps(values, paths.addVolumes).map((volume) => read.map(volume, ['configMap']))
    if (!sources.some((one) => one['name'] === name && read.text(one, ['items', '0', 'key']) === key))
      return []
    const text = commandText(
      'kubectl create configmap',
      name,
      ['--from-file', key],
      ['--namespace', namespace],
    )
    // A running virtual cluster may have it already.
    const help = { label: t`How to create it`, kind: isUpgrade ? 'commands' : 'preparation', text } as const
    return [{ ...namespacedObject('ConfigMap', name, namespace, [key]), help }]
  }
