import { t } from '../../../i18n/index.ts'
import type { Finding } from '../../../core/checks/engine/rule.ts'
import { getChartMinorNumber, type RenderedRelease } from '../../../core/cluster/changes/rendered-release.ts'
import { listEnabledProFeatures } from '../../../core/cluster/topology/pro-features.ts'
import { installerSupportById } from '../../../core/exchange/installers/tools.ts'
import { buildPlatformConnection } from '../../../core/exchange/installers/shared/connect-platform.ts'
import type { Edit } from '../../../core/config.ts'
import type { Path } from '../../../core/text/json.ts'
import { doPathsOverlap, formatPath, getAtPath } from '../../../core/text/values/tree.ts'
import { buildLicenceBlocks } from '../../runbook/install.ts'
import { type RunbookBlock, runbookBlock } from '../../runbook/write.ts'
import { findFindingsOnlyInRelease } from '../findings.ts'
import {
  type PlanInput,
  type PlannedUpgrade,
  type PlanStep,
  getPrintedNames,
  rerenderWithValues,
} from '../input.ts'
import { formatPlanEdit } from '../upgrades.ts'
import { applyEditToValues } from '../../../core/apply.ts'
import { createEditSimulator } from '../../../core/checks/engine/simulate-upgrade.ts'

// Builds the steps of a plan that come before the backup of an upgrade: providing a licence, and resolving
// new warnings. An upgrade leads from one "state", a chart version with its values, to the next.

/** Returns the step that provides a licence, if the upgrade adds features that need one. */
export function buildLicenceSteps(input: PlanInput, { from, to }: PlannedUpgrade): readonly PlanStep[] {
  const oldFeatures = listLicensedFeatures(from)
  const addsFeature = listLicensedFeatures(to).some((feature) => !oldFeatures.includes(feature))
  if (!addsFeature) return []
  const platformConnection = buildPlatformConnection(installerSupportById[input.installer.tool], {
    values: to.effectiveValues,
    chartMinor: getChartMinorNumber(to),
    release: getPrintedNames(input),
  })
  if (!platformConnection) return []
  const hasLicenceAlready = oldFeatures.length > 0
  const blocks = hasLicenceAlready
    ? [
        runbookBlock.text(
          `${platformConnection.reason}. ${t`Confirm that your licence includes all of these.`}`,
        ),
      ]
    : buildLicenceBlocks(platformConnection)
  return [{ id: 'licence', title: platformConnection.title, blocks }]
}

function listLicensedFeatures(state: RenderedRelease): readonly string[] {
  const features = listEnabledProFeatures({
    values: state.effectiveValues,
    chartMinor: getChartMinorNumber(state),
  })
  return features.map(({ name }) => name)
}

/** Returns the step with the warnings that first appear in this upgrade, if there are any. */
export function buildWarningSteps(
  input: PlanInput,
  upgrade: PlannedUpgrade,
  earlierUpgrades: readonly PlannedUpgrade[],
): readonly PlanStep[] {
  // The label names the version that the upgrade reaches, such as `0.31`. It is empty if no version changes.
  const changesOnlyValues = upgrade.targetVersionLabel === ''
  if (changesOnlyValues) return []
  const earlierStates = [input.runningRelease, ...earlierUpgrades.map(({ to }) => to)]
  // Other steps of the plan correct the errors that a new chart brings. No step does that for a new version
  // of Kubernetes, so such an upgrade lists findings of every severity.
  const isKubernetesOnlyUpgrade = upgrade.kubernetesOnlyEdit !== undefined
  const findings = findFindingsOnlyInRelease(input, upgrade.to, ...earlierStates).filter(
    ({ severity }) => severity === 'warning' || isKubernetesOnlyUpgrade,
  )
  if (findings.length === 0) return []
  const blocks = findings.flatMap((finding) => [
    runbookBlock.warning(finding.message),
    ...buildFixBlocks(input, upgrade, finding),
  ])
  const title = findings.some(({ severity }) => severity === 'error')
    ? t`Do not upgrade to ${upgrade.targetVersionLabel} until these errors are fixed`
    : t`Before ${upgrade.targetVersionLabel}: resolve its warnings`
  const caution = runbookBlock.text(
    t`If you change a setting, plan again first: some changes damage a running virtual cluster.`,
  )
  return [{ id: 'warnings', title, blocks: [...blocks, caution] }]
}

/**
 * Lists the edits that fix an error, or else names a setting that a running virtual cluster can change. Fixes
 * are written for new installations, so each is simulated first, and a warning is not worth that risk.
 */
function buildFixBlocks(
  input: PlanInput,
  { from, to }: PlannedUpgrade,
  { fix, severity, paths }: Finding,
): readonly RunbookBlock[] {
  const simulate = createEditSimulator(from, to, (edits) =>
    rerenderWithValues(input, to, edits.reduce(applyEditToValues, to.overrides)),
  )
  const fixEdits = fix?.patch.edits ?? []
  if (fix && severity === 'error' && fixEdits.length > 0 && simulate(fixEdits) === 'harmless') {
    return [
      runbookBlock.introduction(t`${fix.title}, from this version on:`),
      ...runbookBlock.list(fixEdits.map((edit) => formatPlanEdit(input, edit))),
    ]
  }
  const changeablePath = paths.find((path) => {
    const isEditedByFix = fixEdits.some((edit) => doPathsOverlap(edit.path, path))
    return simulate(isEditedByFix ? fixEdits : [buildTrialEdit(to, path)]) !== 'harmful'
  })
  if (changeablePath) return [runbookBlock.text(t`The setting is ${formatPath(changeablePath)}.`)]
  if (paths.length === 0) return []
  return [runbookBlock.text(t`Only a new virtual cluster can change this: leave it as it is here.`)]
}

/** Without a fix, any other value stands for what the user would enter. */
function buildTrialEdit({ effectiveValues }: RenderedRelease, path: Path): Edit {
  const value = getAtPath(effectiveValues, path)
  if (typeof value === 'boolean') return { op: 'set', path, value: !value }
  if (typeof value === 'number') return { op: 'set', path, value: value + 2 }
  return value === '' ? { op: 'set', path, value: 'other' } : { op: 'unset', path }
}
