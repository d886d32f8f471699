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
//
// A group can also have a custom component, which is written by hand and has no field sets. An example is the
// choice of the backing store.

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
  /**
   * Identifies the row, cell, tab or section, such as `Pods/Security context`.
   */
  readonly id: string
  /** For a cell of a table, this is `tableCellTitle`. */
  readonly title: string
  readonly entries: readonly StepEntry[]
  /**
   * The set is shown only if all of these hold. They are the `when` of the set itself and of everything that
   * contains the set, such as its group. A missing `when` is undefined.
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
  for (const tab of group.tabs ?? []) yield* listFieldSetsOfSection(group, tab)
  for (const section of group.collapsibleSections ?? []) yield* listFieldSetsOfSection(group, section)
}

/** Lists the field sets of a collapsible section. A tab is treated as a section without a table. */
function* listFieldSetsOfSection(
  group: FieldGroup,
  { title, entries, when, table }: CollapsibleSection,
): Generator<PlacedFieldSet> {
  const sectionId = buildFieldSetId(group, title)
  // A link to a cell must open the section around it, so each cell gets the ID of the section.
  for (const cell of listTableCells(table)) {
    yield { ...cell, id: sectionId, conditions: [group.when, when, ...cell.conditions] }
  }
  yield { id: sectionId, title, entries, conditions: [group.when, when] }
}

/** Lists the cells of a table as field sets. Their IDs are only `row/column`, without the group. */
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
    // A `LensField` needs the title of its row, which a table cell does not have.
    if (title === tableCellTitle) continue
    for (const entry of entries) {
      if ('path' in entry && entry.lens) fieldsById.set(getEntryElementId(entry), { rowTitle: title, entry })
    }
  }
  return fieldsById
}

/**
 * Checks whether a setting is free-form: a question writes it, but the user can also enter content that no
 * answer describes. For example, the question about alerts writes one manifest to `manifestsTemplate`, and
 * the user can add others. The question about FIPS writes one image `repository`, and the user can enter
 * another.
 */
const isFreeFormSetting = (path: string): boolean => /\.(?:manifestsTemplate|repository)$/.test(path)

/** The locations at which each dotted path is edited, with the best target for a link first. */
const locationsByPath = indexLocations()

function indexLocations(): ReadonlyMap<string, readonly FormLocation[]> {
  const index = new Map<string, readonly FormLocation[]>()
  const addLocation = (path: string, location: FormLocation): void => {
    const knownLocations = index.get(path) ?? []
    const { entry } = location
    const isFieldForWholeSetting = entry !== undefined && 'path' in entry && !entry.lens
    // Only the field can edit everything in a free-form setting, so links prefer the field to the questions.
    const isBestTarget = isFieldForWholeSetting && isFreeFormSetting(path)
    index.set(path, isBestTarget ? [location, ...knownLocations] : [...knownLocations, location])
  }
  // The settings that enable a backing store are edited in the custom component `stores`.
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

/** Lists the keys under which an entry is stored in `locationsByPath`. */
function listLookupPaths(entry: StepEntry): Iterable<string> {
  if ('questionId' in entry) return entry.paths
  // The element ID of a field is the path of its setting. A lens adds a slash and its part: `env/SCHEDULE`.
  const elementId = getEntryElementId(entry)
  // A flag or an environment variable can also be looked up by a dotted path: `extraArgs.--v`,
  // `env.SCHEDULE`.
  const slashBeforeFlagOrVariablePattern = /\/(?=--|[A-Z]+$)/
  const dottedPath = elementId.replace(slashBeforeFlagOrVariablePattern, '.')
  return new Set([elementId, dottedPath])
}

const questionEntries: readonly QuestionEntry[] = allFieldSets
  .flatMap(({ entries }) => entries)
  .filter((entry) => 'questionId' in entry)

/**
 * Finds the question whose answers fully describe the value at a dotted path. Only the main setting of a
 * question counts, which is the first of its `paths`.
 */
export const findQuestionByPath = (path: string): QuestionEntry | undefined =>
  isFreeFormSetting(path) ? undefined : questionEntries.find(({ paths }) => paths[0] === path)

/**
 * Lists the questions that are related to a field: first the questions in the same field set, then the
 * questions on the same step that write the same setting. If the field is hidden, an answer to one of these
 * questions may reveal it.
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
 * Finds the cell for `path` in the table "All synced resources", which has a row for each kind of object that
 * vCluster can sync. The rows depend on the chart, so they are not in the index, and only the shape of the
 * path is checked.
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
  // The switch for a synced kind has a cell in the table of all kinds, and may also have a field of its own.
  const syncedKindLocations = findSyncedKindLocations(path)
  if (syncedKindLocations.length > 0)
    return [...(locationsByPath.get(path.join('.')) ?? []), ...syncedKindLocations]

  // The path itself is tried first, and then its ancestors.
  for (let length = path.length; length > 0; length--) {
    const ancestorLocations = locationsByPath.get(path.slice(0, length).join('.'))
    if (ancestorLocations) return ancestorLocations
  }
  // Neither the path nor an ancestor is in the index, so the first descendant is used.
  const prefix = `${path.join('.')}.`
  for (const [fieldPath, descendantLocations] of locationsByPath)
    if (fieldPath.startsWith(prefix)) return descendantLocations
  return []
}

/** Finds the first field for a path. Returns null if the value can only be set in the values file. */
export const findFirstFormLocation = (path: Path): FormLocation | null => findFormLocations(path)[0] ?? null
