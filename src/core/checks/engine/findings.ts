import { t, translate } from '../../../i18n/index.ts'
import { validateValues } from '../../chart/catalog/validate.ts'
import { compareSeverity, type Severity } from '../../cluster/topology/severity.ts'
import { paths as places } from '../../cluster/topology/paths.ts'
import { deriveTopology } from '../../cluster/topology/topology.ts'
import { impliedValues } from '../../cluster/topology/without-host.ts'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import { coalesceValues } from '../../text/values/coalesce.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { PathSet } from '../../text/values/path-set.ts'
import { findPlaceholderPaths, removePlaceholders } from '../../text/values/placeholders.ts'
import { isPathPrefix } from '../../text/values/tree.ts'
import { memoizePerObject } from '../../text/once-for.ts'
import { checkSafeFixes } from './fix-results.ts'
import { rules } from '../rules/index.ts'
import { removeRedundantFindings } from './redundant.ts'
import type { Finding, Fix, RunningClusterValues, RawFinding, Rule, RuleContext, RuleInput } from './rule.ts'
import { adaptFixesToRunningCluster } from './running-fixes.ts'
import { maxFixesPerRule } from './fixes.ts'
import { findDisabledMoveTarget } from './switched-parts.ts'
import { legacyValuesFormatRule } from '../rules/values/legacy-format.ts'
import { requireConfirmationIfUnsafe } from './fix-safety.ts'

// The rule engine. It runs the rules on a configuration, and checks that the offered fixes are safe. A rule
// reports "problems"; a "finding" is a problem together with the ID, title and severity of its rule. A
// "placeholder" is a value that a tool fills in later, such as `${REPLICAS}`.

/** These rules use facts about the host cluster to replace rules that can only guess. */
const supersedingRules = rules.filter(({ skipsGuessingRules }) => skipsGuessingRules)

/** Checks whether all host cluster facts that a rule needs are known. */
const hasFacts = (
  { requiredHostFacts = [] }: Pick<Rule, 'requiredHostFacts'>,
  { host }: RuleInput,
): boolean => requiredHostFacts.every((fact) => host !== undefined && host[fact] !== null)

/**
 * Checks whether a rule applies in a deployment mode (Standalone or Docker). A team's own rules apply in
 * every mode.
 */
const supportsDeploymentMode = (
  mode: RuleInput['deploymentMode'],
  { teamName, alsoInDeploymentModes = [] }: Rule,
): boolean => {
  const runsOnHostCluster = !mode
  return runsOnHostCluster || teamName !== undefined || alsoInDeploymentModes.includes(mode)
}

const backingStoreRuleIds = new Set(
  rules.filter(({ isSkippedIfStoreUnknown }) => isSkippedIfStoreUnknown).map(({ id }) => id),
)

/** Runs the rules and returns their findings, sorted by severity and then by rule ID. */
export function runRules(input: RuleInput, selectedRules: readonly Rule[] = rules): readonly Finding[] {
  const context = buildRuleContext(input)
  const placeholderPaths = new PathSet(context.placeholderPaths)
  const supersededIds = new Set<string>(
    supersedingRules.flatMap((rule) => (hasFacts(rule, input) ? (rule.skipsGuessingRules ?? []) : [])),
  )
  const rawFindings = selectedRules
    .filter(
      (rule) =>
        !supersededIds.has(rule.id) &&
        hasFacts(rule, input) &&
        supportsDeploymentMode(input.deploymentMode, rule),
    )
    .flatMap((rule) => runRule(rule, context))
    .filter((finding) => holdsDespitePlaceholders(finding, placeholderPaths))

  const allOverrides = input.overridesAsWritten ?? input.overrides
  // A vCluster Platform instance without values gets them from a template that we cannot see, so its backing
  // store is unknown.
  const isNewCluster = !input.cluster.previous
  const usesPlatformTemplate =
    input.hasVclusterPlatform && isNewCluster && Object.keys(allOverrides).length === 0
  const findings = removeRedundantFindings(rawFindings, allOverrides)
    .filter(({ rule }) => !usesPlatformTemplate || !backingStoreRuleIds.has(rule))
    .map((finding) => removeUnsoundFixes(finding, context, placeholderPaths))

  const hasLegacyFormat =
    Boolean(input.convertedFromDistro) || findings.some(({ rule }) => rule === legacyValuesFormatRule.id)
  if (hasLegacyFormat) return findings.map(requireConfirmation).toSorted(compareSeverity)
  return checkSafeFixes(adaptFixesToRunningCluster(findings, context), context).toSorted(compareSeverity)
}

