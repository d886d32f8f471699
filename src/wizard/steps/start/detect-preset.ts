import {
  diffValues,
  isStartingPointHeading,
  readFileHeader,
  unwrapComments,
  type Config,
} from '../../../core/index.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { allPresets, availablePresetOptions } from './presets.ts'
import {
  type StartingPointSelection,
  generateStartingPointValues,
  generateStartingPointFile,
} from './write.ts'

// Finds out from which preset an opened file or link began, so that the wizard can tell the user's edits from
// generated values. A preset, or starting point, is a ready-made configuration such as "Highly available". A
// "selection" is a preset with some of its options, such as "No internet access".

interface PresetDistance {
  /** The number of settings that differ, plus `otherStorePenalty` if the backing store differs. */
  readonly score: number
  /** How many settings the preset writes. */
  readonly settingCount: number
}

/** The title is looked for only in this many lines at the top of the file. */
const titleSearchLineCount = 5

/**
 * Matches where the preset's name ends in a title such as `# Highly available on Amazon EKS, vCluster 0.36`.
 */
const presetNameEndPattern = /,| on | in /

/** If the config has a different backing store than the preset, this counts as half a differing setting. */
const otherStorePenalty = 0.5

/**
 * Sets `config.start` to the preset that the header comment of the file records, or else to a guess. Values
 * that came without a file also get the preset's text, with its comments.
 */
export function withDetectedPreset(config: Config): Config {
  const header = readFileHeader(config.text)
  // `header.origin` lists the IDs of the preset and its options.
  const selection = header ? parseSelection(header.origin) : guessSelection(config)
  if (!selection) return config
  const presetText = buildPresetText(config, selection)
  const hasFile = config.text !== ''
  return { ...config, text: hasFile ? config.text : presetText, start: { ...selection, text: presetText } }
}

/** Finds the preset and options from which the fewest settings differ. */
export function findNearestPreset(config: Config, presets = allPresets): StartingPointSelection {
  const selectionsWithoutOptions = presets.map(({ id }) => ({ presetId: id, presetOptions: [] }))
  let bestSelection = pickNearestSelection(config, selectionsWithoutOptions)
  // Add each option that brings the preset closer.
  for (const option of availablePresetOptions) {
    const selectionWithOption = {
      ...bestSelection,
      presetOptions: [...bestSelection.presetOptions, option.id],
    }
    bestSelection = pickNearestSelection(config, [bestSelection, selectionWithOption])
  }
  return bestSelection
}

/** Returns the file that the preset generates, against which the user's edits are measured. */
function buildPresetText(config: Config, selection: StartingPointSelection): string {
  const backingStore = readStoreId(config.overrides)
  const generatedText = generateStartingPointFile(selection, config, { store: backingStore }).text
  // The wizard did not wrap comments up to its version 1.1. Such files must still count as unedited.
  const differsOnlyInWrapping = unwrapComments(generatedText) === unwrapComments(config.text)
  return differsOnlyInWrapping ? config.text : generatedText
}

/** Reads the IDs in the header comment, such as `['ha', 'offline']`: first the preset, then its options. */
function parseSelection(recordedIds: readonly string[]): StartingPointSelection {
  const [recordedPresetId] = recordedIds
  return {
    presetId: allPresets.find(({ id }) => id === recordedPresetId)?.id ?? null,
    presetOptions: availablePresetOptions.map(({ id }) => id).filter((id) => recordedIds.includes(id)),
  }
}

/**
 * Returns the preset that the title of the file names, or else the nearest one if at least half of its
 * settings match.
 */
function guessSelection(config: Config): StartingPointSelection | null {
  const titleLine = config.text.split(/\r?\n/, titleSearchLineCount).find(isStartingPointHeading)
  const presetName = titleLine?.slice('# '.length).split(presetNameEndPattern)[0]
  const namedPresets = allPresets.filter(({ title }) => title === presetName)
  if (namedPresets.length > 0) return findNearestPreset(config, namedPresets)

  const selection = findNearestPreset(config)
  const { score, settingCount } = measureDistance(config, selection)
  const matchesAtLeastHalf = score <= settingCount / 2
  return matchesAtLeastHalf ? selection : null
}

/**
 * In a tie, the first selection wins. If `selections` is empty, the config keeps its current starting point.
 */
function pickNearestSelection(
  config: Config,
  selections: readonly StartingPointSelection[],
): StartingPointSelection {
  const candidates = selections.map((selection) => ({
    selection,
    distance: measureDistance(config, selection),
  }))
  const [nearestCandidate] = candidates.toSorted((a, b) => a.distance.score - b.distance.score)
  return nearestCandidate?.selection ?? config.start
}

/**
 * Measures how far the config is from a starting point. Another backing store would change many settings,
 * although it is only one choice. So the starting point is generated with the config's store, and a different
 * store adds only a small penalty.
 */
function measureDistance(config: Config, selection: StartingPointSelection): PresetDistance {
  const configStore = readStoreId(config.overrides)
  const presetStore = readStoreId(generateStartingPointValues(selection, config))
  const storePenalty = presetStore === configStore ? 0 : otherStorePenalty
  const presetValues = generateStartingPointValues(selection, config, { store: configStore })
  return {
    score: diffValues(presetValues, config.overrides).length + storePenalty,
    settingCount: diffValues({}, presetValues).length,
  }
}
