import { toSingularKind } from '../core/text/tables/kinds.ts'
import type { ParsedOutput, OutputSection } from './evidence/evidence.ts'
import { parsePastedCommand, type PastedCommand } from './evidence/pasted-command.ts'

// A diagnosis must not ask for output that the user has already pasted. This file compares a command that we
// would suggest with the commands that the user typed, and with the shape of output that has no command above
// it.

/** A word in capitals, such as NAME, stands for any name. */
const isPlaceholder = (word: string | undefined): boolean => word === undefined || /^[A-Z_]+$/.test(word)

/**
 * Lists the kinds that a command asks for, in the singular, from an argument such as `pods,services` or
 * `pod/a`.
 */
const listKinds = ({ verb, args: [first = ''] }: PastedCommand): readonly string[] =>
  verb === 'logs' ? ['pod'] : first.replace(/\/.*/, '').split(',').map(toSingularKind)

const readOption = ({ text }: PastedCommand, option: RegExp): string | undefined => option.exec(text)?.[1]
const selectorOption = / (?:--selector|-l)[= ]['"]?([^\s'"]+)/
const outputOption = / (?:--output[= ]|-o[= ]?)['"]?([^\s'"]+)/
const fieldSelectorOption = / --field-selector[= ](\S+)/
const allNamespacesOption = / (?:-A|--all-namespaces)\b/
const previousOption = / (?:-p|--previous)\b/

/** Checks whether the typed command selects all objects that the suggested one does. */
function coversObjects(typed: PastedCommand, suggested: PastedCommand): boolean {
  const { name } = typed.namedObject
  if (name !== undefined) return name === suggested.namedObject.name || suggested.namedObject.name === 'POD'
  const labels = readOption(typed, selectorOption)?.split(',') ?? []
  const suggestedLabels = readOption(suggested, selectorOption)?.split(',')
  // NAME is our placeholder for any value, and the selector `release` matches every release.
  if (suggestedLabels)
    return labels.every(
      (label) =>
        suggestedLabels.some(
          (suggestedLabel) => suggestedLabel === label || suggestedLabel === label.replace(/=.*/, '=NAME'),
        ) || label === 'release',
    )
  // We suggest one object. `release=a` covers it if its name starts with `a-`.
  const release = labels.find((label) => label.startsWith('release='))?.slice('release='.length)
  const isOfRelease = labels.length === 1 && (suggested.namedObject.name?.startsWith(`${release}-`) ?? false)
  return labels.length === 0 || isOfRelease
}

/**
 * Checks whether the typed command shows at least as much of each object. `kubectl describe` shows all that a
 * table does.
 */
function coversDetail(typed: PastedCommand, suggested: PastedCommand): boolean {
  const format = readOption(suggested, outputOption)
  if (suggested.verb === 'logs')
    return typed.verb === 'logs' && previousOption.test(typed.text) === previousOption.test(suggested.text)
  if (typed.verb === 'describe') return format === undefined || format === 'wide'
  const typedFieldSelector = readOption(typed, fieldSelectorOption)
  return (
    typed.verb === suggested.verb &&
    (format === undefined || format === readOption(typed, outputOption)) &&
    (typedFieldSelector === undefined || typedFieldSelector === readOption(suggested, fieldSelectorOption)) &&
    (!suggested.text.includes('--show-labels') || typed.text.includes('--show-labels'))
  )
}

const isAboutObjects = ({ tool, verb, text }: PastedCommand): boolean =>
  tool === 'kubectl' && /^(?:get|describe|logs)$/.test(verb) && !text.includes(' --raw')

/** Checks whether the typed command prints everything that the suggested one would. */
function coversCommand(typed: PastedCommand, suggested: PastedCommand): boolean {
  if (typed.tool !== suggested.tool || typed.commandAfterDashes !== suggested.commandAfterDashes) return false
  const isEverywhere = allNamespacesOption.test(typed.text)
  if (!isEverywhere && allNamespacesOption.test(suggested.text)) return false
  if (
    !isEverywhere &&
    !isPlaceholder(suggested.namespace) &&
    (typed.namespace ?? suggested.namespace) !== suggested.namespace
  )
    return false
  if (!isAboutObjects(suggested))
    return (
      typed.verb === suggested.verb &&
      suggested.args.every((word, index) => isPlaceholder(word) || word === typed.args[index]) &&
      (suggested.text.match(/ --(?:all|minify|raw)\b/g) ?? []).every((option) => typed.text.includes(option))
    )
  const kinds = listKinds(typed)
  return (
    listKinds(suggested).every((kind) => kinds.includes(kind)) &&
    coversObjects(typed, suggested) &&
    coversDetail(typed, suggested)
  )
}

/** Columns that only the table of this command has. */
const helmColumns: Readonly<Record<string, RegExp>> = {
  history: /^REVISION\s+UPDATED\s+STATUS\s/,
  list: /^NAME\s+NAMESPACE\s+REVISION\s/,
}

/** Checks whether output that was pasted without its command looks like that of the suggested command. */
function recognizesUntypedOutput(
  suggested: PastedCommand,
  { allLines, objects, findSection }: ParsedOutput,
): boolean {
  const isUntyped = (line: number): boolean => findSection(line).command === null
  const hasLine = (pattern: RegExp | undefined): boolean =>
    pattern !== undefined && allLines.some((line, index) => pattern.test(line) && isUntyped(index))
  if (suggested.tool === 'helm')
    return Object.hasOwn(helmColumns, suggested.verb) && hasLine(helmColumns[suggested.verb])
  if (!isAboutObjects(suggested) || suggested.verb === 'logs') return false
  const kinds = listKinds(suggested)
  const { name } = suggested.namedObject
  if (kinds[0] === 'event') return hasLine(/^(?:NAMESPACE\s+)?LAST SEEN\s/)
  const format = readOption(suggested, outputOption)
  function hasDetail(section: OutputSection, row: object): boolean {
    const isDescription = section.object !== null
    if (isDescription) return format === undefined || format === 'wide'
    if (suggested.verb !== 'get' || section.table === null) return false
    // A table must have the columns that the options of the command would add.
    const hasFormat = format === undefined || (format === 'wide' && 'NODE' in row)
    const hasLabels = !suggested.text.includes('--show-labels') || 'LABELS' in row
    const hasNamespaces = !allNamespacesOption.test(suggested.text) || 'NAMESPACE' in row
    return hasFormat && hasLabels && hasNamespaces
  }
  const shownKinds = new Set(
    objects
      .filter((object) => isUntyped(object.lineIndex) && (isPlaceholder(name) || object.name === name))
      .filter(({ lineIndex, cellsByColumn }) => hasDetail(findSection(lineIndex), cellsByColumn))
      .map(({ kind }) => kind),
  )
  // If the command asks for many kinds, two are enough, because a cluster rarely has objects of all of them.
  return kinds.filter((kind) => shownKinds.has(kind)).length >= Math.min(kinds.length, 2)
}

/** Captures the kind without its API group, and the name: `(NotFound): ingresses.networking.k8s.io "a"`. */
const notFoundPattern = /\(NotFound\): (\w+)[\w.-]* "([^"]+)" not found/

