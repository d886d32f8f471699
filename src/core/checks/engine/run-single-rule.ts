import { t, translate } from '../../../i18n/index.ts'
import { valuePaths } from '../../cluster/topology/paths.ts'
import type { Severity } from '../../cluster/topology/severity.ts'
import { formatChartVersion, parseMinorNumber } from '../../text/formats/minor.ts'
import { memoizePerObject } from '../../text/memoize-per-object.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { isPathPrefix } from '../../text/values/tree.ts'
import { maxFixesPerRule } from './fixes.ts'
import type { Finding, RawFinding, Rule, RuleContext } from './rule.ts'
import { findPodOutageScope } from './pod-outage.ts'

// Runs one rule, and turns each raw finding that it returns into a complete finding, with the rule's ID,
// texts and severity.
//
// The severity can depend on the purpose of the virtual cluster (development, staging or production), which
// is stored as `cluster.intent`. For example, a rule may warn about a single replica, but not for
// development. To find that out, the rule runs a second time as if the purpose were development. The result
// is used in two cases:
// - The user has not stated a purpose, so it was only assumed. The finding then gets the severity that it has
//   for development, because a file must not fail for something that the user never stated.
// - The user can change the purpose in the web page. A warning that development would remove is then flagged
//   with `dependsOnPurpose`.

type SeverityFields = Pick<Finding, 'severity' | 'dependsOnPurpose'>
type RuleFields = Omit<Finding, 'paths' | 'message' | 'severity'>

/** What is computed once for a rule, to choose the severity of each of its findings. */
interface SeverityBasis {
  readonly ruleSeverity: Severity
  readonly isPurposeAssumed: boolean
  /**
   * The severity that each finding has for development. The key is the finding's `paths` as JSON. The map is
   * only set if the rule ran a second time, for development.
   */
  readonly developmentSeveritiesByPaths?: ReadonlyMap<string, Severity>
}

/** Returns the oldest and newest chart minor that a rule applies to, such as 24 for chart 0.24. */
const getChartMinorRange = memoizePerObject(({ versions }: Rule) => ({
  oldestMinor: parseMinorNumber(versions?.from) ?? 0,
  newestMinor: parseMinorNumber(versions?.to) ?? Infinity,
}))

/** Returns the findings of a rule, or none if it does not apply to the chart version. */
export function runSingleRule(rule: Rule, context: RuleContext): readonly Finding[] {
  const { oldestMinor, newestMinor } = getChartMinorRange(rule)
  if (context.chartMinor < oldestMinor || context.chartMinor > newestMinor) return []
  const rawFindings = rule.check(context).filter((finding) => !isConfirmed(finding, context))
  if (rawFindings.length === 0) return []

  const ruleFields = copyRuleFields(rule)
  const severityBasis = buildSeverityBasis(rule, context)
  return prefixComponentNames(rawFindings).map((rawFinding, index) => {
    const mayOfferFixes = index < maxFixesPerRule
    const findingFields = mayOfferFixes ? rawFinding : omitFixes(rawFinding)
    const title = rawFinding.title ?? ruleFields.title
    const severityFields = chooseSeverity(rawFinding, severityBasis)
    const stops = resolveStops({ ...rawFinding, ...severityFields }, rule, context)
    const finding = { ...findingFields, ...ruleFields, title, ...severityFields, ...(stops && { stops }) }
    return context.assumedInputs?.includes('chart') ? admitAssumedChart(finding, rule, context) : finding
  })
}

/** A finding about the chart version, or of a rule for older charts only, may be false for the real chart. */
function admitAssumedChart(finding: Finding, { traits, versions }: Rule, { catalog }: RuleContext): Finding {
  const isAboutVersion = traits?.restsOnChartVersion === true || finding.configField === 'chart'
  if (!isAboutVersion && versions?.to === undefined) return finding
  const message = `${finding.message} ${t`Chart ${formatChartVersion(catalog.minor)} is only assumed.`}`
  if (!isAboutVersion || finding.severity !== 'error') return { ...finding, message }
  return { ...finding, message, severity: 'warning', stops: 'nothing' }
}

function isConfirmed({ clearedByCheckId }: RawFinding, { isCheckConfirmed }: RuleContext): boolean {
  return clearedByCheckId !== undefined && isCheckConfirmed?.(clearedByCheckId) === true
}

function resolveStops(finding: RawFinding, rule: Rule, context: RuleContext): RawFinding['stops'] {
  // A rule for errors gives a warning where it is not certain.
  const takesDefault = finding.severity === 'error' || rule.severity === 'warning'
  const stops = finding.stops ?? (takesDefault ? rule.stops : undefined)
  return stops === 'its-pod' ? findPodOutageScope(context, finding.paths[0] ?? []) : stops
}

