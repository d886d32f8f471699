import type { Finding } from '../../core/checks/engine/rule.ts'
import type { RenderedRelease } from '../../core/cluster/changes/rendered-release.ts'
import type { Config } from '../../core/config.ts'
import { derive } from '../../core/derive.ts'
import type { Path } from '../../core/text/json.ts'
import { findDuplicateIndexes } from '../../core/text/values/group-by.ts'
import { findMatchingChart, type PlanInput } from './input.ts'

// Finds out which findings an upgrade adds. For that, it lints the releases of an upgrade plan and compares
// their findings. A release is a chart version with its values. A plan leads from the running release to the
// new one, possibly through intermediate releases, which run only briefly.
//
// The file has three parts:
// 1. Linting a release, and telling whether two findings are similar.
// 2. The findings that decide which steps the plan needs.
// 3. The findings for the report on the plan.

/** The parts of the plan's input that are needed to lint a release. */
export type FindingsInput = Pick<
  PlanInput,
  'config' | 'chart' | 'fastEncodings' | 'getLintEnvironment' | 'runningRelease'
>

// Part 1: linting a release, and comparing findings.

/** These rules would count the running pods twice. The effects compare the change with the host's limits. */
const newInstallationRuleIds = new Set([
  'namespace-limitrange-rejects',
  'namespace-quota-exceeded',
  'namespace-quota-needs-limits',
])

const findingsCache = new WeakMap<FindingsInput, Map<string, readonly Finding[]>>()

/** Returns the errors and warnings that `lint` has for a release. Each release of a plan is linted once. */
function lintRelease(input: FindingsInput, release: RenderedRelease): readonly Finding[] {
  const findingsByRelease = findingsCache.get(input) ?? new Map<string, readonly Finding[]>()
  const cacheKey = JSON.stringify([release.catalog.chartVersion, release.overrides])
  const cachedFindings = findingsByRelease.get(cacheKey)
  if (cachedFindings) return cachedFindings

  const lintOptions = {
    ...(input.fastEncodings ? { fastEncodings: input.fastEncodings } : {}),
    ...input.getLintEnvironment?.(release),
  }
  const { findings } = derive(
    buildNewInstallationConfig(input, release),
    findMatchingChart(input, release),
    lintOptions,
  )
  const errorsAndWarnings = findings.filter(
    ({ severity, rule }) => severity !== 'info' && !newInstallationRuleIds.has(rule),
  )
  findingsByRelease.set(cacheKey, errorsAndWarnings)
  findingsCache.set(input, findingsByRelease)
  return errorsAndWarnings
}

/** Builds the config that is linted. It installs the release anew, so no rule compares it with what runs. */
function buildNewInstallationConfig(
  { config, runningRelease }: FindingsInput,
  release: RenderedRelease,
): Config {
  // The field `tool` says how the release is installed. For a release without a host cluster, `tool` must
  // hold the deployment mode: Standalone or Docker.
  const installerId = runningRelease.deploymentMode ?? config.cluster.tool
  return {
    ...config,
    chart: release.catalog.minor,
    overrides: release.overrides,
    // The text of the user's values file does not belong to these overrides.
    text: '',
    release: { ...config.release, isUpgrade: false },
    cluster: { ...config.cluster, previous: null, tool: installerId },
  }
}

/** Matches the IDs of the rules about unknown flags and about feature gates. */
const flagRulePattern = /^(?:flag-unknown|feature-gate)/

/** The rule that reports the known bugs of a chart version. */
const knownBugRuleId = 'version-defect'

/**
 * Returns a key that "similar" findings share. For most rules, findings are similar if they have the same
 * rule and severity. The paths do not count, because a setting can move between chart versions, and that
 * alone needs no step in the plan.
 *
 * Errors about two different flags are not similar, and neither are findings about two different known bugs.
 * The first sentence of the message tells such findings apart.
 */
function getSimilarityKey({ rule, severity, message }: Finding): string {
  const isFlagError = severity === 'error' && flagRulePattern.test(rule)
  const firstSentence = isFlagError || rule === knownBugRuleId ? message.split('. ')[0] : ''
  return [rule, severity, firstSentence].join(' ')
}

// Part 2: the findings that decide which steps the plan needs.

/** The findings of these rules need no step. */
const ignoredRuleIds: ReadonlySet<string> = new Set([
  // An intermediate version runs only briefly, and the report says how long the new version is supported.
  'version-eol',
  'version-support-ends',
  // The plan itself converts k3s to k8s.
  'distro-k3s',
])

