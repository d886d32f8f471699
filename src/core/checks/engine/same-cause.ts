import { formatLocalList, t } from '../../../i18n/index.ts'
import type { WorkloadWithPaths } from '../../cluster/topology/scheduling/scheduling.ts'
import { compareSeverity } from '../../cluster/topology/severity.ts'
import type { Edit } from '../../config.ts'
import type { Path } from '../../text/json.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { isSameJson } from '../../text/values/tree.ts'
import type { RuleId } from './rule-ids.ts'
import type { Finding, Fix, RawFinding } from './rule.ts'

// Merges findings that have the same cause, so that the web page shows only one of them: those of one rule
// for several components, and warnings of several rules.

/** A finding about the pods of one component, whose cause may affect others too. */
export interface PodsFinding extends Omit<RawFinding, 'message'> {
  readonly workload: WorkloadWithPaths
  /** Builds the message. `pods` is a text such as `etcd members`. */
  readonly describe: (pods: string) => string
}

/** Gives each finding its message. Findings that differ only in their pods also get a `sharedMessage`. */
export function nameAffectedPods(findings: readonly PodsFinding[]): readonly RawFinding[] {
  const formatCause = ({ describe, fix, alternatives = [] }: PodsFinding): string =>
    JSON.stringify([describe(''), [fix, ...alternatives].map((each) => each && getSharedTitle(each))])
  const componentsByCause = new Map(
    [...groupItems(findings, formatCause)].map(([cause, group]) => [cause, formatSharingComponents(group)]),
  )
  return findings.map((podsFinding) => {
    const { workload, describe, ...finding } = podsFinding
    const components = componentsByCause.get(formatCause(podsFinding))
    const message = describe(workload.podsDisplayName)
    if (!components) return { ...finding, message }
    return { ...finding, message, sharedMessage: describe(t`pods of ${components}`) }
  })
}

function formatSharingComponents(group: readonly PodsFinding[]): string | null {
  const names = group.map(({ workload }) => workload.name)
  // Two fixes for one component may edit the same list, and then cannot be applied together.
  if (names.length === 1 || new Set(names).size < names.length) return null
  return formatLocalList(names.map((name) => (name === 'control plane' ? t`the control plane` : name)))
}

/** The full title of a fix may name its component. */
const getSharedTitle = ({ title, shortTitle = title }: Fix): string => shortTitle

const formatSharedCause = ({ rule, sharedMessage }: Finding): string => `${rule} ${sharedMessage}`

/** Replaces the findings that share a message with one, which has the worst severity and fixes them all. */
export function mergeFindingsOfComponents(findings: readonly Finding[]): readonly Finding[] {
  const findingsByCause = groupItems(
    findings.filter(({ sharedMessage }) => sharedMessage !== undefined).toSorted(compareSeverity),
    formatSharedCause,
  )
  return findings.flatMap((finding) => {
    const group = findingsByCause.get(formatSharedCause(finding)) ?? []
    if (group.length < 2) return finding
    return finding === group[0] ? mergeIntoWorst(finding, group) : []
  })
}

function mergeIntoWorst(worstFinding: Finding, group: readonly Finding[]): Finding {
  const { fix: _fix, alternatives: _alternatives, message, sharedMessage = message, ...fields } = worstFinding
  const allFixes = group.flatMap(({ fix, alternatives = [] }) => (fix ? [fix, ...alternatives] : []))
  const [fix, ...alternatives] = [...groupItems(allFixes, getSharedTitle)].map(([title, fixes]): Fix => ({
    kind: fixes.every(({ kind }) => kind === 'safe') ? 'safe' : 'confirm',
    title,
    caution: fixes.find(({ caution }) => caution)?.caution,
    patch: { ...fixes[0]?.patch, edits: fixes.flatMap(({ patch }) => patch.edits ?? []) },
  }))
  const pathsPerComponent = group.map(({ paths }) => paths)
  const finding = { ...fields, message: sharedMessage, paths: pathsPerComponent.flat(), pathsPerComponent }
  return fix ? { ...finding, fix, alternatives } : finding
}

/**
 * Two rules whose warnings have one cause. If both rules warn, the `main` warning absorbs the `absorbed` one.
 */
interface SharedCause {
  readonly main: RuleId
  readonly absorbed: RuleId
  /**
   * The warnings share their cause only if they are about settings in the same section, such as one volume
   * claim.
   */
  readonly isWithinSection?: true
  /**
   * The fix of the absorbed warning resolves both. So the main warning keeps its rule and title, but takes
   * over that fix and the message that goes with it.
   */
  readonly takesOverMessageAndFix?: true
}

