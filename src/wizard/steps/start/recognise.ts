import { type Config, diff, isHeading, readFileHeader, unwrapComments } from '../../../core/index.ts'
import { storeIn } from '../backing-store/stores.ts'
import { allPresets, presetOptions } from './presets.ts'
import { type StartChoice, startingValues, writeStartingPoint } from './write.ts'

/** How many settings differ from a choice with the config's store, and how many settings it has. Another store counts for less than one. */
function distance(config: Config, choice: StartChoice): { readonly differ: number; readonly of: number } {
  const store = storeIn(config.overrides)
  const values = startingValues(choice, config, { store })
  const isOwnStore = storeIn(startingValues(choice, config)) === store
  return {
    differ: diff(values, config.overrides).length + (isOwnStore ? 0 : 0.5),
    of: diff({}, values).length,
  }
}

/** The starting point and options from which the fewest settings differ. */
export function nearestStart(config: Config, presets = allPresets): StartChoice {
  const nearest = (choices: readonly StartChoice[]): StartChoice => {
    const all = choices.map((choice) => ({ choice, differ: distance(config, choice).differ }))
    return all.toSorted((a, b) => a.differ - b.differ)[0]?.choice ?? config.start
  }
  return presetOptions.reduce<StartChoice>(
    (best, { id }) => nearest([best, { ...best, presetOptions: [...best.presetOptions, id] }]),
    nearest(presets.map(({ id }) => ({ presetId: id, presetOptions: [] }))),
  )
}

/** The nearest starting point, if at least half of its settings match, or the first line of the file names it. */
function guessStart(config: Config): StartChoice | null {
  const heading = config.text.split(/\r?\n/, 5).find(isHeading)
  const name = heading?.slice('# '.length).split(/,| on | in /)[0]
  const named = allPresets.filter(({ title }) => title === name)
  const choice = nearestStart(config, named.length > 0 ? named : allPresets)
  const { differ, of } = distance(config, choice)
  return named.length > 0 || differ * 2 <= of ? choice : null
}

const startOf = (ids: readonly string[]): StartChoice => ({
  presetId: allPresets.find(({ id }) => id === ids[0])?.id ?? null,
  presetOptions: presetOptions.map(({ id }) => id).filter((id) => ids.includes(id)),
})

/** Finds the starting point of a link or file: that of its header, or else a guess. Values without a file also get its comments. */
export function recogniseStart(config: Config): Config {
  const header = readFileHeader(config.text)
  const choice = header ? startOf(header.origin) : guessStart(config)
  if (!choice) return config
  const written = writeStartingPoint(choice, config, { store: storeIn(config.overrides) }).text
  // Versions up to 1.1 did not wrap comments. Their files still count as unedited.
  const text = unwrapComments(written) === unwrapComments(config.text) ? config.text : written
  return { ...config, text: config.text === '' ? text : config.text, start: { ...choice, text } }
}
