import type { JsonObject } from '../../text/json.ts'
import { formatPath, getAtPath } from '../../text/values/tree.ts'
import { rules } from '../rules/index.ts'
import { rejectedObjectRules } from '../rules/manifests/rejected-objects.ts'
import {
  dropOverlappingFindings,
  indexLocations,
  isWithinLocations,
  type LocationIndex,
  overlapsLocations,
} from './finding-locations.ts'
import type { RuleId } from './rule-ids.ts'
import type { Finding, Rule } from './rule.ts'

// Several rules often report the same mistake. The finding that explains it best "hides" the others, and the
// steps in this file drop the hidden findings.
//
// The "locations" of a finding are the settings and the form field that it is about. Take the location `a.b`:
// - A finding about `a.b` or `a.b.c` is "within" that location.
// - A finding about `a`, `a.b` or `a.b.c` "overlaps" that location.

type Findings = readonly Finding[]

/** Reports a key that the chart does not know. */
const unknownKeyRuleId: RuleId = 'value-key-unknown'
/** Reports a value that the chart rejects. */
const chartSchemaRuleId: RuleId = 'value-refused'
/** Reports a value that the control plane rejects when it starts. */
const startupErrorRuleId: RuleId = 'start-refused'
/** Reports a value that the chart copies unchecked into a Kubernetes object, whose schema rejects it. */
const kubernetesSchemaRuleId: RuleId = 'kubernetes-rejects'

/** The rules of a team are not in this map. */
const builtInRulesById: ReadonlyMap<string, Rule> = new Map(rules.map((rule) => [rule.id, rule]))

/** The order matters, because a finding that one step drops cannot hide others in a later step. */
const dropSteps = [
  dropExplainedChartSchemaErrors,
  dropFindingsWithinUnknownKeys,
  dropConsequencesOfTypos,
  dropFindingsHiddenAtSameSetting,
  dropExplainedStartupErrors,
  dropExplainedRenderedObjectErrors,
  dropAmbiguousFindings,
  dropFindingsHiddenEverywhere,
  dropExplainedKubernetesSchemaErrors,
  dropWarningsBesideErrors,
]

/** Removes the findings that other findings make redundant, and the findings about untouched defaults. */
export function removeRedundantFindings(findings: Findings, overrides: JsonObject): Findings {
  // Errors and warnings are judged without the notes, so that no step can let a note hide one of them.
  const remainingFaults = new Set(runDropSteps(findings.filter(({ severity }) => severity !== 'info')))
  const remainingFindings = new Set(runDropSteps(findings))
  // The error that explains a rejection takes over its outage.
  const hiddenRejections = indexLocations(
    findings.filter((finding) => isFatalRejection(finding) && !remainingFaults.has(finding)),
  )
  return findings
    .filter((finding) => (finding.severity === 'info' ? remainingFindings : remainingFaults).has(finding))
    .filter((finding) => !isAboutUntouchedDefault(finding, overrides))
    .map((finding) =>
      isError(finding) && finding.teamName === undefined && overlapsLocations(finding, hiddenRejections)
        ? { ...finding, stops: 'api' }
        : finding,
    )
}

/** Whether Helm, the API server or the start-up validation keeps the control plane from starting. */
function isFatalRejection({ rule, stops }: Finding): boolean {
  const ruleIds: readonly string[] = [unknownKeyRuleId, chartSchemaRuleId, startupErrorRuleId]
  return stops === 'api' && (ruleIds.includes(rule) || renderedObjectRuleIds.has(rule))
}

function runDropSteps(findings: Findings): Findings {
  return dropSteps.reduce((remainingFindings, dropFindings) => dropFindings(remainingFindings), findings)
}

/** Some rules stay silent until the user sets one of the settings that the rule lists. */
function isAboutUntouchedDefault(finding: Finding, overrides: JsonObject): boolean {
  const triggerPaths = builtInRulesById.get(finding.rule)?.onlyIfSetByUser
  if (!triggerPaths) return false
  return triggerPaths.every((path) => getAtPath(overrides, path) === undefined)
}

function isError({ severity }: Finding): boolean {
  return severity === 'error'
}

/** A rule can name other rules, whose findings it hides if they are about the same setting. */
function listRuleIdsHiddenAtSameSetting(finding: Finding): readonly RuleId[] {
  return builtInRulesById.get(finding.rule)?.hidesSameSettingFindingsOf ?? []
}

/** Drops an error of the chart's schema if it is within the location of another rule's error. */
function dropExplainedChartSchemaErrors(findings: Findings): Findings {
  const otherErrors = findings.filter((finding) => isError(finding) && finding.rule !== chartSchemaRuleId)
  const errorLocations = indexLocations(otherErrors)
  return findings.filter((finding) => {
    const isExplained = finding.rule === chartSchemaRuleId && isWithinLocations(finding, errorLocations)
    return !isExplained
  })
}

