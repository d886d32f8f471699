import { t } from '../../i18n/index.ts'
import type { InstallerDetails } from '../../core/config.ts'
import type { JsonObject } from '../../core/text/json.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  concatShellWords,
  type ShellWord,
} from '../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildShellAssertion,
  pipeCommands,
  shellCode,
} from '../../core/text/shell/compose.ts'
import { read } from '../../core/text/values/tree.ts'
import { readObjectName, type RunbookContext } from './runbook-context.ts'
import { kubectl, type RunbookBlock, runbookBlock } from './write.ts'
import { toMinor } from '../../core/text/formats/minor.ts'

// Builds the commands that verify, after an upgrade or a rollback, that the expected version really runs.
// Waiting for the pods would prove nothing, because the old ones are ready too.

/** What a deployment must lead to, and the installer that makes it. */
export interface DeploymentGoal {
  readonly contextAfterChange: RunbookContext
  readonly installer: InstallerDetails
  /** A shell variable that the commands use in place of a fixed chart version. */
  readonly chartVersionVariable?: ShellWord | undefined
  /** The minor version stays, as from 0.36.0 to 0.36.1. */
  readonly isPatchUpgrade?: boolean
  /** The tag of the Kubernetes image, if the change upgrades Kubernetes and keeps the chart. */
  readonly kubernetesTag?: ShellWord | undefined
  /** The chart's hash of the new values, if only they change. */
  readonly configHash?: string | undefined
}

/** An object whose label `chart` shows the chart version. */
interface ChartLabelSource {
  readonly kindAndName: string
  /** For example, `vcluster-0.36.1`. */
  readonly chartLabel: string
}

/** A field of an object in the host cluster, and the pattern for `grep -E` that it must match. */
interface ExpectedField {
  readonly kindAndName: string
  readonly jsonPath: string
  readonly pattern: ShellWord
  /** What the command says if it does not match. */
  readonly mismatch?: string
}

/** Matches `0.36.1` in `vcluster-0.36.1`, and versions such as `0.37.0-rc.1`. */
const chartVersionPattern = /\d+\.\d+\.\d[\w.-]*/

/**
 * Returns the check that follows every deployment, whichever installer makes it.
 * @param laterCommands commands that run only if the expected version is deployed
 * @param expectedResult what the user should see
 */
export function buildVersionCheckBlocks(
  goal: DeploymentGoal,
  laterCommands: readonly PrintedCommand[],
  expectedResult: string,
): readonly RunbookBlock[] {
  const commands = [
    ...buildChartVersionCheck(goal),
    ...buildKubernetesTagCheck(goal),
    ...buildConfigHashCheck(goal),
    ...laterCommands,
  ]
  return [
    runbookBlock.introduction(
      goal.configHash === undefined
        ? t`Check which version runs, and repeat this while the deployment is under way:`
        : t`Check which values run, and repeat this while the deployment is under way:`,
    ),
    runbookBlock.command(commands, expectedResult),
  ]
}

/**
 * Builds commands that fail unless the expected chart version is deployed. They read the label `chart`,
 * because with Argo CD or Kustomize, Helm has no record of the release.
 */
function buildChartVersionCheck(goal: DeploymentGoal): readonly PrintedCommand[] {
  const { kindAndName, chartLabel } = chooseChartLabelSource(goal.contextAfterChange)
  // Only the version in the label is compared, because the name before it varies: a wrapper chart may give
  // vCluster an alias such as `tenant`. Flux may append a digest, as in `tenant-0.36.1_5f2c`.
  const pattern = concatShellWords(chooseVersionPattern(goal, chartLabel), '(_|$)')
  return buildFieldCheck(goal.contextAfterChange, {
    kindAndName,
    jsonPath: '.metadata.labels.chart',
    pattern,
  })
}

/**
 * Chooses the control plane's workload, or the configuration Secret if the values replace the workload's
 * label `chart`. The Secret always keeps the chart's own label.
 */
export function chooseChartLabelSource({ controlPlane, rendered }: RunbookContext): ChartLabelSource {
  const workloadLabel = readChartLabel(controlPlane.object)
  const secret = rendered.findFirstObjectOfTemplate('config-secret.yaml')
  if (secret && readChartLabel(secret) !== workloadLabel) {
    return { kindAndName: `secret/${readObjectName(secret)}`, chartLabel: readChartLabel(secret) }
  }
  return { kindAndName: controlPlane.kindAndName, chartLabel: workloadLabel }
}

function readChartLabel(object: JsonObject): string {
  return read.scalarAsString(object, ['metadata', 'labels', 'chart'])
}

/** Returns the chart version as a pattern for `grep -E`: `0.36.1`, `0.36.[0-9]+`, or a shell variable. */
function chooseVersionPattern(goal: DeploymentGoal, chartLabel: string): ShellWord {
  if (goal.chartVersionVariable !== undefined) return goal.chartVersionVariable
  const { catalog } = goal.contextAfterChange
  // With a version range, the installer chooses the patch release. In a patch upgrade, however, accepting any
  // patch release would also accept the old one.
  const acceptsAnyPatch = goal.installer.hasVersionRange && !goal.isPatchUpgrade
  if (acceptsAnyPatch) return `${toMinor(catalog.minor)}.[0-9]+`
  return chartVersionPattern.exec(chartLabel)?.[0] ?? catalog.chartVersion
}

/**
 * Builds commands that fail unless the expected Kubernetes image is deployed; empty if no tag is expected.
 */
function buildKubernetesTagCheck(goal: DeploymentGoal): readonly PrintedCommand[] {
  if (!goal.kubernetesTag) return []
  return buildFieldCheck(goal.contextAfterChange, {
    kindAndName: goal.contextAfterChange.controlPlane.kindAndName,
    jsonPath: '.spec.template.spec.initContainers[*].image',
    // The tag is followed by a digest, by the next image, or by the end of the list.
    pattern: concatShellWords(':', goal.kubernetesTag, '(@| |$)'),
  })
}

export const configHashPath = '.spec.template.metadata.annotations.vClusterConfigHash'
export const configHashMismatch = 'not deployed yet, or with other values'

/** The chart hashes all values. A plan is shared, so it has only the start of that hash. */
export const shortenConfigHash = (hash: string): string => hash.slice(0, 8)

function buildConfigHashCheck({ contextAfterChange, configHash }: DeploymentGoal): readonly PrintedCommand[] {
  if (configHash === undefined) return []
  return buildFieldCheck(contextAfterChange, {
    kindAndName: contextAfterChange.controlPlane.kindAndName,
    jsonPath: configHashPath,
    pattern: `^${shortenConfigHash(configHash)}`,
    mismatch: `${configHashMismatch}.`,
  })
}

/** Builds commands that print the field, and fail unless it matches the pattern. */
function buildFieldCheck(
  context: RunbookContext,
  { kindAndName, jsonPath, pattern, mismatch = 'the wanted version is not deployed.' }: ExpectedField,
): readonly PrintedCommand[] {
  const readFieldCommand = kubectl(context, 'get', kindAndName, ['--output', `jsonpath={${jsonPath}}`])
  const printFieldCommand = shellCode`echo "$deployed"`
  const matchCommand = pipeCommands(printFieldCommand, buildShellCommand('grep -E', pattern))
  return [
    assignShellVariable('deployed', readFieldCommand),
    // If the field does not match, the assertion prints the field and then the message.
    buildShellAssertion(matchCommand, mismatch, printFieldCommand),
  ]
}
