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

/** Matches the kinds whose deletion loses data, such as `PersistentVolumeClaim`. */
const kindWithDataPattern =
  /^(?:PersistentVolume(?:Claim)?|VolumeSnapshot|Namespace|CustomResourceDefinition)$/

/**
 * Matches a `--resource` value that selects exactly one object, such as `apps:StatefulSet:team-a`. Argo CD
 * reads `*` and empty fields as wildcards, and `!` as "all others".
 */
const singleResourcePattern = /^[\w.-]*:\w+:[\w.-]+$/

/**
 * Returns a step that prunes obsolete objects by name, and a step that lists those on which the user must
 * decide.
 */
export function buildArgoPruneSteps(
  application: InstallerDetails,
  obsoleteObjects: readonly JsonObject[],
): readonly InstallerStep[] {
  const prunableObjects = obsoleteObjects.filter(isPrunable)
  const remainingResources = listArgoResources(obsoleteObjects.filter((object) => !isPrunable(object)))
  const steps: InstallerStep[] = []
  if (prunableObjects.length > 0) steps.push(buildPruneStep(application, prunableObjects))
  if (remainingResources.length > 0) {
    const text = t`No longer rendered, but not pruned by this plan: ${remainingResources.join(', ')}. A sync that prunes everything deletes them with their data.`
    steps.push({ text, commands: [] })
  }
  return steps
}

function isPrunable(object: JsonObject): boolean {
  const canBeSelectedAlone = singleResourcePattern.test(formatArgoResource(object))
  const containsData = kindWithDataPattern.test(read.string(object, ['kind']))
  const isMarkedToKeep =
    read.string(object, ['metadata', 'annotations', 'helm.sh/resource-policy']) === 'keep'
  return canBeSelectedAlone && !containsData && !isMarkedToKeep
}

/**
 * Builds the step that prunes the objects. The user runs it after the sync that applies the new values, and
 * it must prune only if that sync succeeded. The exit code of `argocd app sync` cannot tell that: it is an
 * error whenever objects are left to prune (argoproj/argo-cd cmd/argocd/commands/app.go). So the step checks
 * the status of the Application.
 */
function buildPruneStep(application: InstallerDetails, objects: readonly JsonObject[]): InstallerStep {
  const checkSyncSucceeded = buildShellCommand(
    'kubectl wait',
    `application.argoproj.io/${application.name}`,
    ['--for', 'jsonpath={.status.operationState.phase}=Succeeded'],
    ['--timeout', '5s'],
    ['--namespace', application.namespace],
  )
  const resourceOptions = listArgoResources(objects).map((resource) => ['--resource', resource] as const)
  const pruneCommand = buildArgoCommand(application, 'sync', ['--prune'], ...resourceOptions)
  const volumeWarnings = listArgoResources(objects.filter(deletesClaimsWithStatefulSet)).map(
    (statefulSet) => t`${statefulSet} has the retention policy Delete, so its volumes are deleted with it.`,
  )
  const instruction = t`If the sync ends with "resources require pruning", delete the objects that are no longer rendered at once:`
  return {
    text: [...volumeWarnings, instruction].join(' '),
    commands: [chainCommands(checkSyncSucceeded, pruneCommand)],
  }
}

function listArgoResources(objects: readonly JsonObject[]): readonly string[] {
  return [...new Set(objects.map(formatArgoResource))]
}
