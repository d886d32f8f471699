import { t } from '../../../i18n/index.ts'
import type { Finding } from '../../checks/rules/rule.ts'
import { minorNumberOf } from '../../cluster/changes/state.ts'
import { type StepName, stepNames } from '../../cluster/changes/steps.ts'
import { mirroredImages } from '../../cluster/topology/images.ts'
import { proFeaturesInUse } from '../../cluster/topology/pro-features.ts'
import { platformConnection } from '../../exchange/targets/connect-platform.ts'
import { mirrorCommands } from '../../exchange/targets/own-registry.ts'
import { installerTools } from '../../exchange/targets/tools.ts'
import { formatPath } from '../../text/values/tree.ts'
import { platformBlocks } from '../runbook/install.ts'
import type { UpgradeContext } from '../runbook/installers.ts'
import { pointOfNoReturn, rollbackBlocks } from './way-back.ts'
import { findingsAdded } from './findings.ts'
import { editText } from './upgrades.ts'
import {
  askedSteps,
  planFacts,
  type PlanInput,
  type PlannedUpgrade,
  type PlanStep,
  shownInstaller,
  shownRelease,
} from './input.ts'
import { backUpStep, hasBackup, withMatchingCli } from './safety.ts'
import { planSteps } from './effect-steps.ts'
import { applyWithoutHost } from './without-host.ts'
import { write } from '../runbook/write.ts'

/** Steps after which the cluster differs from Git. */
const unlikeGit: ReadonlySet<StepName> = new Set([
  'move-data-first',
  'retain-claims',
  'expand-claims',
  'orphan-statefulset',
  'orphan-service',
])

/** All steps of one upgrade in order, from what must be prepared to what is cleaned up. `earlier` are the upgrades before it. */
export function hopSteps(
  input: PlanInput,
  hop: PlannedUpgrade,
  earlier: readonly PlannedUpgrade[],
): readonly PlanStep[] {
  const asked = askedSteps(hop)
  const snapshot = (['snapshot', 'snapshot-etcd'] as const).find((name) => asked.has(name))
  const isFirst = earlier.length === 0
  const suffix = hop.id === 'upgrade' ? '' : `-${hop.id.replace(/^to-/, '')}`
  const named = (step: PlanStep): PlanStep => ({ ...step, id: step.id + suffix })
  const backUp = backUpStep(input, hop, isFirst)
  const steps = [
    ...[...licenceStep(input, hop), ...mirrorStep(input, hop), ...findingSteps(input, hop, earlier)].map(
      named,
    ),
    ...(hasBackup(hop, isFirst)
      ? [
          isFirst
            ? { ...backUp, id: snapshot ?? backUp.id }
            : { ...backUp, id: `snapshot${suffix || `-${hop.to.catalog.minor}`}` },
        ]
      : []),
    ...changeSteps(input, hop, asked).map((step) =>
      step.id === 'upgrade' ? upgradeStep(input, hop, step) : named(step),
    ),
  ]
  return hop.isOptional
    ? steps.map((step) => ({ ...step, title: t`${step.title} (optional)`, isOptional: true }))
    : steps
}

function upgradeStep(input: PlanInput, hop: PlannedUpgrade, { title, blocks }: PlanStep): PlanStep {
  const hasOwnTitle =
    hop.name === '' ||
    (hop.id === 'upgrade' && !installerTools[input.installer.tool].upgrade && hop.file === 'values.yaml')
  return {
    id: hop.id,
    title: hasOwnTitle
      ? title
      : hop.id.startsWith('kubernetes-')
        ? t`Upgrade Kubernetes to ${hop.id.slice('kubernetes-'.length)}`
        : t`Upgrade to ${hop.name}`,
    blocks: [...pointOfNoReturn(hop), ...hop.intro, ...withMatchingCli(hop.to, blocks)],
  }
}

