import { t } from '../../../i18n/index.ts'
import { findPodSecurityLevel } from '../../cluster/topology/resources/known-objects.ts'
import { validateValues } from '../../chart/catalog/validate.ts'
import { compareSeverity } from '../../cluster/topology/severity.ts'
import { deriveTopology } from '../../cluster/topology/topology.ts'
import { valuesImpliedByDeploymentMode } from '../../cluster/topology/without-host.ts'
import { parseMinorNumber, isChartPackageId } from '../../text/formats/minor.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { computeEffectiveValues } from '../../text/values/coalesce.ts'
import { PathSet } from '../../text/values/path-set.ts'
import {
  findPlaceholderPaths,
  isRenderedByChart,
  removePlaceholders,
} from '../../text/values/placeholders.ts'
import { downgradeHarmfulFixes } from './fix-results.ts'
import { rules } from '../rules/index.ts'
import { removeRedundantFindings } from './redundant.ts'
import type { Finding, Fix, RunningClusterValues, Rule, RuleContext, RuleInput } from './rule.ts'
import { omitFixes, runSingleRule } from './run-single-rule.ts'
import { adaptFixesToRunningCluster } from './fixes-for-running-cluster.ts'
import { findDisabledMoveTarget } from './switched-sections.ts'
import { legacyValuesFormatRule } from '../rules/values/legacy-format.ts'
import { requireConfirmationIfUnsafe } from './fix-safety.ts'
import { supportsSetting } from '../../chart/catalog/fields.ts'
import { isInMissingPath } from '../../chart/catalog/missing-settings.ts'
import { getAtPath, isPathPrefix, isSameJson } from '../../text/values/tree.ts'
import { softenIfTaintsAreGuessed } from './guessed-taints.ts'
import { applyEditToValues } from '../../apply.ts'
import { expandShortForms, listShortForms } from './short-forms.ts'
import { listVariantsOfUnknownValues } from './unknown-values.ts'

// The rule engine. It runs the rules on a configuration, drops the findings that are redundant or uncertain,
// and verifies the fixes of the remaining findings. A "placeholder" is a value that another tool fills in
// later, such as `${REPLICAS}`.

/** Runs the rules and returns their findings, the most severe first. */
export function runRules(input: RuleInput, selectedRules: readonly Rule[] = rules): readonly Finding[] {
  const context = buildRuleContext(input)
  const placeholderPaths = new PathSet(context.placeholderPaths)
  const variantContexts = buildVariantContexts(context)
  const certainFindings = filterApplicableRules(selectedRules, input)
    .flatMap((rule) =>
      softenIfTaintsAreGuessed(runInAllVariants(rule, context, variantContexts), rule, context),
    )
    .filter((finding) => holdsDespitePlaceholders(finding, placeholderPaths))
    .filter((finding) => !restsOnMissingSetting(finding, input))
    .flatMap((finding) => deferToShortForms(finding, context))
  const relevantFindings = dropUncleanFixes(removeIrrelevantFindings(certainFindings, input), input)
  return verifyFixes(relevantFindings, context, placeholderPaths).toSorted(compareSeverity)
}

const countRejections = ({ schemaRejections = [], renderedChart }: RuleInput): number =>
  schemaRejections.length + (renderedChart?.rejection ? 1 : 0)

/** A variant that Helm rejects proves nothing, because many rules are silent without manifests. */
function buildVariantContexts(context: RuleContext): readonly RuleContext[] {
  return listVariantsOfUnknownValues(context)
    .flatMap((overrides) => context.buildInputForOverrides?.(overrides) ?? [])
    .filter((variant) => countRejections(variant) <= countRejections(context))
    .map((variant) => ({ ...buildRuleContext(variant), placeholderPaths: context.placeholderPaths }))
}

/**
 * Returns the findings of a rule that it also reports for other values of the placeholders. An error that
 * holds only for some of them stays as a warning.
 */
