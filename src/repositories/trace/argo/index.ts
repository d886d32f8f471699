import { t } from '../../../i18n/index.ts'
import type { InstalledContent, RepositoryGap } from '../traced-cluster.ts'
import { isKind, type Repository, formatObjectTitle } from '../repository.ts'
import {
  type FileLine,
  getTracedString,
  type TracedValue,
  type TracedMap,
  type TracedString,
} from '../traced.ts'
import { evaluateApplication } from './application.ts'
import { generateApplications } from './application-set.ts'
import { type NotEvaluatedError, EvaluatorLimitationError } from './not-evaluated.ts'
import { guessApplicationFiles, guessInstalledPaths } from './possible-files.ts'

// The entry point for evaluating Argo CD's Applications and ApplicationSets.

/** The content that one Application installs, and its destination. */
export interface EvaluatedApplication extends InstalledContent {
  readonly application: TracedMap
  /** The address or name of the host cluster, or null for the one in which Argo CD runs. */
  readonly hostCluster: string | null
  readonly namespace: TracedString | null
}

/** Matches the name `in-cluster` and the address `https://kubernetes.default.svc`. */
const argoOwnClusterPattern = /^in-cluster$|\/\/kubernetes\.default\.svc\b/

export const isApplicationSet = (object: TracedValue): boolean =>
  isKind(object, 'argoproj.io', 'ApplicationSet')

export const isArgoObject = (object: TracedValue): boolean =>
  isKind(object, 'argoproj.io', 'Application') || isApplicationSet(object)

/**
 * Returns what an Application, or each Application of an ApplicationSet, installs, and adds the files and
 * charts involved to `installedPaths`. A part that cannot be evaluated is reported to the repository as a
 * gap.
 */
export function evaluateArgoObject(
  argoObject: TracedMap,
  repository: Repository,
  installedPaths: Set<string>,
): readonly EvaluatedApplication[] {
  const reportError = createErrorReporter(argoObject, repository)
  const { applications, problems: generatorErrors } = isApplicationSet(argoObject)
    ? generateApplications(argoObject, repository)
    : { applications: [argoObject], problems: [] }
  for (const error of generatorErrors) reportError(error)
  if (generatorErrors.length > 0) {
    // We could not generate some Applications, so we guess which folders they install. A folder that is
    // missing from `installedPaths` would be mistaken for an installation of its own.
    for (const filePath of guessInstalledPaths(argoObject, repository)) installedPaths.add(filePath)
  }
  return applications.map((application) => ({
    ...evaluateApplication(application, { repository, installedPaths }, reportError),
    application,
    hostCluster: readHostCluster(application),
    namespace: getTracedString(application, ['spec', 'destination', 'namespace']),
  }))
}

/**
 * Returns a function that reports an error as a gap, both in the file that causes it and in the file of the
 * Application or ApplicationSet.
 */
function createErrorReporter(
  argoObject: TracedMap,
  repository: Repository,
): (error: NotEvaluatedError) => void {
  // Guessing the files counts towards the work budget, so it happens only once, at the first error.
  let usedFiles: readonly string[] | undefined
  return (error) => {
    const title = formatObjectTitle(argoObject)
    usedFiles ??= guessApplicationFiles(argoObject, repository)
    const sharedFields = { ...getLimitationFields(error), usedFiles }
    const errorLocation: FileLine = error.location ?? argoObject.location
    repository.reportGap({
      ...errorLocation,
      ...sharedFields,
      reason: t`${title} is not fully evaluated. ${error.message}`,
    })
    if (errorLocation.file === argoObject.location.file) return
    repository.reportGap({
      ...argoObject.location,
      ...sharedFields,
      reason: t`${title} is not fully evaluated because of ${errorLocation.file}.`,
    })
  }
}

/**
 * Returns the fields that mark a gap as no fault of the user, for example because a file is outside of the
 * opened folder.
 */
function getLimitationFields(
  error: NotEvaluatedError,
): Pick<RepositoryGap, 'isOurLimitation' | 'expectedRepositoryUrl'> {
  if (!(error instanceof EvaluatorLimitationError)) return {}
  return { isOurLimitation: true, expectedRepositoryUrl: error.expectedRepositoryUrl }
}

function readHostCluster(application: TracedMap): string | null {
  const address = getTracedString(application, ['spec', 'destination', 'server'])
  const name = getTracedString(application, ['spec', 'destination', 'name'])
  const hostCluster = (address ?? name)?.value ?? 'in-cluster'
  return argoOwnClusterPattern.test(hostCluster) ? null : hostCluster
}
