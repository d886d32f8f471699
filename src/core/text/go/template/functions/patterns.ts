import { escapeForGoRegex, GoRegex } from '../../regex/regex.ts'
import { defineGoFunction, addMustPrefixedAliases, type GoFunctionTable } from '../function.ts'
import { nilList, type GoValue, type TemplateEngineServices } from '../value.ts'
import { createGoStringList } from './strings.ts'

// The functions of Helm's templates for regular expressions, which come from the Go library sprig. Some
// return `nilList`, an empty list that is null in JSON, where Go returns a nil slice.

/** sprig offers these functions a second time, under names such as `mustRegexMatch`. */
const namesWithMustAlias = [
  'regexMatch',
  'regexFind',
  'regexFindAll',
  'regexReplaceAll',
  'regexReplaceAllLiteral',
  'regexSplit',
]

export const regexFunctions: GoFunctionTable = addMustPrefixedAliases(
  {
    regexMatch: defineGoFunction(['string', 'string'], ([pattern, text], engine) =>
      createRegex(pattern, engine).matches(text),
    ),
    regexFind: defineGoFunction(['string', 'string'], ([pattern, text], engine) =>
      findFirstText(createRegex(pattern, engine), text),
    ),
    regexFindAll: defineGoFunction(['string', 'string', 'int'], ([pattern, text, maxCount], engine) =>
      findAllTexts(createRegex(pattern, engine), text, maxCount),
    ),
    regexReplaceAll: defineGoFunction(
      ['string', 'string', 'string'],
      ([pattern, text, replacement], engine) => createRegex(pattern, engine).replaceAll(text, replacement),
    ),
    regexReplaceAllLiteral: defineGoFunction(
      ['string', 'string', 'string'],
      ([pattern, text, replacement], engine) =>
        createRegex(pattern, engine).replaceAllLiterally(text, replacement),
    ),
    regexSplit: defineGoFunction(['string', 'string', 'int'], ([pattern, text, maxCount], engine) =>
      maxCount === 0 ? nilList : createGoStringList(createRegex(pattern, engine).split(text, maxCount)),
    ),
    regexQuoteMeta: defineGoFunction(['string'], ([text]) => escapeForGoRegex(text)),
  },
  namesWithMustAlias,
)

/** Creates a regular expression whose searches count towards the template's work limit. */
function createRegex(pattern: string, { budget }: TemplateEngineServices): GoRegex {
  return new GoRegex(pattern, (steps) => budget.chargeSteps(steps))
}

function findFirstText(regex: GoRegex, text: string): string {
  const [match] = regex.findMatches(text, 1)
  return match ? text.slice(match.start, match.end) : ''
}

/** A negative `maxCount` means no limit. */
function findAllTexts(regex: GoRegex, text: string, maxCount: number): GoValue {
  const matchedTexts = regex.findMatches(text, maxCount).map(({ start, end }) => text.slice(start, end))
  return matchedTexts.length === 0 ? nilList : createGoStringList(matchedTexts)
}