export function omitFixes<T extends RawFinding>(finding: T): Omit<T, 'fix' | 'alternatives'> {
  const { fix: _fix, alternatives: _alternatives, ...otherFields } = finding
  return otherFields
}

/** Copies the fields that all findings of a rule share, and translates its texts. */
function copyRuleFields(rule: Rule): RuleFields {
  const { id, title, why, docs, hiddenIfSeveralEnabled, teamName, traits } = rule
  let fields: RuleFields = { rule: id, title: translate(title), why: translate(why), docs }
  if (hiddenIfSeveralEnabled) fields = { ...fields, hiddenIfSeveralEnabled }
  if (teamName !== undefined) fields = { ...fields, teamName }
  return traits ? { ...fields, traits } : fields
}

function buildSeverityBasis(rule: Rule, context: RuleContext): SeverityBasis {
  const ruleSeverity = resolveSeverity(rule, context)
  const isPurposeAssumed = context.assumedInputs?.includes('purpose') === true
  const needsDevelopmentSeverities =
    ruleSeverity === 'warning' && (isPurposeAssumed || canSwitchToDevelopment(rule, context))
  if (!needsDevelopmentSeverities) return { ruleSeverity, isPurposeAssumed }
  return {
    ruleSeverity,
    isPurposeAssumed,
    developmentSeveritiesByPaths: computeDevelopmentSeverities(rule, context),
  }
}

/** Returns the severity of a finding, and flags a warning that choosing development would remove. */
function chooseSeverity(
  finding: RawFinding,
  { ruleSeverity, isPurposeAssumed, developmentSeveritiesByPaths }: SeverityBasis,
): SeverityFields {
  const severity = finding.severity ?? ruleSeverity
  if (!developmentSeveritiesByPaths) return { severity }
  // A finding that the rule does not report for development at all counts as `info`.
  const developmentSeverity = developmentSeveritiesByPaths.get(JSON.stringify(finding.paths)) ?? 'info'
  if (isPurposeAssumed) return { severity: developmentSeverity }
  const dependsOnPurpose = severity === 'warning' && developmentSeverity === 'info'
  return dependsOnPurpose ? { severity, dependsOnPurpose: true } : { severity }
}

/**
 * Checks whether the web page may suggest the purpose development to remove a rule's warnings. It never does
 * so for the rules of a team.
 */
function canSwitchToDevelopment(rule: Rule, context: RuleContext): boolean {
  const purpose = context.cluster.intent
  const isTeamRule = rule.teamName !== undefined
  return context.isInWebPage === true && purpose !== 'development' && !isTeamRule
}

/** Runs a rule as if the purpose were development, and returns the severity of each finding by its paths. */
function computeDevelopmentSeverities(rule: Rule, context: RuleContext): ReadonlyMap<string, Severity> {
  const developmentContext: RuleContext = {
    ...context,
    cluster: { ...context.cluster, intent: 'development' },
  }
  const ruleSeverity = resolveSeverity(rule, developmentContext)
  const severitiesByPaths = new Map<string, Severity>()
  for (const finding of rule.check(developmentContext)) {
    severitiesByPaths.set(JSON.stringify(finding.paths), finding.severity ?? ruleSeverity)
  }
  return severitiesByPaths
}

function resolveSeverity({ severity }: Rule, context: RuleContext): Severity {
  return typeof severity === 'function' ? severity(context) : severity
}

/**
 * If several components have the same message, puts the component's name in front of it, as in
 * `etcd: No memory limit.`
 */
function prefixComponentNames(findings: readonly RawFinding[]): readonly RawFinding[] {
  if (findings.length < 2) return findings
  const ambiguousMessages = new Set<string>()
  for (const [message, findingsWithMessage] of groupItems(findings, (finding) => finding.message)) {
    const componentNames = new Set(findingsWithMessage.map(findComponentName))
    if (componentNames.size > 1) ambiguousMessages.add(message)
  }
  return findings.map((finding) => {
    if (!ambiguousMessages.has(finding.message)) return finding
    const componentName = findComponentName(finding)
    return componentName === null ? finding : { ...finding, message: `${componentName}: ${finding.message}` }
  })
}

function findComponentName(finding: RawFinding): string | null {
  const [mainPath = []] = finding.paths
  if (isPathPrefix(valuePaths.etcdStatefulSet, mainPath)) return 'etcd'
  if (isPathPrefix(valuePaths.coredns, mainPath)) return 'CoreDNS'
  if (isPathPrefix(valuePaths.controlPlaneStatefulSet, mainPath)) return t`Control plane`
  return null
}
