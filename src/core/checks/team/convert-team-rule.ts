import { t } from '../../../i18n/index.ts'
import { supportsSetting } from '../../chart/catalog/fields.ts'
import { SchemaValidator } from '../../chart/catalog/schema-validator.ts'
import type { Edit } from '../../config.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import { isObject, type Json, type JsonObject, type Path, type PathValue } from '../../text/json.ts'
import type { Fix, RawFinding, Rule, RuleContext } from '../engine/rule.ts'
import { findPlaceholderPaths } from '../../text/values/placeholders.ts'
import { parseValuesPath } from '../../text/values/parse-path.ts'
import { formatPath, getAtPath, isPathPrefix, read } from '../../text/values/tree.ts'
import type { TeamRule } from './team.ts'
import { explainSchemaErrors } from '../../chart/catalog/explain-schema-errors.ts'

// A team writes its own rules as JSON Schemas for the values or for the rendered objects. This file converts
// them to the same form as the built-in rules.
//
// The paths in a team's rule were validated when the team's file was read. So `parseValuesPath` succeeds, and
// `?? []` only satisfies the compiler.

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

/** Lists the paths in a value that violate a schema. Returns null if that takes too much work. */
type ViolationFinder = (value: Json) => readonly Path[] | null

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
    const path = parseValuesPath(pathText) ?? []
    return value === null ? { op: 'unset', path } : { op: 'set', path, value }
  })
  return { kind: 'safe', title: fix.title, patch: { edits } }
}

/**
 * Creates the check of a rule about the values. It applies the schema to each setting that matches the rule's
 * `setting`, or else to the values as a whole.
 */
function createValuesCheck(teamRule: TeamRule, budget: TeamRuleBudget): RuleCheck {
  const { reason, setting } = teamRule
  const settingPath = setting === undefined ? [] : (parseValuesPath(setting) ?? [])
  const pathBeforeWildcard = cutAtWildcard(settingPath)
  const findViolations = createViolationFinder(teamRule.values, budget)
  return ({ values, catalog }) => {
    if (!supportsSetting(catalog, pathBeforeWildcard)) {
      return [
        {
          paths: [],
          message: t`${reason} Chart ${catalog.minor} has no setting ${formatPath(settingPath)}.`,
        },
      ]
    }
    return expandPath(values, settingPath).flatMap((match) => {
      const relativePaths = findViolations(match.value)
      if (!relativePaths) return [buildTooLargeFinding(reason, [match.path])]
      return relativePaths.map((relativePath) => {
        const path = [...match.path, ...relativePath]
        return { paths: [path], message: describeViolation(reason, getAtPath(values, path)) }
      })
    })
  }
}

function cutAtWildcard(path: Path): Path {
  return path.includes('*') ? path.slice(0, path.indexOf('*')) : path
}

/**
 * Creates the check of a rule about rendered objects. It applies the schema to the rule's `field` in each
 * object of the rule's `kind`. An object gets at most one finding, because its containers often have the same
 * violation.
 */
function createObjectsCheck(teamRule: TeamRule, budget: TeamRuleBudget): RuleCheck {
  const { reason, setting, kind, field = '' } = teamRule
  // Here, `setting` is not checked. It only says at which setting the findings are shown.
  const findingPaths = setting === undefined ? [] : [parseValuesPath(setting) ?? []]
  const fieldPath = parseValuesPath(field) ?? []
  const findViolations = createViolationFinder(teamRule.objects, budget)
  return ({ renderedChart }) => {
    const findings: RawFinding[] = []
    for (const object of renderedChart?.objects ?? []) {
      if (kind !== undefined && object['kind'] !== kind) continue
      const violationPaths = findViolationsInObject(object, fieldPath, findViolations)
      if (!violationPaths) {
        findings.push(buildTooLargeFinding(reason, findingPaths))
        continue
      }
      const path = findPathWithoutPlaceholder(object, violationPaths)
      if (path) findings.push({ paths: findingPaths, message: describeObjectViolation(reason, object, path) })
    }
    return findings
  }
}

