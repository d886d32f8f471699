import type { Path } from '../../core/index.ts'
import type {
  QuestionEntry,
  FormTable,
  ConfigCondition,
  StepEntry,
  FieldEntry,
  FieldGroup,
  CollapsibleSection,
  Step,
} from '../form/step.ts'
import { accessStep } from './access/step.ts'
import { backingStoreStep } from './backing-store/step.ts'
import { highAvailabilityStep } from './high-availability/step.ts'
import { isolationStep } from './isolation/step.ts'
import { distroStep } from './distro/step.ts'
import { persistenceStep } from './persistence/step.ts'
import { podsAndImageStep } from './pods/step.ts'
import { schedulingStep } from './scheduling/step.ts'
import { workloadsStep } from './workloads/step.ts'
import { backingStores } from './backing-store/stores.ts'
import { parseSyncedKind, buildSyncedKindQuestion, syncedKindsTableTitles } from './workloads/synced-kinds.ts'

// Collects the forms of all wizard steps, and indexes them so that a link can lead from a setting to the
// field that edits it.
//
// A step has groups, and a group has field sets: rows, table cells, tabs and collapsible sections. A field
// set has entries, each of which is a field (it has a `path`) or a question (it has a `questionId`).

/** The steps that edit values. */
export const valueEditingSteps: readonly Step[] = [
  distroStep,
  backingStoreStep,
  highAvailabilityStep,
  schedulingStep,
  persistenceStep,
  podsAndImageStep,
  accessStep,
  workloadsStep,
  isolationStep,
]

/** A cell of a table has no title of its own. */
const tableCellTitle = ''

/** A field set with its ID and the conditions under which it is shown. */
interface PlacedFieldSet {
  /** The group's title, followed by the set's title or by row and column: `Pods/Security context`. */
  readonly id: string
  /** For a cell of a table, this is `tableCellTitle`. */
  readonly title: string
  readonly entries: readonly StepEntry[]
  /**
   * The `when` of the set and of each part around it, such as its group; undefined for a part that has none.
   * The set is shown only if all of them hold.
   */
  readonly conditions: readonly (ConfigCondition | undefined)[]
}

/** Builds the ID of a field set from its group and its title, or its row and column. */
export const buildFieldSetId = (group: FieldGroup, ...idParts: readonly string[]): string =>
  [group.title, ...idParts].join('/')

/** Lists the field sets of a group in page order, including hidden ones. */
export function* listFieldSets(group: FieldGroup): Generator<PlacedFieldSet> {
  for (const { title, entries, followUpEntries = [], when } of group.rows ?? []) {
    yield {
      id: buildFieldSetId(group, title),
      title,
      entries: [...entries, ...followUpEntries],
      conditions: [group.when, when],
    }
  }
  for (const { id: cellId, ...cell } of listTableCells(group.table)) {
    yield { ...cell, id: buildFieldSetId(group, cellId), conditions: [group.when, ...cell.conditions] }
  }
  const tabsAndSections: readonly CollapsibleSection[] = [
    ...(group.tabs ?? []),
    ...(group.collapsibleSections ?? []),
  ]
  for (const { title, entries, when, table } of tabsAndSections) {
    const sectionId = buildFieldSetId(group, title)
    // These cells get the ID of their tab or section, because a link must open that to show them.
    for (const cell of listTableCells(table)) {
      yield { ...cell, id: sectionId, conditions: [group.when, when, ...cell.conditions] }
    }
    yield { id: sectionId, title, entries, conditions: [group.when, when] }
  }
}

export const listTableCells = (table: FormTable | undefined): readonly PlacedFieldSet[] =>
  (table?.rows ?? []).flatMap((row) =>
    Object.entries(row.cells).map(([column, cell]) => ({
      id: `${row.id}/${column}`,
      title: tableCellTitle,
      entries: cell.entries,
      conditions: [row.when, cell.when],
    })),
  )

