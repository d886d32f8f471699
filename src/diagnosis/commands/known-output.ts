import { normalizeObjectKind } from '../../core/text/tables/kinds.ts'
import type { ParsedOutput, OutputSection } from '../evidence/evidence.ts'
import { parsePastedCommand, type PastedCommand } from '../evidence/pasted-command.ts'
import { unknownNameWords } from './template-words.ts'

// A diagnosis must not ask for output that the user has already pasted. This file checks whether a command
// that we would suggest is answered already. That is so in three cases:
// 1. The pasted text has a command that "covers" the suggested one: it prints at least as much.
// 2. The pasted text says that the object of the suggested command does not exist.
// 3. The pasted text has "bare output", which is output without its command, and it has the right shape.
//
// The suggested command is parsed like a pasted one, so both have the type `PastedCommand`.

// These patterns match an option in the text of a command, in its long or short form.
const selectorOptionPattern = / (?:--selector|-l)[= ]['"]?(?<value>[^\s'"]+)/
const outputOptionPattern = / (?:--output[= ]|-o[= ]?)['"]?(?<value>[^\s'"]+)/
const fieldSelectorOptionPattern = / --field-selector[= ](?<value>\S+)/
const allNamespacesOptionPattern = / (?:-A|--all-namespaces)\b/
const previousOptionPattern = / (?:-p|--previous)\b/

/** Matches the backslash and line break that continue a long command. */
const lineContinuationPattern = / \\\n +/g

/** Checks whether the pasted text already shows what the suggested command would print. */
export function containsCommandOutput(commandText: string, pastedOutput: ParsedOutput): boolean {
  const suggested = parseSuggestedCommand(commandText.replaceAll(lineContinuationPattern, ' '))
  if (!suggested) return false
  const pastedCommands = new Set(pastedOutput.sections.map((section) => section.command))
  for (const pasted of pastedCommands) {
    if (pasted && coversCommand(pasted, suggested)) return true
  }
  const unwrappedCommand = unwrapInnerCommand(suggested)
  return (
    isObjectReportedMissing(unwrappedCommand, pastedOutput) ||
    hasMatchingBareOutput(unwrappedCommand, pastedOutput)
  )
}

/** Parses a command. The parser only accepts it as typed by the user if it follows a prompt. */
function parseSuggestedCommand(commandText: string): PastedCommand | null {
  return parsePastedCommand(`$ ${commandText}`)
}

/**
 * Returns the inner command `kubectl get pod/a` of `vcluster connect dev -- kubectl get pod/a`, if it names
 * an object. Otherwise returns the command unchanged: a table from `kubectl get pods` does not reveal whether
 * it is from the virtual cluster or the host cluster.
 */
function unwrapInnerCommand(command: PastedCommand): PastedCommand {
  const innerCommand = parseSuggestedCommand(command.commandAfterDashes)
  if (!innerCommand) return command
  const namesObject = innerCommand.namedObject.name !== undefined
  return namesObject ? innerCommand : command
}

/** Checks whether the pasted command prints everything that the suggested one would. */
function coversCommand(pasted: PastedCommand, suggested: PastedCommand): boolean {
  if (pasted.tool !== suggested.tool || pasted.commandAfterDashes !== suggested.commandAfterDashes)
    return false
  if (!coversNamespace(pasted, suggested)) return false
  if (!isGetDescribeOrLogs(suggested)) return hasSameArguments(pasted, suggested)
  const pastedKinds = listKinds(pasted)
  const hasAllKinds = listKinds(suggested).every((kind) => pastedKinds.includes(kind))
  return hasAllKinds && coversObjects(pasted, suggested) && coversDetail(pasted, suggested)
}

function coversNamespace(pasted: PastedCommand, suggested: PastedCommand): boolean {
  if (allNamespacesOptionPattern.test(pasted.text)) return true
  if (allNamespacesOptionPattern.test(suggested.text)) return false
  // If either namespace is unknown, it is taken to be the right one.
  if (pasted.namespace === undefined || isMissingOrPlaceholder(suggested.namespace)) return true
  return pasted.namespace === suggested.namespace
}

/** Matches the options that change what a command such as `helm list` or `kubectl config view` prints. */
const contentOptionsPattern = / --(?:all|minify|raw)\b/g

function hasSameArguments(pasted: PastedCommand, suggested: PastedCommand): boolean {
  if (pasted.verb !== suggested.verb) return false
  const hasAllArguments = suggested.args.every(
    (word, index) => isMissingOrPlaceholder(word) || word === pasted.args[index],
  )
  const contentOptions = suggested.text.match(contentOptionsPattern) ?? []
  return hasAllArguments && contentOptions.every((option) => pasted.text.includes(option))
}

/**
 * Checks whether the pasted command selects all objects that the suggested one does. A command selects one
 * object by its name, several objects by a selector, or else all objects.
 */
function coversObjects(pasted: PastedCommand, suggested: PastedCommand): boolean {
  const pastedName = pasted.namedObject.name
  const suggestedName = suggested.namedObject.name
  if (pastedName !== undefined) {
    // If we do not know the name of the pod, we suggest the placeholder POD. Any pasted pod is then enough.
    const isAnyPodEnough = suggestedName === unknownNameWords.pod
    return pastedName === suggestedName || isAnyPodEnough
  }
  const pastedSelector = readOption(pasted, selectorOptionPattern)
  const selectsAllObjects = pastedSelector === undefined
  if (selectsAllObjects) return true

  const suggestedSelector = readOption(suggested, selectorOptionPattern)
  if (suggestedSelector !== undefined) return coversSelector(pastedSelector, suggestedSelector)
  return suggestedName !== undefined && selectsReleaseOfObject(pastedSelector, suggestedName)
}

/** Matches the value in the label `release=a`, with its equals sign. */
const labelValuePattern = /=.*/

/**
 * Checks whether the pasted selector selects all objects that the suggested one does. Each label narrows a
 * selector. So `app=vcluster` covers `app=vcluster,release=a`, but not the other way round.
 */
function coversSelector(pastedSelector: string, suggestedSelector: string): boolean {
  const suggestedLabels = suggestedSelector.split(',')
  return pastedSelector.split(',').every((pastedLabel) => {
    if (suggestedLabels.includes(pastedLabel)) return true
    // Without a value, this label selects the objects of every release.
    if (pastedLabel === 'release') return true
    // If we do not know the name of the virtual cluster, we suggest `release=NAME`. Any pasted value fits
    // that.
    const labelWithPlaceholder = pastedLabel.replace(labelValuePattern, `=${unknownNameWords.name}`)
    return suggestedLabels.includes(labelWithPlaceholder)
  })
}

/** Matches a selector that has only the label for a release, such as `release=dev`. */
const releaseSelectorPattern = /^release=(?<releaseName>.*)/

/** The selector `release=dev` is taken to select every object whose name starts with `dev-`. */
function selectsReleaseOfObject(selector: string, objectName: string): boolean {
  const hasSeveralLabels = selector.includes(',')
  if (hasSeveralLabels) return false
  const releaseName = releaseSelectorPattern.exec(selector)?.groups?.['releaseName']
  return objectName.startsWith(`${releaseName}-`)
}

/** Checks whether the pasted command shows at least as much of each object. */
function coversDetail(pasted: PastedCommand, suggested: PastedCommand): boolean {
  if (suggested.verb === 'logs') {
    const isSameContainerRun =
      previousOptionPattern.test(pasted.text) === previousOptionPattern.test(suggested.text)
    return pasted.verb === 'logs' && isSameContainerRun
  }
  if (pasted.verb === 'describe') return isCoveredByDescribe(suggested)
  if (pasted.verb !== suggested.verb) return false
  const suggestedFormat = readOption(suggested, outputOptionPattern)
  const hasFormat =
    suggestedFormat === undefined || suggestedFormat === readOption(pasted, outputOptionPattern)
  const pastedFilter = readOption(pasted, fieldSelectorOptionPattern)
  const hasAllRows =
    pastedFilter === undefined || pastedFilter === readOption(suggested, fieldSelectorOptionPattern)
  const hasLabels = !showsLabels(suggested) || showsLabels(pasted)
  return hasFormat && hasAllRows && hasLabels
}

/** `kubectl describe` shows all that a table does, but less than a format such as YAML. */
function isCoveredByDescribe(command: PastedCommand): boolean {
  const format = readOption(command, outputOptionPattern)
  return format === undefined || format === 'wide'
}

/**
 * Matches `(NotFound): ingresses.networking.k8s.io "a" not found`. The kind is captured without its API
 * group.
 */
const notFoundPattern = /\(NotFound\): (?<kind>\w+)[\w.-]* "(?<name>[^"]+)" not found/