/** Drops the findings within an unknown key, except those that report the key itself. */
function dropFindingsWithinUnknownKeys(findings: Findings): Findings {
  const unknownKeys = indexLocations(findings.filter(({ rule }) => rule === unknownKeyRuleId))
  return findings.filter((finding) => {
    // The previous step has already decided which errors of the chart's schema stay.
    if (finding.rule === chartSchemaRuleId) return true
    return reportsUnknownKey(finding) || !isWithinLocations(finding, unknownKeys)
  })
}

function reportsUnknownKey(finding: Finding): boolean {
  if (finding.rule === unknownKeyRuleId) return true
  // A rule that hides the general rule for unknown keys reports such a key in its own words.
  return listRuleIdsHiddenAtSameSetting(finding).includes(unknownKeyRuleId)
}

/** To other rules, a misspelt Kubernetes field is missing. Their fixes would add it, and leave the typo. */
function dropConsequencesOfTypos(findings: Findings): Findings {
  const explainedPaths = new Set(
    findings.flatMap(({ rule, severity, fix }) => {
      const [removal, addition] = fix?.patch.edits ?? []
      const isTypo = rule === kubernetesSchemaRuleId && severity === 'error' && removal?.op === 'unset'
      return isTypo && addition ? [addition.path, addition.path.slice(0, -1)].map(formatPath) : []
    }),
  )
  if (explainedPaths.size === 0) return findings
  return findings.filter(
    (finding) => finding.teamName !== undefined || !explainedPaths.has(formatFirstPath(finding)),
  )
}

/** Drops the findings that another rule hides at the same setting. */
function dropFindingsHiddenAtSameSetting(findings: Findings): Findings {
  const hiddenLocationsByRuleId = indexHiddenLocations(findings)
  return findings.filter((finding) => {
    const hiddenLocations = hiddenLocationsByRuleId.get(finding.rule)
    const isHidden = hiddenLocations !== undefined && isAtHiddenLocation(finding, hiddenLocations)
    return !isHidden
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

function isAtHiddenLocation(finding: Finding, hiddenLocations: LocationIndex): boolean {
  // For an unknown key, an overlap is not enough. If a finding about `a.b` could hide the finding about the
  // unknown section `a`, the unknown `a.c` would go unreported.
  if (finding.rule === unknownKeyRuleId) return isWithinLocations(finding, hiddenLocations)
  // A finding that names no setting has nothing to compare, so it is always hidden.
  if (finding.paths.length === 0) return true
  return overlapsLocations(finding, hiddenLocations)
}

/**
 * Drops a startup error if another error overlaps it. An error of the Kubernetes schema does not count,
 * because the startup error is the better explanation of the two.
 */
function dropExplainedStartupErrors(findings: Findings): Findings {
  return dropOverlappingFindings(findings, {
    hidesOthers: (finding) =>
      isError(finding) && finding.rule !== startupErrorRuleId && finding.rule !== kubernetesSchemaRuleId,
    canBeHidden: (finding) => finding.rule === startupErrorRuleId,
  })
}

/** These rules do not check single values. They check whole objects that the chart has rendered. */
const renderedObjectRuleIds: ReadonlySet<string> = new Set(rejectedObjectRules.map(({ id }) => id))

/** Drops an error about a rendered object if an error of any other kind overlaps it. */
function dropExplainedRenderedObjectErrors(findings: Findings): Findings {
  return dropOverlappingFindings(findings, {
    hidesOthers: (finding) => isError(finding) && !renderedObjectRuleIds.has(finding.rule),
    canBeHidden: (finding) => renderedObjectRuleIds.has(finding.rule),
  })
}

/** The rules that report that several backing stores or distributions are enabled at once. */
const ambiguityRuleIds: Readonly<Record<NonNullable<Rule['hiddenIfSeveralEnabled']>, RuleId>> = {
  'backing-stores': 'store-multiple',
  distributions: 'distro-multiple',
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
function dropExplainedKubernetesSchemaErrors(findings: Findings): Findings {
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

function formatFirstPath({ paths }: Finding): string {
  return formatPath(paths[0] ?? [])
}

/**
 * Drops warnings and notes about a setting that has an error. Every error counts, including one that only
 * forbids a change on a running virtual cluster.
 */
function dropWarningsBesideErrors(findings: Findings): Findings {
  return dropOverlappingFindings(findings, {
    hidesOthers: isError,
    canBeHidden: (finding) => !isError(finding),
  })
}