/**
 * Makes all fixes of a finding need confirmation. Used for files in the format before 0.20, which must be
 * converted as a whole: no chart could read a mix of old and current settings.
 */
const requireConfirmation = (finding: Finding): Finding =>
  replaceFixes(
    finding,
    [finding.fix, ...(finding.alternatives ?? [])]
      .filter((fix) => fix !== undefined)
      .map((fix) => ({ ...fix, kind: 'confirm' })),
  )

function buildRuleContext(input: RuleInput): RuleContext {
  // `{{ … }}` in a `manifestsTemplate` is not a placeholder: the chart renders it itself.
  const placeholderPaths = findPlaceholderPaths(input.overrides).filter(
    (path) => path.at(-1) !== 'manifestsTemplate',
  )
  const literalInput = placeholderPaths.length > 0 ? replacePlaceholders(input) : input
  return {
    ...literalInput,
    ...(input.deploymentMode && { values: coalesceValues(literalInput.values, impliedValues) }),
    schemaRejections: input.schemaRejections ?? validateValues(input.catalog, input.values),
    chartMinor: parseMinorNumber(input.catalog.minor) ?? 0,
    runningCluster: describeRunningCluster(input),
    placeholderPaths,
  }
}

/**
 * Replaces placeholders, such as `${REPLICAS}`, by the defaults. `allOverrides` keeps them, so that fixes do
 * not overwrite them.
 */
function replacePlaceholders(input: RuleInput): RuleInput {
  const { catalog } = input
  const keepsListItems = true
  const overrides = removePlaceholders(input.overrides, [], keepsListItems)
  const values = coalesceValues(catalog.defaults, overrides)
  return {
    overridesAsWritten: input.overrides,
    ...input,
    overrides,
    values,
    topology: deriveTopology(values, catalog.minor),
  }
}

/**
 * Checks whether a finding holds whatever the placeholders are replaced with. An unknown key is wrong with
 * any value, so it is reported unless the key itself looks like a placeholder.
 */
