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

/** A cell of a table. A missing condition is undefined. */
interface TableCell {
  /** `row/column`, which is unique only within the table. */
  readonly id: string
  readonly title: typeof tableCellTitle
  readonly entries: readonly StepEntry[]
  /** The cell is shown only if the `when` of its row and its own `when` hold. */
  readonly conditions: readonly (ConfigCondition | undefined)[]
}

export const listTableCells = (table: FormTable | undefined): readonly TableCell[] =>
  (table?.rows ?? []).flatMap((row) =>
    Object.entries(row.cells).map(([column, cell]) => ({
      id: `${row.id}/${column}`,
      title: tableCellTitle,
      entries: cell.entries,
      conditions: [row.when, cell.when],
    })),
  )

/** A field set with its ID and the conditions under which it is shown. */
interface PlacedFieldSet {
  /**
   * Names what a link must open to show the set, such as `Pods/Security context`. That is usually the set
   * itself. For a table cell inside a collapsible section, it is the section.
   */
  readonly id: string
  readonly title: string
  readonly entries: readonly StepEntry[]
  /**
   * The set is shown only if all of these hold. They are the `when` of the set itself and of everything that
   * contains the set, such as its group. A missing `when` is undefined.
   */
  readonly conditions: readonly (ConfigCondition | undefined)[]
}

/** Builds the ID of a field set: the title of the group, followed by the set's name within the group. */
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
  for (const { id: idInTable, title, entries, conditions } of listTableCells(group.table)) {
    yield { id: buildFieldSetId(group, idInTable), title, entries, conditions: [group.when, ...conditions] }
  }
  for (const { title, entries, when } of group.tabs ?? []) {
    yield { id: buildFieldSetId(group, title), title, entries, conditions: [group.when, when] }
  }
  for (const section of group.collapsibleSections ?? []) yield* listFieldSetsOfSection(group, section)
}

/**
 * Lists the cells of a collapsible section's table, and then the section itself. All get the section's ID.
 */
function* listFieldSetsOfSection(group: FieldGroup, section: CollapsibleSection): Generator<PlacedFieldSet> {
  const id = buildFieldSetId(group, section.title)
  const sectionConditions = [group.when, section.when]
  for (const { title, entries, conditions } of listTableCells(section.table)) {
    yield { id, title, entries, conditions: [...sectionConditions, ...conditions] }
  }
  yield { id, title: section.title, entries: section.entries, conditions: sectionConditions }
}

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

/**
 * Returns the unique ID of an entry's element in the page, which links scroll to. A field with a lens edits
 * only a part of a setting, so its ID also names the part: `….env/SCHEDULE`.
 */
export const getEntryElementId = (entry: StepEntry): string => {
  if ('questionId' in entry) return entry.questionId
  return entry.lens ? `${entry.path}/${entry.lens.partName}` : entry.path
}

/** The field sets of all steps in page order. `step` is the ID of the step that contains the set. */
export const allFieldSets = valueEditingSteps.flatMap((step) =>
  step.groups
    .flatMap((group) => [...listFieldSets(group)])
    .map((fieldSet) => ({ ...fieldSet, step: step.id })),
)

/** The fields that edit a whole setting rather than a part of it, in page order. */
export const fieldsWithoutLens = valueEditingSteps.flatMap(listStepFields).filter(({ lens }) => !lens)

/** A field that edits a part of a setting, such as one flag in a list of arguments. */
interface LensField {
  readonly rowTitle: string
  readonly field: FieldEntry
}

export const lensFieldsByElementId: ReadonlyMap<string, LensField> = indexLensFields()

function indexLensFields(): ReadonlyMap<string, LensField> {
  const fieldsById = new Map<string, LensField>()
  for (const { title, entries } of allFieldSets) {
    // A `LensField` needs the title of its row, which a table cell does not have.
    if (title === tableCellTitle) continue
    for (const entry of entries) {
      if ('path' in entry && entry.lens)
        fieldsById.set(getEntryElementId(entry), { rowTitle: title, field: entry })
    }
  }
  return fieldsById
}

/**
 * Checks whether a setting can hold content that no answer of a question describes. A link to such a setting
 * should lead to its field, because a question would not show that content. There are two cases:
 * - The question about alerts writes one manifest to `manifestsTemplate`, but the user can add other
 *   manifests.
 * - The question about FIPS writes one image `repository`, but the user can enter any other repository.
 */
