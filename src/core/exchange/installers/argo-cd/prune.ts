import { t } from '../../../../i18n/index.ts'
import { deletesClaimsWithStatefulSet } from '../../../cluster/topology/workloads.ts'
import type { InstallerDetails } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import { buildShellCommand } from '../../../text/shell/command.ts'
import { chainCommands } from '../../../text/shell/compose.ts'
import { read } from '../../../text/values/tree.ts'
import { formatArgoResource } from '../shared/obsolete-objects.ts'
import type { InstallerStep } from '../shared/operations.ts'
import { buildArgoCommand } from './application.ts'

// Unlike Helm, a sync of Argo CD does not delete the objects that a chart no longer renders. This file writes
// the steps that prune them, except for those that contain data.

const kindsWithData = /^(?:PersistentVolume(?:Claim)?|VolumeSnapshot|Namespace|CustomResourceDefinition)$/

/**
 * A `--resource` value that selects exactly one object. Argo CD reads `*` and empty fields as wildcards, and
 * `!` as "all others".
 */
const singleResource = /^[\w.-]*:\w+:[\w.-]+$/

const isPrunable = (object: JsonObject): boolean =>
  singleResource.test(formatArgoResource(object)) &&
  !kindsWithData.test(read.string(object, ['kind'])) &&
  read.string(object, ['metadata', 'annotations', 'helm.sh/resource-policy']) !== 'keep'

const listArgoResources = (objects: readonly JsonObject[]): readonly string[] => [
  ...new Set(objects.map(formatArgoResource)),
]

/**
 * Prunes the objects, but only if the previous sync succeeded. `argocd app sync` also exits with an error if
 * it merely leaves objects to prune, so the phase of the operation is checked instead (argoproj/argo-cd
 * cmd/argocd/commands/app.go).
 */
function buildPruneStep(installer: InstallerDetails, objects: readonly JsonObject[]): InstallerStep {
  const waitForSync = buildShellCommand(
    'kubectl wait',
    `application.argoproj.io/${installer.name}`,
    ['--for', 'jsonpath={.status.operationState.phase}=Succeeded'],
    ['--timeout', '5s'],
    ['--namespace', installer.namespace],
  )
  const selection = listArgoResources(objects).map((resource) => ['--resource', resource] as const)
  const volumeOwners = listArgoResources(objects.filter(deletesClaimsWithStatefulSet))
  return {
    text: [
      ...volumeOwners.map(
        (owner) => t`${owner} has the retention policy Delete, so its volumes are deleted with it.`,
      ),
      t`If the sync ends with "resources require pruning", delete the objects that are no longer rendered at once:`,
    ].join(' '),
    commands: [chainCommands(waitForSync, buildArgoCommand(installer, 'sync', ['--prune'], ...selection))],
  }
}

/** Returns the steps that prune objects by name, and that list those on which the user must decide. */
export function buildArgoPruneSteps(
  installer: InstallerDetails,
  objects: readonly JsonObject[],
): readonly InstallerStep[] {
  const prunableObjects = objects.filter(isPrunable)
  const remainingResources = listArgoResources(objects.filter((object) => !isPrunable(object)))
  const text = t`No longer rendered, but not pruned by this plan: ${remainingResources.join(', ')}. A sync that prunes everything deletes them with their data.`
  return [
    ...(prunableObjects.length > 0 ? [buildPruneStep(installer, prunableObjects)] : []),
    ...(remainingResources.length > 0 ? [{ text, commands: [] }] : []),
  ]
}