function lintWithoutIgnoredRules(input: FindingsInput, release: RenderedRelease): readonly Finding[] {
  return lintRelease(input, release).filter(({ rule }) => !ignoredRuleIds.has(rule))
}

/**
 * An intermediate version runs only briefly, so it does not matter whether that version renews its
 * certificates.
 */
const ruleIdIgnoredInIntermediateVersions = 'certificates-not-renewed'

/**
 * Lists the findings of `release` that may need a step. A finding is left out if its rule is ignored, or if
 * any of `otherReleases` has a similar finding.
 */
export function findFindingsOnlyInRelease(
  input: PlanInput,
  release: RenderedRelease,
  ...otherReleases: readonly RenderedRelease[]
): readonly Finding[] {
  const otherFindings = otherReleases.flatMap((otherRelease) => lintWithoutIgnoredRules(input, otherRelease))
  const otherKeys = new Set(otherFindings.map(getSimilarityKey))
  const findings = lintWithoutIgnoredRules(input, release).filter(
    (finding) => !otherKeys.has(getSimilarityKey(finding)),
  )
  const isIntermediateVersion = release.catalog.minor !== input.newRelease.catalog.minor
  if (!isIntermediateVersion) return findings
  return findings.filter(({ rule }) => rule !== ruleIdIgnoredInIntermediateVersions)
}

/** Lists the errors of `release`. An error is left out if the running release has a similar error. */
export function findErrorsNotInRunningRelease(
  input: PlanInput,
  release: RenderedRelease,
): readonly Finding[] {
  return findFindingsOnlyInRelease(input, release, input.runningRelease).filter(
    ({ severity }) => severity === 'error',
  )
}

/** Checks whether a release has a finding that is similar to the given one. */
export function hasSimilarFinding(input: PlanInput, release: RenderedRelease, finding: Finding): boolean {
  const key = getSimilarityKey(finding)
  return lintWithoutIgnoredRules(input, release).some(
    (otherFinding) => getSimilarityKey(otherFinding) === key,
  )
}

// Part 3: the findings for the report.

/** A warning that a change introduces. */
export interface PlanReportWarning {
  readonly rule: string
  /** The exact chart version that the warning applies to, such as `0.31.2`. */
  readonly chart: string
  readonly path: Path | null
  readonly message: string
}

/** The findings that `lint` reports for the new values, but not for the running ones. */
export interface PlanReportFindings {
  readonly errors: readonly Finding[]
  readonly warnings: readonly PlanReportWarning[]
}

/**
 * Returns a key that findings share if they are similar and also concern the same settings. The report needs
 * this stricter key: if the change repeats an old mistake at a second setting, the user should hear of it.
 */
function getSimilarityKeyWithPaths(finding: Finding): string {
  // All gaps in a role have one path, and an old, harmless gap must not hide one that stops the sync.
  const gap = finding.rule.startsWith('permissions-') ? finding.message : ''
  return JSON.stringify([getSimilarityKey(finding), finding.paths, gap])
}

/**
 * Lists the errors and warnings that the upgrade adds. For an intermediate release, only the known bugs of
 * its chart version count.
 */
export function collectAddedFindings(
  input: FindingsInput,
  newRelease: RenderedRelease,
  intermediateReleases: readonly RenderedRelease[] = [],
): PlanReportFindings {
  const findings = [newRelease, ...intermediateReleases].flatMap((release) =>
    lintRelease(input, release)
      .filter(({ rule }) => release === newRelease || rule === knownBugRuleId)
      .map((finding) => ({ ...finding, chart: release.catalog.chartVersion })),
  )
  // Without findings, there is no need to lint the running release, which takes time.
  if (findings.length === 0) return { errors: [], warnings: [] }

  const runningKeys = new Set(lintRelease(input, input.runningRelease).map(getSimilarityKeyWithPaths))
  const addedFindings = findings.filter((finding) => !runningKeys.has(getSimilarityKeyWithPaths(finding)))
  const errors = addedFindings.filter(({ severity }) => severity === 'error')
  const allWarnings = addedFindings.filter(({ severity }) => severity === 'warning')
  // Several releases may have the same warning. The report shows it once.
  const repeatedIndexes = findDuplicateIndexes(allWarnings, getSimilarityKeyWithPaths)
  const warnings = allWarnings
    .filter((_, index) => !repeatedIndexes.has(index))
    .map(({ rule, chart, paths, message }) => ({ rule, chart, path: paths[0] ?? null, message }))
  return { errors, warnings }
}
