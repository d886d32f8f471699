import { type DeriveOptions, deriveManifests } from '../../core/derive.ts'
import {
  applyPatch,
  type Fix,
  type Finding,
  applyAllSafeFixes,
  emptyStartingPoint,
  type LoadedChart,
  type Config,
  getAtPath,
} from '../../core/index.ts'
import type { ImportedRelease } from '../../import/index.ts'
import { performAction } from '../../wizard/actions/perform.ts'
import { createCliDeriveOptions } from '../command.ts'
import { type TeamAndValuesFiles, buildTeamPolicyForRelease, type LintVerdict } from './check-values.ts'
import type { FailOn } from './options.ts'
import { createFindingFilter, type FindingFilterOptions } from './report-findings.ts'
import { collectFixSafetyContext } from './fix-safety-context.ts'
import { runRulesHidingAssumedNamespace, type AssumedReleaseParts } from './assumed-namespace.ts'

// Applies the safe fixes of `lint --fix` to a configuration in memory. Nothing is printed or saved here.

/** A configuration with its findings, and the inputs that are needed to check it again after a fix. */
export interface FixInputs extends TeamAndValuesFiles {
  readonly chart: LoadedChart
  readonly importResult: ImportedRelease
  /** The result of the first check: the configuration and its findings. */
  readonly verdict: LintVerdict & { readonly config: Config }
  /** Which of the release's name and namespace the user did not give. */
  readonly assumedNames: AssumedReleaseParts
  /** The lowest severity that makes `lint` fail, from `--fail-on`. With `info`, all findings are printed. */
  readonly failOn: FailOn | undefined
}

/** The fixed configuration, the findings that were fixed, and those that remain. */
export type SafeFixesResult = ReturnType<typeof applyAllSafeFixes>

/** Applies the safe fixes of the findings that `lint` prints with these options. */
export function computeSafeFixes(inputs: FixInputs, options: FindingFilterOptions): SafeFixesResult {
  const { verdict, chart, importResult, failOn } = inputs
  const deriveOptions = buildFixDeriveOptions(inputs)
  const isPrinted = createFindingFilter({ verdict, failOn, locateValue: importResult.locateValue }, options)
  const printedFindingIds = new Set(verdict.findings.filter(isPrinted).map(formatIdWithoutListIndices))
  // If the user gave no namespace, `lint` makes one up. This check keeps the made-up namespace out of the
  // messages, and offers no fix that would write it into the file.
  const runRules = (config: Config) =>
    runRulesHidingAssumedNamespace(config, chart, deriveOptions, inputs.assumedNames)

  const result = applyAllSafeFixes(verdict.config, runRules, {
    shouldFix: (finding) =>
      printedFindingIds.has(formatIdWithoutListIndices(finding)) && !needsEditOfBase(finding, importResult),
    applyFix: (config, patch) => applyFixLikeWebPage(config, patch, chart),
  })

  // A finding that is still there at the end must not be listed as fixed.
  const remainingFindingIds = new Set(result.findings.map(formatExactId))
  const resolvedFindings = result.applied.filter(
    (finding) => !remainingFindingIds.has(formatExactId(finding)),
  )
  return { ...result, applied: resolvedFindings }
}

/** A fix for one values file of a wrapper chart leaves the shared values.yaml as it is. */
function needsEditOfBase({ fix }: Finding, { enclosingChart }: ImportedRelease): boolean {
  const baseValues = enclosingChart?.base?.values
  if (!baseValues) return false
  return (fix?.patch.edits ?? []).some(
    ({ op, path }) => op !== 'set' && getAtPath(baseValues, path) !== undefined,
  )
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
    missingChartVersion: importResult.missingChartVersion,
    isChartAssumed: inputs.isChartAssumed,
    team: buildTeamPolicyForRelease(importResult, inputs),
  }
}

/** Applies a fix with the side effects that it has in the web form, which may update related settings. */
function applyFixLikeWebPage(config: Config, patch: Fix['patch'], chart: LoadedChart): Config {
  const charts = {
    getCatalog: () => chart.catalog,
    renderManifests: (configToRender: Config) => deriveManifests(configToRender, chart),
  }
  // The form would adapt the values to their starting point, such as "Highly available". Values from a file
  // have no starting point.
  const configWithoutStartingPoint = { ...config, start: emptyStartingPoint }
  const fixedWithSideEffects = performAction(configWithoutStartingPoint, { type: 'fix', patch }, charts)

  // One side effect is unwanted. The form keeps the purpose from before the fix, such as production, and
  // stores it in `config.cluster`. But the next run of `lint` will infer the purpose anew from the fixed
  // file. So we apply the fix once more without side effects, and take `cluster` from that result.
  const fixedWithoutSideEffects = applyPatch(config, patch)
  return { ...fixedWithSideEffects, cluster: fixedWithoutSideEffects.cluster }
}

/** Matches a key of a path that is an index in a list, such as `0`. */
const listIndexPattern = /^\d+$/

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
