import { t } from '../../../i18n/index.ts'
import type { InstallerDetails } from '../../../core/config.ts'
import { buildArgoCommand } from '../../../core/exchange/installers/argo-cd/application.ts'
import { buildUpdateStep } from '../../../core/exchange/installers/argo-cd/operate.ts'
import { buildTerraformCommand } from '../../../core/exchange/installers/terraform/operate.ts'
import { getInstallerOperations } from '../../../core/exchange/installers/tools.ts'
import type { PrintedCommand } from '../../../core/text/shell/command.ts'
import { buildShellAssertion, chainCommands, shellCode } from '../../../core/text/shell/compose.ts'
import { addArgoContext, addContextGuard, buildKubeContextPrompt } from '../../runbook/host-guard.ts'
import { buildWaitForRolloutCommand } from '../../runbook/stores/procedure.ts'
import { buildCheckFileCommands, buildCheckRenderingCommands } from '../../runbook/stores/rebuild/argo-cd.ts'
import {
  buildReadBuiltForCommands,
  type EtcdContext,
  getShortHash,
  hashField,
} from '../../runbook/stores/rebuild/checks.ts'
import type { Rebuild } from '../../runbook/stores/rebuild/installers.ts'
import { readFields } from '../../runbook/stores/rebuild/lock.ts'
import {
  convertInstallerStepsToBlocks,
  type RunbookBlock,
  type RunbookCommandBlock,
  runbookBlock,
} from '../../runbook/write.ts'
import { buildUnconditionalPauseSteps } from '../automation.ts'
import type { PlanInput, PlanStep } from '../input.ts'

// The steps around a rebuild of etcd that depend on the installer. Until that has deployed the new values, it
// has the old ones, and a rollback or a sync would bring them back.

type Blocks = readonly RunbookBlock[]

interface InstallerSteps {
  readonly conditions: readonly string[]
  readonly before: readonly PlanStep[]
  readonly after: readonly PlanStep[]
  readonly afterWayBack: Blocks
}

/** @param editInstructions empty if the user's files have the new values */
export function buildInstallerSteps(
  input: PlanInput,
  rebuild: Rebuild,
  editInstructions: readonly string[],
): InstallerSteps {
  const edits =
    editInstructions.length > 0
      ? [
          runbookBlock.introduction(t`Make these changes in your files:`),
          ...runbookBlock.list(editInstructions),
        ]
      : []
  if (rebuild.installer.tool === 'argo-cd') return buildArgoSteps(input, rebuild, edits)
  if (rebuild.installer.tool === 'terraform') return buildTerraformSteps(input, rebuild, edits)
  return {
    conditions: [
      t`You run Helm yourself. Argo CD and Terraform get other steps, and Flux and the vCluster CLI get none.`,
      t`Nothing else may deploy this release until your own file has the new values.`,
    ],
    before: [],
    after: [],
    afterWayBack: [runbookBlock.text(t`Keep the old values in your own file.`)],
  }
}

const mapCommands = (blocks: Blocks, change: (block: RunbookCommandBlock) => PrintedCommand): Blocks =>
  blocks.map((block) => (block.kind === 'command' ? { ...block, ...change(block) } : block))

export const stayInContext = (...blocks: Blocks): Blocks => mapCommands(blocks, addContextGuard)

/** A user may go on after an error, so each block repeats the checks. */
const prependChecks = (checks: readonly PrintedCommand[], blocks: Blocks): Blocks =>
  stayInContext(...mapCommands(blocks, (block) => chainCommands(...checks, block)))

/** Before the script has finished, the new values would break etcd. */
const buildCheckScriptFinishedCommands = ({ from, to }: Rebuild): readonly PrintedCommand[] => [
  ...buildReadBuiltForCommands(from, to),
  buildShellAssertion(
    shellCode`test "$built_for" = ${getShortHash(to)}`,
    'the script has not finished. Do not deploy the new values: that may break etcd.',
  ),
]

/** It has a block of its own, because the user may deploy without any of our commands. */
const buildCheckFinishedBlocks = (rebuild: Rebuild): Blocks =>
  stayInContext(
    runbookBlock.titledCommand(
      t`Check that the script has finished`,
      [...buildCheckScriptFinishedCommands(rebuild), shellCode`echo finished`],
      t`You should see "finished". Continue only then.`,
    ),
  )

const buildCheckDeployedBlocks = (context: EtcdContext): Blocks =>
  stayInContext(
    runbookBlock.titledCommand(
      t`Check that the new values run`,
      [
        readFields(context, 'found', hashField),
        buildShellAssertion(
          shellCode`case "$found" in ${getShortHash(context)}*) ;; *) false ;; esac`,
          'the control plane has other values than this plan was made for. Deploy exactly the new ones.',
        ),
        buildWaitForRolloutCommand(context, context.controlPlane),
      ],
      t`It must end without an error.`,
    ),
  )