const sharedCauses: readonly SharedCause[] = [
  // The first pair is for a virtual cluster with SQLite, and the second pair for one with etcd.
  { main: 'store-sqlite-production', absorbed: 'ha-single-production' },
  { main: 'ha-single-production', absorbed: 'etcd-replicas-one' },
  { main: 'distro-k3s', absorbed: 'version-eol', takesOverMessageAndFix: true },
  { main: 'distro-k0s', absorbed: 'version-eol', takesOverMessageAndFix: true },
  { main: 'size-no-unit', absorbed: 'size-small', isWithinSection: true, takesOverMessageAndFix: true },
  { main: 'persistence-unneeded', absorbed: 'storageclass-unset', isWithinSection: true },
]

/**
 * Keeps one warning for each cause, so that the page says nothing twice. For example, SQLite in production
 * breaks the rules "SQLite has no failover" and "Only one control-plane replica", and another store resolves
 * both. The command line reports all of them, because pipelines match their rule IDs.
 */
export function mergeWarningsByCause(findings: readonly Finding[]): readonly Finding[] {
  const warnings = findings.filter(isMergeable)
  if (warnings.length < 2) return findings
  const { hiddenWarnings, replacementsByWarning } = planMerge(warnings)
  return findings
    .filter((finding) => !hiddenWarnings.has(finding))
    .map((finding) => replacementsByWarning.get(finding) ?? finding)
}

/** A warning is always shown if a team added or enforces it, or if it asks for a value to fill in. */
function isMergeable(finding: Finding): boolean {
  const isFromTeam = finding.teamName !== undefined || finding.isEnforcedByTeam
  return finding.severity === 'warning' && !isFromTeam && !finding.isValueToFill
}

/**
 * Decides which warnings are hidden, and which are replaced by a copy with another message and fix. It first
 * hides the warnings that repeat the fix of another warning, and then applies `sharedCauses` in order.
 */
function planMerge(warnings: readonly Finding[]) {
  const hiddenWarnings = new Set(findWarningsWithRepeatedFix(warnings))
  const replacementsByWarning = new Map<Finding, Finding>()
  for (const cause of sharedCauses) {
    for (const mainWarning of warnings.filter(({ rule }) => rule === cause.main)) {
      const absorbedWarning = findAbsorbedWarning(warnings, mainWarning, cause)
      if (!absorbedWarning) continue
      hiddenWarnings.add(absorbedWarning)
      // The main warning now stands for both, so it must be visible even if it was hidden before.
      hiddenWarnings.delete(mainWarning)
      const { message, fix } = absorbedWarning
      if (cause.takesOverMessageAndFix && fix) {
        replacementsByWarning.set(mainWarning, { ...mainWarning, message, fix })
      }
    }
  }
  return { hiddenWarnings, replacementsByWarning }
}

function findAbsorbedWarning(
  warnings: readonly Finding[],
  mainWarning: Finding,
  cause: SharedCause,
): Finding | undefined {
  const candidates = warnings.filter(({ rule }) => rule === cause.absorbed)
  if (!cause.isWithinSection) return candidates[0]
  return candidates.find((warning) => isSameJson(getSectionPath(warning), getSectionPath(mainWarning)))
}

function getSectionPath({ paths }: Finding): Path | undefined {
  return paths[0]?.slice(0, -1)
}

/**
 * Lists the warnings to hide because a warning of another rule offers the same fix. Two fixes count as the
 * same if their titles and first edits are equal.
 */
function findWarningsWithRepeatedFix(warnings: readonly Finding[]): readonly Finding[] {
  const warningsWithEdits = warnings.filter((warning) => getFirstEdit(warning) !== undefined)
  const warningsByFix = groupItems(warningsWithEdits, (warning) =>
    JSON.stringify([warning.fix?.title, getFirstEdit(warning)]),
  )
  return [...warningsByFix.values()].flatMap((sameFixWarnings) => {
    // The warning that stays is the one about the setting that the fix edits, or else the first one.
    const shownWarning = sameFixWarnings.find(isAboutEditedSetting) ?? sameFixWarnings[0]
    return sameFixWarnings.filter(({ rule }) => rule !== shownWarning?.rule)
  })
}

/** Checks whether the first edit of a warning's fix changes the very setting that the warning is about. */
function isAboutEditedSetting(warning: Finding): boolean {
  return isSameJson(warning.paths[0], getFirstEdit(warning)?.path)
}

function getFirstEdit({ fix }: Finding): Edit | undefined {
  return fix?.patch.edits?.[0]
}
