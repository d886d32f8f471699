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
  /** The fix of the hidden warning resolves both, so it is offered, with the message that explains it. */
  readonly usesHiddenAdvice?: true
}

/** Pairs of rules whose warnings have one cause and one remedy. */
const sharedCauses: readonly SharedCause[] = [
  { shown: 'store-sqlite-production', hidden: 'ha-single-production' },
  { shown: 'ha-single-production', hidden: 'etcd-replicas-one' },
  { shown: 'distro-k3s', hidden: 'version-eol', usesHiddenAdvice: true },
  { shown: 'distro-k0s', hidden: 'version-eol', usesHiddenAdvice: true },
  { shown: 'size-no-unit', hidden: 'size-small', isWithinSection: true, usesHiddenAdvice: true },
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
  const hiddenWarnings = new Set(findRepeatedFixes(warnings))
  const mergedWarnings = new Map<Finding, Finding>()
  for (const cause of sharedCauses) {
    for (const shownWarning of warnings.filter(({ rule }) => rule === cause.shown)) {
      const hiddenWarning = warnings.find(
        (warning) =>
          warning.rule === cause.hidden && (!cause.isWithinSection || isSameSection(warning, shownWarning)),
      )
      if (!hiddenWarning) continue
      // `findRepeatedFixes` may have hidden the warning that this pair wants to show.
      hiddenWarnings.delete(shownWarning)
      hiddenWarnings.add(hiddenWarning)
      if (cause.usesHiddenAdvice && hiddenWarning.fix)
        mergedWarnings.set(shownWarning, {
          ...shownWarning,
          message: hiddenWarning.message,
          fix: hiddenWarning.fix,
        })
    }
  }
  return findings
    .filter((finding) => !hiddenWarnings.has(finding))
    .map((finding) => mergedWarnings.get(finding) ?? finding)
}

/**
 * Checks whether a warning may be hidden. It is always shown if a team added it or insists on it
 * (`isBinding`), or if it asks for a value to fill in (`isValueToFill`).
 */
const isMergeable = ({ severity, teamName, isEnforcedByTeam, isValueToFill }: Finding): boolean =>
  severity === 'warning' && teamName === undefined && !isEnforcedByTeam && !isValueToFill

const isSameSection = (first: Finding, second: Finding): boolean =>
  isSameJson(first.paths[0]?.slice(0, -1), second.paths[0]?.slice(0, -1))

/**
 * Lists the warnings whose fix another rule offers too. The one that stays is about the setting that the fix
 * changes.
 */
function findRepeatedFixes(warnings: readonly Finding[]): readonly Finding[] {
  // Two fixes count as the same if their titles and first edits are equal.
  const warningsByFix = groupItems(
    warnings.filter(({ fix }) => fix?.patch.edits?.length),
    ({ fix }) => JSON.stringify([fix?.title, fix?.patch.edits?.[0]]),
  )
  return [...warningsByFix.values()].flatMap((group) => {
    const shownWarning =
      group.find(({ paths, fix }) => isSameJson(paths[0], fix?.patch.edits?.[0]?.path)) ?? group[0]
    return group.filter(({ rule }) => rule !== shownWarning?.rule)
  })
}
