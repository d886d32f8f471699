import type { Finding } from '../../checks/engine/rule.ts'
import type { RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import type { Config } from '../../config.ts'
import { derive } from '../../derive.ts'
import type { Path } from '../../text/json.ts'
import { findDuplicateIndexes } from '../../text/values/group-by.ts'
import { findChartOfState, type PlanInput } from './input.ts'

// Finds out which findings an upgrade adds. For that, it lints the releases of an upgrade plan and compares
// their findings. A release is a chart version with its values. A plan leads from the running release to the
// new one, possibly through intermediate releases, which run only briefly.
//
// Two findings are "similar" if they have the same rule and severity. They are compared for two purposes:
// - To choose the steps of the plan. Paths are ignored, because settings move between versions.
// - To write the report on the plan (`collectFindingsForReport`). There, the paths must be equal too.

/** The parts of the plan's input that are needed to lint a release. */
export type FindingsInput = Pick<
  PlanInput,
  'config' | 'chart' | 'codec' | 'getLintEnvironment' | 'runningRelease'
>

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

/** The findings of these rules do not affect the steps of the plan. */
const ruleIdsIgnoredBySteps: ReadonlySet<string> = new Set([
  // An intermediate version runs only briefly, and the report says how long the new version is supported.
  'version-eol',
  'version-support-ends',
  // The plan itself converts k3s to k8s.
  'distro-k3s',
])

/** Matches the IDs of the rules about unknown flags and about feature gates. */
const flagRulePattern = /^(?:flag-unknown|feature-gate)/

const findingsCache = new WeakMap<FindingsInput, Map<string, readonly Finding[]>>()

/** For the steps: lists the findings of a release for which none of the other releases has a similar one. */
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
  // An intermediate version runs only briefly, so it does not matter whether it renews its certificates.
  return isIntermediateVersion ? findings.filter(({ rule }) => rule !== 'certificates-not-renewed') : findings
}

/** For the steps: lists the errors of a release for which the running release has no similar one. */
export function findErrorsNotInRunningRelease(
  input: PlanInput,
  release: RenderedRelease,
): readonly Finding[] {
  return findFindingsOnlyInRelease(input, release, input.runningRelease).filter(
    ({ severity }) => severity === 'error',
  )
}

/** For the steps: checks whether a release has a finding that is similar to the given one. */
export function hasSimilarFinding(input: PlanInput, release: RenderedRelease, finding: Finding): boolean {
  const key = getSimilarityKey(finding)
  return lintWithoutIgnoredRules(input, release).some(
    (otherFinding) => getSimilarityKey(otherFinding) === key,
  )
}

/**
 * Lists the errors and warnings that the upgrade adds. For an intermediate release, only the known bugs of
 * its version count (the rule `version-defect`).
 */
export function collectFindingsForReport(
  input: FindingsInput,
  newRelease: RenderedRelease,
  intermediateReleases: readonly RenderedRelease[] = [],
): PlanReportFindings {
  const findings = [newRelease, ...intermediateReleases].flatMap((release) => {
    const isIntermediateRelease = release !== newRelease
    return lintRelease(input, release)
      .filter(({ rule }) => !isIntermediateRelease || rule === 'version-defect')
      .map((finding) => ({ ...finding, chart: release.catalog.chartVersion }))
  })
  // Without findings, there is no need to lint the running release, which takes time.
  if (findings.length === 0) return { errors: [], warnings: [] }

  const runningKeys = new Set(lintRelease(input, input.runningRelease).map(getSimilarityKeyWithPaths))
  const addedFindings = findings.filter((finding) => !runningKeys.has(getSimilarityKeyWithPaths(finding)))
  const repeatedIndexes = findDuplicateIndexes(addedFindings, getSimilarityKeyWithPaths)
  return {
    errors: addedFindings.filter(({ severity }) => severity === 'error'),
    warnings: addedFindings
      .filter(({ severity }, index) => severity === 'warning' && !repeatedIndexes.has(index))
      .map(({ rule, chart, paths, message }) => ({ rule, chart, path: paths[0] ?? null, message })),
  }
}

/**
 * Returns a key that similar findings share. Some rules report unrelated things, such as two different
 * unknown flags. For these rules, the key also has the first sentence of the message, so that an old flag
 * does not hide a new one.
 */
function getSimilarityKey({ rule, severity, message }: Finding): string {
  const isFlagError = severity === 'error' && flagRulePattern.test(rule)
  const reportsUnrelatedThings = isFlagError || rule === 'version-defect'
  const firstSentence = reportsUnrelatedThings ? message.split('. ')[0] : ''
  return [rule, severity, firstSentence].join(' ')
}

/** Returns a key that findings share if they are similar and concern the same settings. */
function getSimilarityKeyWithPaths(finding: Finding): string {
  return JSON.stringify([getSimilarityKey(finding), finding.paths])
}

function lintWithoutIgnoredRules(input: FindingsInput, release: RenderedRelease): readonly Finding[] {
  return lintRelease(input, release).filter(({ rule }) => !ruleIdsIgnoredBySteps.has(rule))
}

/** Returns the errors and warnings that `lint` has for a release. Each release of a plan is linted once. */
function lintRelease(input: FindingsInput, release: RenderedRelease): readonly Finding[] {
  const findingsByRelease = findingsCache.get(input) ?? new Map<string, readonly Finding[]>()
  const cacheKey = JSON.stringify([release.catalog.chartVersion, release.overrides])
  const cachedFindings = findingsByRelease.get(cacheKey)
  if (cachedFindings) return cachedFindings

  // `codec` has encoders, such as for base64, that render the chart faster than the built-in ones.
  const lintOptions = {
    ...(input.codec ? { fastEncodings: input.codec } : {}),
    ...input.getLintEnvironment?.(release),
  }
  const { findings } = derive(
    buildNewInstallationConfig(input, release),
    findChartOfState(input, release),
    lintOptions,
  )
  const errorsAndWarnings = findings.filter(({ severity }) => severity !== 'info')
  findingsByRelease.set(cacheKey, errorsAndWarnings)
  findingsCache.set(input, findingsByRelease)
  return errorsAndWarnings
}

/** A release is linted like a new installation, without a running release to compare it with. */
function buildNewInstallationConfig(
  { config, runningRelease }: FindingsInput,
  release: RenderedRelease,
): Config {
  // In the config, Standalone and Docker count as installers, so a deployment mode replaces the installer.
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
