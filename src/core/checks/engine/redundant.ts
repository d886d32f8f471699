import type { JsonObject } from '../../text/json.ts'
import { PathSet } from '../../text/values/path-set.ts'
import { formatPath, getAtPath } from '../../text/values/tree.ts'
import { rules } from '../rules/index.ts'
import { rejectedObjectRules } from '../rules/manifests/rejected-objects.ts'
import type { RuleId } from './rule-ids.ts'
import type { Finding, Rule } from './rule.ts'

// Several rules often report the same mistake. The finding that explains it best "hides" the others, and the
// steps in this file drop the hidden findings.
//
// The "locations" of a finding are the settings and the form field that it is about. Take the location `a.b`:
// - A finding about `a.b` or `a.b.c` is "within" that location.
// - A finding about `a`, `a.b` or `a.b.c` "overlaps" that location.

type Findings = readonly Finding[]

/** The settings and form fields that some findings are about. */
interface LocationIndex {
  readonly paths: PathSet
  readonly configFields: ReadonlySet<string>
}

/** Reports a key that the chart does not know. */
const unknownKeyRuleId: RuleId = 'value-key-unknown'
/** Reports a value that the chart rejects. */
const chartSchemaRuleId: RuleId = 'value-refused'
/** Reports a value that the control plane rejects when it starts. */
const startupErrorRuleId: RuleId = 'start-refused'
/** Reports a rendered object that violates the schema of Kubernetes. */
const kubernetesSchemaRuleId: RuleId = 'kubernetes-rejects'

/** The rules that check the rendered objects as the API server would. */
const apiServerRuleIds: ReadonlySet<string> = new Set(rejectedObjectRules.map(({ id }) => id))

/** The rules that report that several backing stores or distributions are enabled at once. */
const ambiguityRuleIds: Readonly<Record<NonNullable<Rule['hiddenIfSeveralEnabled']>, RuleId>> = {
  'backing-stores': 'store-multiple',
  distributions: 'distro-multiple',
}

/** The rules of a team are not in this map. */
const builtInRulesById: ReadonlyMap<string, Rule> = new Map(rules.map((rule) => [rule.id, rule]))

/** The order matters, because a finding that one step drops cannot hide others in a later step. */
const dropSteps = [
  dropUnknownKeyAndChartSchemaDuplicates,
  dropFindingsHiddenAtSameSetting,
  dropExplainedStartupErrors,
  dropExplainedApiServerErrors,
  dropAmbiguousFindings,
  dropFindingsHiddenEverywhere,
  dropKubernetesSchemaDuplicates,
  dropWarningsBesideErrors,
]

/** Removes the findings that other findings make redundant, and the findings about untouched defaults. */
export function removeRedundantFindings(findings: Findings, overrides: JsonObject): Findings {
  let remainingFindings = findings
  for (const dropFindings of dropSteps) {
    remainingFindings = dropFindings(remainingFindings)
  }
  return remainingFindings.filter((finding) => !isAboutUntouchedDefault(finding, overrides))
}

/** Some rules stay silent until the user sets one of the settings that the rule lists. */
function isAboutUntouchedDefault(finding: Finding, overrides: JsonObject): boolean {
  const triggerPaths = builtInRulesById.get(finding.rule)?.onlyIfSetByUser
  if (!triggerPaths) return false
  return triggerPaths.every((path) => getAtPath(overrides, path) === undefined)
}

/**
 * Drops two kinds of findings:
 * - An error of the chart's schema, if another error is about the same value.
 * - A finding at or below an unknown key, unless the finding reports that key.
 *
 * Both kinds are judged against the full list, before anything is dropped.
 */
function dropUnknownKeyAndChartSchemaDuplicates(findings: Findings): Findings {
  const unknownKeys = indexLocations(findings.filter(({ rule }) => rule === unknownKeyRuleId))
  const specificErrors = indexLocations(
    findings.filter((finding) => isError(finding) && finding.rule !== chartSchemaRuleId),
  )
  return findings.filter((finding) => {
    if (finding.rule === chartSchemaRuleId) return !isWithinLocations(finding, specificErrors)
    if (reportsUnknownKey(finding)) return true
    return !isWithinLocations(finding, unknownKeys)
  })
}

/**
 * Checks whether a finding reports an unknown key. A rule that hides the general rule for unknown keys counts
 * too.
 */
function reportsUnknownKey(finding: Finding): boolean {
  return (
    finding.rule === unknownKeyRuleId || listRuleIdsHiddenAtSameSetting(finding).includes(unknownKeyRuleId)
  )
}

/**
 * Drops the findings that another rule hides at the same setting. A rule names the rules that it hides in
 * `hidesSameSettingFindingsOf`.
 */
function dropFindingsHiddenAtSameSetting(findings: Findings): Findings {
  const hiddenLocationsByRuleId = indexHiddenLocations(findings)
  return findings.filter((finding) => {
    const hiddenLocations = hiddenLocationsByRuleId.get(finding.rule)
    if (!hiddenLocations) return true
    // If the whole section `a` is unknown, a finding about only `a.b` must not hide that. Otherwise, the
    // unknown `a.c` would go unreported.
    if (finding.rule === unknownKeyRuleId) return !isWithinLocations(finding, hiddenLocations)
    // A finding that names no setting has no location to compare, so it is always hidden.
    if (finding.paths.length === 0) return false
    return !overlapsLocations(finding, hiddenLocations)
  })
}

