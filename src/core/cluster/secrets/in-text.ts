import { secretPlaceholder } from '../../text/values/placeholders.ts'
import type { Extent } from '../../text/values/positions.ts'
import {
  isDataSource,
  findAddressSecretsInText,
  findDataSourceSecrets,
  findAddressSecretsInValue,
} from './addresses.ts'
import {
  isObjectNameField,
  doesNameSuggestPassword,
  couldBeLiteralSecret,
  looksLikeRandomPassword,
} from './names.ts'
import { findSecretsInPlainText } from './patterns.ts'
import { parseStructure } from './read-structure.ts'
import { type SecretReason, type SecretSpan, searchParts, shiftSpans } from './spans.ts'
import { type ClassifiedScalar, classifyScalars } from './walk.ts'
import { findArgumentSecrets } from './arguments.ts'
import { searchQuoted } from './quoted.ts'
import { findOutermostBraces } from './outermost-braces.ts'
import { outlineStructure } from './outline-structure.ts'
import type { TextBranch } from './text-node.ts'

// Finds the secrets in free text, such as a values file, a log or a bug report, so that they can be redacted.
// The text is parsed as YAML or JSON where possible, because a key such as `password` reveals its value. A
// `SecretSpan` is the position of a secret, an `Extent` is any range of the text, and the `reason` of a
// scalar is non-null if its key or its neighbours mark it as a secret.

/**
 * The deepest nesting of embedded texts, such as JSON in YAML in a ConfigMap, that is parsed. Deeper ones are
 * only searched by pattern.
 */
const maxNestingDepth = 8
/** A quick test that saves parsing: the structure of a text can reveal a secret only if this matches. */
const secretHintPattern =
  /pass|pw|psk|pat\b|token|secret|cred|key|auth|salt|cookie|seed|pepper|docker|data|dsn|db.?ur|:\/\/|user|[@;]|:[\d*]+:[a-z*]|\\u/i

/**
 * Finds the secrets in a scalar: the whole value, a part of a URL or connection string, or secrets in a
 * document embedded in it.
 */
export function findScalarSecrets(
  { text, name, reason }: ClassifiedScalar<unknown>,
  depth = 0,
): readonly SecretSpan[] {
  if (reason !== null && couldBeLiteralSecret(text)) return [{ start: 0, end: text.length, reason }]
  if (reason !== null && text.includes('{{')) return findTemplateLiterals(text, reason)
  if (isDataSource(name, text)) return findDataSourceSecrets(text)
  if (isObjectNameField(name, text)) return []
  // A single line is also searched as a whole, because parsing it as YAML would split a password that
  // contains ` #` or `: `.
  const wholeLineSpans = text.includes('\n')
    ? []
    : [...findAddressSecretsInValue(text), ...findArgumentSecrets(name, text)]
  return [...wholeLineSpans, ...findTextSecrets(text, depth + 1)]
}

/** The strings that a template prints: `{{ "abc" | b64enc }}`, `{{ .Values.password | default "abc" }}`. */
const findTemplateLiterals = (template: string, reason: SecretReason): SecretSpan[] =>
  [...template.matchAll(/(?:\{\{-?|default|b64enc|quote) {0,9}\\?"([^"\\]+)/g)].map(
    ({ 0: match, 1: literal = '', index }) => ({
      start: index + match.length - literal.length,
      end: index + match.length,
      reason,
    }),
  )

/**
 * Finds the secrets in any text. It is parsed as YAML or JSON where possible, and the rest is searched by
 * pattern.
 */
