import { satisfiesVersionRange } from '../../semver-range.ts'
import { compareVersions, parseVersion, formatSemanticVersion, type SemanticVersion } from '../../semver.ts'
import { defineGoFunction, type GoFunctionTable } from '../function.ts'
import { GoInt, GoObject, createGoError, type GoValue, type GoFunction } from '../value.ts'

// The functions of Helm's templates for semantic versions, which come from the Go library sprig.

/**
 * Maps each object that `semver` has returned to its parsed version. A method such as `Compare` receives such
 * an object as its argument, and looks up the version here.
 */
const versionsByObject = new WeakMap<GoObject, SemanticVersion>()

export const semverFunctions: GoFunctionTable = {
  semver: defineGoFunction(['string'], ([text]) => createVersionObject(parseVersion(text))),
  semverCompare: defineGoFunction(['string', 'string'], ([range, text]) =>
    satisfiesVersionRange(range, parseVersion(text)),
  ),
}

/** Creates a version with the methods that are useful in templates, as in `(semver "1.2.3").Major`. */
function createVersionObject(version: SemanticVersion): GoObject {
  const versionObject = new GoObject({
    type: '*semver.Version',
    // Templates can only call the methods or print the object, so it needs no data.
    data: null,
    methods: {
      Major: defineConstant(new GoInt(version.major, 'int64')),
      Minor: defineConstant(new GoInt(version.minor, 'int64')),
      Patch: defineConstant(new GoInt(version.patch, 'int64')),
      Prerelease: defineConstant(version.prerelease),
      Metadata: defineConstant(version.build),
      Original: defineConstant(version.original),
      String: defineConstant(formatSemanticVersion(version)),
      Compare: defineComparison(version, (order) => new GoInt(Math.sign(order), 'int')),
      Equal: defineComparison(version, (order) => order === 0),
      LessThan: defineComparison(version, (order) => order < 0),
      GreaterThan: defineComparison(version, (order) => order > 0),
    },
    printedText: formatSemanticVersion(version),
  })
  versionsByObject.set(versionObject, version)
  return versionObject
}

function defineConstant(value: GoValue): GoFunction {
  return defineGoFunction([], () => value)
}

/**
 * Defines a method that compares the version with its argument. The order is negative if the version is the
 * older one.
 */
function defineComparison(version: SemanticVersion, orderToResult: (order: number) => GoValue): GoFunction {
  return defineGoFunction(['any'], ([argument]) => {
    const otherVersion = argument instanceof GoObject ? versionsByObject.get(argument) : undefined
    if (!otherVersion) throw createGoError('wrong type for value; expected *semver.Version')
    return orderToResult(compareVersions(version, otherVersion))
  })
}
