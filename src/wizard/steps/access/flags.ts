import {
  type ApiFile,
  apiFiles,
  apiFlag,
  get,
  type JsonObject,
  listOf,
  namedArgs,
} from '../../../core/index.ts'
import { valueAt, withValue } from '../../form/conditions.ts'
import type { Lens } from '../../form/step.ts'
import { itemsOf, withItem, withoutOwned } from '../../set-ups/items.ts'
import type { Item, Ownership } from '../../set-ups/set-up.ts'

export const apiServerArgs = 'controlPlane.distro.k8s.apiServer.extraArgs'
const volumes = 'controlPlane.statefulSet.persistence.addVolumes'
const mounts = 'controlPlane.statefulSet.persistence.addVolumeMounts'

export const volumeOrder = [apiFiles.auditPolicy.name, apiFiles.issuerCa.name]

/** Flags and volumes are written in this order, whichever was set first. */
const order = [
  apiFiles.auditPolicy.flag,
  '--audit-log-path',
  '--audit-log-maxsize',
  '--oidc-issuer-url',
  '--oidc-client-id',
  '--oidc-username-claim',
  '--oidc-groups-claim',
  '--oidc-groups-prefix',
  apiFiles.issuerCa.flag,
  ...volumeOrder,
]

/** The values with a flag of the API server; an empty value removes it. */
export const withFlag = (values: JsonObject, key: string, value: string): JsonObject =>
  withItem(values, apiServerArgs, { key, entries: value === '' ? [] : [`${key}=${value}`] }, order)

/** A flag of the API server with text. */
export const textFlag = (name: string): Lens => ({
  name,
  type: 'string',
  read: (args) => namedArgs(listOf(args)).findLast((arg) => arg.name === name)?.value,
  write: (args, part) => {
    const value = typeof part === 'string' ? part.trim() : ''
    return valueAt(withFlag(withValue({}, apiServerArgs, args), name, value), apiServerArgs)
  },
})

/** Whether the API server has a flag that begins with a prefix. */
export const hasFlagLike = (values: JsonObject, prefix: string): boolean =>
  itemsOf(apiServerArgs, valueAt(values, apiServerArgs)).some(({ key }) => key.startsWith(prefix))

/** The values with the flag, volume and mount of a file. By default, it comes from a ConfigMap that the user creates. */
export function withApiFile(
  values: JsonObject,
  { flag, name, key }: ApiFile,
  source: JsonObject = { configMap: { name, items: [{ key, path: key }] } },
): JsonObject {
  const mountPath = `/etc/${name}`
  const named = (rest: JsonObject): Item => ({ key: name, entries: [{ name, ...rest }] })
  const withVolume = withItem(withFlag(values, flag, `${mountPath}/${key}`), volumes, named(source), order)
  return withItem(withVolume, mounts, named({ mountPath, readOnly: true }), order)
}

/** The flags with a prefix, and the mount and volume of their file, whatever these are called, unless other settings use them too. */
export function apiFileItems({ flag }: ApiFile, prefix = flag): NonNullable<Ownership['items']> {
  const isFlag = ({ key }: Item): boolean => key.startsWith(prefix)
  const isMount = ({ entries: [mount = null] }: Item, values: JsonObject): boolean => {
    const path = get(mount, ['mountPath'])
    const folder = typeof path === 'string' ? path.replace(/\/$/, '') : ''
    if (folder === '' || !`${apiFlag(values, flag)}/`.startsWith(`${folder}/`)) return false
    const rest = withoutOwned(values, { settings: [mounts, volumes], items: { [apiServerArgs]: isFlag } })
    return !JSON.stringify(rest['controlPlane'] ?? {}).includes(folder)
  }
  const isVolume = ({ key }: Item, values: JsonObject): boolean => {
    const uses = itemsOf(mounts, valueAt(values, mounts)).filter((mount) => mount.key === key)
    const rest = JSON.stringify(withoutOwned(values, { settings: [mounts, volumes] }))
    return (
      uses.length > 0 && uses.every((mount) => isMount(mount, values)) && !rest.includes(`"name":"${key}"`)
    )
  }
  return { [apiServerArgs]: isFlag, [mounts]: isMount, [volumes]: isVolume }
}
