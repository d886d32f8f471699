import {
  type Catalog,
  findChartSetting,
  type Json,
  type JsonObject,
  type Lifetime,
  type loadSettingLifetimes,
  type Path,
  parseValuesPath,
} from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { buildCatalogTree, type TreeNode } from './catalog-tree.ts'
import { findHelpText } from '../help/index.ts'
import { findTranslatedSettingTitle } from '../help/setting-title.ts'
import { wizardStepOutlines } from '../steps/index.ts'
import {
  findQuestionByPath,
  findFirstFormLocation,
  type FormLocation,
  lensFieldsByElementId,
} from '../steps/field-index.ts'
import { formatFullPath } from './path-text.ts'
import { parseSyncedKind } from '../steps/workloads/synced-kinds.ts'

// Builds the entries of the search index. There is an entry for:
// - each setting and section of the chart;
// - each "lens field", which is a field that edits only a part of a setting, such as one flag in a list of
//   arguments;
// - each guide.

/** A search result that is not a setting, such as a chapter of the runbook. */
export interface Guide {
  /** Unique, and readable as the text of a search. */
  readonly id: string
  readonly title: string
  /** Where it is in the page; shown in place of a step's title. */
  readonly locationTitle: string
  readonly help: string
  /** Words that people use for it, in English and German. */
  readonly keywords: string
  /** A setting whose result has the same title and target. If the index has it, the guide is left out. */
  readonly settingPath?: string
  readonly open: () => void
}

/** Something that the search can find. */
export interface SearchEntry {
  /**
   * The path of the setting or section. A guide has an empty path. A lens field has a list with only its ID.
   */
  readonly path: Path
  /** The path as text: `plugins.*.image`. */
  readonly pathText: string
  readonly title: string
  readonly help: string
  /**
   * The path of the value to edit: the `enabled` switch of a section that has one, or else the path itself.
   */
  readonly editedPath: Path
  /**
   * The title of the wizard step that edits the setting. It is null if no step does. A guide has its
   * `locationTitle` here.
   */
  readonly stepTitle: string | null
  readonly needsLicence: boolean
  readonly isDeprecated: boolean
  /** The first and last chart version that have the setting; null if the selected version has it. */
  readonly onlyInOtherVersions: Lifetime | null
  /** Set only in the entry of a guide. */
  readonly guide?: Guide
}

/** The properties for a guide and for a lens field. Neither is a setting of the chart. */
const blankSettingProperties = {
  path: [],
  editedPath: [],
  needsLicence: false,
  isDeprecated: false,
  onlyInOtherVersions: null,
}

export function buildGuideEntry(guide: Guide): SearchEntry {
  return {
    ...blankSettingProperties,
    pathText: guide.id,
    title: guide.title,
    help: guide.help,
    stepTitle: guide.locationTitle,
    guide,
  }
}

/** A lens field is left out if the chart lacks its setting, or if a guide has the same title. */
function buildLensFieldEntries(catalog: Catalog, guides: readonly Guide[]): readonly SearchEntry[] {
  const entries: SearchEntry[] = []
  for (const [fieldId, { fieldSetTitle, field }] of lensFieldsByElementId) {
    const setting = findChartSetting(catalog, field.path.split('.'))
    const fieldTitle = translate(field.title)
    if (!setting || guides.some(({ title }) => title === fieldTitle)) continue
    // The part that a lens field edits, such as one flag, has no path in the values. The form therefore finds
    // such a field under a path that consists only of its ID.
    const path = [fieldId]
    entries.push({
      ...blankSettingProperties,
      path,
      editedPath: path,
      pathText: fieldId,
      title: `${translate(fieldSetTitle)}: ${fieldTitle}`,
      help: translate(field.help),
      stepTitle: findStepTitle(path),
    })
  }
  return entries
}

/** Returns the title of the step that has a field for the whole path, or null if no step has one. */
function findStepTitle(path: Path): string | null {
  // This finds the field that edits the whole path. If there is none, it finds the first field for a setting
  // inside the path. For example, the section `controlPlane` has no field, but contains many.
  const location = findFirstFormLocation(path)
  if (!location) return null
  // A synced kind, such as `sync.toHost.pods`, is a section, but has a cell of its own in the form.
  const hasOwnField = Boolean(parseSyncedKind(path)) || location === findFieldForWholePath(path)
  if (!hasOwnField) return null
  const step = wizardStepOutlines.find(({ id }) => id === location.stepId)
  return translate(step?.title ?? '')
}

/**
 * Finds a field that edits everything at a path, such as the field for a whole map of labels. Never returns a
 * field for a single setting inside the path.
 *
 * We ask for a child that does not exist. That child has no field of its own, so only a field for the whole
 * parent can cover it.
 */
