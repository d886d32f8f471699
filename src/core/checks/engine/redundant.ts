import type { JsonObject } from '../../text/json.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { PathSet } from '../../text/values/path-set.ts'
import { formatPath, getAtPath } from '../../text/values/tree.ts'
import { rules } from '../rules/index.ts'
import { rejectedObjectRules } from '../rules/manifests/rejected-objects.ts'
import type { RuleId } from './rule-ids.ts'
import type { Finding, Rule } from './rule.ts'

// Several rules often report the same mistake. The steps in this file keep the finding that explains it best
// and drop the others.

type Findings = readonly Finding[]

const unknownKeyRuleId: RuleId = 'value-key-unknown'
const chartRejectsValueRuleId: RuleId = 'value-refused'
const startupRejectsRuleId: RuleId = 'start-refused'
const kubernetesSchemaRuleId: RuleId = 'kubernetes-rejects'
const multipleEnabledRuleIds: Readonly<Record<NonNullable<Rule['skipIfAmbiguous']>, RuleId>> = {
  store: 'store-multiple',
  distro: 'distro-multiple',
}

const rulesById: ReadonlyMap<string, Rule> = new Map(rules.map((rule) => [rule.id, rule]))

/**
 * Returns how a finding's rule relates to others. It `replaces` the findings of some rules at the same
 * setting, `hides` those of others everywhere, and reports only if the user set one of the settings in
 * `onlyIfSetByUser`. A team's rule has none of these fields.
 */
const getPrecedence = ({
  rule,
}: Finding): Pick<Rule, 'onlyIfSetByUser' | 'hidesAllFindingsOf' | 'hidesSameSettingFindingsOf'> =>
  rulesById.get(rule) ?? {}

/**
 * Indexes the settings and form fields that findings are about. A long file may have thousands of findings,
 * so they are never compared in pairs.
 */
function indexLocations(findings: Findings) {
  const paths = new PathSet(findings.flatMap((finding) => finding.paths))
  const fields = new Set(findings.flatMap(({ configField }) => configField ?? []))
  return {
    /** Checks whether another finding is about one of these settings, or a setting inside one. */
    cover: (other: Finding): boolean => other.paths.some((path) => paths.covers(path)),
    /** Like `cover`, but a section around one of the settings or the same form field counts too. */
    touch: (other: Finding): boolean =>
      (other.configField !== undefined && fields.has(other.configField)) ||
      other.paths.some((path) => paths.overlaps(path)),
  }
}

const isError = ({ severity }: Finding): boolean => severity === 'error'

/**
 * Drops findings about the value of an unknown key, and schema errors about a value that a more specific rule
 * explains.
 */
function dropRejectedKeyDuplicates(findings: Findings): Findings {
  const unknownKeys = indexLocations(findings.filter(({ rule }) => rule === unknownKeyRuleId))
  const explainedErrors = indexLocations(
    findings.filter((finding) => isError(finding) && finding.rule !== chartRejectsValueRuleId),
  )
  return findings.filter((finding) => {
    if (finding.rule === chartRejectsValueRuleId) return !explainedErrors.cover(finding)
    const isAboutKey =
      finding.rule === unknownKeyRuleId ||
      getPrecedence(finding).hidesSameSettingFindingsOf?.includes(unknownKeyRuleId)
    return isAboutKey === true || !unknownKeys.cover(finding)
  })
}

/** Drops findings that another rule replaces. */
function dropReplacedFindings(findings: Findings): Findings {
  const pairs = findings.flatMap((replacement) =>
    (getPrecedence(replacement).hidesSameSettingFindingsOf ?? []).map((id) => ({ id, replacement })),
  )
  const replacementLocations = new Map(
    [...groupItems(pairs, ({ id }) => id)].map(([id, replacements]) => [
      id,
      indexLocations(replacements.map(({ replacement }) => replacement)),
    ]),
  )
  return findings.filter((finding) => {
    const locations = replacementLocations.get(finding.rule)
    if (!locations) return true
    // A better finding about one setting in an unknown section does not explain the section's other settings.
    if (finding.rule === unknownKeyRuleId) return !locations.cover(finding)
    // A finding without a path is dropped too, because the chart does not always say which setting it
    // rejects.
    return finding.paths.length > 0 && !locations.touch(finding)
  })
}