/** Lists all fields of a step in page order, including hidden ones. */
export const listStepFields = ({ groups }: Step): readonly FieldEntry[] =>
  groups
    .flatMap((group) => [...listFieldSets(group)])
    .flatMap(({ entries }) => entries)
    .filter((entry) => 'path' in entry)

/** Where in the wizard a setting is edited. */
export interface FormLocation {
  readonly stepId: string
  /** The ID of the field set that contains the field; null for a custom component, which is always open. */
  readonly fieldSetId: string | null
  /** The ID of the element to scroll to: that of the entry, or the name of the custom component. */
  readonly anchor: string
  /** Unset for a custom component. */
  readonly entry?: StepEntry
  /** The conditions of the group and field set that contain the entry. */
  readonly conditions: PlacedFieldSet['conditions']
}

/** Returns the unique ID of an entry's element in the page, which links scroll to. */
export const getEntryElementId = (entry: StepEntry): string => {
  if ('questionId' in entry) return entry.questionId
  return entry.lens ? `${entry.path}/${entry.lens.partName}` : entry.path
}

/** The field sets of all steps in page order, each with the ID of its step. */
export const allFieldSets = valueEditingSteps.flatMap(({ id: stepId, groups }) =>
  groups.flatMap((group) => [...listFieldSets(group)]).map((fieldSet) => ({ ...fieldSet, step: stepId })),
)

/** The fields that edit a whole setting rather than a part of it, in page order. */
export const fieldsWithoutLens = valueEditingSteps.flatMap(listStepFields).filter(({ lens }) => !lens)

/** A field that edits a part of a setting, such as one flag in a list of arguments. */
interface LensField {
  readonly rowTitle: string
  readonly entry: FieldEntry
}

export const lensFieldsByElementId: ReadonlyMap<string, LensField> = indexLensFields()

function indexLensFields(): ReadonlyMap<string, LensField> {
  const fieldsById = new Map<string, LensField>()
  for (const { title, entries } of allFieldSets) {
    const isTableCell = title === tableCellTitle
    if (isTableCell) continue
    for (const entry of entries) {
      if ('path' in entry && entry.lens) fieldsById.set(getEntryElementId(entry), { rowTitle: title, entry })
    }
  }
  return fieldsById
}

/**
 * Checks whether questions cover only some of the possible content of a setting. For example, the question
 * about alerts writes one manifest to `manifestsTemplate`, and the one about FIPS writes one particular image
 * `repository`.
 */
const isPartlyCoveredByQuestions = (path: string): boolean => /\.(?:manifestsTemplate|repository)$/.test(path)

/** Matches the slash before the name of a flag or variable, as in `extraArgs/--v` and `env/SCHEDULE`. */
const slashBeforePartPattern = /\/(?=--|[A-Z]+$)/

/** The locations at which each dotted path is edited, with the best target for a link first. */
const locationsByPath = indexLocations()

function indexLocations(): ReadonlyMap<string, readonly FormLocation[]> {
  const index = new Map<string, readonly FormLocation[]>()
  const addLocation = (path: string, location: FormLocation): void => {
    const knownLocations = index.get(path) ?? []
    // If questions cover only some values of a setting, a link prefers the field that can edit any value. The
    // anchor of such a field is its path.
    const isFieldForWholeSetting = location.anchor === path
    const comesFirst = isFieldForWholeSetting && isPartlyCoveredByQuestions(path)
    index.set(path, comesFirst ? [location, ...knownLocations] : [...knownLocations, location])
  }
  for (const store of backingStores) {
    addLocation(store.enabledPath, {
      stepId: 'backing-store',
      fieldSetId: null,
      anchor: 'stores',
      conditions: [],
    })
  }
  for (const { step: stepId, id: fieldSetId, entries, conditions } of allFieldSets) {
    for (const entry of putAlwaysVisibleFieldsFirst(entries)) {
      const anchor = getEntryElementId(entry)
      for (const path of listLookupPaths(entry))
        addLocation(path, { stepId, fieldSetId, anchor, entry, conditions })
    }
  }
  return index
}

