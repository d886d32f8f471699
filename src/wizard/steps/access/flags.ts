import {
  type ApiFile,
  apiFiles,
  readApiServerFlag,
  getAtPath,
  type JsonObject,
  asList,
  parseNamedArgs,
} from '../../../core/index.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { Lens } from '../../form/step.ts'
import { splitSettingIntoItems, withKeyedItem, withoutOwnedValues } from '../../set-ups/items.ts'
import type { KeyedItem, OwnedValues } from '../../set-ups/set-up.ts'

// Helpers for the features that configure the API server, such as OIDC and the audit log. They set its flags,
// and mount the files that it reads (an `ApiFile`, such as a CA certificate).

export const apiServerArgsPath = 'controlPlane.distro.k8s.apiServer.extraArgs'
const volumesPath = 'controlPlane.statefulSet.persistence.addVolumes'
const mountsPath = 'controlPlane.statefulSet.persistence.addVolumeMounts'

export const volumeOrder = [apiFiles.auditPolicy.name, apiFiles.issuerCa.name]

/** Flags and volumes are written in this order, whichever was set first. */
const itemOrder = [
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

/** Sets a flag of the API server. An empty value removes it. */
export const withApiServerFlag = (values: JsonObject, key: string, value: string): JsonObject =>
  withKeyedItem(
    values,
    apiServerArgsPath,
    { key, elements: value === '' ? [] : [`${key}=${value}`] },
    itemOrder,
  )

/** Lets a text field read and write one flag of the API server. */
export const buildTextFlagLens = (name: string): Lens => ({
  partName: name,
  type: 'string',
  read: (args) => parseNamedArgs(asList(args)).findLast((arg) => arg.name === name)?.value,
  // The helper works on whole values, so the list is wrapped, changed and taken out again.
  write: (args, part) => {
    const value = typeof part === 'string' ? part.trim() : ''
    return getDottedValue(
      withApiServerFlag(withDottedValue({}, apiServerArgsPath, args), name, value),
      apiServerArgsPath,
    )
  },
})

/** Checks whether the API server has a flag that begins with `prefix`. */
export const hasFlagWithPrefix = (values: JsonObject, prefix: string): boolean =>
  splitSettingIntoItems(apiServerArgsPath, getDottedValue(values, apiServerArgsPath)).some(({ key }) =>
    key.startsWith(prefix),
  )

/**
 * Adds the flag, volume and mount for a file. By default, the file comes from a ConfigMap that the user
 * creates.
 */
export function withApiFile(
  values: JsonObject,
  { flag, name, key }: ApiFile,
  source: JsonObject = { configMap: { name, items: [{ key, path: key }] } },
): JsonObject {
  const mountPath = `/etc/${name}`
  const buildNamedItem = (properties: JsonObject): KeyedItem => ({
    key: name,
    elements: [{ name, ...properties }],
  })
  const withVolume = withKeyedItem(
    withApiServerFlag(values, flag, `${mountPath}/${key}`),
    volumesPath,
    buildNamedItem(source),
    itemOrder,
  )
  return withKeyedItem(withVolume, mountsPath, buildNamedItem({ mountPath, readOnly: true }), itemOrder)
}

/**
 * Returns, for each list, a function that checks whether an item belongs to a file: the flags that begin with
 * `prefix`, and the mount and volume that provide the file, whatever their names. A mount or volume that
 * other settings use too does not count.
 */
export function buildApiFileOwnership(
  { flag }: ApiFile,
  prefix = flag,
): NonNullable<OwnedValues['ownsItemByListPath']> {
  const isFlag = ({ key }: KeyedItem): boolean => key.startsWith(prefix)
  const isMount = ({ elements: [mount = null] }: KeyedItem, values: JsonObject): boolean => {
    const path = getAtPath(mount, ['mountPath'])
    const folder = typeof path === 'string' ? path.replace(/\/$/, '') : ''
    const containsFile = folder !== '' && `${readApiServerFlag(values, flag)}/`.startsWith(`${folder}/`)
    if (!containsFile) return false
    // No other setting of the control plane may mention the folder.
    const otherValues = withoutOwnedValues(values, {
      ownedPaths: [mountsPath, volumesPath],
      ownsItemByListPath: { [apiServerArgsPath]: isFlag },
    })
    return !JSON.stringify(otherValues['controlPlane'] ?? {}).includes(folder)
  }
  const isVolume = ({ key }: KeyedItem, values: JsonObject): boolean => {
    const mountsOfVolume = splitSettingIntoItems(mountsPath, getDottedValue(values, mountsPath)).filter(
      (mount) => mount.key === key,
    )
    // No other setting may refer to the volume by name.
    const otherValuesJson = JSON.stringify(
      withoutOwnedValues(values, { ownedPaths: [mountsPath, volumesPath] }),
    )
    return (
      mountsOfVolume.length > 0 &&
      mountsOfVolume.every((mount) => isMount(mount, values)) &&
      !otherValuesJson.includes(`"name":"${key}"`)
    )
  }
  return { [apiServerArgsPath]: isFlag, [mountsPath]: isMount, [volumesPath]: isVolume }
}
