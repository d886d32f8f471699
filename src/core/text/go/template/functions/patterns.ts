import { quoteMeta, Regex } from '../../regex/regex.ts'
import {
  compareVersions,
  parseVersion,
  satisfiesVersionRange,
  formatSemanticVersion,
  type SemanticVersion,
} from '../../semver.ts'
import { defineGoFunction, addMustPrefixedAliases, type GoFunctionTable } from '../function.ts'
import {
  GoInt,
  GoObject,
  nilList,
  createGoError,
  type GoValue,
  type TemplateEngineServices,
  type GoFunction,
} from '../value.ts'
import { createGoStringList } from './strings.ts'

// The functions of Helm's templates for regular expressions and semantic versions.

const createRegex = (source: string, { budget }: TemplateEngineServices): Regex =>
  new Regex(source, (steps) => budget.chargeSteps(steps))

function findAll(source: string, text: string, maxCount: number, engine: TemplateEngineServices): GoValue {
  const matches = createRegex(source, engine).all(text, maxCount)
  // `nilList` is Go's empty list that is null in JSON.
  return matches.length === 0
    ? nilList
    : createGoStringList(matches.map(([start, end]) => text.slice(start, end)))
}

const versionByObject = new WeakMap<GoObject, SemanticVersion>()

const defineConstant = (value: GoValue): GoFunction => defineGoFunction([], () => value)

/** Creates a version for templates, with the methods that are useful there. */
function createVersionObject(text: string): GoObject {
  const version = parseVersion(text)
  const { major, minor, patch, pre, build, original } = version
  const defineComparison = (interpret: (order: number) => GoValue) =>
    defineGoFunction(['any'], ([other]) => {
      const otherVersion = other instanceof GoObject ? versionByObject.get(other) : undefined
      if (!otherVersion) throw createGoError('wrong type for value; expected *semver.Version')
      return interpret(compareVersions(version, otherVersion))
    })
  const object = new GoObject({
    type: '*semver.Version',
    data: null,
    methods: {
      Major: defineConstant(new GoInt(major, 'int64')),
      Minor: defineConstant(new GoInt(minor, 'int64')),
      Patch: defineConstant(new GoInt(patch, 'int64')),
      Prerelease: defineConstant(pre),
      Metadata: defineConstant(build),
      Original: defineConstant(original),
      String: defineConstant(formatSemanticVersion(version)),
      Compare: defineComparison((sign) => new GoInt(Math.sign(sign), 'int')),
      Equal: defineComparison((sign) => sign === 0),
      LessThan: defineComparison((sign) => sign < 0),
      GreaterThan: defineComparison((sign) => sign > 0),
    },
    printedText: formatSemanticVersion(version),
  })
  versionByObject.set(object, version)
  return object
}

/** Regular expressions and versions. */
export const patternFunctions: GoFunctionTable = addMustPrefixedAliases(
  {
    regexMatch: defineGoFunction(['string', 'string'], ([source, text], engine) =>
      createRegex(source, engine).matches(text),
    ),
    regexFind: defineGoFunction(['string', 'string'], ([source, text], engine) => {
      const [match] = createRegex(source, engine).all(text, 1)
      if (!match) return ''
      const [start, end] = match
      return text.slice(start, end)
    }),
    regexFindAll: defineGoFunction(['string', 'string', 'int'], (args, engine) => findAll(...args, engine)),
    regexReplaceAll: defineGoFunction(['string', 'string', 'string'], ([source, text, replacement], engine) =>
      createRegex(source, engine).replace(text, replacement, /* isLiteral */ false),
    ),
    regexReplaceAllLiteral: defineGoFunction(
      ['string', 'string', 'string'],
      ([source, text, replacement], engine) =>
        createRegex(source, engine).replace(text, replacement, /* isLiteral */ true),
    ),
    regexSplit: defineGoFunction(['string', 'string', 'int'], ([source, text, maxCount], engine) =>
      maxCount === 0 ? nilList : createGoStringList(createRegex(source, engine).split(text, maxCount)),
    ),
    regexQuoteMeta: defineGoFunction(['string'], ([text]) => quoteMeta(text)),
    semver: defineGoFunction(['string'], ([text]) => createVersionObject(text)),
    semverCompare: defineGoFunction(['string', 'string'], ([constraint, text]) =>
      satisfiesVersionRange(constraint, parseVersion(text)),
    ),
  },
  'regexMatch regexFind regexFindAll regexReplaceAll regexReplaceAllLiteral regexSplit'.split(' '),
)