function buildTerraformSteps(input: PlanInput, rebuild: Rebuild, edits: Blocks): InstallerSteps {
  const { installer, to, valuesFile } = rebuild
  const pause = buildUnconditionalPauseSteps(input)
  const expectedPlan = t`It must change this release in place, and destroy nothing.`
  const preview = installer.areInputsKnown
    ? runbookBlock.command(buildTerraformCommand('plan', installer), expectedPlan)
    : runbookBlock.text(`${t`Let Terraform show its plan for the new values.`} ${expectedPlan}`)
  const applySteps = getInstallerOperations(installer).apply({
    installer,
    release: to.config.release,
    chart: to.catalog,
    file: valuesFile,
    isPaused: false,
  })
  const deployTitle = t`Apply the new values at once`
  return {
    conditions: [
      t`Terraform manages this release.`,
      t`Nothing may apply the configuration before the step "${deployTitle}".`,
    ],
    before: [
      ...(pause ? [pause.pauseStep] : []),
      {
        id: 'prepare-values',
        title: t`Prepare the new values, without applying them`,
        blocks: [...edits, preview],
      },
    ],
    after: [
      {
        id: 'deploy-values',
        title: deployTitle,
        blocks: [
          ...buildCheckFinishedBlocks(rebuild),
          runbookBlock.warning(
            t`Apply without atomic = true. If it fails, correct the cause and apply again: a rollback may break etcd.`,
          ),
          ...prependChecks(
            buildCheckScriptFinishedCommands(rebuild),
            convertInstallerStepsToBlocks(applySteps),
          ),
          ...buildCheckDeployedBlocks(to),
        ],
      },
      ...(pause?.resumeStep ? [pause.resumeStep] : []),
    ],
    afterWayBack: [
      runbookBlock.text(t`Put the old values back into the configuration before the next apply.`),
    ],
  }
}

const inArgoCluster = (blocks: Blocks): Blocks => mapCommands(blocks, addArgoContext)

function buildArgoSteps(input: PlanInput, rebuild: Rebuild, edits: Blocks): InstallerSteps {
  const { installer: application, to } = rebuild
  // The way back has a resume of its own, so this one need not name the old file.
  const files = input.files && { ...input.files, runningStateFile: undefined }
  const pause = buildUnconditionalPauseSteps({ ...input, ...(files && { files }) })
  const pauseSteps = (pause ? [pause.pauseStep] : []).map((step) => ({
    ...step,
    blocks: [
      buildKubeContextPrompt(),
      runbookBlock.text(
        t`If Argo CD runs in another cluster, also set ARGO_CONTEXT to the context of that one.`,
      ),
      ...inArgoCluster(step.blocks),
    ],
  }))

  const checkRendering = buildCheckRenderingCommands(to, application, 'new')
  const checkFinished = buildCheckScriptFinishedCommands(rebuild)
  const update = buildUpdateStep(
    application,
    t`Push the new values, and keep Argo CD paused.`,
    chainCommands(...checkRendering, buildArgoCommand(application, 'sync')),
  )
  const deployStep = {
    id: 'deploy-values',
    title: t`Sync the new values at once`,
    blocks: [
      ...buildCheckFinishedBlocks(rebuild),
      ...edits,
      ...prependChecks(
        [...checkFinished, ...buildCheckFileCommands(application)],
        inArgoCluster(convertInstallerStepsToBlocks([update])),
      ),
      ...buildCheckDeployedBlocks(to),
    ],
  }
  const resumeSteps = (pause?.resumeStep ? [pause.resumeStep] : []).map((step) => ({
    ...step,
    blocks: [
      runbookBlock.titledCommand(
        t`Ask which values Argo CD renders`,
        checkRendering,
        t`You should see "Argo CD renders the new values". Continue only then.`,
      ),
      ...prependChecks([...checkFinished, ...checkRendering], inArgoCluster(step.blocks)),
    ],
  }))

  return {
    conditions: [
      t`The Application ${application.name} of Argo CD manages this release.`,
      t`Do not push the new values or sync before the step "${deployStep.title}".`,
    ],
    before: pauseSteps,
    after: [deployStep, ...resumeSteps],
    afterWayBack: buildArgoWayBackBlocks(
      rebuild,
      pause?.resumeStep ? buildResumeOldBlocks(input, application) : [],
    ),
  }
}

/** The sync also works behind the lock, where the way back may ask for it. The resume does not. */
function buildArgoWayBackBlocks({ installer: application, from, to }: Rebuild, resumeBlocks: Blocks): Blocks {
  const checks = [
    ...buildReadBuiltForCommands(from, to),
    buildShellAssertion(
      shellCode`test "$built_for" != ${getShortHash(to)}`,
      'the rebuild has finished. Do not deploy the old values: that may break etcd.',
    ),
    ...buildCheckRenderingCommands(from, application, 'old'),
  ]
  const checkUnlocked = buildShellAssertion(
    shellCode`test "$built_for" != locked`,
    'the way back has not finished.',
  )
  return [
    ...prependChecks(checks, [
      runbookBlock.introduction(t`Keep the old values in Git. A sync lets Argo CD track etcd again:`),
      runbookBlock.titledCommand(
        t`Sync the old values`,
        buildArgoCommand(application, 'sync'),
        t`You should see "Argo CD renders the old values". Continue only then.`,
      ),
    ]),
    ...prependChecks([...checks, checkUnlocked], inArgoCluster(resumeBlocks)),
  ]
}

function buildResumeOldBlocks({ files }: PlanInput, application: InstallerDetails): Blocks {
  const oldFile = files?.runningStateFile
  // Any other file that we know may have the new values.
  const installer = { ...application, ...(oldFile ? { fileName: oldFile } : { areInputsKnown: false }) }
  const step = getInstallerOperations(installer).pauseAndResume?.resume(installer)
  return convertInstallerStepsToBlocks(step ? [step] : [])
}
