import { t } from '../../i18n/index.ts'
import { applyEditToValues } from '../../core/apply.ts'
import { supportsSetting } from '../../core/chart/catalog/fields.ts'
import type { Finding } from '../../core/checks/engine/rule.ts'
import type { ValueCorrection } from '../../core/cluster/changes/corrections.ts'
import type { RenderedRelease } from '../../core/cluster/changes/rendered-release.ts'
import { isSameJson, formatPath, getAtPath } from '../../core/text/values/tree.ts'
import { findFindingsOnlyInRelease, hasSimilarFinding } from './findings.ts'
import { type PlanInput, rerenderWithValues } from './input.ts'

// Values that work with the running chart version may have lint findings with a later one. This file finds
// the corrections (edits of the values) that remove such findings without a decision of the user.
//
// An upgrade leads from the running release to the new release, possibly through intermediate chart versions.
// The parameter `release` is the one being corrected: an intermediate release or the new one.

export interface CorrectionWithReason extends ValueCorrection {
  /** The message of the finding that the correction removes. */
  readonly reason: string
}

const maxCorrections = 20

/** Lists the corrections for the findings that `release` has and the running release does not. */
export function findAutomaticCorrections(
  input: PlanInput,
  release: RenderedRelease,
  shouldCorrect: (finding: Finding) => boolean = () => true,
): readonly CorrectionWithReason[] {
  const corrections: CorrectionWithReason[] = []
  let correctedRelease = release
  // The values are linted again after each correction, because a correction may change a list that the next
  // correction edits.
  while (corrections.length < maxCorrections) {
    const findings = findFindingsOnlyInRelease(input, correctedRelease, input.runningRelease).filter(
      shouldCorrect,
    )
    const correction = findFirstCorrection(input, correctedRelease, findings)
    if (!correction) break
    corrections.push(correction)
    const overrides = correction.edits.reduce(applyEditToValues, correctedRelease.overrides)
    correctedRelease = rerenderWithValues(input, correctedRelease, overrides)
  }
  return corrections
}

function findFirstCorrection(
  input: PlanInput,
  release: RenderedRelease,
  findings: readonly Finding[],
): CorrectionWithReason | null {
  for (const finding of findings) {
    const correction = copySettingFromNewValues(input, release, finding) ?? convertFixToCorrection(finding)
    if (correction) return { ...correction, reason: finding.message }
  }
  return null
}

/**
 * If the user has resolved the finding in the values of the new release, returns a correction that copies the
 * user's setting into `release`.
 */
function copySettingFromNewValues(
  input: PlanInput,
  release: RenderedRelease,
  finding: Finding,
): ValueCorrection | null {
  const [path] = finding.paths
  if (!path) return null
  const newValue = getAtPath(input.newRelease.overrides, path)
  if (newValue === undefined || !supportsSetting(release.catalog, path)) return null
  const isAlreadyCopied = isSameJson(newValue, getAtPath(release.overrides, path) ?? null)
  if (isAlreadyCopied) return null
  const isResolvedInNewValues = !hasSimilarFinding(input, input.newRelease, finding)
  if (!isResolvedInNewValues) return null
  return {
    title: t`Take ${formatPath(path)} from the new values`,
    edits: [{ op: 'set', path, value: newValue }],
  }
}

/**
 * Returns the fix of an error or a version bug as a correction; null unless the fix consists only of edits to
 * the values.
 */
function convertFixToCorrection({ traits, severity, fix }: Finding): ValueCorrection | null {
  const mustBeFixed = severity === 'error' || traits?.isVersionBug
  if (!fix || !mustBeFixed) return null
  const { edits = [], ...otherChanges } = fix.patch
  const editsOnlyValues = edits.length > 0 && Object.keys(otherChanges).length === 0
  return editsOnlyValues ? { title: fix.title, edits } : null
}