function runInAllVariants(
  rule: Rule,
  context: RuleContext,
  variantContexts: readonly RuleContext[],
): readonly Finding[] {
  const allFindings = runSingleRule(rule, context)
  let findings = allFindings
  // The schema judges each value alone, and a variant lacks the keys that have placeholders.
  if (rule.traits?.isSchemaViolation) return findings
  for (const variantContext of variantContexts) {
    if (findings.length === 0) break
    const faultKeys = new Set(runSingleRule(rule, variantContext).map(formatFaultKey))
    findings = findings.filter((finding) => faultKeys.has(formatFaultKey(finding)))
  }
  if (findings.length === allFindings.length) return findings
  const certainFindings = new Set(findings)
  const possibleErrors = allFindings.filter(
    (finding) => finding.severity === 'error' && !certainFindings.has(finding),
  )
  return [...findings, ...possibleErrors.map(toPossibleError)]
}

const toPossibleError = (finding: Finding): Finding => ({
  ...replaceFixes(finding, []),
  message: `${finding.message} ${t`Whether this matters depends on a value that another tool fills in.`}`,
  severity: 'warning',
  stops: 'nothing',
})

/**
 * The section of a short form is not in the file yet. Findings within it wait until it is, and no other fix
 * may write there, because that would replace the short form and lose its meaning.
 */
function deferToShortForms(finding: Finding, { shortForms }: RuleContext): readonly Finding[] {
  if (shortForms.length === 0 || finding.rule === 'value-refused') return [finding]
  const isInShortForm = (path: Path): boolean => shortForms.some((form) => isPathPrefix(form.path, path))
  if (isInShortForm(finding.paths[0] ?? [])) return []
  const fixes = listFixes(finding).filter(
    ({ patch }) => !patch.edits?.some(({ path }) => isInShortForm(path)),
  )
  return [replaceFixes(finding, fixes)]
}

const cleanFixRuleIds = new Set(rules.filter((rule) => rule.offersOnlyCleanFixes).map(({ id }) => id))

/** Drops the fixes of those rules that would leave their finding, or bring another error or warning. */
function dropUncleanFixes(findings: readonly Finding[], input: RuleInput): readonly Finding[] {
  let faultsBefore: ReadonlySet<string> | undefined
  return findings.map((finding) => {
    if (!finding.fix || !cleanFixRuleIds.has(finding.rule)) return finding
    const { edits = [] } = finding.fix.patch
    const fixedInput = input.buildInputForOverrides?.(edits.reduce(applyEditToValues, input.overrides))
    faultsBefore ??= new Set(listFaultKeys(input))
    const isClean =
      fixedInput &&
      listFaultKeys(fixedInput).every((key) => faultsBefore?.has(key) && key !== formatFaultKey(finding))
    return isClean ? finding : omitFixes(finding)
  })
}

function listFaultKeys(input: RuleInput): readonly string[] {
  const context = buildRuleContext(input)
  return filterApplicableRules(rules, input)
    .flatMap((rule) => runSingleRule(rule, context))
    .filter(({ severity }) => severity !== 'info')
    .map(formatFaultKey)
}

/** Findings without a setting, such as those for two keys of a quota, differ in the words of the message. */
const formatFaultKey = ({ rule, paths, message }: Finding): string =>
  JSON.stringify([rule, paths[0] ?? message.replaceAll(/\d\S*/g, '')])

function buildRuleContext(input: RuleInput): RuleContext {
  const placeholderPaths = findPlaceholderPaths(input.overrides).filter((path) => !isRenderedByChart(path))
  // The schema is checked against the values as they were given, before the adjustments below.
  const schemaRejections = input.schemaRejections ?? validateValues(input.catalog, input.values)
  const shortForms = listShortForms(input.catalog, input.overrides, schemaRejections)
  let literalInput = input
  if (placeholderPaths.length > 0 || shortForms.length > 0) {
    const expandedOverrides = expandShortForms(input.overrides, shortForms)
    literalInput = replaceOverrides(
      input,
      removePlaceholders(expandedOverrides, { shouldKeepListItems: true }),
    )
  }
  // Standalone and Docker set some values themselves, such as `privateNodes.enabled`.
  const values = input.deploymentMode
    ? computeEffectiveValues(literalInput.values, valuesImpliedByDeploymentMode)
    : literalInput.values
  return {
    ...literalInput,
    values,
    schemaRejections,
    shortForms,
    chartMinor: parseMinorNumber(input.catalog.minor) ?? 0,
    runningCluster: buildRunningClusterValues(input),
    placeholderPaths,
  }
}

