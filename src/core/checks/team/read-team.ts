import { t } from '../../../i18n/index.ts'
import { findSimilarName } from '../../chart/catalog/fields.ts'
import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { SchemaValidator } from '../../chart/catalog/schema-validator.ts'
import { explainErrors, type HelmRejection } from '../../chart/catalog/validate.ts'
import { Regex } from '../../text/go/regex/regex.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { cleanPaste } from '../../text/paste/clean-paste.ts'
import { rules } from '../rules/index.ts'
import { resolveRuleId } from '../engine/renamed.ts'
import { createYamlLocator } from '../../text/values/locate.ts'
import { parseValuesPath } from '../../text/values/read-path.ts'
import { formatPath } from '../../text/values/tree.ts'
import { parseYaml, getYamlErrorReason } from '../../text/values/yaml.ts'
import { unusedAcceptRuleId } from './comments.ts'
import { fileRuleIds } from './file-rules.ts'
import type { Team } from './team.ts'
import schema from './team.schema.json'

// Parses and validates `vcluster-wizard.yaml`, the file in which a team defines its own rules, severities and
// accepted findings.

/** A mistake in the file. Line and column count from 1. */
export interface TeamProblem {
  readonly message: string
  readonly line: number
  readonly column: number
}

export type ReadTeamResult =
  | { readonly ok: true; readonly team: Team }
  | { readonly ok: false; readonly problems: readonly TeamProblem[] }

/** `cleanPaste` restores lost indentation from known chart settings, and this file has none of them. */
const noKnownSettings: KnownSettingsTree = { data: null, children: new Map() }

let validator: SchemaValidator | null = null

/** Reads the file and checks it against its published schema. An empty file is valid. */
export function readTeamFile(input: string): ReadTeamResult {
  const { text, question } = cleanPaste(input, noKnownSettings)
  // A `question` is damage from copying and pasting that cannot be repaired without asking the user.
  if (question) return { ok: false, problems: [{ ...question, column: 1 }] }
  const parsed = parseYaml(text)
  if (!parsed.ok)
    return {
      ok: false,
      problems: [{ message: getYamlErrorReason(parsed), line: parsed.line, column: parsed.column }],
    }
  const value = parsed.value ?? {}
  // The validator takes maps only, and reports any other value by its type.
  const map = value as JsonObject
  const stopsAtFirstError = false
  validator ??= new SchemaValidator(schema, stopsAtFirstError)
  const rejections = explainErrors(schema, map, validator.validate(map))
  const team = map as Team
  const problems = rejections.length > 0 ? rejections.map(clarifyDateMessage) : findSemanticFaults(team)
  if (problems.length === 0) return { ok: true, team }
  const locate = createYamlLocator(text)
  return {
    ok: false,
    problems: problems
      .map(({ message, path = [] }) => {
        const { startLine: line = 1, startColumn: column = 1 } = locate(path) ?? {}
        return { message, line, column }
      })
      .toSorted((a, b) => a.line - b.line),
  }
}

type Fault = Pick<HelmRejection, 'message' | 'path'>

/** Replaces the schema's message about a date, which would only show a regular expression. */
const clarifyDateMessage = ({ message, path = [] }: Fault): Fault => ({
  message: path.at(-1) === 'until' ? t`${formatPath(path)} must be a date, such as 2027-03-31.` : message,
  path,
})

const listBuiltInRuleIds = (): readonly string[] => [
  ...rules.map(({ id }) => id),
  ...Object.values(fileRuleIds),
  unusedAcceptRuleId,
]

/** Finds the faults that the schema cannot express. */
function findSemanticFaults(team: Team): readonly Fault[] {
  const { rules: teamRules = [], severities = {}, accept = [], neverAccept = [] } = team
  const ids = [...listBuiltInRuleIds(), ...teamRules.map(({ id }) => id)]
  const ruleReferences: readonly (readonly [id: string, path: Path])[] = [
    ...Object.keys(severities).map((id) => [id, ['severities', id]] as const),
    ...accept.map(({ rule }, index) => [rule, ['accept', String(index), 'rule']] as const),
    ...neverAccept.map((id, index) => [id, ['neverAccept', String(index)]] as const),
  ]
  const settingReferences: readonly (readonly [text: string | undefined, path: Path])[] = [
    ...accept.map(({ path }, index) => [path, ['accept', String(index), 'path']] as const),
    ...teamRules.flatMap(({ setting, field, fix }, index) => [
      [setting, ['rules', String(index), 'setting']] as const,
      [field, ['rules', String(index), 'field']] as const,
      ...Object.keys(fix?.set ?? {}).map(
        (key) => [key, ['rules', String(index), 'fix', 'set', key]] as const,
      ),
    ]),
  ]
  return [
    ...ruleReferences.flatMap(([id, path]) =>
      ids.includes(resolveRuleId(id)) ? [] : [describeUnknownRule(id, ids, path)],
    ),
    ...settingReferences.flatMap(([text, path]) =>
      text === undefined || parseValuesPath(text)
        ? []
        : [{ message: t`${JSON.stringify(text)} is not a valid setting.`, path }],
    ),
    ...teamRules.flatMap((rule, index) => {
      const path = ['rules', String(index)]
      const positionInIds = ids.length - teamRules.length + index
      const isIdTaken = ids.indexOf(rule.id) < positionInIds
      const hasBothOrNoSchemas = (rule.values === undefined) === (rule.objects === undefined)
      return [
        ...(isIdTaken ? [{ message: t`There is already a rule "${rule.id}".`, path: [...path, 'id'] }] : []),
        ...(hasBothOrNoSchemas ? [{ message: t`A rule needs either "values" or "objects".`, path }] : []),
        ...findInvalidPatterns(rule as unknown as JsonObject, path),
      ]
    }),
  ]
}

function describeUnknownRule(id: string, ids: readonly string[], path: Path): Fault {
  const suggestion = findSimilarName(id, ids)
  const message = t`There is no rule "${id}".`
  return { message: suggestion === null ? message : `${message} ${t`Did you mean "${suggestion}"?`}`, path }
}

/** Finds patterns that Go cannot parse. They would match nothing, or everything. */
function findInvalidPatterns(value: Json, path: Path): readonly Fault[] {
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value as JsonObject).flatMap(([key, child]) => {
    const childPath = [...path, key]
    let patterns: readonly Json[] = []
    if (key === 'pattern') patterns = [child]
    else if (key === 'patternProperties' && isObject(child)) patterns = Object.keys(child)
    const invalidPatterns = patterns.filter(
      (pattern) => typeof pattern === 'string' && !isValidPattern(pattern),
    )
    return [
      ...invalidPatterns.map((pattern) => ({
        message: t`${formatPath(childPath)}: ${JSON.stringify(pattern)} is not a valid pattern.`,
        path: childPath,
      })),
      ...findInvalidPatterns(child, childPath),
    ]
  })
}

function isValidPattern(text: string): boolean {
  try {
    // Only an exception matters here, not whether the pattern matches.
    new Regex(text, () => {}).matches('')
    return true
  } catch (error) {
    if (error instanceof HelmError) return false
    throw error
  }
}
