import { t } from '../../../i18n/index.ts'
import type { Release } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { commandText } from '../../text/shell/command.ts'
import { read } from '../../text/values/tree.ts'
import { apiFiles } from '../topology/api-flags.ts'
import { paths } from '../topology/paths.ts'
import { type HostCheck, namespacedObject } from './check.ts'

/** The ConfigMaps with the user's audit policy and the CA of the OIDC issuer, and how to create each from a file. */
export function apiFileChecks(values: JsonObject, { namespace, isUpgrade }: Release): readonly HostCheck[] {
  const sources = read.maps(values, paths.addVolumes).map((volume) => read.map(volume, ['configMap']))
  return Object.values(apiFiles)
    .filter(({ name, key }) =>
      sources.some((one) => one['name'] === name && read.text(one, ['items', '0', 'key']) === key),
    )
    .map(({ name, key }) => ({
      ...namespacedObject('ConfigMap', name, namespace, [key]),
      help: {
        label: t`How to create it`,
        // A running virtual cluster may have it already.
        kind: isUpgrade ? 'commands' : 'preparation',
        text: commandText('kubectl create configmap', name, ['--from-file', key], ['--namespace', namespace]),
      },
    }))
}
