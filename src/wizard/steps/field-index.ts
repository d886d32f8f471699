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

// Collects the forms of all wizard steps. The first half of this file lists the entries of those forms. The
// second half finds the entry to which a link to a setting should lead.
//
// A form is nested like this:
// - A step has groups.
// - A group has "field sets". That is our common word for rows, table cells, tabs and collapsible sections.
// - A field set has entries. An entry is a field (it has a `path`) or a question (it has a `questionId`).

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

interface TableCell {
  /** `row/column`, which is unique only within the table. */
  readonly idInTable: string
  readonly entries: readonly StepEntry[]
  /** The `when` of the cell's row, and the `when` of the cell itself. A missing `when` is undefined. */
  readonly conditions: readonly (ConfigCondition | undefined)[]
}

export const listTableCells = (table: FormTable | undefined): readonly TableCell[] =>
  (table?.rows ?? []).flatMap((row) =>
    Object.entries(row.cells).map(([column, cell]) => ({
      idInTable: `${row.id}/${column}`,
      entries: cell.entries,
      conditions: [row.when, cell.when],
    })),
  )

interface FieldSet {
  /**
   * Built by `buildFieldSetId`, such as `Pods/Security context`. A link opens the field sets with this ID.
   */
  readonly id: string
  /** Empty for a table cell, which has no title. */
  readonly title: string
  readonly entries: readonly StepEntry[]
  /**
   * The `when` of the set and of everything around it, such as its group. The set is shown only if all of
   * these conditions hold. A missing `when` is undefined.
   */
  readonly conditions: readonly (ConfigCondition | undefined)[]
}

/** Builds the ID of a field set: the title of the group, followed by the set's name within the group. */
export const buildFieldSetId = (group: FieldGroup, ...idParts: readonly string[]): string =>
  [group.title, ...idParts].join('/')

/** Lists the field sets of a group in page order, including hidden ones. */
export function* listFieldSets(group: FieldGroup): Generator<FieldSet> {
  for (const { title, entries, followUpEntries = [], when } of group.rows ?? []) {
    yield {
      // A link shows a row by opening the fold around it.
      id: buildFieldSetId(group, group.fold?.title ?? title),
      title,
      entries: [...entries, ...followUpEntries],
      conditions: [group.when, when],
    }
  }
  for (const { idInTable, entries, conditions } of listTableCells(group.table)) {
    const id = buildFieldSetId(group, idInTable)
    yield { id, title: '', entries, conditions: [group.when, ...conditions] }
  }
  for (const { title, entries, when } of group.tabs ?? []) {
    yield { id: buildFieldSetId(group, title), title, entries, conditions: [group.when, when] }
  }
  for (const section of group.collapsibleSections ?? []) yield* listFieldSetsOfSection(group, section)
}

/**
 * Lists the cells of a collapsible section's table, and then the section itself. The cells share the ID of
 * the section, because a link shows a cell by opening the section.
 */
function* listFieldSetsOfSection(group: FieldGroup, section: CollapsibleSection): Generator<FieldSet> {
  const id = buildFieldSetId(group, section.title)
  const sectionConditions = [group.when, section.when]
  for (const { entries, conditions } of listTableCells(section.table)) {
    yield { id, title: '', entries, conditions: [...sectionConditions, ...conditions] }
  }
  yield { id, title: section.title, entries: section.entries, conditions: sectionConditions }
}

/** Lists all fields of a step in page order, including hidden ones. */
export const listStepFields = ({ groups }: Step): readonly FieldEntry[] =>
  groups
    .flatMap((group) => [...listFieldSets(group)])
    .flatMap(({ entries }) => entries)
    .filter((entry) => 'path' in entry)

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
  /** The title of the field set that contains the field. */
  readonly fieldSetTitle: string
  readonly field: FieldEntry
}

/**
 * The fields with a lens, except those in table cells. The search shows the title of the field set in front
 * of such a field, and a table cell has no title.
 */
export const lensFieldsByElementId: ReadonlyMap<string, LensField> = indexLensFields()