/** The upgrade itself, and what its effects require before and after it. */
function changeSteps(
  input: PlanInput,
  hop: PlannedUpgrade,
  asked: ReadonlySet<StepName>,
): readonly PlanStep[] {
  const { from, to, effects, file } = hop
  if (input.from.deploymentMode)
    return [
      { id: 'upgrade', title: t`Apply the new values`, blocks: applyWithoutHost(input, from, to, file) },
    ]
  const [before, after] = [planFacts(input, from), planFacts(input, to)]
  if (!before || !after) return []
  const installer = shownInstaller(input)
  // The plan has one maintenance window.
  const names = stepNames.filter(
    (name) => name === 'upgrade' || (asked.has(name) && name !== 'choose-the-time'),
  )
  const pause = installerTools[installer.tool].gitOps?.pause(installer)
  const firstByHand = pause && names.find((name) => unlikeGit.has(name))
  const rollback =
    hop.back.kind === 'roll-back' && asked.has('finish-or-roll-back') ? rollbackBlocks(input, [hop]) : []
  const journey: UpgradeContext = {
    before,
    after,
    effects,
    installer,
    file,
    rollback,
    isPaused: firstByHand !== undefined,
  }
  return names.flatMap((name) => {
    const writer = planSteps[name]
    if (!writer) return []
    const step = { id: name, title: writer.title(journey), blocks: writer.blocks(journey) }
    return pause && name === firstByHand
      ? [{ id: 'pause', title: pause.text, blocks: [write.command(pause.commands, pause.note)] }, step]
      : [step]
  })
}

/** Provides the licence if the upgrade needs one for features that did not need it before. */
function licenceStep(input: PlanInput, { from, to }: PlannedUpgrade): readonly PlanStep[] {
  const [before = [], after = []] = [from, to].map((side) =>
    proFeaturesInUse({ values: side.effective, minor: minorNumberOf(side) }),
  )
  if (after.every(({ name }) => before.some((one) => one.name === name))) return []
  const platform = platformConnection(input.installer.tool, {
    values: to.effective,
    minor: minorNumberOf(to),
    release: shownRelease(input),
  })
  if (!platform) return []
  const blocks =
    before.length > 0
      ? [write.text(`${platform.reason}. ${t`Confirm that your licence includes all of these.`}`)]
      : platformBlocks(platform)
  return [{ id: 'licence', title: platform.title, blocks }]
}

/** Copies the images of a new version into the user's own registry. */
function mirrorStep(
  { config: { cluster } }: PlanInput,
  { from, to, name }: PlannedUpgrade,
): readonly PlanStep[] {
  if (name === '' || to.deploymentMode) return []
  const [before = [], after = []] = [from, to].map((side) =>
    mirroredImages({ ...side, values: side.effective, cluster }),
  )
  const added = after.filter((image) => !before.some((one) => one.to === image.to))
  if (added.length === 0) return []
  const blocks = [write.command(mirrorCommands(to, to.catalog, added))]
  return [{ id: 'mirror', title: t`Copy the images of ${name} to your registry`, blocks }]
}

/** The warnings that a new version brings, at the first upgrade that has them. */
function findingSteps(
  input: PlanInput,
  hop: PlannedUpgrade,
  earlier: readonly PlannedUpgrade[],
): readonly PlanStep[] {
  if (hop.name === '') return []
  const before = [input.from, ...earlier.map(({ to }) => to)]
  const found = findingsAdded(input, hop.to, ...before).filter(({ severity }) => severity === 'warning')
  if (found.length === 0) return []
  const blocks = found.flatMap((finding) => [write.warning(finding.message), ...advice(finding, hop)])
  return [{ id: 'warnings', title: t`Before ${hop.name}: resolve its warnings`, blocks }]
}

function advice({ fix, paths: [path] }: Finding, { file }: PlannedUpgrade): PlanStep['blocks'] {
  const edits = fix?.patch.edits ?? []
  if (fix && edits.length > 0)
    return [write.text(t`${fix.title}, in ${file} and all later values:`), ...write.list(edits.map(editText))]
  return path ? [write.text(t`The setting is ${formatPath(path)}, in ${file} and all later values.`)] : []
}
