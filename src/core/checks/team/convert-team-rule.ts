import { t } from '../../../i18n/index.ts'
import { supportsSetting } from '../../chart/catalog/fields.ts'
import { getValidator } from '../../chart/catalog/schema-validator.ts'
import type { Edit } from '../../config.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import { isObject, type Json, type JsonObject, type Path, type PathValue } from '../../text/json.ts'
import type { Fix, RawFinding, Rule, RuleContext } from '../engine/rule.ts'
import { findPlaceholderPaths } from '../../text/values/placeholders.ts'
import { parseValuesPath } from '../../text/values/parse-path.ts'
import { formatPath, getAtPath, isPathPrefix, read } from '../../text/values/tree.ts'
import type { TeamRule } from './team.ts'
import { explainSchemaErrors } from '../../chart/catalog/explain-schema-errors.ts'
import { formatChartVersion } from '../../text/formats/minor.ts'

// Converts the rules of a team to the same form as the built-in rules. A team's rule contains a JSON Schema
// under one of two keys:
// - `values`: a schema that the effective values must meet
// - `objects`: a schema that the rendered Kubernetes objects must meet
//
// A team's rule also contains paths as text. A path can have wildcards: `*` stands for all keys of a map, and
// `[]` for all items of a list.

/**
 * Limits the work of all rules of a team together. Schemas have no references, so a validation takes at most
 * one step for each pair of a schema node and a value node.
 */
export interface TeamRuleBudget {
  remainingSteps: number
}

/** The initial budget. Real rules need a thousandth of it. */
export const maxTeamRuleSteps = 10_000_000

/** A longer list of findings for one rule would not be read. */
const maxFindingsPerRule = 20
const maxQuotedValueLength = 80

type RuleCheck = (context: RuleContext) => readonly RawFinding[]

/**
 * Validates the value at a path against a schema. Returns the full paths of all violations, or null if the
 * validation takes too much work.
 */
type ViolationFinder = (target: PathValue) => readonly Path[] | null

/** Converts a team's rule to a `Rule`, which is then run like any built-in rule. */
export function convertTeamRule(teamRule: TeamRule, teamName: string, budget: TeamRuleBudget): Rule {
  const { id, title, reason, severity = 'error', link, purpose: requiredPurpose } = teamRule
  const hasObjectsSchema = teamRule.objects !== undefined
  const listFindings = hasObjectsSchema
    ? createObjectsCheck(teamRule, budget)
    : createValuesCheck(teamRule, budget)
  const fix = convertFix(teamRule)
  return {
    id,
    severity,
    title,
    why: reason,
    docs: link === undefined ? [] : [link],
    teamName,
    check(context) {
      const clusterPurpose = context.cluster.intent
      if (requiredPurpose !== undefined && requiredPurpose !== clusterPurpose) return []
      const findings = listFindings(context).slice(0, maxFindingsPerRule)
      return fix ? findings.map((finding) => ({ ...finding, fix })) : findings
    },
    examples: { bad: [], good: [] },
  }
}

function convertFix({ fix }: TeamRule): Fix | null {
  if (!fix) return null
  const edits = Object.entries(fix.set).map(([pathText, value]): Edit => {
    const path = parseValidatedPath(pathText)
    return value === null ? { op: 'unset', path } : { op: 'set', path, value }
  })
  return { kind: 'safe', title: fix.title, patch: { edits } }
}

/**
 * Parses a path of a team's rule. This cannot fail, because the path was validated when the file was read.
 */
function parseValidatedPath(pathText: string): Path {
  return parseValuesPath(pathText) ?? []
}

/**
 * Creates the check of a rule about the values. The schema applies to each setting that matches the path in
 * `setting`. If the rule has no `setting`, the schema applies to the values as a whole.
 */
function createValuesCheck(teamRule: TeamRule, budget: TeamRuleBudget): RuleCheck {
  const { values: schema, reason, setting } = teamRule
  const settingPath = setting === undefined ? [] : parseValidatedPath(setting)
  const pathBeforeWildcard = cutAtKeyWildcard(settingPath)
  const findViolations = createViolationFinder(schema, budget)
  return ({ values, catalog }) => {
    if (!supportsSetting(catalog, pathBeforeWildcard)) {
      return [
        {
          paths: [],
          message: t`${reason} Chart ${formatChartVersion(catalog.minor)} has no setting ${formatPath(settingPath)}.`,
        },
      ]
    }
    return listValuesAtPath(values, settingPath).flatMap((target) => {
      const violationPaths = findViolations(target)
      if (!violationPaths) return [buildTooLargeFinding(reason, [target.path])]
      return violationPaths.map((path) => ({
        paths: [path],
        message: describeViolation(reason, getAtPath(values, path)),
      }))
    })
  }
}

function cutAtKeyWildcard(path: Path): Path {
  return path.includes('*') ? path.slice(0, path.indexOf('*')) : path
}

/**
 * Creates the check of a rule about rendered objects. The schema applies to the rule's `field` in each object
 * of the rule's `kind`. An object gets at most one finding, because its containers often have the same
 * violation.
 *
 * A rendered object has no place in the values file. So the rule can name a setting at which its findings are
 * shown.
 */
