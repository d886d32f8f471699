import type { Catalog } from '../../chart/catalog/catalog.ts'
import { findChartSetting } from '../../chart/catalog/fields.ts'
import type { HelmRejection } from '../../chart/catalog/validate.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
import { getAtPath, setAtPath } from '../../text/values/tree.ts'

// A short form is a single value in the place of a section, such as `ingresses: true`. Helm rejects it, but
// its meaning is clear.

export interface ShortForm {
  readonly path: Path
  /** The setting that the value stands for, relative to `path`, such as `enabled`. */
  readonly innerPath: Path
  readonly value: boolean | number | string
}

const switchValuesByWord: ReadonlyMap<string, boolean> = new Map([
  ['true', true],
  ['enabled', true],
  ['false', false],
  ['disabled', false],
])

/** Lists the short forms among the values that the schema rejects. */
export function listShortForms(
  catalog: Catalog,
  overrides: JsonObject,
  rejections: readonly HelmRejection[],
): readonly ShortForm[] {
  return rejections.flatMap(({ path = [] }) => readShortForm(catalog, path, getAtPath(overrides, path)) ?? [])
}

/** Returns null unless the chart has a section at the path, with a setting that the value clearly means. */
export function readShortForm(catalog: Catalog, path: Path, value: Json | undefined): ShortForm | null {
  if (value === undefined || typeof value === 'object') return null
  const word = String(value)
  const getType = (...innerPath: Path) => findChartSetting(catalog, [...path, ...innerPath])?.type
  const hasSwitch = (...innerPath: Path): boolean =>
    ['boolean', 'string|boolean'].includes(getType(...innerPath, 'enabled') ?? '')

  const isOn = switchValuesByWord.get(word)
  if (isOn !== undefined) {
    if (hasSwitch()) return { path, innerPath: ['enabled'], value: isOn }
    if (hasSwitch('volumeClaim')) return { path, innerPath: ['volumeClaim', 'enabled'], value: isOn }
    if (path.at(-1) !== 'highAvailability' || getType('replicas') !== 'integer') return null
    return { path, innerPath: ['replicas'], value: isOn ? 3 : 1 }
  }
  if (/^\d{1,3}$/.test(word) && getType('replicas') === 'integer')
    return { path, innerPath: ['replicas'], value: Number(word) }
  if (word === 'auto' && getType('enabled') === 'string|boolean')
    return { path, innerPath: ['enabled'], value: word }
  // `distro: k8s` and `etcd: embedded` name the part to turn on. A map with free keys has a part of any name.
  const namesPart = findChartSetting(catalog, path)?.hasFixedKeys === true && hasSwitch(word)
  return namesPart ? { path, innerPath: [word, 'enabled'], value: true } : null
}

export const buildLongForm = ({ innerPath, value }: ShortForm): JsonObject => setAtPath({}, innerPath, value)

export function expandShortForms(overrides: JsonObject, shortForms: readonly ShortForm[]): JsonObject {
  return shortForms.reduce((values, form) => setAtPath(values, form.path, buildLongForm(form)), overrides)
}