function findFieldForWholePath(path: Path): FormLocation | null {
  const nonExistentKey = ''
  return findFirstFormLocation([...path, nonExistentKey])
}

/**
 * Builds the entry of a setting or section. `onlyInOtherVersions` is null if the selected chart version has
 * the path.
 */
function buildSettingEntry(
  catalog: Catalog,
  path: Path,
  onlyInOtherVersions: Lifetime | null = null,
): SearchEntry {
  const isInSelectedVersion = !onlyInOtherVersions
  const setting = isInSelectedVersion ? findChartSetting(catalog, path) : null
  const pathText = formatFullPath(path)
  const isSection = setting?.hasFixedKeys === true
  const switchPath = [...path, 'enabled']
  const switchSetting = isSection ? findChartSetting(catalog, switchPath) : null
  const editedPath = switchSetting ? switchPath : path
  const question = findQuestionByPath(pathText)
  const title = question ? translate(question.title) : findTranslatedSettingTitle(path)
  return {
    path,
    editedPath,
    pathText,
    title: title ?? '',
    help: findHelpText(path) ?? setting?.description ?? '',
    stepTitle: isInSelectedVersion ? findStepTitle(editedPath) : null,
    needsLicence: (switchSetting ?? setting)?.needsLicence ?? false,
    isDeprecated: (setting?.isDeprecated ?? false) || (setting?.isRejectedByChart ?? false),
    onlyInOtherVersions,
  }
}

/** The paths of the settings of all chart versions, each with the versions that have it. */
export type LoadedLifetimes = Awaited<ReturnType<typeof loadSettingLifetimes>>

function* walkTreePaths(node: TreeNode): Generator<Path> {
  for (const child of node.children.values()) {
    yield child.path
    yield* walkTreePaths(child)
  }
}

function* walkValuePaths(value: Json, path: Path): Generator<Path> {
  if (path.length > 0) yield path
  if (typeof value !== 'object' || value === null) return
  for (const [key, child] of Object.entries(value)) {
    yield* walkValuePaths(child, [...path, key])
  }
}

/**
 * Builds the entries for all settings and sections of a chart version, for those that only other versions
 * have, and for the guides.
 */
export function buildCatalogSearchEntries(
  catalog: Catalog,
  lifetimes: LoadedLifetimes,
  guides: readonly Guide[],
): readonly SearchEntry[] {
  const schemaEntries = [...walkTreePaths(buildCatalogTree(catalog))].map((path) =>
    buildSettingEntry(catalog, path),
  )
  const indexedPaths = new Set(schemaEntries.map(({ pathText }) => pathText))
  // The chart defaults have keys that the schema does not list, such as `cpu` in a free-form map of limits.
  const freeFormEntries = [...walkValuePaths(catalog.defaults, [])]
    .filter((path) => !indexedPaths.has(formatFullPath(path)))
    .map((path) => buildSettingEntry(catalog, path))
  for (const { pathText } of freeFormEntries) indexedPaths.add(pathText)
  const otherVersionEntries: SearchEntry[] = []
  for (const [pathText, lifetime] of lifetimes) {
    if (indexedPaths.has(pathText)) continue
    const path = parseValuesPath(pathText)
    if (path) otherVersionEntries.push(buildSettingEntry(catalog, path, lifetime))
  }
  for (const { pathText } of otherVersionEntries) indexedPaths.add(pathText)
  const neededGuides = guides.filter(({ settingPath = '' }) => !indexedPaths.has(settingPath))
  return [
    ...schemaEntries,
    ...freeFormEntries,
    ...otherVersionEntries,
    ...buildLensFieldEntries(catalog, neededGuides),
    ...neededGuides.map(buildGuideEntry),
  ]
}

/**
 * Limits the entries for paths that only the user's values have. Further paths can be found in the values
 * file.
 */
const maxUserPathEntries = 500

/** Builds the entries for the paths that only the user's values have: custom keys and list items. */
export function buildUserPathSearchEntries(
  catalog: Catalog,
  values: JsonObject,
  indexedEntries: ReadonlyMap<string, SearchEntry>,
): readonly SearchEntry[] {
  const entriesByPath = new Map<string, SearchEntry>()
  for (const path of walkValuePaths(values, [])) {
    const pathText = formatFullPath(path)
    if (!indexedEntries.has(pathText)) entriesByPath.set(pathText, buildSettingEntry(catalog, path))
    if (entriesByPath.size === maxUserPathEntries) break
  }
  return [...entriesByPath.values()]
}
