import { type DeriveOptions, deriveManifests } from '../../core/derive.ts'
import {
  applyPatch,
  type Fix,
  type Finding,
  applyAllSafeFixes,
  emptyStartingPoint,
  type LoadedChart,
  type Config,
} from '../../core/index.ts'
import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import { performAction } from '../../wizard/actions/perform.ts'
import { createCliDeriveOptions } from '../command.ts'
import { type TeamAndValuesFiles, buildTeamPolicyForRelease, type LintVerdict } from './check-values.ts'
import type { FailOn } from './options.ts'
import { createFindingFilter, type FindingFilterOptions } from './report-findings.ts'
import { collectFixSafetyContext } from './fix-safety-context.ts'
import { runRulesHidingAssumedNamespace, type AssumedReleaseNames } from './assumed-namespace.ts'

// Applies the safe fixes of `lint --fix` to a configuration in memory. Nothing is printed or saved here.

/** A configuration with its findings, and the inputs that are needed to check it again after a fix. */
export interface FixInputs extends TeamAndValuesFiles {
  readonly chart: LoadedChart
  readonly importResult: ImportedRelease
  readonly verdict: LintVerdict & { readonly config: Config }
  /** Which of the release's name and namespace the user did not give. */
  readonly assumedNames: AssumedReleaseNames
  readonly failOn: FailOn | undefined
}

/** The fixed configuration, the findings that were fixed, and those that remain. */
export type SafeFixesResult = ReturnType<typeof applyAllSafeFixes>

/** Matches a key of a path that is an index in a list, such as `0`. */
const listIndexPattern = /^\d+$/

/** Applies the safe fixes of the findings that `lint` prints with these options. */
export function computeSafeFixes(inputs: FixInputs, options: FindingFilterOptions): SafeFixesResult {
  const { verdict, chart, importResult, failOn } = inputs
  const deriveOptions = buildFixDeriveOptions(inputs)
  const isPrinted = createFindingFilter({ verdict, failOn, locateValue: importResult.locateValue }, options)
  const printedFindingIds = new Set(verdict.findings.filter(isPrinted).map(formatIdWithoutListIndices))
  const runRules = (config: Config) =>
    runRulesHidingAssumedNamespace(config, chart, deriveOptions, inputs.assumedNames)

  const result = applyAllSafeFixes(verdict.config, runRules, {
    shouldFix: (finding) => printedFindingIds.has(formatIdWithoutListIndices(finding)),
    applyFix: (config, patch) => applyFixLikeWebPage(config, patch, chart),
  })

  // A finding that is still there at the end must not be listed as fixed.
  const remainingFindingIds = new Set(result.findings.map(formatExactId))
  const resolvedFindings = result.applied.filter(
    (finding) => !remainingFindingIds.has(formatExactId(finding)),
  )
  return { ...result, applied: resolvedFindings }
}

/** Collects what the rules need to know besides the values, such as the team's rules and the other files. */
export function buildFixDeriveOptions(inputs: FixInputs): DeriveOptions {
  const { importResult } = inputs
  return {
    ...createCliDeriveOptions(),
    ...collectFixSafetyContext(importResult, inputs),
    findScalarSpelling: importResult.findSpelling,
    hasVclusterPlatform: importResult.kind === 'platform',
    convertedFromDistro: importResult.convertedFromDistro,
    team: buildTeamPolicyForRelease(importResult, inputs),
  }
}

/** Applies a fix with the side effects that it has in the web form, which may update related settings. */
function applyFixLikeWebPage(config: Config, patch: Fix['patch'], chart: LoadedChart): Config {
  const charts = {
    getCatalog: () => chart.catalog,
    renderManifests: (configToRender: Config) => deriveManifests(configToRender, chart),
  }
  // Values from a file are not based on one of the form's ready-made configurations.
  const configFromFile = { ...config, start: emptyStartingPoint }
  const configWithSideEffects = performAction(configFromFile, { type: 'fix', patch }, charts)
  // One side effect must be left out. The form infers the purpose (such as production) before the fix, and
  // stores it in `cluster`. But the next run of `lint` will infer the purpose from the fixed file. So
  // `cluster` comes from the plain patch.
  const { cluster } = applyPatch(config, patch)
  return { ...configWithSideEffects, cluster }
}

/**
 * Identifies a finding by its rule and first path. List indices are left out, because they shift when a fix
 * removes an earlier item.
 */
function formatIdWithoutListIndices({ rule, paths }: Finding): string {
  const [firstPath = []] = paths
  return JSON.stringify([rule, firstPath.filter((key) => !listIndexPattern.test(key))])
}

function formatExactId({ rule, paths, message }: Finding): string {
  return JSON.stringify([rule, paths, message])
}
