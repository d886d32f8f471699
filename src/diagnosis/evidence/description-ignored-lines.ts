import {
  type DescribedField,
  type DescribedFields,
  type LineBlock,
  listNestedBlocks,
  parseNestedFields,
} from './description-fields.ts'
import { parseEventLine, recoverySeconds } from './events.ts'
import { isGoodCondition, type PastedObject } from './seen-object.ts'

// Finds the lines in the output of `kubectl describe` that cannot report a current fault, such as specs,
// healthy conditions and old crashes. The search for known error messages ignores them.

/** What the events say about restarts. It is `unknown` if the events were not pasted. */
type RestartEvidence = 'recent-restart' | 'no-recent-restart' | 'unknown'

/** If there are no events to tell, this many restarts suggest that the container is still restarting. */
const minRestartsOfCrashLoop = 3

/** Matches a row of the Conditions table, such as `  Ready  True`. */
const conditionRowPattern = /^\s+(?<type>[A-Za-z][\w./-]*)\s+(?<status>True|False|Unknown)\b/

/** Returns the blocks of lines to ignore in the description of one object. They may overlap. */
export function findIgnoredBlocks(
  description: LineBlock,
  fields: DescribedFields,
  object: PastedObject,
): readonly LineBlock[] {
  const restartEvidence = readRestartEvidence(fields.get('Events'))
  const ignoredBlocks = [...fields].flatMap(([name, field]) => {
    if (name.endsWith('Containers')) return findIgnoredContainerBlocks(field, restartEvidence)
    if (name === 'Conditions') return findHealthyConditions(field)
    return canReportFault(name, field, object) ? [] : [field]
  })
  // The data of a ConfigMap or Secret may contain any text.
  const hasFreeData = object.kind === 'configmap' || object.kind === 'secret'
  const dataBlock = hasFreeData ? findDataBlock(description) : null
  return dataBlock ? [...ignoredBlocks, dataBlock] : ignoredBlocks
}

function readRestartEvidence(events: DescribedField | undefined): RestartEvidence {
  if (!events) return 'unknown'
  return events.lines.some(isRecentRestartEvent) ? 'recent-restart' : 'no-recent-restart'
}

function isRecentRestartEvent(line: string): boolean {
  const event = parseEventLine(line)
  if (!event) return false
  return (event.reason === 'Started' || event.reason === 'BackOff') && event.ageSeconds < recoverySeconds
}

/** The fields of a container that say what is happening to it now. */
const containerStateFieldNames = new Set(['State', 'Reason', 'Message', 'Exit Code'])

/**
 * Returns the title of a Containers field, and the fields of each container that do not show its state. Lines
 * that are not fields are never ignored, as they may be messages.
 */
function findIgnoredContainerBlocks(
  containers: DescribedField,
  restartEvidence: RestartEvidence,
): readonly LineBlock[] {
  const title = { start: containers.start, lines: containers.lines.slice(0, 1) }
  const ignoredBlocks: LineBlock[] = [title]
  for (const container of listNestedBlocks(containers)) {
    const fields = parseNestedFields(container)
    const hasRecovered = hasContainerRecovered(fields, restartEvidence)
    for (const [name, field] of fields) {
      const isCurrentCrash = name === 'Last State' && !hasRecovered
      if (!isCurrentCrash && !containerStateFieldNames.has(name)) ignoredBlocks.push(field)
    }
  }
  return ignoredBlocks
}

function hasContainerRecovered(fields: DescribedFields, restartEvidence: RestartEvidence): boolean {
  const restartCount = Number(fields.get('Restart Count')?.value)
  const isRestarting =
    restartEvidence === 'unknown'
      ? restartCount >= minRestartsOfCrashLoop
      : restartEvidence === 'recent-restart'
  return fields.get('Ready')?.value === 'True' && !isRestarting
}

function findHealthyConditions({ start, lines }: DescribedField): readonly LineBlock[] {
  const healthyRows: LineBlock[] = []
  for (const [offset, line] of lines.entries()) {
    const { type, status = '' } = conditionRowPattern.exec(line)?.groups ?? {}
    const isHealthy = type !== undefined && isGoodCondition(type, status)
    if (isHealthy) healthyRows.push({ start: start + offset, lines: [line] })
  }
  return healthyRows
}

/** These fields can show a fault. So can those whose name matches `stateWordPattern`. */
const reportingFieldNames = new Set(['Name', 'Events', 'Taints', 'Unschedulable', 'Warning'])
const stateWordPattern = /Status|State|Phase|Reason|Message|Error/

function canReportFault(name: string, field: DescribedField, object: PastedObject): boolean {
  // A custom resource nests its whole status below this field. If it is ready, nothing there is a fault.
  const isNestedStatus = name === 'Status' && field.value === ''
  if (isNestedStatus) return object.isReady !== true

  // `Pods Status` only counts pods, as in "1 Running / 0 Failed".
  const isStateField = stateWordPattern.test(name) && !name.startsWith('Pods ')
  return isStateField || reportingFieldNames.has(name) || isMessageOfOtherProgram(name, field)
}

/** These names are typical of `kubectl describe`. A line that starts with one is no error message. */
const wellKnownFieldNames = new Set(['Namespace', 'Kind', 'Labels', 'Image', 'Node', 'Replicas'])

/** Matches a field with at least two spaces after its colon, such as `Priority:  0`. */
const paddedFieldPattern = /^[^:]*:\s\s/

/**
 * Checks whether a field is really a message that was pasted after the description, such as
 * `Failed: no space`. Such a message lacks the padding that kubectl adds.
 */
function isMessageOfOtherProgram(name: string, field: DescribedField): boolean {
  const isPadded = paddedFieldPattern.test(field.lines[0] ?? '')
  const isHeading = field.value === ''
  return !isPadded && !isHeading && !wellKnownFieldNames.has(name)
}

/** Returns the lines from the heading `Data` up to the events, or null if either is missing. */
function findDataBlock({ start, lines }: LineBlock): LineBlock | null {
  const dataOffset = lines.indexOf('Data')
  const eventsOffset = lines.findLastIndex((line) => line.startsWith('Events:'))
  if (dataOffset < 0 || eventsOffset < dataOffset) return null
  return { start: start + dataOffset, lines: lines.slice(dataOffset, eventsOffset) }
}
