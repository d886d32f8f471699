import type { Edit } from '../../config.ts'
import type { Path } from '../../text/json.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { isSameJson } from '../../text/values/tree.ts'
import type { RuleId } from './rule-ids.ts'
import type { Finding } from './rule.ts'

// Merges warnings that have the same cause, so that the web page shows only one of them.

/** Two rules whose warnings have one cause. If both warn, only `shown` is displayed. */
interface SharedCause {
  readonly shown: RuleId
  readonly hidden: RuleId
  /**
   * The warnings share their cause only if they are about settings in the same section, such as one volume
   * claim.
   */
  readonly isWithinSection?: true
  /**
   * The fix of the hidden warning resolves both, so the shown warning takes over that fix and its message.
   */
  readonly usesHiddenMessageAndFix?: true
}

/**
 * Pairs of rules whose warnings have one cause and one remedy. The pairs are applied in order, so a later
 * pair can show a warning that an earlier pair has hidden.
 */
const sharedCauses: readonly SharedCause[] = [
  { shown: 'store-sqlite-production', hidden: 'ha-single-production' },
  { shown: 'ha-single-production', hidden: 'etcd-replicas-one' },
  { shown: 'distro-k3s', hidden: 'version-eol', usesHiddenMessageAndFix: true },
  { shown: 'distro-k0s', hidden: 'version-eol', usesHiddenMessageAndFix: true },
  { shown: 'size-no-unit', hidden: 'size-small', isWithinSection: true, usesHiddenMessageAndFix: true },
  { shown: 'persistence-unneeded', hidden: 'storageclass-unset', isWithinSection: true },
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

/** Decides which warnings are hidden, and which are replaced by a copy with another message and fix. */
function planMerge(warnings: readonly Finding[]) {
  const hiddenWarnings = new Set(findWarningsWithRepeatedFix(warnings))
  const replacementsByWarning = new Map<Finding, Finding>()
  for (const cause of sharedCauses) {
    for (const shownWarning of warnings.filter(({ rule }) => rule === cause.shown)) {
      const hiddenWarning = findWarningToHide(warnings, shownWarning, cause)
      if (!hiddenWarning) continue
      // A repeated fix or an earlier pair may have hidden `shownWarning`. It is shown again, because
      // otherwise both warnings of this pair would disappear.
      hiddenWarnings.delete(shownWarning)
      hiddenWarnings.add(hiddenWarning)
      const { message, fix } = hiddenWarning
      if (cause.usesHiddenMessageAndFix && fix) {
        replacementsByWarning.set(shownWarning, { ...shownWarning, message, fix })
      }
    }
  }
  return { hiddenWarnings, replacementsByWarning }
}

/** A warning is always shown if a team added or enforces it, or if it asks for a value to fill in. */
function isMergeable(finding: Finding): boolean {
  const isFromTeam = finding.teamName !== undefined || finding.isEnforcedByTeam
  return finding.severity === 'warning' && !isFromTeam && !finding.isValueToFill
}

function findWarningToHide(
  warnings: readonly Finding[],
  shownWarning: Finding,
  cause: SharedCause,
): Finding | undefined {
  const candidates = warnings.filter(({ rule }) => rule === cause.hidden)
  if (!cause.isWithinSection) return candidates[0]
  return candidates.find((warning) => isSameJson(getSectionPath(warning), getSectionPath(shownWarning)))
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
