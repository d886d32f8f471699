import { t } from '../../../i18n/index.ts'
import type { InstallerDetails } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  concatShellWords,
  type ShellWord,
} from '../../text/shell/command.ts'
import {
  assignShellVariable,
  buildShellAssertion,
  pipeCommands,
  shellCode,
} from '../../text/shell/compose.ts'
import { read } from '../../text/values/tree.ts'
import { readObjectName, type RunbookContext } from './runbook-context.ts'
import { kubectl, type RunbookBlock, runbookBlock } from './write.ts'

// The commands that verify, after an upgrade or a rollback, that the expected chart version really runs.

/** The versions that a deployment must lead to. */
export interface ExpectedVersions {
  /** The installation after the change. */
  readonly after: RunbookContext
  readonly installer: InstallerDetails
  /** A shell variable to print instead of the chart version. */
  readonly version?: ShellWord | undefined
  /** Only the patch release changes, so a range of the minor version would also match the old one. */
  readonly isNewPatch?: boolean
  /** The tag of the Kubernetes image, if the change upgrades Kubernetes and keeps the chart. */
  readonly kubernetes?: ShellWord | undefined
}

const readChartLabel = (object: JsonObject): string =>
  read.scalarAsString(object, ['metadata', 'labels', 'chart'])

/**
 * Returns the control plane's workload, unless the values replace its label `chart`. The configuration Secret
 * always keeps that label.
 */
function findLabelledObject({ controlPlane, rendered }: RunbookContext): { ref: string; label: string } {
  const label = readChartLabel(controlPlane.object)
  const secret = rendered.firstOfTemplate('config-secret.yaml')
  return secret && readChartLabel(secret) !== label
    ? { ref: `secret/${readObjectName(secret)}`, label: readChartLabel(secret) }
    : { ref: controlPlane.kindAndName, label }
}

/** Prints a field of an object, and stops unless it matches the pattern. */
function expectField(
  facts: RunbookContext,
  ref: string,
  field: string,
  pattern: ShellWord,
): readonly PrintedCommand[] {
  const printValue = shellCode`echo "$deployed"`
  return [
    assignShellVariable('deployed', kubectl(facts, 'get', ref, ['--output', `jsonpath={${field}}`])),
    buildShellAssertion(
      pipeCommands(printValue, buildShellCommand('grep -E', pattern)),
      'the wanted version is not deployed.',
      printValue,
    ),
  ]
}

/**
 * Returns commands that fail unless the expected version is deployed. Waiting for the pods proves nothing,
 * because the old ones are ready too. They read the label `chart` instead of Helm's record, which Argo CD and
 * Kustomize do not have. The label starts with the alias in a wrapper chart, and Flux may append a digest:
 * `tenant-0.36.1_5f2c`.
 */
function expectVersions({
  after,
  installer,
  version,
  isNewPatch,
  kubernetes,
}: ExpectedVersions): readonly PrintedCommand[] {
  const { ref, label } = findLabelledObject(after)
  // Takes the version from the rendered label, such as `vcluster-0.36.1`.
  const [exactVersion = after.catalog.chartVersion] = /\d+\.\d+\.\d[\w.-]*/.exec(label) ?? []
  const versionPattern =
    version ?? (installer.hasVersionRange && !isNewPatch ? `${after.catalog.minor}.[0-9]+` : exactVersion)
  const imagesField = '.spec.template.spec.initContainers[*].image'
  // The patterns are for `grep -E`. The chart version ends the label or precedes `_`; the image tag ends the
  // list or precedes `@` or a space.
  return [
    ...expectField(after, ref, '.metadata.labels.chart', concatShellWords(versionPattern, '(_|$)')),
    ...(kubernetes
      ? expectField(
          after,
          after.controlPlane.kindAndName,
          imagesField,
          concatShellWords(':', kubernetes, '(@| |$)'),
        )
      : []),
  ]
}

/**
 * Returns the check that follows every deployment, whichever tool makes it.
 * @param laterCommands run only if the expected version is deployed
 * @param note what the reader should see
 */
export const buildVersionCheckBlocks = (
  expectedVersions: ExpectedVersions,
  laterCommands: readonly PrintedCommand[],
  note: string,
): readonly RunbookBlock[] => [
  runbookBlock.introduction(t`Check which version runs, and repeat this while the deployment is under way:`),
  runbookBlock.command([...expectVersions(expectedVersions), ...laterCommands], note),
]