/**
 * Rules see chart defaults in place of placeholders, and sections in place of short forms. The original
 * overrides remain available as `overridesAsWritten`, so that fixes do not overwrite a placeholder.
 */
function replaceOverrides(input: RuleInput, overrides: JsonObject): RuleInput {
  const { catalog } = input
  const values = computeEffectiveValues(catalog.defaults, overrides)
  return {
    // This comes before the spread, so that an `overridesAsWritten` in the input wins.
    overridesAsWritten: input.overrides,
    ...input,
    overrides,
    values,
    topology: deriveTopology(values, catalog.minor),
  }
}

/** Returns null for a new installation. */
function buildRunningClusterValues({ cluster, catalog }: RuleInput): RunningClusterValues | null {
  const runningRelease = cluster.previous
  if (!runningRelease) return null
  const values = computeEffectiveValues(catalog.defaults, runningRelease.values)
  return {
    chartMinor: parseMinorNumber(runningRelease.chart) ?? 0,
    values,
    topology: deriveTopology(values, runningRelease.chart),
  }
}

/**
 * Each of these rules uses host facts, and replaces other rules that can only guess. For example, with the
 * list of priority classes we know whether a class is missing, and need not remind the user to check.
 */
const factBasedRules = rules.filter((rule) => rule.replacedGuessingRuleIds !== undefined)

/**
 * Keeps the rules that have the host facts that they need, apply in the deployment mode, and are not
 * replaced.
 */
function filterApplicableRules(candidateRules: readonly Rule[], input: RuleInput): readonly Rule[] {
  const replacedRuleIds = new Set<string>(
    factBasedRules
      .filter((rule) => hasRequiredHostFacts(rule, input))
      .flatMap((rule) => rule.replacedGuessingRuleIds ?? []),
  )
  return candidateRules.filter(
    (rule) =>
      !replacedRuleIds.has(rule.id) &&
      hasRequiredHostFacts(rule, input) &&
      appliesInDeploymentMode(rule, input),
  )
}

function hasRequiredHostFacts({ requiredHostFacts = [] }: Rule, input: RuleInput): boolean {
  const hostFacts = input.host
  return requiredHostFacts.every(
    (fact) =>
      (hostFacts !== undefined && hostFacts[fact] !== null) ||
      // Rules read only the namespace of the release.
      (fact === 'namespaces' && findPodSecurityLevel(hostFacts, input.release.namespace) !== undefined),
  )
}

/**
 * On a host cluster, every rule applies. With Standalone or Docker, only a team's own rules apply, and the
 * rules that list that mode.
 */
function appliesInDeploymentMode(
  { teamName, alsoInDeploymentModes = [] }: Rule,
  { deploymentMode }: RuleInput,
): boolean {
  if (!deploymentMode) return true
  const isTeamRule = teamName !== undefined
  return isTeamRule || alsoInDeploymentModes.includes(deploymentMode)
}

