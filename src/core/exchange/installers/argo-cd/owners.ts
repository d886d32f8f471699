import type { InstallerDetails, ReleaseOwner } from '../../../config.ts'
import { type PrintedCommand, buildShellCommand, type CommandPart } from '../../../text/shell/command.ts'
import { assignShellVariable, joinCommandLines, shellCode } from '../../../text/shell/compose.ts'
import { buildArgoCommand } from './application.ts'

// An Argo CD Application may have owners, which create it and reset manual changes: an ApplicationSet, a
// parent Application or a Flux object. This file builds the commands that make the owners apply what the user
// has committed.

const applicationKinds: readonly string[] = ['Application', 'ApplicationSet']

/** `application.owners` lists the direct owner first, then the owner of that owner, and so on. */
export function findDirectOwner(application: InstallerDetails): ReleaseOwner | null {
  return application.owners?.[0] ?? null
}

/** Returns the direct owner of the Application if that is an ApplicationSet. */
export function findOwningApplicationSet(application: InstallerDetails): ReleaseOwner | null {
  const owner = findDirectOwner(application)
  return owner?.kind === 'ApplicationSet' ? owner : null
}

/**
 * Builds the commands that make each owner apply the latest commit, the topmost owner first:
 * - A parent Application syncs only its child Application or ApplicationSet (`--resource`), so that none of
 *   its other pending changes is deployed.
 * - A Flux object is reconciled.
 * - An ApplicationSet gets no command here.
 */
export function buildReconcileOwnersCommands(application: InstallerDetails): readonly PrintedCommand[] {
  const commands: PrintedCommand[] = []
  let child: Pick<ReleaseOwner, 'kind' | 'name'> = { kind: 'Application', name: application.name }
  for (const owner of application.owners ?? []) {
    if (owner.kind === 'Application' && applicationKinds.includes(child.kind)) {
      commands.push(
        buildArgoCommand(owner, 'sync', ['--resource', `argoproj.io:${child.kind}:${child.name}`]),
      )
    } else if (owner.kind === 'Kustomization' || owner.kind === 'HelmRelease') {
      commands.push(buildFluxOwnerReconcileCommand(owner))
    }
    child = owner
  }
  return commands.toReversed()
}

function buildFluxOwnerReconcileCommand({ kind, name, namespace }: ReleaseOwner): PrintedCommand {
  return buildShellCommand(
    `flux reconcile ${kind.toLowerCase()}`,
    name,
    ['--with-source'],
    ['--timeout', '15m'],
    ['--namespace', namespace],
  )
}

/**
 * Builds commands that request a refresh of an ApplicationSet with an annotation, and wait for it. The
 * controller removes the annotation after it has updated all Applications (argoproj/argo-cd
 * applicationset_controller.go).
 */
export function buildRefreshApplicationSetCommands(applicationSet: ReleaseOwner): readonly PrintedCommand[] {
  const refreshAnnotation = 'argocd.argoproj.io/application-set-refresh=true'
  const annotationJsonPath = String.raw`jsonpath={.metadata.annotations.argocd\.argoproj\.io/application-set-refresh}`
  const requestRefresh = buildApplicationSetKubectlCommand(applicationSet, 'annotate', refreshAnnotation, [
    '--overwrite',
  ])
  const printAnnotation = buildApplicationSetKubectlCommand(applicationSet, 'get', [
    '--output',
    annotationJsonPath,
  ])
  const storeAnnotation = assignShellVariable('pending', printAnnotation)
  // The loop looks every 2 seconds whether the annotation is gone, and gives up after 60 tries.
  const waitUntilAnnotationIsGone = joinCommandLines(
    shellCode`until ${storeAnnotation} && test -z "$pending"; do`,
    shellCode`  test $((tries += 1)) -lt 60 || { echo timeout; break; }`,
    shellCode`  sleep 2`,
    shellCode`done`,
  )
  const failIfLoopGaveUp = shellCode`test "$tries" -lt 60`
  return [requestRefresh, shellCode`tries=0`, waitUntilAnnotationIsGone, failIfLoopGaveUp]
}

/** Builds `kubectl VERB applicationset.argoproj.io/NAME … --namespace NAMESPACE`. */
export function buildApplicationSetKubectlCommand(
  { name, namespace }: ReleaseOwner,
  verb: string,
  ...parts: readonly CommandPart[]
): PrintedCommand {
  return buildShellCommand(`kubectl ${verb}`, `applicationset.argoproj.io/${name}`, ...parts, [
    '--namespace',
    namespace,
  ])
}
