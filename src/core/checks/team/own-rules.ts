import { t } from '../../../i18n/index.ts'
import { supportsSetting } from '../../chart/catalog/fields.ts'
import { SchemaValidator } from '../../chart/catalog/schema-validator.ts'
import { explainErrors } from '../../chart/catalog/validate.ts'
import type { Edit } from '../../config.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import { isObject, type Json, type JsonObject, type Path, type PathValue } from '../../text/json.ts'
import type { Fix, RawFinding, Rule, RuleContext } from '../engine/rule.ts'
import { findPlaceholderPaths } from '../../text/values/placeholders.ts'
import { parseValuesPath } from '../../text/values/read-path.ts'
import { formatPath, getAtPath, isPathPrefix, read } from '../../text/values/tree.ts'
import type { TeamRule } from './team.ts'

// A team writes its own rules as JSON Schemas for the values or for the rendered objects. This file converts
// them to the same form as the built-in rules.

/**
 * Limits the validation work of all rules of a team together. Schemas have no references, so a rule costs at
 * most the size of its schema times that of the values. Real rules need a thousandth of the limit.
 */
export interface TeamRuleBudget {
  left: number
}
export const maxTeamRuleWork = 10_000_000

/** Nobody would read more. */
const maxProblems = 20

/**
 * Converts a team's rule, so that fixes, placeholders and running clusters are treated as for built-in rules.
 */
export function convertTeamRule(teamRule: TeamRule, team: string, budget: TeamRuleBudget): Rule {
  const { id, title, reason, severity = 'error', link, purpose } = teamRule
  const findProblems =
    teamRule.objects === undefined
      ? createValuesCheck(teamRule, budget)
      : createObjectsCheck(teamRule, budget)
  const fix = convertFix(teamRule)
  return {
    id,
    severity,
    title,
    why: reason,
    docs: link === undefined ? [] : [link],
    teamName: team,
    check(context) {
      if (purpose !== undefined && purpose !== context.cluster.intent) return []
      return findProblems(context)
        .slice(0, maxProblems)
        .map((problem) => ({ ...problem, ...(fix && { fix }) }))
    },
    examples: { bad: [], good: [] },
  }
}

function convertFix({ fix }: TeamRule): Fix | null {
  if (!fix) return null
  const edits = Object.entries(fix.set).map(([key, value]): Edit => {
    const path = parseValuesPath(key) ?? []
    return value === null ? { op: 'unset', path } : { op: 'set', path, value }
  })
  return { kind: 'safe', title: fix.title, patch: { edits } }
}

type ProblemFinder = (context: RuleContext) => readonly RawFinding[]

/**
 * Creates the check of a rule about the values. It applies the schema to each setting that matches the path
 * `setting`, or to all values.
 */
function createValuesCheck(
  { reason, setting, values: schema = true }: TeamRule,
  budget: TeamRuleBudget,
): ProblemFinder {
  const root = setting === undefined ? [] : (parseValuesPath(setting) ?? [])
  const findViolations = createViolationFinder(schema, budget)
  const fixedPrefix = root.slice(0, root.includes('*') ? root.indexOf('*') : root.length)
  return ({ values, catalog }) => {
    if (!supportsSetting(catalog, fixedPrefix))
      return [{ paths: [], message: t`${reason} Chart ${catalog.minor} has no setting ${formatPath(root)}.` }]
    return expandPath(values, root).flatMap((field): readonly RawFinding[] => {
      const violations = findViolations(field.value)
      if (!violations) return [buildUncheckedProblem(reason, [field.path])]
      return violations.map((path) => {
        const fullPath = [...field.path, ...path]
        return {
          paths: [fullPath],
          message: `${reason}${describeRejectedValue(getAtPath(values, fullPath))}`,
        }
      })
    })
  }
}

/**
 * Creates the check of a rule about rendered objects. It applies the schema to the `field` of each object of
 * a `kind`. Fields with a placeholder, which another tool fills in later, are not judged.
 */
