import { diffValues, isHeading, readFileHeader, unwrapComments } from '../../../core/index.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { allPresets, availablePresetOptions } from './presets.ts'
import { type StartChoice, buildStartingValues, writeStartingPoint } from './write.ts'
import type { Config } from '../../../core/config.ts'

// Finds out from which starting point (a ready-made configuration, or preset) an opened file or link began,
// so that the wizard can tell the user's edits from generated values.

const maxHeadingLines = 5

/**
 * Counts the settings in which the config differs from a starting point that is given the same store. Needing
 * another store counts as half a difference.
 */
function measureDistance(
  config: Config,
  choice: StartChoice,
): { readonly differences: number; readonly settingCount: number } {
  const store = readStoreId(config.overrides)
  const values = buildStartingValues(choice, config, { store })
  const hasSameStore = readStoreId(buildStartingValues(choice, config)) === store
  return {
    differences: diffValues(values, config.overrides).length + (hasSameStore ? 0 : 0.5),
    settingCount: diffValues({}, values).length,
  }
}

/** Finds the starting point and options from which the fewest settings differ. */
export function findNearestStart(config: Config, presets = allPresets): StartChoice {
  const pickNearest = (choices: readonly StartChoice[]): StartChoice => {
    const candidates = choices.map((choice) => ({
      choice,
      differences: measureDistance(config, choice).differences,
    }))
    return candidates.toSorted((a, b) => a.differences - b.differences)[0]?.choice ?? config.start
  }
  let bestChoice = pickNearest(presets.map(({ id }) => ({ presetId: id, presetOptions: [] })))
  // Add each option that brings the starting point closer.
  for (const { id } of availablePresetOptions)
    bestChoice = pickNearest([
      bestChoice,
      { ...bestChoice, presetOptions: [...bestChoice.presetOptions, id] },
    ])
  return bestChoice
}

/**
 * Returns the nearest starting point if at least half of its settings match, or if the heading of the file
 * names it.
 */
function guessStart(config: Config): StartChoice | null {
  const heading = config.text.split(/\r?\n/, maxHeadingLines).find(isHeading)
  // `# Highly available on Amazon EKS, vCluster 0.36` has the name "Highly available".
  const name = heading?.slice('# '.length).split(/,| on | in /)[0]
  const namedPresets = allPresets.filter(({ title }) => title === name)
  const choice = findNearestStart(config, namedPresets.length > 0 ? namedPresets : allPresets)
  const { differences, settingCount } = measureDistance(config, choice)
  return namedPresets.length > 0 || differences * 2 <= settingCount ? choice : null
}

/** Reads the IDs in the header of a file: first that of the starting point, then those of its options. */
const toStartChoice = (ids: readonly string[]): StartChoice => ({
  presetId: allPresets.find(({ id }) => id === ids[0])?.id ?? null,
  presetOptions: availablePresetOptions.map(({ id }) => id).filter((id) => ids.includes(id)),
})

/**
 * Sets the starting point of a link or file, from its header or else by a guess. Values that came without a
 * file also get the text of the starting point, with its comments.
 */
export function recogniseStart(config: Config): Config {
  const header = readFileHeader(config.text)
  const choice = header ? toStartChoice(header.origin) : guessStart(config)
  if (!choice) return config
  const generatedText = writeStartingPoint(choice, config, { store: readStoreId(config.overrides) }).text
  // Versions up to 1.1 did not wrap comments. Their files still count as unedited.
  const text = unwrapComments(generatedText) === unwrapComments(config.text) ? config.text : generatedText
  return { ...config, text: config.text === '' ? text : config.text, start: { ...choice, text } }
}