/** Matches a character that suggests a placeholder, as in `${NAME}` or `{{ name }}`. */
const placeholderCharacterPattern = /[$%{]/

/** Checks whether a finding stays true, no matter which values replace the placeholders. */
function holdsDespitePlaceholders({ rule: ruleId, paths }: Finding, placeholderPaths: PathSet): boolean {
  // This rule is about the placeholders themselves.
  if (ruleId === 'value-filled-later') return true
  if (ruleId === 'value-key-unknown') {
    // An unknown key is wrong with any value, unless the key itself is a placeholder.
    const [keyPath = []] = paths
    const mayBePlaceholderKey = placeholderCharacterPattern.test(keyPath.join(''))
    if (!mayBePlaceholderKey) return true
  }
  return !paths.some((path) => placeholderPaths.hasPathAncestorOrDescendant(path))
}

/** One note names the settings that a newer chart lacks, and says that their rules are not checked. */
function restsOnMissingSetting(
  { paths, teamName }: Finding,
  { catalog, overrides, overridesAsWritten = overrides, schemaRejections = [] }: RuleInput,
): boolean {
  const isRejectedByHelm = (path: Path): boolean =>
    schemaRejections.some((rejection) => isSameJson(rejection.path ?? [], path))
  return (
    teamName === undefined &&
    paths.some(
      (path) =>
        isInMissingPath(catalog, path) &&
        getAtPath(overridesAsWritten, path) === undefined &&
        !isRejectedByHelm(path),
    )
  )
}

/** The rules that judge the backing store or its storage class. */
const backingStoreRuleIds = new Set(
  rules.filter(({ isSkippedIfPlatformChoosesStore }) => isSkippedIfPlatformChoosesStore).map(({ id }) => id),
)

/**
 * Removes the findings that others make redundant. If the backing store is unknown, it also removes the
 * findings about the store.
 */
function removeIrrelevantFindings(findings: readonly Finding[], input: RuleInput): readonly Finding[] {
  const overridesAsWritten = input.overridesAsWritten ?? input.overrides
  const distinctFindings = removeRedundantFindings(findings, overridesAsWritten)
  // A new instance of vCluster Platform that has no values gets its store from a template that we cannot see.
  const isNewCluster = !input.cluster.previous
  const isStoreUnknown =
    input.hasVclusterPlatform && isNewCluster && Object.keys(overridesAsWritten).length === 0
  if (!isStoreUnknown) return distinctFindings
  return distinctFindings.filter((finding) => !backingStoreRuleIds.has(finding.rule))
}

/**
 * Removes the fixes that cannot be applied, and makes those that may do harm ask for confirmation. Each fix
 * is judged first by its edits, then by its effect on a running virtual cluster, and last by the objects that
 * it renders.
 */
function verifyFixes(
  findings: readonly Finding[],
  context: RuleContext,
  placeholderPaths: PathSet,
): readonly Finding[] {
  const judgedFindings = findings.map((finding) => judgeFixesByEdits(finding, context, placeholderPaths))
  // In a file with the format before chart 0.20, no fix is safe. It would mix current settings with the old
  // ones, and no chart could read that.
  const wasConvertedFromLegacyFormat = Boolean(context.convertedFromDistro)
  const hasLegacyFormat =
    wasConvertedFromLegacyFormat || judgedFindings.some(({ rule }) => rule === legacyValuesFormatRule.id)
  if (hasLegacyFormat) return judgedFindings.map(requireConfirmationForAllFixes)
  const adaptedFindings = adaptFixesToRunningCluster(judgedFindings, context)
  return downgradeHarmfulFixes(adaptedFindings, context)
}

function judgeFixesByEdits(finding: Finding, context: RuleContext, placeholderPaths: PathSet): Finding {
  const judgedFixes = listFixes(finding)
    .filter((fix) => canApplyFix(fix, context, placeholderPaths))
    .map((fix) => requireConfirmationIfUnsafe(fix, finding, context))
  return replaceFixes(finding, judgedFixes)
}

function canApplyFix({ patch }: Fix, context: RuleContext, placeholderPaths: PathSet): boolean {
  const { edits = [] } = patch
  const overwritesPlaceholder = edits.some(({ path }) => placeholderPaths.hasPathAncestorOrDescendant(path))
  if (overwritesPlaceholder) return false
  const needsRemovedSetting =
    patch.chart === undefined &&
    isChartPackageId(context.catalog.minor) &&
    edits.some(({ op, path }) => op === 'set' && !supportsSetting(context.catalog, path))
  if (needsRemovedSetting) return false
  const movesIntoDisabledSection = Boolean(findDisabledMoveTarget(context, edits))
  return !movesIntoDisabledSection
}

function requireConfirmationForAllFixes(finding: Finding): Finding {
  const fixesToConfirm = listFixes(finding).map((fix): Fix => ({ ...fix, kind: 'confirm' }))
  return replaceFixes(finding, fixesToConfirm)
}

/** Lists the main fix of a finding, and then its alternatives. */
function listFixes({ fix, alternatives = [] }: Finding): readonly Fix[] {
  return fix ? [fix, ...alternatives] : alternatives
}

/** Gives a finding other fixes. The first becomes its main fix, and the rest are the alternatives. */
function replaceFixes(finding: Finding, fixes: readonly Fix[]): Finding {
  const [mainFix, ...alternatives] = fixes
  const findingWithoutFixes = omitFixes(finding)
  if (!mainFix) return findingWithoutFixes
  if (alternatives.length === 0) return { ...findingWithoutFixes, fix: mainFix }
  return { ...findingWithoutFixes, fix: mainFix, alternatives }
}
