import { isApplicationSet, isArgoObject } from './argo/index.ts'
import type { EntryPointRun } from './entry-point-runs.ts'

// Guesses which entry points of a repository are in use. An "entry point" is a folder or file that no other
// part of the repository installs. So either people apply the entry point by hand, or it is a leftover.
//
// A "run" simulates applying one entry point. The run starts with its `initialObjects`. Some of these are
// "installers": objects that install other things, such as an Argo CD Application. The installers that they
// create in turn are the run's `nestedInstallers`. An "Argo CD object" is an Application or an
// ApplicationSet.

/**
 * Checks whether an entry point is a "GitOps root": one that is meant to install the rest of the repository.
 */
function isGitOpsRoot({ entryPoint, installedSourceIds, nestedInstallers }: EntryPointRun): boolean {
  const isFluxApplyingOwnFolder =
    entryPoint.kind === 'flux-bootstrap' || entryPoint.kind === 'flux-self-applying'
  if (isFluxApplyingOwnFolder) return true
  const isAppOfApps = nestedInstallers.some(isArgoObject)
  if (isAppOfApps) return true
  // A root often manages itself: people apply it once, and from then on it installs its own files too. A
  // source ID identifies a file, a chart or a single object of the repository.
  const managesItself = entryPoint.sourceIds.some((sourceId) => installedSourceIds.has(sourceId))
  return managesItself && nestedInstallers.length > 0
}

/** Checks whether a run starts with an Argo CD object, and installs a virtual cluster. */
function installsClusterWithArgo({ initialObjects, installations }: EntryPointRun): boolean {
  return installations.length > 0 && initialObjects.some(isArgoObject)
}

/** Checks whether a run installs files of this repository, and not only remote charts. */
function installsFiles({ installedSourceIds }: EntryPointRun): boolean {
  return installedSourceIds.size > 0
}

interface EntryPointUsage {
  readonly usedRuns: readonly EntryPointRun[]
  readonly leftoverRuns: readonly EntryPointRun[]
  /** Whether people probably apply folders by hand, such as a kustomization or a chart. */
  readonly areFoldersAppliedByHand: boolean
}

/**
 * Sorts the runs by whether their entry point is probably in use. A GitOps root is always in use. Any other
 * entry point is in use only if people apply that kind of thing by hand.
 */
export function guessEntryPointUsage(runs: readonly EntryPointRun[]): EntryPointUsage {
  const hasGitOpsRoot = runs.some(isGitOpsRoot)
  const hasNestedApplicationSet = runs.some((run) => run.nestedInstallers.some(isApplicationSet))
  const doesArgoInstallClusterFromFolder = runs.some(
    (run) => installsClusterWithArgo(run) && installsFiles(run),
  )
  // People who let a GitOps root or Argo CD install some folders probably do so for all folders in use.
  const areFoldersAppliedByHand = !hasGitOpsRoot && !doesArgoInstallClusterFromFolder

  function isInUse(run: EntryPointRun): boolean {
    if (isGitOpsRoot(run)) return true
    const startsWithArgoObject = run.initialObjects.some(isArgoObject)
    if (!startsWithArgoObject) return areFoldersAppliedByHand
    // Without a GitOps root, people have to apply Argo CD objects by hand.
    if (!hasGitOpsRoot) return true
    // A GitOps root would install every Argo CD object in use. We make an exception for ApplicationSets: if
    // nothing in the repository installs any of them, we assume that people apply them by hand.
    return run.initialObjects.some(isApplicationSet) && !hasNestedApplicationSet
  }

  return {
    usedRuns: runs.filter(isInUse),
    leftoverRuns: runs.filter((run) => !isInUse(run)),
    areFoldersAppliedByHand,
  }
}

/**
 * Checks whether a run shows that the repository selects what gets installed, by means of Flux, Kustomize or
 * Argo CD.
 */
export function doesRunSelectWhatIsInstalled(run: EntryPointRun): boolean {
  const { kind } = run.entryPoint
  const startsAtFlux = kind === 'flux-bootstrap' || kind === 'flux-self-applying'
  const startsAtKustomize = kind === 'kustomize-folder'
  return startsAtFlux || startsAtKustomize || installsFiles(run) || installsClusterWithArgo(run)
}