type FindingPredicate = (finding: Finding) => boolean

/** Creates a step that drops a general finding wherever a better one is about the same setting. */
const createPreferenceStep =
  (isBetter: FindingPredicate, isGeneral: FindingPredicate) =>
  (findings: Findings): Findings => {
    const betterLocations = indexLocations(findings.filter(isBetter))
    return findings.filter((finding) => !isGeneral(finding) || !betterLocations.touch(finding))
  }

/** Drops a generic startup error if a specific rule reports an error for the same setting. */
const dropGenericStartupErrors = createPreferenceStep(
  (finding) =>
    isError(finding) && finding.rule !== startupRejectsRuleId && finding.rule !== kubernetesSchemaRuleId,
  ({ rule }) => rule === startupRejectsRuleId,
)

/** Rules that check the rendered objects. */
const objectRuleIds: ReadonlySet<string> = new Set(rejectedObjectRules.map(({ id }) => id))

/** Drops an error of the API server if a rule explains it. */
const dropGenericApiErrors = createPreferenceStep(
  (finding) => isError(finding) && !objectRuleIds.has(finding.rule),
  ({ rule }) => objectRuleIds.has(rule),
)

/** With several stores or distributions enabled, drops findings that depend on which one is used. */
function dropAmbiguousFindings(findings: Findings): Findings {
  const ids = new Set(findings.map(({ rule }) => rule))
  return findings.filter(
    ({ skipIfAmbiguous }) =>
      skipIfAmbiguous === undefined || !ids.has(multipleEnabledRuleIds[skipIfAmbiguous]),
  )
}

/** Drops findings that another rule hides. */
function dropHiddenFindings(findings: Findings): Findings {
  const hiddenRuleIds = new Set<string>(
    findings.flatMap((finding) => getPrecedence(finding).hidesAllFindingsOf ?? []),
  )
  return findings.filter(({ rule }) => !hiddenRuleIds.has(rule))
}

const formatMainPath = ({ paths }: Finding): string => formatPath(paths[0] ?? [])

/**
 * Drops a Kubernetes schema error if a rule reports the same field. For a warning, only its first path
 * counts.
 */
function dropSchemaDuplicates(findings: Findings): Findings {
  const others = findings.filter(({ rule }) => rule !== kubernetesSchemaRuleId)
  const errors = indexLocations(others.filter(isError))
  const warnedPaths = new Set(others.filter(({ severity }) => severity === 'warning').map(formatMainPath))
  return findings.filter((finding) => {
    if (finding.rule !== kubernetesSchemaRuleId) return true
    const isReportedByOtherRule = errors.touch(finding) || warnedPaths.has(formatMainPath(finding))
    return !isReportedByOtherRule
  })
}

/**
 * Drops warnings and notes about a field that has an error, even if the error only forbids changing it on a
 * running virtual cluster.
 */
const dropWarningsBesideErrors = createPreferenceStep(isError, (finding) => !isError(finding))

/** The order matters: each step relies on those before it. */
const steps = [
  dropRejectedKeyDuplicates,
  dropReplacedFindings,
  dropGenericStartupErrors,
  dropGenericApiErrors,
  dropAmbiguousFindings,
  dropHiddenFindings,
  dropSchemaDuplicates,
  dropWarningsBesideErrors,
]

/**
 * Removes findings that others make redundant, and explanations of defaults until the user changes a related
 * setting.
 */
export const removeRedundantFindings = (findings: Findings, allOverrides: JsonObject): Findings =>
  steps
    .reduce((remainingFindings, step) => step(remainingFindings), findings)
    .filter(
      (finding) =>
        getPrecedence(finding).onlyIfSetByUser?.some((path) => getAtPath(allOverrides, path) !== undefined) ??
        true,
    )