function indexLensFields(): ReadonlyMap<string, LensField> {
  const fieldsByElementId = new Map<string, LensField>()
  const fieldSetsWithTitle = allFieldSets.filter(({ title }) => title !== '')
  for (const { title, entries } of fieldSetsWithTitle) {
    for (const entry of entries) {
      if ('path' in entry && entry.lens)
        fieldsByElementId.set(getEntryElementId(entry), { fieldSetTitle: title, field: entry })
    }
  }
  return fieldsByElementId
}

// Links to settings

/**
 * Checks whether links should prefer the field of a setting to a question that also edits the setting. That
 * is so for two kinds of setting, of which only the field shows the whole value:
 * - `manifestsTemplate`: the question about alerts shows its own manifest, but not the user's other
 *   manifests.
 * - `repository`: the question about FIPS shows whether the FIPS image is used, but not which other image is.
 */
const shouldLinksPreferField = (path: string): boolean =>
  path.endsWith('.manifestsTemplate') || path.endsWith('.repository')

const allQuestions: readonly QuestionEntry[] = allFieldSets
  .flatMap(({ entries }) => entries)
  .filter((entry) => 'questionId' in entry)

/**
 * Finds the question to which a link to a dotted path should lead, if any. Only the main setting of a
 * question counts, which is the first of its `paths`.
 */
export const findQuestionByPath = (path: string): QuestionEntry | undefined =>
  shouldLinksPreferField(path) ? undefined : allQuestions.find(({ paths }) => paths[0] === path)

/**
 * Where in the wizard a setting is edited. That is usually an entry. It can also be a "custom component": a
 * part of a group that is written by hand, such as the choice of the backing store.
 */
export interface FormLocation {
  readonly stepId: string
  /** The ID of the field set that contains the entry; null for a custom component, which is always open. */
  readonly fieldSetId: string | null
  /** What a link scrolls to: the element ID of the entry, or the name of the custom component. */
  readonly anchor: string
  /** Unset for a custom component. */
  readonly entry?: StepEntry
  /** The conditions of the field set that contains the entry. */
  readonly conditions: FieldSet['conditions']
}

/**
 * The locations that edit each setting. A link leads to the first location. The key is the dotted path of the
 * setting. A part of a setting has a key too, such as `….env/SCHEDULE`.
 */
const locationsByKey = indexLocations()

function indexLocations(): ReadonlyMap<string, readonly FormLocation[]> {
  const index = new Map<string, readonly FormLocation[]>()
  // The settings that enable a backing store are edited in the custom component `stores`.
  for (const { enabledPath } of backingStores) {
    const location = { stepId: 'backing-store', fieldSetId: null, anchor: 'stores', conditions: [] }
    index.set(enabledPath, [...(index.get(enabledPath) ?? []), location])
  }
  for (const { step: stepId, id: fieldSetId, entries, conditions } of allFieldSets) {
    for (const entry of putAlwaysVisibleFieldsFirst(entries)) {
      const anchor = getEntryElementId(entry)
      const isFieldWithoutLens = 'path' in entry && !entry.lens
      const isPreferredField = isFieldWithoutLens && shouldLinksPreferField(entry.path)
      for (const key of listKeysOfEntry(entry)) {
        const location = { stepId, fieldSetId, anchor, entry, conditions }
        const otherLocations = index.get(key) ?? []
        index.set(key, isPreferredField ? [location, ...otherLocations] : [...otherLocations, location])
      }
    }
  }
  return index
}

/** Lists the keys of the settings that an entry edits. */
function listKeysOfEntry(entry: StepEntry): readonly string[] {
  if ('questionId' in entry) {
    // Several questions each write one of the manifests, so a link can also name the question.
    const sharedPaths = entry.paths.filter((path) => path.endsWith('.manifestsTemplate'))
    return [...entry.paths, ...sharedPaths.map((path) => `${path}.${entry.questionId}`)]
  }
  if (!entry.lens) return [entry.path]
  const elementId = getEntryElementId(entry)
  // Links also name a flag or an environment variable by a dotted path, such as `….extraArgs.--v` or
  // `….env.SCHEDULE`.
  const { partName } = entry.lens
  const isFlagOrVariable = partName.startsWith('--') || /^[A-Z]+$/.test(partName)
  return isFlagOrVariable ? [elementId, `${entry.path}.${partName}`] : [elementId]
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