const needsFieldInsteadOfQuestion = (path: string): boolean =>
  path.endsWith('.manifestsTemplate') || path.endsWith('.repository')

const questionEntries: readonly QuestionEntry[] = allFieldSets
  .flatMap(({ entries }) => entries)
  .filter((entry) => 'questionId' in entry)

/**
 * Finds the question to which a link to a dotted path should lead, if any. Only the main setting of a
 * question counts, which is the first of its `paths`.
 */
export const findQuestionByPath = (path: string): QuestionEntry | undefined =>
  needsFieldInsteadOfQuestion(path) ? undefined : questionEntries.find(({ paths }) => paths[0] === path)

/**
 * Matches the part name of a lens if it is a flag (`--v`), or is in capitals like a variable (`SCHEDULE`).
 */
const flagOrVariablePattern = /^--|^[A-Z]+$/

/**
 * Lists the keys by which an entry can be looked up. A key is a dotted path, or the ID of a field with a
 * lens.
 */
function listLookupKeys(entry: StepEntry): readonly string[] {
  if ('questionId' in entry) return entry.paths
  if (!entry.lens) return [entry.path]
  const elementId = getEntryElementId(entry)
  // Callers also refer to a flag or an environment variable by a dotted path, such as `….extraArgs.--v` or
  // `….env.SCHEDULE`.
  const { partName } = entry.lens
  return flagOrVariablePattern.test(partName) ? [elementId, `${entry.path}.${partName}`] : [elementId]
}

/** The locations of each lookup key, with the best target for a link first. */
const locationsByKey = indexLocations()

function indexLocations(): ReadonlyMap<string, readonly FormLocation[]> {
  const index = new Map<string, readonly FormLocation[]>()
  const addLocation = (key: string, location: FormLocation): void => {
    const knownLocations = index.get(key) ?? []
    const { entry } = location
    const isFieldForWholeSetting = entry !== undefined && 'path' in entry && !entry.lens
    const isBestTarget = isFieldForWholeSetting && needsFieldInsteadOfQuestion(key)
    index.set(key, isBestTarget ? [location, ...knownLocations] : [...knownLocations, location])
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
  for (const fieldSet of allFieldSets) {
    for (const entry of putAlwaysVisibleFieldsFirst(fieldSet.entries)) {
      const anchor = getEntryElementId(entry)
      for (const key of listLookupKeys(entry)) {
        addLocation(key, {
          stepId: fieldSet.step,
          fieldSetId: fieldSet.id,
          anchor,
          entry,
          conditions: fieldSet.conditions,
        })
      }
    }
  }
  return index
}

/** If several entries of a set edit the same path, links prefer a field that is always visible. */
function putAlwaysVisibleFieldsFirst(entries: readonly StepEntry[]): readonly StepEntry[] {
  return [...entries.filter(isAlwaysVisibleField), ...entries.filter((entry) => !isAlwaysVisibleField(entry))]
}

function isAlwaysVisibleField(entry: StepEntry): boolean {
  return 'path' in entry && !entry.when && !entry.isHiddenUnlessSet
}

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
  const locationsInSameSet = [...locationsByKey.values()]
    .flat()
    .filter((location) => location.fieldSetId === fieldSetId)
  const locationsOfSameSetting = entry && 'path' in entry ? (locationsByKey.get(entry.path) ?? []) : []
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
    return [...(locationsByKey.get(path.join('.')) ?? []), ...syncedKindLocations]

  // The path itself is tried first, and then its ancestors.
  for (let length = path.length; length > 0; length--) {
    const ancestorLocations = locationsByKey.get(path.slice(0, length).join('.'))
    if (ancestorLocations) return ancestorLocations
  }
  // Neither the path nor an ancestor is in the index, so the first descendant is used.
  const prefix = `${path.join('.')}.`
  for (const [key, descendantLocations] of locationsByKey)
    if (key.startsWith(prefix)) return descendantLocations
  return []
}

/** Finds the first field for a path. Returns null if the value can only be set in the values file. */
export const findFirstFormLocation = (path: Path): FormLocation | null => findFormLocations(path)[0] ?? null