function isAlwaysVisibleField(entry: StepEntry): boolean {
  return 'path' in entry && !entry.when && !entry.isHiddenUnlessSet
}

/** If several entries of a set edit the same path, links prefer a field that is always visible. */
function putAlwaysVisibleFieldsFirst(entries: readonly StepEntry[]): readonly StepEntry[] {
  return [...entries.filter(isAlwaysVisibleField), ...entries.filter((entry) => !isAlwaysVisibleField(entry))]
}

/**
 * Lists the dotted paths that lead to an entry. A field for one flag or variable is not found by the path of
 * the whole setting. It is found by its element ID, such as `extraArgs/--v` or `env/SCHEDULE`, and as if its
 * part were a key: `extraArgs.--v` or `env.SCHEDULE`.
 */
function listLookupPaths(entry: StepEntry): Iterable<string> {
  if ('questionId' in entry) return entry.paths
  const elementId = getEntryElementId(entry)
  const pathWithPartAsKey = elementId.replace(slashBeforePartPattern, '.')
  return new Set([elementId, pathWithPartAsKey])
}

const questionEntries: readonly QuestionEntry[] = allFieldSets
  .flatMap(({ entries }) => entries)
  .filter((entry) => 'questionId' in entry)

/**
 * Finds the question whose answers describe the value at a dotted path. Only the first of a question's paths
 * counts, which is its main setting.
 */
export const findQuestionByPath = (path: string): QuestionEntry | undefined =>
  isPartlyCoveredByQuestions(path) ? undefined : questionEntries.find(({ paths }) => paths[0] === path)

/**
 * Lists the questions whose answers may hide a field: those in its field set, then those on its step that
 * write the same setting.
 */
export function listRelatedQuestionLocations({
  stepId,
  fieldSetId,
  entry,
}: FormLocation): readonly FormLocation[] {
  const locationsInSameSet = [...locationsByPath.values()]
    .flat()
    .filter((location) => location.fieldSetId === fieldSetId)
  const locationsOfSameSetting = entry && 'path' in entry ? (locationsByPath.get(entry.path) ?? []) : []
  return [...locationsInSameSet, ...locationsOfSameSetting].filter(
    (location) => location.stepId === stepId && location.entry && 'questionId' in location.entry,
  )
}

/**
 * Finds the cell for `path` in the table of synced kinds. The rows depend on the chart, so only the shape of
 * the path is checked.
 */
function findSyncedKindLocations(path: Path): readonly FormLocation[] {
  const kind = parseSyncedKind(path)
  const group = workloadsStep.groups.find(({ customComponent }) => customComponent === 'synced')
  if (!kind || !group) return []
  const entry = buildSyncedKindQuestion(kind)
  const fieldSetId = buildFieldSetId(group, syncedKindsTableTitles.title)
  return [
    {
      stepId: workloadsStep.id,
      fieldSetId,
      anchor: getEntryElementId(entry),
      entry,
      conditions: [group.when],
    },
  ]
}

/**
 * Finds where a path is edited. If nothing edits the path itself, this falls back to its nearest ancestor,
 * and then to its first descendant.
 */
export function findFormLocations(path: Path): readonly FormLocation[] {
  const syncedKindLocations = findSyncedKindLocations(path)
  if (syncedKindLocations.length > 0)
    return [...(locationsByPath.get(path.join('.')) ?? []), ...syncedKindLocations]
  for (let length = path.length; length > 0; length--) {
    const ancestorLocations = locationsByPath.get(path.slice(0, length).join('.'))
    if (ancestorLocations) return ancestorLocations
  }
  // For a section, use its first field.
  const prefix = `${path.join('.')}.`
  for (const [fieldPath, descendantLocations] of locationsByPath)
    if (fieldPath.startsWith(prefix)) return descendantLocations
  return []
}

/** Finds the first field for a path. Returns null if the value can only be set in the values file. */
export const findFirstFormLocation = (path: Path): FormLocation | null => findFormLocations(path)[0] ?? null