/** Checks whether the text says that the object of a command does not exist. */
function isReportedMissing(suggested: PastedCommand, { allLines }: ParsedOutput): boolean {
  const [suggestedKind] = listKinds(suggested)
  return allLines.some((line) => {
    const [, kind, name] = notFoundPattern.exec(line) ?? []
    return kind !== undefined && name === suggested.namedObject.name && toSingularKind(kind) === suggestedKind
  })
}

/**
 * Checks whether the pasted text has the output of a command: below that command or one that shows more, or
 * recognisable by its shape.
 */
export function containsCommandOutput(command: string, evidence: ParsedOutput): boolean {
  // Joins continued lines and adds a prompt, so that the command is parsed like a typed one.
  const suggested = parsePastedCommand(`$ ${command.replaceAll(/ \\\n +/g, ' ')}`)
  if (!suggested) return false
  const typedCommands = new Set(evidence.sections.flatMap((section) => section.command ?? []))
  // `vcluster connect … -- kubectl get …` prints the output of its inner command. Only the name of an object
  // tells that output from the output of the host cluster.
  const innerCommand = parsePastedCommand(`$ ${suggested.commandAfterDashes}`)
  const printingCommand = innerCommand?.namedObject.name === undefined ? suggested : innerCommand
  return (
    [...typedCommands].some((typedCommand) => coversCommand(typedCommand, suggested)) ||
    isReportedMissing(printingCommand, evidence) ||
    recognizesUntypedOutput(printingCommand, evidence)
  )
}
