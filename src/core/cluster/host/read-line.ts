import { findHostKind, type HostKind, isHostKind } from './kinds.ts'

// Reads the lines around the tables of a pasted text: commands, errors, and rows without their heading.

/** A pasted `kubectl get`. */
export interface GetCommand {
  readonly kinds: readonly HostKind[]
  /** kubectl then prints no table for a kind without objects. */
  readonly hasSeveralKinds: boolean
  /** Null if the command names none, or leaves it to the shell, as in `-n $NS`. */
  readonly namespace: string | null
  readonly hasAllNamespaces: boolean
  /** A name, a selector, a pipe or a redirection may hide objects or errors. */
  readonly isFiltered: boolean
  /** A name, a selector or a program such as grep picks some objects. */
  readonly isLookUp: boolean
}

export const namespacePattern = /^[a-z\d][a-z\d-]{0,62}$/

const programPattern = /(?:^|[/\\$#%>])(?:kubectl|oc|k)(?:\.exe)?$/
/** Matches the options whose value can be the next word. */
const optionWithValuePattern =
  /^(?:-[nolL]|--(?:namespace|output|context|kubeconfig|cluster|user|as|as-group|sort-by|label-columns|request-timeout|chunk-size))$/
const filteringOptionPattern = /^(?:-l|--selector|--field-selector)/
const pickingPipePattern = /\|\s?(?:e?grep|rg|head|tail|awk|findstr|sls|Select-String)\b/i
/** Also matches a variable, and `kind/name`. */
const objectNamePattern = /^(?:[a-z\d][\w./-]*|\$\S+)$/
const namespaceOptionPattern = /^(?:-n=?|--namespace=)/

/** A line can have several commands, as in `kubectl get quota; kubectl get limits`. */
export function readGetCommands(line: string): readonly GetCommand[] {
  return line.includes('get ') ? line.split(/;|&&/).flatMap((text) => readGetCommand(text) ?? []) : []
}

function readGetCommand(text: string): GetCommand | null {
  const allWords = text.replaceAll(/["'`]/g, '').trim().split(/\s+/)
  const programIndex = allWords.findIndex((word) => programPattern.test(word))
  if (programIndex < 0) return null
  const words = allWords.slice(programIndex + 1).values()
  const options: string[] = []
  const operands: string[] = []
  for (const word of words) {
    if (word.startsWith('#')) break
    if (optionWithValuePattern.test(word)) options.push(`${word}=${words.next().value ?? ''}`)
    else if (word.startsWith('-')) options.push(word)
    else operands.push(word)
    // The rest belongs to another program, as in `| head -n 5`.
    if (word.includes('|')) break
  }
  const [verb, kindsArgument = '', ...names] = operands
  if (verb !== 'get') return null
  const hasAllNamespaces = options.some((option) => /^(?:-A|--all-namespaces)(?:=true)?$/.test(option))
  const namespaceOption = options.findLast((option) => namespaceOptionPattern.test(option)) ?? ''
  const namespace = namespaceOption.replace(namespaceOptionPattern, '')
  const hasSelector = options.some((option) => filteringOptionPattern.test(option))
  const objectNames = listObjectNames(names)
  return {
    kinds: parseKindsArgument([kindsArgument, ...objectNames.filter((name) => name.includes('/'))].join()),
    hasSeveralKinds: kindsArgument.includes(','),
    namespace: !hasAllNamespaces && namespacePattern.test(namespace) ? namespace : null,
    hasAllNamespaces,
    isFiltered:
      hasSelector ||
      names.length > 0 ||
      /[/|>]/.test(kindsArgument) ||
      options.some((option) => /[|>]/.test(option)),
    isLookUp:
      hasSelector ||
      objectNames.length > 0 ||
      /^[\w.]+\//.test(kindsArgument) ||
      pickingPipePattern.test(text),
  }
}

/** The names end at a redirection, a pipe, a continuation, or the right side of a prompt. */
function listObjectNames(operands: readonly string[]): readonly string[] {
  const endIndex = operands.findIndex((word) => !objectNamePattern.test(word))
  return endIndex < 0 ? operands : operands.slice(0, endIndex)
}

/** Returns `Node` and `Pod` for `nodes,pods`. Kinds from which we read no host facts are left out. */
export function parseKindsArgument(kindsArgument: string): readonly HostKind[] {
  return [
    ...new Set(kindsArgument.split(',').flatMap((word) => findHostKind(word.split('/')[0] ?? '') ?? [])),
  ]
}

/** A terminal may have wrapped or cut the error, so either half is enough. */
const forbiddenListPatterns = [
  /cannot list (?:resource "|all )?(?<kind>\w+)/,
  /\(Forbidden\): (?<kind>[\w.]+)(?: [^"]| ?$)/,
]
const forbiddenNamespacePattern = /in (?:the namespace|project) "(?<namespace>[a-z\d-]{1,63})"/

/** Reads which list the user may not see. Its namespace is null for the whole cluster. */
export function readForbiddenList(
  line: string,
): { readonly kind: HostKind; readonly namespace: string | null } | null {
  const [kind] = forbiddenListPatterns.flatMap(
    (pattern) => findHostKind(pattern.exec(line)?.groups?.['kind'] ?? '') ?? [],
  )
  return kind
    ? { kind, namespace: forbiddenNamespacePattern.exec(line)?.groups?.['namespace'] ?? null }
    : null
}

/** After such an error, any list of the command may be missing. */
export const isFailedRequest = (line: string): boolean =>
  /^(?:Error from server(?! \((?:Forbidden|NotFound))|Unable to connect|error: )/.test(line)

/** Returns the kind of a row of the wizard's own tables, each of which has an empty cell. */
export function findWizardRowKind(line: string): HostKind | null {
  const [firstWord = ''] = line.trimStart().split(/\s/, 1)
  return isHostKind(firstWord) && line.includes('<none>') ? firstWord : null
}

/** Recognises a row of kubectl's own tables, such as `worker-1   Ready   <none>`. */
export const isDefaultTableRow = (line: string): boolean =>
  /^[a-z\d][\w./-]* {3,}\S+(?: \S+){0,40} {3,}\S/.test(line)

export const startsDescription = (line: string): boolean => /^Name:\s/.test(line)