/** Checks whether the pasted text says that the object of a command does not exist. */
function isObjectReportedMissing(suggested: PastedCommand, { allLines }: ParsedOutput): boolean {
  const [suggestedKind] = listKinds(suggested)
  return allLines.some((line) => {
    const { kind, name } = notFoundPattern.exec(line)?.groups ?? {}
    return (
      kind !== undefined && name === suggested.namedObject.name && normalizeObjectKind(kind) === suggestedKind
    )
  })
}

const eventTableHeadingPattern = /^(?:NAMESPACE\s+)?LAST SEEN\s/
const tableHeadingPatternsByHelmVerb: ReadonlyMap<string, RegExp> = new Map([
  ['history', /^REVISION\s+UPDATED\s+STATUS\s/],
  ['list', /^NAME\s+NAMESPACE\s+REVISION\s/],
])
/**
 * If a command asks for many kinds, output with this many of them is enough, because a cluster rarely has
 * objects of all kinds.
 */
const sufficientKindCount = 2

/** Checks whether the pasted text has bare output that looks like that of the suggested command. */
function hasMatchingBareOutput(suggested: PastedCommand, pastedOutput: ParsedOutput): boolean {
  if (suggested.tool === 'helm') {
    const headingPattern = tableHeadingPatternsByHelmVerb.get(suggested.verb)
    return headingPattern !== undefined && hasHeadingInBareOutput(headingPattern, pastedOutput)
  }
  if (!isGetDescribeOrLogs(suggested) || suggested.verb === 'logs') return false
  const suggestedKinds = listKinds(suggested)
  if (suggestedKinds[0] === 'event') return hasHeadingInBareOutput(eventTableHeadingPattern, pastedOutput)
  const pastedKinds = findKindsInBareOutput(suggested, pastedOutput)
  const sharedKinds = suggestedKinds.filter((kind) => pastedKinds.has(kind))
  return sharedKinds.length >= Math.min(suggestedKinds.length, sufficientKindCount)
}