function createObjectsCheck(teamRule: TeamRule, budget: TeamRuleBudget): RuleCheck {
  const { objects: schema, setting: settingForFindings, reason, kind, field = '' } = teamRule
  const findingPaths = settingForFindings === undefined ? [] : [parseValidatedPath(settingForFindings)]
  const fieldPath = parseValidatedPath(field)
  const findViolations = createViolationFinder(schema, budget)
  return ({ renderedChart }) => {
    const findings: RawFinding[] = []
    for (const object of renderedChart?.objects ?? []) {
      if (kind !== undefined && object['kind'] !== kind) continue
      const violationsPerField = listValuesAtPath(object, fieldPath).map(findViolations)
      const isTooLarge = violationsPerField.includes(null)
      if (isTooLarge) {
        findings.push(buildTooLargeFinding(reason, findingPaths))
        continue
      }
      const violationPaths = violationsPerField.flatMap((paths) => paths ?? [])
      const path = findPathWithoutPlaceholder(object, violationPaths)
      if (path) findings.push({ paths: findingPaths, message: describeObjectViolation(reason, object, path) })
    }
    return findings
  }
}

/**
 * Returns the first path whose value contains no placeholder. Another tool fills in placeholders later, so we
 * cannot judge such a value.
 */
function findPathWithoutPlaceholder(object: JsonObject, paths: readonly Path[]): Path | undefined {
  const placeholderPaths = findPlaceholderPaths(object)
  const containsPlaceholder = (path: Path): boolean =>
    placeholderPaths.some((placeholderPath) => isPathPrefix(path, placeholderPath))
  return paths.find((path) => !containsPlaceholder(path))
}

/**
 * Lists the values that match a path with wildcards. For example, in `{ a: [5, 6] }`, the path `a[]` matches
 * 5 and 6.
 *
 * If only the last key of the path is missing from its map, the value is null, so that a schema can require
 * it.
 */
function listValuesAtPath(value: Json, remainingPath: Path, walkedPath: Path = []): readonly PathValue[] {
  const [keyOrWildcard] = remainingPath
  if (keyOrWildcard === undefined) return [{ path: walkedPath, value }]
  const isLastKey = remainingPath.length === 1
  return listMatchingKeys(value, keyOrWildcard).flatMap((key) => {
    const childPath = [...walkedPath, key]
    const child = getAtPath(value, [key])
    if (child !== undefined) return listValuesAtPath(child, remainingPath.slice(1), childPath)
    return isLastKey && isObject(value) ? [{ path: childPath, value: null }] : []
  })
}

/** Returns the keys or list indexes for which a wildcard stands. An ordinary key stands for itself. */
function listMatchingKeys(value: Json, keyOrWildcard: string): readonly string[] {
  if (keyOrWildcard === '*' && isObject(value)) return Object.keys(value)
  if (keyOrWildcard === '[]' && Array.isArray(value)) return Object.keys(value)
  return [keyOrWildcard]
}

/** Returns the rule's reason. For a scalar, it adds a sentence such as `"standard" is not allowed.` */
function describeViolation(reason: string, value: Json | undefined): string {
  if (value === undefined || typeof value === 'object') return reason
  const json = JSON.stringify(value)
  const shownValue = json.length > maxQuotedValueLength ? `${json.slice(0, maxQuotedValueLength)}…` : json
  const sentence = t`${shownValue} is not allowed.`
  return `${reason} ${sentence}`
}

/** Describes a violation together with its place, such as `(Service demo, spec.type)`. */
function describeObjectViolation(reason: string, object: JsonObject, path: Path): string {
  const kindAndName = `${read.scalarAsString(object, ['kind'])} ${read.scalarAsString(object, ['metadata', 'name'])}`
  const place = path.length === 0 ? kindAndName : `${kindAndName}, ${formatPath(path)}`
  return `${describeViolation(reason, getAtPath(object, path))} (${place})`
}

function buildTooLargeFinding(reason: string, paths: readonly Path[]): RawFinding {
  return { paths, message: t`${reason} This could not be checked, because the values are too large.` }
}

/** Creates a finder that charges each validation to the budget. */
function createViolationFinder(
  schema: JsonObject | boolean | undefined,
  budget: TeamRuleBudget,
): ViolationFinder {
  // A schema can also be `true`, which accepts everything, or `false`, which accepts nothing. The validator
  // needs an object, so such a schema is wrapped.
  const rootSchema = isObject(schema) ? schema : { allOf: [schema ?? true] }
  const schemaSize = countNodes(rootSchema)
  return ({ path, value }) => {
    const stepCount = schemaSize * countNodes(value)
    if (stepCount > budget.remainingSteps) return null
    budget.remainingSteps -= stepCount
    // Any JSON value works, although the parameter is declared as an object.
    const relativePaths = listViolationPaths(rootSchema, value as JsonObject)
    if (!relativePaths) return null
    return relativePaths.map((relativePath) => [...path, ...relativePath])
  }
}

/** Lists each path once. Returns null if the validator gives up. */
function listViolationPaths(schema: JsonObject, value: JsonObject): readonly Path[] | null {
  try {
    const violations = explainSchemaErrors(schema, value, getValidator(schema).validate(value))
    const pathsByText = new Map(violations.map(({ path = [] }) => [formatPath(path), path]))
    return [...pathsByText.values()]
  } catch (error) {
    // A `HelmError` means that a pattern takes too much work, and a `RangeError` that the schema refers to
    // itself without end.
    if (error instanceof HelmError || error instanceof RangeError) return null
    throw error
  }
}

/** Counts the maps, lists and scalars in a value. */
function countNodes(value: Json): number {
  if (typeof value !== 'object' || value === null) return 1
  return Object.values(value).reduce((sum: number, child: Json) => sum + countNodes(child), 1)
}
