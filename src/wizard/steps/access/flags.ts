import {
  type ApiFile,
  apiFiles,
  apiFlag,
  diff,
  type Edit,
  get,
  type Json,
  type JsonArray,
  type JsonObject,
  listOf,
  namedArgs,
  toEdit,
} from '../../../core/index.ts'
import { distroIn, valueAt, withValue } from '../../form/conditions.ts'
import type { ChoiceInput, ConfigTest, Lens } from '../../form/step.ts'

export const apiServerArgs = 'controlPlane.distro.k8s.apiServer.extraArgs'
const volumes = 'controlPlane.statefulSet.persistence.addVolumes'
const mounts = 'controlPlane.statefulSet.persistence.addVolumeMounts'

/** k3s and k0s do not read these flags. */
export const readsApiFlags: ConfigTest = (_, { effective }) => distroIn(effective) === 'k8s'

/** Flags and volumes are written in this order, whichever was set first. */
const order = [
  apiFiles.auditPolicy.flag,
  '--audit-log-path',
  '--oidc-issuer-url',
  '--oidc-client-id',
  '--oidc-username-claim',
  '--oidc-groups-claim',
  '--oidc-groups-prefix',
  apiFiles.issuerCa.flag,
  apiFiles.auditPolicy.name,
  apiFiles.issuerCa.name,
]

/** Replaces the last item of a name, or adds one before those that come later. Undefined removes all of that name. */
function placed<Item>(
  list: readonly Item[],
  nameOf: (item: Item) => string,
  name: string,
  item: Item | undefined,
): readonly Item[] {
  const names = list.map(nameOf)
  const later = names.findIndex((other) => order.indexOf(other) > order.indexOf(name))
  const at = names.includes(name) ? names.lastIndexOf(name) : later < 0 ? list.length : later
  const others = (part: readonly Item[]) => part.filter((one) => nameOf(one) !== name)
  return [...others(list.slice(0, at)), ...(item === undefined ? [] : [item]), ...others(list.slice(at))]
}

const filled = (list: JsonArray): JsonArray | undefined => (list.length > 0 ? list : undefined)

function textAt(item: Json, key: string): string {
  const value = get({ item }, ['item', key])
  return typeof value === 'string' ? value : ''
}

/** A flag with text in a list of arguments. */
export const textFlag = (name: string): Lens => ({
  name,
  type: 'string',
  read: (args) => namedArgs(listOf(args)).findLast((arg) => arg.name === name)?.value,
  write: (args, part) => {
    const value = typeof part === 'string' ? part.trim() : ''
    const [flag] = value === '' ? [] : namedArgs([`${name}=${value}`])
    return filled(
      placed(namedArgs(listOf(args)), (arg) => arg.name, name, flag).flatMap(({ items }) => items),
    )
  },
})

/** The names of the API server's flags that begin with a prefix. */
export const flagsLike = (values: JsonObject, prefix: string): readonly string[] =>
  namedArgs(listOf(valueAt(values, apiServerArgs))).flatMap(({ name }) =>
    name.startsWith(prefix) ? name : [],
  )

/** The values with a flag of the API server; undefined removes it. */
export const withFlag = (values: JsonObject, name: string, value: string | undefined): JsonObject =>
  withValue(values, apiServerArgs, textFlag(name).write(valueAt(values, apiServerArgs), value))

export const withoutFlags = (values: JsonObject, prefix: string): JsonObject =>
  flagsLike(values, prefix).reduce((rest, name) => withFlag(rest, name, undefined), values)

function withNamed(values: JsonObject, path: string, name: string, item?: JsonObject): JsonObject {
  const list = listOf(valueAt(values, path))
  const next = placed<Json>(list, (one) => textAt(one, 'name'), name, item && { name, ...item })
  return withValue(values, path, filled(next))
}

/** The values with the flag, volume and mount of a file. By default, it comes from a ConfigMap that the user creates. */
export function withApiFile(
  values: JsonObject,
  { flag, name, key }: ApiFile,
  source: JsonObject = { configMap: { name, items: [{ key, path: key }] } },
): JsonObject {
  const mountPath = `/etc/${name}`
  const flagged = withFlag(values, flag, `${mountPath}/${key}`)
  return withNamed(withNamed(flagged, volumes, name, source), mounts, name, { mountPath, readOnly: true })
}

/** The values without the flag of a file, and without its volume unless another setting names a path in it. */
export function withoutApiFile(values: JsonObject, { flag }: ApiFile): JsonObject {
  const file = `${apiFlag(values, flag)}/`
  const rest = withFlag(values, flag, undefined)
  const all = listOf(valueAt(values, mounts))
  const folderOf = (mount: Json): string => textAt(mount, 'mountPath').replace(/\/$/, '')
  const mount = all.findLast((one) => folderOf(one) !== '' && file.startsWith(`${folderOf(one)}/`))
  if (mount === undefined) return rest
  const name = textAt(mount, 'name')
  const others = all.filter((one) => one !== mount)
  const unmounted = withValue(rest, mounts, filled(others))
  if (JSON.stringify(unmounted['controlPlane'] ?? {}).includes(folderOf(mount))) return rest
  const isShared = JSON.stringify(withValue(unmounted, volumes, undefined)).includes(`"name":"${name}"`)
  return isShared ? unmounted : withNamed(unmounted, volumes, name)
}

/** The edits that lead to other values. */
export const editsTo = ({ config }: ChoiceInput, values: JsonObject): readonly Edit[] =>
  diff(config.overrides, values).map(toEdit)