function createObjectsCheck(teamRule: TeamRule, budget: TeamRuleBudget): ProblemFinder {
  const { reason, setting, kind, field = '', objects: schema = true } = teamRule
  const paths = setting === undefined ? [] : [parseValuesPath(setting) ?? []]
  const findViolations = createViolationFinder(schema, budget)
  return ({ renderedChart }) =>
    (renderedChart?.objects ?? [])
      .filter((object) => kind === undefined || object['kind'] === kind)
      .flatMap((object): readonly RawFinding[] => {
        const placeholderPaths = findPlaceholderPaths(object)
        const violationsPerField = expandPath(object, parseValuesPath(field) ?? []).map(
          (match) => findViolations(match.value)?.map((path) => [...match.path, ...path]) ?? null,
        )
        // Null means that the check would take too much work.
        if (violationsPerField.includes(null)) return [buildUncheckedProblem(reason, paths)]
        // Report only one finding for each object, because its containers often have the same fault.
        const path = violationsPerField
          .flatMap((violations) => violations ?? [])
          .find(
            (violation) =>
              !placeholderPaths.some((placeholderPath) => isPathPrefix(violation, placeholderPath)),
          )
        if (!path) return []
        const name = `${read.scalarAsString(object, ['kind'])} ${read.scalarAsString(object, ['metadata', 'name'])}`
        const location = path.length === 0 ? name : `${name}, ${formatPath(path)}`
        return [
          { paths, message: `${reason}${describeRejectedValue(getAtPath(object, path))} (${location})` },
        ]
      })
}

/**
 * Lists the values at a path, in which `[]` stands for all items and `*` for all keys. A missing key of a map
 * that exists counts as null.
 */
function expandPath(value: Json, [key, ...rest]: Path, parentPath: Path = []): readonly PathValue[] {
  if (key === undefined) return [{ path: parentPath, value }]
  const isWildcard = key === '*' ? isObject(value) : key === '[]' && Array.isArray(value)
  return (isWildcard ? Object.keys(value as JsonObject) : [key]).flatMap((childKey) => {
    const path = [...parentPath, childKey]
    const child = getAtPath(value, [childKey])
    if (child !== undefined) return expandPath(child, rest, path)
    return rest.length === 0 && isObject(value) ? [{ path, value: null }] : []
  })
}

/** Returns a sentence such as ` "standard" is not allowed.`, or '' if the value is not a scalar. */
function describeRejectedValue(value: Json | undefined): string {
  if (value === undefined || typeof value === 'object') return ''
  const text = JSON.stringify(value)
  return ` ${t`${text.length > 80 ? `${text.slice(0, 80)}…` : text} is not allowed.`}`
}

const buildUncheckedProblem = (reason: string, paths: readonly Path[]): RawFinding => ({
  paths,
  message: t`${reason} This could not be checked, because the values are too large.`,
})

/**
 * Returns a function that lists the paths at which a value violates a schema. It returns null if that takes
 * too much work.
 */
function createViolationFinder(
  schema: JsonObject | boolean,
  budget: TeamRuleBudget,
): (value: Json) => readonly Path[] | null {
  const rootSchema = isObject(schema) ? schema : { allOf: [schema] }
  const schemaSize = countNodes(rootSchema)
  let validator: SchemaValidator | null = null
  return (value) => {
    const cost = schemaSize * countNodes(value)
    if (cost > budget.left) return null
    budget.left -= cost
    const stopsAtFirstError = false
    validator ??= new SchemaValidator(rootSchema, stopsAtFirstError)
    try {
      // The type of the validator is narrower than what it accepts.
      const instance = value as JsonObject
      const paths = explainErrors(rootSchema, instance, validator.validate(instance)).map(
        ({ path = [] }) => path,
      )
      return [...new Map(paths.map((path) => [formatPath(path), path])).values()]
    } catch (error) {
      // A pattern takes too much work, or there are hundreds of thousands of violations.
      if (error instanceof HelmError || error instanceof RangeError) return null
      throw error
    }
  }
}

/** Counts the maps, lists and scalars in a value. */
const countNodes = (value: Json): number =>
  typeof value === 'object' && value !== null
    ? Object.values(value).reduce((sum: number, child: Json) => sum + countNodes(child), 1)
    : 1