/**
 * Lists the violations in all fields that match `fieldPath`. Returns null if one of them takes too much work.
 */
function findViolationsInObject(
  object: JsonObject,
  fieldPath: Path,
  findViolations: ViolationFinder,
): readonly Path[] | null {
  const violationPaths: Path[] = []
  let isComplete = true
  for (const match of expandPath(object, fieldPath)) {
    const relativePaths = findViolations(match.value)
    if (!relativePaths) {
      // The remaining fields are still validated, and use up their share of the budget.
      isComplete = false
      continue
    }
    for (const relativePath of relativePaths) violationPaths.push([...match.path, ...relativePath])
  }
  return isComplete ? violationPaths : null
}

/**
 * Returns the first path whose value contains no placeholder. Another tool fills those in later, so we cannot
 * judge them.
 */
function findPathWithoutPlaceholder(object: JsonObject, paths: readonly Path[]): Path | undefined {
  const placeholderPaths = findPlaceholderPaths(object)
  const containsPlaceholder = (path: Path): boolean =>
    placeholderPaths.some((placeholderPath) => isPathPrefix(path, placeholderPath))
  return paths.find((path) => !containsPlaceholder(path))
}

/**
 * Lists the values at a path, in which `[]` stands for all items and `*` for all keys. If only the last key
 * is missing from its map, the value is null, so that a schema can require it.
 */
function expandPath(value: Json, [key, ...remainingKeys]: Path, parentPath: Path = []): readonly PathValue[] {
  if (key === undefined) return [{ path: parentPath, value }]
  const selectsAllChildren = (key === '*' && isObject(value)) || (key === '[]' && Array.isArray(value))
  const childKeys = selectsAllChildren ? Object.keys(value as JsonObject) : [key]
  return childKeys.flatMap((childKey) => {
    const path = [...parentPath, childKey]
    const child = getAtPath(value, [childKey])
    if (child !== undefined) return expandPath(child, remainingKeys, path)
    const isLastKeyOfMap = remainingKeys.length === 0 && isObject(value)
    return isLastKeyOfMap ? [{ path, value: null }] : []
  })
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

/** In JSON Schema, `true` is the schema that accepts everything, and `false` the one that accepts nothing. */
function createViolationFinder(
  schema: JsonObject | boolean | undefined,
  budget: TeamRuleBudget,
): ViolationFinder {
  const rootSchema = isObject(schema) ? schema : { allOf: [schema ?? true] }
  const schemaSize = countNodes(rootSchema)
  let validator: SchemaValidator | null = null
  return (value) => {
    const stepCount = schemaSize * countNodes(value)
    if (stepCount > budget.remainingSteps) return null
    budget.remainingSteps -= stepCount
    validator ??= new SchemaValidator(rootSchema, { stopsAtFirstError: false })
    // The validator accepts any JSON value, although its parameter is declared as an object.
    return listViolationPaths(validator, rootSchema, value as JsonObject)
  }
}

/** Lists each path once. Returns null if the validator gives up. */
function listViolationPaths(
  validator: SchemaValidator,
  schema: JsonObject,
  value: JsonObject,
): readonly Path[] | null {
  try {
    const violations = explainSchemaErrors(schema, value, validator.validate(value))
    const pathsByText = new Map(violations.map(({ path = [] }) => [formatPath(path), path]))
    return [...pathsByText.values()]
  } catch (error) {
    // A `HelmError` means that a pattern takes too much work, and a `RangeError` that there are hundreds of
    // thousands of violations.
    if (error instanceof HelmError || error instanceof RangeError) return null
    throw error
  }
}

/** Counts the maps, lists and scalars in a value. */
function countNodes(value: Json): number {
  if (typeof value !== 'object' || value === null) return 1
  return Object.values(value).reduce((sum: number, child: Json) => sum + countNodes(child), 1)
}