function findTextSecrets(text: string, depth = 0): readonly SecretSpan[] {
  // Only a text with `key: value`, several lines or a comment is worth parsing.
  if (depth > maxNestingDepth || !/:\s|":|\n|#/.test(text) || !secretHintPattern.test(text))
    return findSecretsInPlainText(text)
  // If the text is not valid YAML, its structure is guessed from the indentation.
  const parsed = parseStructure(text)
  const isParsed = parsed !== null
  const scalars = (isParsed ? parsed.roots : outlineStructure(text)).flatMap((root) => classifyScalars(root))
  const search = (extents: readonly Extent[], find: (part: string) => readonly SecretSpan[]): SecretSpan[] =>
    extents.flatMap(({ start, end }) => shiftSpans(find(text.slice(start, end)), start))
  const keys = isParsed ? parsed.keys : []
  const comments = findComments(text, [...keys, ...scalars.map(({ node }) => node)])
  const scalarSpans = scalars.flatMap((scalar) =>
    isParsed || isWorthReading(scalar) ? findNodeSecrets(text, scalar, depth) : [],
  )
  // A log line may be valid YAML by chance. Its "key" is then a sentence, which can contain a secret too.
  const keySpans = search(
    keys.map((key) => extendKeyOverValue(text, key)),
    findSecretsInPlainText,
  )
  const patternSpans = isParsed ? [] : findSecretsInPlainText(text)
  const embeddedJsonSpans = isParsed
    ? []
    : search(findOutermostBraces(text), (part) => (part === text ? [] : findTextSecrets(part, depth + 1)))
  const commentSpans = groupCommentBlocks(text, comments).flatMap((lines) =>
    searchParts(text, lines, (block) => findTextSecrets(block, depth + 1)),
  )
  return [
    ...scalarSpans,
    ...keySpans,
    ...patternSpans,
    ...embeddedJsonSpans,
    ...commentSpans,
    ...findCommentedOutSecrets(text, comments),
  ]
}

/**
 * If a key is a sentence or `Authorization`, extends it to the end of its line, so that patterns see the
 * value too.
 */
function extendKeyOverValue(text: string, key: Extent): Extent {
  if (!/^[^"'].* |^authorization$/i.test(text.slice(key.start, key.end))) return key
  const [rest = ''] = text.slice(key.end, key.end + 500).split('\n', 1)
  return { start: key.start, end: key.end + rest.length }
}

/**
 * Patterns search all of a text that cannot be parsed, so most of its scalars need no search of their own.
 * A `header` is the `|` or `>` of a block scalar.
 */
const isWorthReading = ({ node, name, text, reason }: ClassifiedScalar<TextBranch>): boolean =>
  reason !== null ||
  node.quote !== '' ||
  node.header !== undefined ||
  text.includes('\n') ||
  isDataSource(name, text)

/** Whether a value under a secret-like key is only prose, as in `token: not found in the request`. */
const isSentence = ({ node, name, text, reason }: ClassifiedScalar<TextBranch>): boolean =>
  reason === 'name says secret' &&
  node.quote === '' &&
  node.header === undefined &&
  !doesNameSuggestPassword(name) &&
  /(?:^| )(?:the|an?|is|are|not|to|of|for|in) /i.test(text) &&
  !text.split(/\s/).some(looksLikeRandomPassword)

/** Finds the secrets in one scalar of the parsed text, at their positions in `source`. */
function findNodeSecrets(
  source: string,
  scalar: ClassifiedScalar<TextBranch>,
  depth: number,
): readonly SecretSpan[] {
  const { node, reason } = scalar
  if (isSentence(scalar) || (node.isAlias && reason === null)) return []
  // The value is not a secret as a whole, but may contain some.
  if (reason === null || !couldBeLiteralSecret(scalar.text)) {
    const innerSpans =
      node.quote === ''
        ? findBlockScalarSecrets(scalar, depth, {
            isFolded: node.header !== undefined && source[node.header] === '>',
          })
        : searchQuoted(scalar.text, node.quote, (text) => findScalarSecrets({ ...scalar, text }, depth))
    const isFolded = node.quote === '' && scalar.text.includes('\n') && node.header === undefined
    const foldedSpans = isFolded ? findAddressSecretsInValue(scalar.text.replaceAll(/\s/g, ' ')) : []
    return [
      ...shiftSpans([...innerSpans, ...foldedSpans], node.start),
      ...(reason ? findTrailingCommentSecrets(source, node, reason) : []),
    ]
  }
  // The whole value is a secret. In JSON, a number counts only as a password, and its replacement needs
  // quotes.
  const isBareJson = node.hasJsonKey === true && node.quote === ''
  if (isBareJson && /^\d+$/.test(scalar.text) && !doesNameSuggestPassword(scalar.name)) return []
  const replacement = isBareJson ? `"${secretPlaceholder}"` : secretPlaceholder
  return [
    { start: node.header ?? node.start, end: node.end, reason, replacement },
    ...findTrailingCommentSecrets(source, node, reason),
  ]
}

/**
 * Finds secrets in the comment after a secret, which often has the previous one:
 * `password: abc # was Tr0ub4dor`.
 */
function findTrailingCommentSecrets(source: string, node: TextBranch, reason: SecretReason): SecretSpan[] {
  const valueEnd = node.end + node.quote.length
  const comment = /^[ \t]+#.*/.exec(source.slice(valueEnd, valueEnd + 300))?.[0] ?? ''
  return [...comment.matchAll(/[^\s#]\S*/g)]
    .filter(([word]) => looksLikeRandomPassword(word) && !word.includes('://'))
    .map(({ 0: word, index }) => ({ start: valueEnd + index, end: valueEnd + index + word.length, reason }))
}

/** Searches a block scalar without its indentation, which would hide the `---` between documents. */
function findBlockScalarSecrets(
  scalar: ClassifiedScalar<TextBranch>,
  depth: number,
  { isFolded }: { readonly isFolded: boolean },
): readonly SecretSpan[] {
  if (scalar.node.header === undefined) return findScalarSecrets(scalar, depth)
  const indent = /^ *(?=\S)/m.exec(scalar.text)?.[0].length ?? 0
  const lines = [...scalar.text.matchAll(/(?=[^])( *)[^\n]*\n?/g)].map(
    ({ 0: line, 1: spaces = '', index }) => ({
      start: index + Math.min(indent, spaces.length),
      end: index + line.length,
    }),
  )
  return searchParts(scalar.text, lines, (text) => [
    ...findScalarSecrets({ ...scalar, text }, depth),
    ...(isFolded ? findAddressSecretsInText(text.replaceAll(/(?<=\S)\n(?=\S)/g, ' ')) : []),
  ])
}

/**
 * Finds the comments of a text, from their `#` to the end of the line. A `#` within one of the scalars does
 * not count.
 */
function findComments(text: string, scalars: readonly Extent[]): readonly Extent[] {
  if (!text.includes('#')) return []
  const sorted = scalars.toSorted((a, b) => a.start - b.start)
  const comments: Extent[] = []
  let scalarIndex = 0
  // A `#` starts a comment at the start of the text, or after a space, a quote or a closing bracket.
  for (const { index: start } of text.matchAll(/(?<![^\s"'\]}])#/g)) {
    while ((sorted[scalarIndex]?.end ?? Infinity) <= start) scalarIndex++
    if ((sorted[scalarIndex]?.start ?? Infinity) <= start || start < (comments.at(-1)?.end ?? 0)) continue
    comments.push({ start, end: text.indexOf('\n', start) + 1 || text.length })
  }
  return comments
}

/** Groups the comments on consecutive lines into blocks. Each extent starts after the `#`. */
function groupCommentBlocks(text: string, comments: readonly Extent[]): readonly (readonly Extent[])[] {
  const blocks: Extent[][] = []
  let previousEnd = 0
  let wasAlone = false
  for (const { start, end } of comments) {
    const before = text.slice(previousEnd, start)
    const line = { start: start + text.slice(start, end).search(/[^#]|$/), end }
    if (wasAlone && before.trim() === '') blocks.at(-1)?.push(line)
    else blocks.push([line])
    wasAlone = before.slice(before.lastIndexOf('\n') + 1).trim() === ''
    previousEnd = end
  }
  return blocks
}

/**
 * Finds secrets in commented-out lines, which only the surrounding lines reveal: `# value: abc` below
 * `name: DB_PASSWORD`.
 */
function findCommentedOutSecrets(text: string, comments: readonly Extent[]): SecretSpan[] {
  // The comments that look like YAML: `# - item`, `# key: value`, or an indented line.
  const lines = comments.filter(({ start, end }) =>
    /^#(?:[ \t]*(?:- |[\w./-]+: )| {2,}\S)/.test(text.slice(start, end)),
  )
  if (lines.length === 0 || !/\b(?:value|data|stringData):|- +["']?--/.test(text)) return []
  // Editors comment out a line with `#` or with `# `, so both widths are tried. The text is searched without
  // these marks, and only the secrets within commented-out lines are kept.
  return [1, 2].flatMap((width) => {
    const starts = lines.map(({ start }) => start + (text[start + 1] === ' ' ? width : 1))
    const parts = [0, ...starts].map((start, index) => ({ start, end: lines[index]?.start ?? text.length }))
    let lineIndex = 0
    return searchParts(text, parts, findSecretsMarkedBySiblings).flatMap((span) => {
      while ((lines[lineIndex]?.end ?? Infinity) <= span.start) lineIndex++
      const line = lines[lineIndex]
      if (!line || span.start < line.start) return []
      // A line that is indented further continues the value.
      let lastLineIndex = lineIndex
      while ((lines[lastLineIndex + 1]?.start ?? Infinity) < span.end) lastLineIndex++
      return lines.slice(lineIndex, lastLineIndex + 1).map(({ start, end }) => ({
        ...span,
        start: Math.max(span.start, start + text.slice(start, end).search(/[^#\s]/)),
        end: Math.min(span.end, start + text.slice(start, end).trimEnd().length),
      }))
    })
  })
}

const findSecretsMarkedBySiblings = (text: string): SecretSpan[] =>
  outlineStructure(text)
    .flatMap((root) => classifyScalars(root))
    .flatMap(({ node: { start, end }, text: value, reason }) =>
      reason !== null && reason !== 'name says secret' && couldBeLiteralSecret(value)
        ? [{ start, end, reason }]
        : [],
    )

/**
 * Finds the secrets in a text that may contain diffs or Markdown quotes. Their lines are read without the
 * leading `+`, `-` or `>`.
 */
export function findReportSecrets(text: string): readonly SecretSpan[] {
  const spans: (readonly SecretSpan[])[] = []
  let searchedUpTo = 0
  // A run is a series of lines that all start like those of a diff (` `, `+`, `-`), or all with `>`.
  for (const { 0: run, index } of text.matchAll(
    /(?:^(?!\+\+\+ |--- )[ +-].*(?:\r?\n|$)){1,5000}|(?:^>.*(?:\r?\n|$)){1,5000}/gm,
  )) {
    // It is a diff if it has an added line, or follows a hunk header (`@@`) or a code fence for `diff`.
    const isDiff =
      /^\+/m.test(run) || /(?:^|\n)(?:@@.*|`+diff)\r?\n$/.test(text.slice(Math.max(0, index - 200), index))
    if (!isDiff && !run.startsWith('>')) continue
    const lines = [...run.matchAll(/.+(?:\r?\n|$)/gm)]
    // The old and the new side of a diff are searched separately.
    for (const otherSideMark of isDiff ? ['+', '-'] : ['+']) {
      const side = lines.filter(([line]) => !line.startsWith(otherSideMark))
      const parts = side.map((line) => ({
        start: index + line.index + 1,
        end: index + line.index + line[0].length,
      }))
      spans.push(searchParts(text, parts, findTextSecrets))
    }
    // Without a diff header, the lines may be plain YAML, so they are also searched with the surrounding
    // text.
    if (!/(?:@@.*|diff)\r?\n$/.test(text.slice(Math.max(0, index - 200), index))) continue
    spans.push(shiftSpans(findTextSecrets(text.slice(searchedUpTo, index)), searchedUpTo))
    searchedUpTo = index + run.length
  }
  return [...spans.flat(), ...shiftSpans(findTextSecrets(text.slice(searchedUpTo)), searchedUpTo)]
}