/** Indexes, for each rule, the locations at which the findings of other rules hide it. */
function indexHiddenLocations(findings: Findings): ReadonlyMap<string, LocationIndex> {
  const hidingFindingsByRuleId = new Map<string, Finding[]>()
  for (const finding of findings) {
    for (const hiddenRuleId of listRuleIdsHiddenAtSameSetting(finding)) {
      const hidingFindings = hidingFindingsByRuleId.get(hiddenRuleId) ?? []
      hidingFindings.push(finding)
      hidingFindingsByRuleId.set(hiddenRuleId, hidingFindings)
    }
  }
  const locationsByRuleId = new Map<string, LocationIndex>()
  for (const [hiddenRuleId, hidingFindings] of hidingFindingsByRuleId) {
    locationsByRuleId.set(hiddenRuleId, indexLocations(hidingFindings))
  }
  return locationsByRuleId
}

function listRuleIdsHiddenAtSameSetting(finding: Finding): readonly RuleId[] {
  return builtInRulesById.get(finding.rule)?.hidesSameSettingFindingsOf ?? []
}

/**
 * Drops a startup error if another error is about the same setting. Errors of the Kubernetes schema do not
 * count, because a later step drops them in favour of the startup error.
 */
function dropExplainedStartupErrors(findings: Findings): Findings {
  return dropHiddenFindings(findings, {
    hidesOthers: (finding) =>
      isError(finding) && finding.rule !== startupErrorRuleId && finding.rule !== kubernetesSchemaRuleId,
    canBeHidden: (finding) => finding.rule === startupErrorRuleId,
  })
}

/** Drops an error of the API server if a rule of another kind reports an error for the same setting. */
function dropExplainedApiServerErrors(findings: Findings): Findings {
  return dropHiddenFindings(findings, {
    hidesOthers: (finding) => isError(finding) && !apiServerRuleIds.has(finding.rule),
    canBeHidden: (finding) => apiServerRuleIds.has(finding.rule),
  })
}

/**
 * Drops the findings that depend on which backing store or distribution is used, if the values enable several
 * of them.
 */
function dropAmbiguousFindings(findings: Findings): Findings {
  const reportedRuleIds = new Set(findings.map(({ rule }) => rule))
  return findings.filter(({ hiddenIfSeveralEnabled }) => {
    if (hiddenIfSeveralEnabled === undefined) return true
    const areSeveralEnabled = reportedRuleIds.has(ambiguityRuleIds[hiddenIfSeveralEnabled])
    return !areSeveralEnabled
  })
}

/** Drops all findings of the rules that another reported rule hides, whichever settings they are about. */
function dropFindingsHiddenEverywhere(findings: Findings): Findings {
  const hiddenRuleIds = new Set<string>(
    findings.flatMap(({ rule }) => builtInRulesById.get(rule)?.hidesAllFindingsOf ?? []),
  )
  return findings.filter(({ rule }) => !hiddenRuleIds.has(rule))
}

/**
 * Drops an error of the Kubernetes schema if another rule reports the same field: as an error at an
 * overlapping location, or as a warning with the same first path.
 */
function dropKubernetesSchemaDuplicates(findings: Findings): Findings {
  const otherFindings = findings.filter(({ rule }) => rule !== kubernetesSchemaRuleId)
  const errorLocations = indexLocations(otherFindings.filter(isError))
  const warnings = otherFindings.filter(({ severity }) => severity === 'warning')
  const warningPaths = new Set(warnings.map(formatFirstPath))
  return findings.filter((finding) => {
    if (finding.rule !== kubernetesSchemaRuleId) return true
    const isReportedByOtherRule =
      overlapsLocations(finding, errorLocations) || warningPaths.has(formatFirstPath(finding))
    return !isReportedByOtherRule
  })
}

/**
 * Drops warnings and notes about a setting that has an error. Every error counts, including one that only
 * forbids a change on a running virtual cluster.
 */
function dropWarningsBesideErrors(findings: Findings): Findings {
  return dropHiddenFindings(findings, { hidesOthers: isError, canBeHidden: (finding) => !isError(finding) })
}

/** Drops each finding that can be hidden, if a finding that hides others is about the same setting. */
function dropHiddenFindings(
  findings: Findings,
  { hidesOthers, canBeHidden }: Record<'hidesOthers' | 'canBeHidden', (finding: Finding) => boolean>,
): Findings {
  const hidingLocations = indexLocations(findings.filter(hidesOthers))
  const isRedundant = (finding: Finding): boolean =>
    canBeHidden(finding) && overlapsLocations(finding, hidingLocations)
  return findings.filter((finding) => !isRedundant(finding))
}

/**
 * A long file may have thousands of findings, so they are looked up in an index and never compared in pairs.
 */
function indexLocations(findings: Findings): LocationIndex {
  const configFields = findings.map(({ configField }) => configField).filter((field) => field !== undefined)
  return { paths: new PathSet(findings.flatMap(({ paths }) => paths)), configFields: new Set(configFields) }
}

/** If the index has `a.b`, this holds for a finding about `a.b` or `a.b.c`, but not for one about `a`. */
function isWithinLocations(finding: Finding, locations: LocationIndex): boolean {
  return finding.paths.some((path) => locations.paths.hasPathOrAncestor(path))
}

/**
 * If the index has `a.b`, this holds for a finding about `a`, `a.b` or `a.b.c`. The same form field counts
 * too.
 */
function overlapsLocations(finding: Finding, locations: LocationIndex): boolean {
  const hasSameFormField =
    finding.configField !== undefined && locations.configFields.has(finding.configField)
  return hasSameFormField || finding.paths.some((path) => locations.paths.hasPathAncestorOrDescendant(path))
}

function isError({ severity }: Finding): boolean {
  return severity === 'error'
}

function formatFirstPath({ paths }: Finding): string {
  return formatPath(paths[0] ?? [])
}