function hasHeadingInBareOutput(headingPattern: RegExp, { allLines, findSection }: ParsedOutput): boolean {
  return allLines.some(
    (line, lineIndex) => headingPattern.test(line) && findSection(lineIndex).command === null,
  )
}

/**
 * Returns the kinds of the objects in bare output. Output counts only if it has as much detail as the
 * suggested command would show.
 */
function findKindsInBareOutput(
  suggested: PastedCommand,
  { objects, findSection }: ParsedOutput,
): ReadonlySet<string> {
  const suggestedName = suggested.namedObject.name
  const kinds = new Set<string>()
  for (const object of objects) {
    const section = findSection(object.lineIndex)
    if (section.command !== null) continue
    const hasFittingName = isMissingOrPlaceholder(suggestedName) || object.name === suggestedName
    if (hasFittingName && showsEnoughDetail(section, object.cellsByColumn, suggested)) kinds.add(object.kind)
  }
  return kinds
}

function showsEnoughDetail(section: OutputSection, cellsByColumn: object, suggested: PastedCommand): boolean {
  const isDescribeOutput = section.describedObject !== null
  if (isDescribeOutput) return isCoveredByDescribe(suggested)
  if (suggested.verb !== 'get' || section.tableHeading === null) return false
  // A table must have the columns that the options of the command would add.
  const format = readOption(suggested, outputOptionPattern)
  const hasFormat = format === undefined || (format === 'wide' && 'NODE' in cellsByColumn)
  const hasLabels = !showsLabels(suggested) || 'LABELS' in cellsByColumn
  const hasNamespaces = !allNamespacesOptionPattern.test(suggested.text) || 'NAMESPACE' in cellsByColumn
  return hasFormat && hasLabels && hasNamespaces
}

const getDescribeAndLogsVerbs = ['get', 'describe', 'logs']

function isGetDescribeOrLogs({ tool, verb, text }: PastedCommand): boolean {
  return tool === 'kubectl' && getDescribeAndLogsVerbs.includes(verb) && !text.includes(' --raw')
}

/** Matches the name in the argument `pod/a`, with its slash. */
const nameAfterKindPattern = /\/.*/

/**
 * Lists the kinds that a command asks for, in the singular, from an argument such as `pods,services` or
 * `pod/a`.
 */
function listKinds({ verb, args }: PastedCommand): readonly string[] {
  if (verb === 'logs') return ['pod']
  const [firstArgument = ''] = args
  return firstArgument.replace(nameAfterKindPattern, '').split(',').map(normalizeObjectKind)
}

function readOption(command: PastedCommand, optionPattern: RegExp): string | undefined {
  return optionPattern.exec(command.text)?.groups?.['value']
}

function showsLabels(command: PastedCommand): boolean {
  return command.text.includes('--show-labels')
}

/** Matches a word in capitals, such as NAME, which a suggested command has in place of an unknown name. */
const placeholderPattern = /^[A-Z_]+$/

function isMissingOrPlaceholder(name: string | undefined): boolean {
  return name === undefined || placeholderPattern.test(name)
}
