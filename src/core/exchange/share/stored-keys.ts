import type { Config } from '../../config.ts'

// Some fields of `Config` have other names in the browser's storage. This file converts between both forms.

/**
 * Maps the name of a field in the code to its key in the browser's storage. The stored keys never change,
 * because older versions of the wizard reject any other.
 */
const configRenames = { invalidText: 'unread', confirmedChecks: 'ticks' } as const
const startingPointRenames = { presetId: 'card', presetOptions: 'boxes' } as const

/** Maps each key to the key that replaces it. */
type KeyRenames = Readonly<Record<string, string>>
/** The type `Fields`, with each key that `Renames` lists replaced by its new name. */
type Renamed<Fields, Renames extends KeyRenames> = {
  [Key in keyof Fields as Key extends keyof Renames ? Renames[Key] : Key]: Fields[Key]
}

/** A config with the keys of a draft. */
export type StoredConfig = Renamed<Omit<Config, 'start'>, typeof configRenames> & {
  readonly start: Renamed<Config['start'], typeof startingPointRenames>
}

/** Keeps the order of the keys, so that the same config is stored as the same text. */
const renameKeys = (fields: object, renames: KeyRenames): object =>
  Object.fromEntries(Object.entries(fields).map(([key, value]) => [renames[key] ?? key, value]))

const invertRenames = (renames: KeyRenames): KeyRenames =>
  Object.fromEntries(Object.entries(renames).map(([from, to]) => [to, from]))

/** Converts a config to the form in which it is written to the browser's storage. `readConfig` reads it. */
export const toStoredConfig = (config: Config): StoredConfig =>
  renameKeys(
    { ...config, start: renameKeys(config.start, startingPointRenames) },
    configRenames,
  ) as StoredConfig

/** The inverse of `toStoredConfig`, for data that is already validated. */
export const fromStoredConfig = (stored: StoredConfig): Config =>
  renameKeys(
    { ...stored, start: renameKeys(stored.start, invertRenames(startingPointRenames)) },
    invertRenames(configRenames),
  ) as Config
