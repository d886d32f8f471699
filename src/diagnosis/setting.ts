import { t } from '../i18n/index.ts'
import type { Lifetime, Lifetimes } from '../core/chart/catalog/lifetimes.ts'
import type { Json, JsonObject, Path } from '../core/text/json.ts'
import { isSecretName } from '../core/cluster/secrets/names.ts'
import { get, pathOf } from '../core/text/values/tree.ts'
import { walkKeys } from '../core/text/values/walk-keys.ts'
import { masked, sign } from './excerpt.ts'
import type { Role } from './symptoms/symptom.ts'

/** A setting behind a fault. */
export interface Setting {
  readonly path: Path
  /** Its value, without secrets; null if the values do not set it, it is a section, or no file is open. */
  readonly value: string | null
  /** The chart versions that have it; null if all of them do, or none. */
  readonly versions: string | null
}

/** When a setting was added and removed; null if no chart version has it. */
export type LifetimeOf = (path: Path) => Lifetime | null

/** The first chart versions in the facts. */
const oldest = '0.20'

/** In which chart versions a setting exists, to follow its name. Null if all have it, or none. */
export function versionsOf(path: Path, lifetimeOf: LifetimeOf): string | null {
  const lifetime = lifetimeOf(path)
  if (!lifetime) return null
  const { first, last } = lifetime
  if (last === null) return first === oldest ? null : t`from ${first} on`
  return first === last ? t`only in ${first}` : t`from ${first} to ${last}`
}

const sections =
  /\b(?:controlPlane|sync|networking|policies|privateNodes|integrations|experimental|rbac|exportKubeConfig|plugins|deploy|sleep|snapshots|telemetry|logging|external)(?:\.[a-zA-Z]\w*)+/g

/** Names such as rbac.authorization.k8s.io, and files. */
const noSetting = /\.k8s\b|\.(?:ya?ml|json|txt|sh|go)$/

/** The setting that a message names: an unknown one as Helm reports it, else the longest path that a chart version has. */
export function settingIn(text: string, lifetimeOf: LifetimeOf): Path | null {
  const [, parent = '', key] =
    /- ?(?:at ')?\/?([\w./()]*?)'?: [Aa]dditional propert(?:y|ies) '?([\w-]+)/.exec(text) ?? []
  if (key !== undefined)
    return [
      ...parent
        .replace('(root)', '')
        .split(/[/.]/)
        .filter((part) => part !== ''),
      key,
    ]
  const [, wrong] = /\bat '\/([^'\n]{1,300})': got /.exec(text) ?? []
  if (wrong !== undefined) return wrong.split('/')
  const named = [...text.matchAll(sections)]
    .slice(0, 100)
    .map(([path]) => path)
    .filter((path) => !noSetting.test(path))
    // No setting is deeper.
    .map((path) => path.split('.', 15))
  for (const path of named)
    for (let length = path.length; length > 1; length--)
      if (lifetimeOf(path.slice(0, length))) return path.slice(0, length)
  return named[0] ?? null
}

/** Go's decoder names only the key. This is its path in the values: one that no version has, else the only one. */
export function findUnknownField(
  message: string,
  values: JsonObject | null,
  lifetimes: Lifetimes,
): Path | null {
  const [, key] = /unknown field \\?"([\w-]+)/.exec(message) ?? []
  const named = [...walkKeys(values, lifetimes)].filter(({ path }) => path.at(-1) === key)
  const found = named.find(({ node }) => node === null) ?? (named.length === 1 ? named[0] : undefined)
  return found?.path ?? null
}

/** The paths at which the newest version has a key. */
export const placesOf = (key: string, { below }: Lifetimes): readonly Path[] =>
  [...below].flatMap(([step, node]) => [
    ...(step === key && node.value?.last === null ? [[step]] : []),
    ...placesOf(key, node).map((path) => [step, ...path]),
  ])

/** A setting with its value in the open file. */
export function describeSetting(path: Path, values: JsonObject | null, lifetimeOf: LifetimeOf): Setting {
  return {
    path,
    value: shown(path.at(-1) ?? '', values ? get(values, path) : undefined),
    versions: versionsOf(path, lifetimeOf),
  }
}

function shown(key: string, value: Json | undefined): string | null {
  if (value === undefined || typeof value === 'object') return null
  return isSecretName(key) ? sign : masked(String(value))
}

const deployed = 'controlPlane.backingStore.etcd.deploy.statefulSet.'
const controlPlane = 'controlPlane.statefulSet.'

/** Settings below `controlPlane` that configure the pods of tenants. */
const forWorkloads = /^controlPlane\.(?:advanced\.workloadServiceAccount|coredns|hostPathMapper)\b/

/** A setting of the tables as an object has it; null if only other objects have it. */
export function ownPath(
  path: string,
  role: Role,
  isEmbedded: boolean,
  lifetimeOf: LifetimeOf,
): string | null {
  if (role === 'workload' && path.startsWith('controlPlane.')) return forWorkloads.test(path) ? path : null
  const isOfPods = path.startsWith(deployed) || path.startsWith(controlPlane)
  if (!isOfPods && !path.startsWith('controlPlane.service.')) return path
  if (role === 'coredns' || role === 'other') return null
  // Embedded etcd runs in the control plane, whose pod and volume it uses.
  if (isEmbedded)
    return path === `${deployed}extraArgs`
      ? 'controlPlane.backingStore.etcd.embedded.extraArgs'
      : path.replace(deployed, controlPlane)
  if (role !== 'etcd') return path
  const own = path.replace(controlPlane, deployed)
  return lifetimeOf(pathOf(own)) || !lifetimeOf(pathOf(path)) ? own : null
}

/** The sections whose objects exist only if they are enabled. */
const optional = /^(?:policies\.\w+|controlPlane\.backingStore\.etcd\.deploy)(?!\w|\.enabled$)/

/** Whether the values create no object for a setting. A quota in the message is then that of an administrator. */
export function isSwitchedOff(path: string, effective: JsonObject | null): boolean {
  const [section] = optional.exec(path) ?? []
  return section !== undefined && effective !== null && get(effective, pathOf(`${section}.enabled`)) === false
}

/** Of settings that both have, those of the control plane if the message is about it. */
export const preferControlPlane = (paths: readonly string[], role: Role): readonly string[] =>
  role === 'control-plane' && paths.some((path) => path.startsWith(controlPlane))
    ? paths.filter((path) => !path.startsWith(deployed))
    : paths

/** A text of the tables with the settings of the object in the message. One that names both stays as it is. */
export const withOwnPaths = (text: string, pathFor: (path: string) => string | null): string =>
  text.includes(deployed)
    ? text
    : text.replaceAll(/controlPlane\.statefulSet(?:\.\w+)+/g, (path) => pathFor(path) ?? path)

/** Whether a text of the tables has a setting that the object in the message lacks. */
export const hasForeignPath = (text: string, pathFor: (path: string) => string | null): boolean =>
  (text.match(sections) ?? []).some((path) => pathFor(path) === null)

/** The settings with the number of pods. */
export const replicaSettings = {
  'control-plane': pathOf(`${controlPlane}highAvailability.replicas`),
  etcd: pathOf(`${deployed}highAvailability.replicas`),
}
