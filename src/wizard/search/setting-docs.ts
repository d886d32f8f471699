import {
  type Catalog,
  describe,
  type Json,
  type JsonObject,
  type Lifetime,
  type listLifetimes,
  type Path,
  readPath,
} from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { catalogTree, type TreeNode } from './catalog-tree.ts'
import { helpAt } from '../help/index.ts'
import { titleAt } from '../help/title-at.ts'
import { steps } from '../steps/index.ts'
import { choiceFor, fieldPlaceOf, partFields } from '../steps/pages.ts'
import { pathText } from './path-text.ts'
import { kindAt } from '../steps/workloads/synced-kinds.ts'

/** An answer to a search that is not a setting: a chapter of the runbook or a view. */
export interface Guide {
  /** Unique, and readable as the text of a search. */
  readonly id: string
  readonly title: string
  readonly place: string
  readonly help: string
  /** Words that people use for it, in English and German. */
  readonly words: string
  readonly open: () => void
}

/** Searchable data of a setting or section. */
export interface SettingDoc {
  readonly path: Path
  /** `plugins.*.image`. */
  readonly text: string
  readonly title: string
  readonly help: string
  /** The value that stands for it: the switch of a section that has one, else the path itself. */
  readonly field: Path
  /** The step with its field; null if only "All settings" has it. */
  readonly step: string | null
  readonly pro: boolean
  readonly deprecated: boolean
  /** The versions that have it, if the selected one does not. */
  readonly elsewhere: Lifetime | null
  /** For results that are not settings. */
  readonly guide?: Guide
}

const noSetting = { path: [], field: [], pro: false, deprecated: false, elsewhere: null }

const guideDoc = (guide: Guide): SettingDoc => ({
  ...noSetting,
  text: guide.id,
  title: guide.title,
  help: guide.help,
  step: guide.place,
  guide,
})

/** The fields for single flags and other parts of a value, unless a guide of the same title leads there. */
const partDocs = (catalog: Catalog, guides: readonly Guide[]): readonly SettingDoc[] =>
  [...partFields].flatMap(([anchor, { titles, entry }]) =>
    describe(catalog, entry.path.split('.')) && !guides.some(({ title }) => title === translate(entry.title))
      ? [
          {
            ...noSetting,
            path: [anchor],
            field: [anchor],
            text: anchor,
            title: titles.map(translate).join(': '),
            help: translate(entry.help),
            step: stepOf([anchor]),
          },
        ]
      : [],
  )

/** The step that edits a setting; null for sections and for settings without a field. */
function stepOf(path: Path): string | null {
  const place = fieldPlaceOf(path)
  // Settings below a field are edited in the same place.
  if (!place || (!kindAt(path) && fieldPlaceOf([...path, '']) !== place)) return null
  return translate(steps.find(({ id }) => id === place.step)?.title ?? '')
}

/** Builds the search data of a path in this or another chart version. */
function docOf(catalog: Catalog, path: Path, elsewhere: Lifetime | null = null): SettingDoc {
  const facts = elsewhere ? null : describe(catalog, path)
  const text = pathText(path)
  const hasSwitch = facts?.closed === true && describe(catalog, [...path, 'enabled']) !== null
  const field = hasSwitch ? [...path, 'enabled'] : path
  const choice = choiceFor(text)
  const title = choice ? translate(choice.title) : titleAt(path)
  return {
    path,
    field,
    text,
    title: title ?? '',
    help: helpAt(path) ?? facts?.description ?? '',
    step: elsewhere ? null : stepOf(field),
    pro: (hasSwitch ? describe(catalog, field) : facts)?.pro ?? false,
    deprecated: (facts?.deprecated ?? false) || (facts?.rejected ?? false),
    elsewhere,
  }
}

export type LoadedLifetimes = Awaited<ReturnType<typeof listLifetimes>>

function* pathsBelow(node: TreeNode): Generator<Path> {
  for (const below of node.below.values()) {
    yield below.path
    yield* pathsBelow(below)
  }
}

/** Limits the index; further entries can be found in the values file. */
const maxOwn = 500

function* pathsIn(value: Json, path: Path): Generator<Path> {
  if (path.length > 0) yield path
  if (typeof value === 'object' && value !== null)
    for (const [key, below] of Object.entries(value)) yield* pathsIn(below, [...path, key])
}

/** All settings and sections of a chart version, those that only other versions have, and the guides. */
export function catalogDocs(
  catalog: Catalog,
  lifetimes: LoadedLifetimes,
  guides: readonly Guide[],
): readonly SettingDoc[] {
  const own = [...pathsBelow(catalogTree(catalog))].map((path) => docOf(catalog, path))
  const texts = new Set(own.map(({ text }) => text))
  // Entries that the chart defaults add to free-form maps: limits, requests, annotations.
  const free = [...pathsIn(catalog.defaults, [])]
    .filter((path) => !texts.has(pathText(path)))
    .map((path) => docOf(catalog, path))
  for (const { text } of free) texts.add(text)
  const others = lifetimes.flatMap(([text, lifetime]) => {
    const path = texts.has(text) ? null : readPath(text)
    return path ? [docOf(catalog, path, lifetime)] : []
  })
  return [...own, ...free, ...others, ...partDocs(catalog, guides), ...guides.map(guideDoc)]
}

/** The paths that only the user's values have: custom keys and list items. */
export function ownDocs(
  catalog: Catalog,
  values: JsonObject,
  known: ReadonlyMap<string, SettingDoc>,
): readonly SettingDoc[] {
  const docs = new Map<string, SettingDoc>()
  for (const path of pathsIn(values, [])) {
    const text = pathText(path)
    if (!known.has(text)) docs.set(text, docOf(catalog, path))
    if (docs.size === maxOwn) break
  }
  return [...docs.values()]
}