function holdsDespitePlaceholders({ rule, paths }: Finding, placeholderPaths: PathSet): boolean {
  // This rule is about the placeholders themselves.
  if (rule === 'value-filled-later') return true
  const placeholderCharacter = /[$%{]/
  if (rule === 'value-key-unknown' && !placeholderCharacter.test(paths[0]?.join('') ?? '')) return true
  return !paths.some((path) => placeholderPaths.overlaps(path))
}

function describeRunningCluster({ cluster, catalog }: RuleInput): RunningClusterValues | null {
  if (!cluster.previous) return null
  const { chart } = cluster.previous
  const values = coalesceValues(catalog.defaults, cluster.previous.values)
  return { chartMinor: parseMinorNumber(chart) ?? 0, values, topology: deriveTopology(values, chart) }
}

/** Returns the first and last chart minor version of a rule as numbers. */
const getMinorRange = memoizePerObject(({ versions }: Rule): readonly [from: number, to: number] => [
  parseMinorNumber(versions?.from) ?? 0,
  parseMinorNumber(versions?.to) ?? Infinity,
])

function runRule(rule: Rule, context: RuleContext): readonly Finding[] {
  const [from, to] = getMinorRange(rule)
  if (context.chartMinor < from || context.chartMinor > to) return []
  const problems = rule.check(context)
  if (problems.length === 0) return []
  const { id, title, why, docs, skipIfAmbiguous, teamName } = rule
  const ruleFields = {
    rule: id,
    title: translate(title),
    why: translate(why),
    docs,
    ...(skipIfAmbiguous ? { skipIfAmbiguous } : {}),
    ...(teamName === undefined ? {} : { teamName }),
  }
  const ruleSeverity = resolveSeverity(rule, context)
  // A rule may warn only because the cluster is for production. If we merely guessed that purpose, such a
  // warning is downgraded. If the user can change it on the page, the warning is marked.
  const isPurposeAssumed = context.assumedInputs?.includes('purpose') === true
  const canChangePurpose =
    context.isInWebPage === true && context.cluster.intent !== 'development' && teamName === undefined
  const developmentSeverities =
    ruleSeverity === 'warning' && (isPurposeAssumed || canChangePurpose)
      ? rateForDevelopment(rule, context)
      : null
  return prefixComponentNames(problems).map((problem, index) => {
    const severity = problem.severity ?? ruleSeverity
    // A problem that the rule does not report for development at all counts as a note there.
    const developmentSeverity = developmentSeverities
      ? (developmentSeverities.get(JSON.stringify(problem.paths)) ?? 'info')
      : severity
    const dependsOnPurpose = !isPurposeAssumed && severity === 'warning' && developmentSeverity === 'info'
    return {
      ...(index < maxFixesPerRule ? problem : replaceFixes(problem, [])),
      ...ruleFields,
      ...(problem.title !== undefined && { title: problem.title }),
      severity: isPurposeAssumed ? developmentSeverity : severity,
      ...(dependsOnPurpose && { dependsOnPurpose: true }),
    }
  })
}

/** Names the component in messages that would otherwise be the same for several of them. */
function prefixComponentNames(problems: readonly RawFinding[]): readonly RawFinding[] {
  if (problems.length < 2) return problems
  const ambiguousMessages = new Set(
    [...groupItems(problems, ({ message }) => message)]
      .filter(([, problemsWithMessage]) => new Set(problemsWithMessage.map(findComponentName)).size > 1)
      .map(([message]) => message),
  )
  return problems.map((problem) => {
    const component = ambiguousMessages.has(problem.message) ? findComponentName(problem) : null
    return component === null ? problem : { ...problem, message: `${component}: ${problem.message}` }
  })
}

function findComponentName({ paths: [path = []] }: RawFinding): string | null {
  if (isPathPrefix(places.etcdStatefulSet, path)) return 'etcd'
  if (isPathPrefix(places.coredns, path)) return 'CoreDNS'
  return isPathPrefix(places.controlPlaneStatefulSet, path) ? t`Control plane` : null
}

const resolveSeverity = ({ severity }: Rule, context: RuleContext): Severity =>
  typeof severity === 'function' ? severity(context) : severity

/**
 * Runs a rule as if the purpose were development, and returns each problem's severity, keyed by its paths as
 * JSON. A purpose that is only assumed may add notes but no warnings: a file must not fail because of
 * something that the user never stated.
 */
function rateForDevelopment(rule: Rule, context: RuleContext): ReadonlyMap<string, Severity> {
  const developmentContext: RuleContext = {
    ...context,
    cluster: { ...context.cluster, intent: 'development' },
  }
  const severity = resolveSeverity(rule, developmentContext)
  return new Map(
    rule
      .check(developmentContext)
      .map((problem) => [JSON.stringify(problem.paths), problem.severity ?? severity]),
  )
}

/**
 * Removes the fixes that would overwrite a placeholder or move a value into a disabled section, and marks
 * unsafe ones as `confirm`.
 */
function removeUnsoundFixes(finding: Finding, context: RuleContext, placeholderPaths: PathSet): Finding {
  const fixes = [finding.fix, ...(finding.alternatives ?? [])].filter((fix) => fix !== undefined)
  const isApplicable = ({ patch: { edits = [] } }: Fix): boolean =>
    !edits.some(({ path }) => placeholderPaths.overlaps(path)) && !findDisabledMoveTarget(context, edits)
  const checkedFixes = fixes
    .filter(isApplicable)
    .map((fix) => requireConfirmationIfUnsafe(fix, finding, context))
  return replaceFixes(finding, checkedFixes)
}

function replaceFixes<T extends RawFinding>(problem: T, [fix, ...alternatives]: readonly Fix[]) {
  const { fix: _fix, alternatives: _alternatives, ...rest } = problem
  return { ...rest, ...(fix && { fix }), ...(alternatives.length > 0 && { alternatives }) }
}
