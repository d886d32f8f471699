import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { type Defect, defects } from '../../core/chart/facts/defects.ts'
import type { Json, JsonObject } from '../../core/text/json.ts'
import { splitDottedPath, setAtPath } from '../../core/text/values/tree.ts'
import { symptoms } from '../symptoms/index.ts'
import type { Cause, SettingCondition, Symptom } from '../symptoms/symptom.ts'
import type { ProblemDetails } from './problem-details.ts'
import { rankPossibleCauses } from './likely-causes.ts'
import type { ValuesFileFacts } from './file-facts.ts'

const noFile: ValuesFileFacts = {
  errorLine: '',
  values: null,
  effectiveValues: null,
  chartVersion: null,
  doRolesGrantPermission: null,
  ruleIdsOfConfirmedCauses: [],
  findPathInFaultyComponent: (path) => path,
}

/** A value that meets a condition, and one that does not. */
function valuesFor({ operator, expectedValue: expected = null }: SettingCondition): readonly [Json, Json] {
  const other = typeof expected === 'boolean' ? !expected : 'other'
  const all = {
    set: ['some', ''],
    unset: ['', 'some'],
    is: [expected, other],
    not: [other, expected],
    gt: [Number(expected) + 1, expected],
    contains: [expected, 'other'],
  } as const
  return all[operator]
}

const withValues = (effective: JsonObject): Partial<ValuesFileFacts> => ({
  values: effective,
  effectiveValues: effective,
})

/** A file that fits a cause, and changes of which each one contradicts it. */
function filesFor({
  requiredConditions = [],
  requiredChartDefect,
  excludingChartDefect,
  fixedInVersions = [],
  firstAffectedVersion,
  assumedPermissionState,
  lintRuleId,
}: Cause) {
  const values = requiredConditions.reduce<JsonObject>(
    (all, condition) => setAtPath(all, splitDottedPath(condition.path), valuesFor(condition)[0]),
    {},
  )
  const fault: Partial<Defect> = requiredChartDefect
    ? defects[requiredChartDefect]
    : { fixedIn: fixedInVersions.filter((text) => text.startsWith('0.')) }
  const ruledOut: Partial<Defect> | undefined = excludingChartDefect && defects[excludingChartDefect]
  const fixes = fault.fixedIn ?? []
  const fitting: ValuesFileFacts = {
    ...noFile,
    ...withValues(values),
    chartVersion: fixes.length > 0 ? (fault.since ?? firstAffectedVersion ?? '0.20.0') : '0.99.0',
    doRolesGrantPermission: assumedPermissionState === 'rendered',
    ruleIdsOfConfirmedCauses: lintRuleId === undefined ? [] : [lintRuleId],
  }
  const contradictions = requiredConditions.map((condition) =>
    withValues(setAtPath(values, splitDottedPath(condition.path), valuesFor(condition)[1])),
  )
  for (const fixedVersion of fixes) contradictions.push({ chartVersion: fixedVersion })
  if (fixes.length > 0) contradictions.push({ chartVersion: '0.99.0' })
  if (ruledOut) contradictions.push({ chartVersion: ruledOut.since ?? '0.20.0' })
  if (assumedPermissionState)
    contradictions.push({ doRolesGrantPermission: assumedPermissionState !== 'rendered' })
  if (lintRuleId !== undefined) contradictions.push({ ruleIdsOfConfirmedCauses: ['another-rule'] })
  return { fitting, contradictions }
}

/** The symptom with a text that shows one of its causes. */
function shownBy(symptom: Symptom, index: number): ProblemDetails {
  const causes = (symptom.causes ?? []).map((cause, at) =>
    at === index && cause.supportingPatterns
      ? { ...cause, supportingPatterns: [/^shown$/], excludingPatterns: [] }
      : cause,
  )
  const subject = {
    kind: '',
    role: causes[index]?.appliesToComponents?.[0] ?? 'control-plane',
    isInsideVirtualCluster: false,
  }
  const problem: Partial<ProblemDetails['problem']> = {
    symptom: { ...symptom, causes },
    subject,
    logSources: new Set(),
  }
  return {
    problem: problem as ProblemDetails['problem'],
    searchText: 'shown',
    settingPath: null,
    settingVersionRange: 'from 0.24 on',
    failedDnsLookup: null,
    involvesVirtualCluster: true,
  }
}

const unrelated = fc.dictionary(fc.constantFrom('telemetry', 'plugins', 'logging'), fc.string())

describe.each(symptoms.filter(({ causes }) => causes).map((symptom) => [symptom.id, symptom] as const))(
  '%s',
  (_, symptom) => {
    test('a file that fits a cause keeps it, and one that contradicts it drops it', async () => {
      for (const [index, cause] of (symptom.causes ?? []).entries()) {
        const details = shownBy(symptom, index)
        const { fitting, contradictions } = filesFor(cause)
        const isFound = (file: ValuesFileFacts, others: JsonObject): boolean => {
          const effective = file.effectiveValues && { ...others, ...file.effectiveValues }
          return (
            rankPossibleCauses(details, { ...file, effectiveValues: effective })?.some(
              (likelyCause) => likelyCause.indexInTable === index,
            ) ?? false
          )
        }
        await fc.assert(
          fc.property(unrelated, (others) => {
            const kept = [noFile, fitting].map((file) => isFound(file, others))
            const despite = contradictions.filter((change) => isFound({ ...fitting, ...change }, others))
            expect({ title: cause.title, kept, despite }).toEqual({
              title: cause.title,
              kept: [true, true],
              despite: [],
            })
          }),
          { numRuns: 3 },
        )
      }
    })
  },
)
