import { isApplicationSet, isArgoObject } from './argo/index.ts'
import type { EntryPointRun } from './entry-point-runs.ts'

// Guesses which entry points of a repository are in use. An "entry point" is a folder or file that no other
// part of the repository installs. So either people apply the entry point by hand, or it is a leftover.
//
// A "run" simulates applying one entry point. The run starts with its `initialObjects`. Some of these are
// "installers": objects that install other things, such as an Argo CD Application. The installers that they
// create in turn are the run's `nestedInstallers`.

interface EntryPointUsage {
  readonly usedRuns: readonly EntryPointRun[]
  readonly leftoverRuns: readonly EntryPointRun[]
  /** Whether people probably apply folders by hand, such as a kustomization or a chart. */
  readonly areFoldersAppliedByHand: boolean
}

/**
 * Sorts the runs by whether their entry point is probably in use. A "GitOps root" is always in use: it is the
 * entry point that is meant to install the rest of the repository.
 *
 * Any other entry point is in use only if people apply that kind of thing by hand. We assume that they do,
 * unless the repository automates that kind. For example, if an Application installs some ApplicationSets,
 * then ApplicationSets are automated.
 */
export function guessEntryPointUsage(runs: readonly EntryPointRun[]): EntryPointUsage {
  const hasGitOpsRoot = runs.some(isGitOpsRoot)
  const hasArgoClusterFromFiles = runs.some((run) => installsClusterWithArgo(run) && installsFiles(run))
  const hasNestedApplicationSet = runs.some((run) => run.nestedInstallers.some(isApplicationSet))

  const areApplicationSetsAppliedByHand = !hasNestedApplicationSet
  // A GitOps root would install every Argo CD object that is in use.
  const areArgoObjectsAppliedByHand = !hasGitOpsRoot
  // A folder that is in use would be installed by a GitOps root, or by an Argo CD object.
  const areFoldersAppliedByHand = !hasGitOpsRoot && !hasArgoClusterFromFiles

  function isInUse(run: EntryPointRun): boolean {
    if (isGitOpsRoot(run)) return true
    if (areApplicationSetsAppliedByHand && run.initialObjects.some(isApplicationSet)) return true
    if (run.initialObjects.some(isArgoObject)) return areArgoObjectsAppliedByHand
    return areFoldersAppliedByHand
  }

  return {
    usedRuns: runs.filter(isInUse),
    leftoverRuns: runs.filter((run) => !isInUse(run)),
    areFoldersAppliedByHand,
  }
}

function isGitOpsRoot({ entryPoint, installedSourceIds, nestedInstallers }: EntryPointRun): boolean {
  // Both kinds are a Flux Kustomization that applies the folder which contains it.
  if (entryPoint.kind === 'flux-bootstrap' || entryPoint.kind === 'flux-self-applying') return true
  const isAppOfApps = nestedInstallers.some(isArgoObject)
  if (isAppOfApps) return true
  // A root often manages itself: people apply it once, and from then on it installs its own files too. A
  // source ID identifies a file, a chart or a single object of the repository.
  const managesItself = entryPoint.sourceIds.some((sourceId) => installedSourceIds.has(sourceId))
  return managesItself && nestedInstallers.length > 0
}

/** Checks whether a run shows that Flux, Kustomize or Argo CD decides what the repository installs. */
export function doesRunDefineInstallation(run: EntryPointRun): boolean {
  const startsAtFluxOrKustomize = run.entryPoint.kind !== 'plain-objects'
  return startsAtFluxOrKustomize || installsFiles(run) || installsClusterWithArgo(run)
}

/** Checks whether a run starts with an Argo CD object, and installs a virtual cluster. */
function installsClusterWithArgo({ initialObjects, installations }: EntryPointRun): boolean {
  return installations.length > 0 && initialObjects.some(isArgoObject)
}

/** Checks whether a run installs files of this repository, and not only remote charts. */
function installsFiles({ installedSourceIds }: EntryPointRun): boolean {
  return installedSourceIds.size > 0
}
