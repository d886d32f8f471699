import { t } from '../../../i18n/index.ts'
import type { InstalledContent } from '../traced-cluster.ts'
import { isKind, type Repository, formatObjectTitle } from '../repository.ts'
import {
  type FileLine,
  getTracedString,
  type TracedValue,
  type TracedMap,
  type TracedString,
} from '../traced.ts'
import { installApplication } from './application.ts'
import { generateApplications } from './application-set.ts'
import { type NotEvaluatedError, EvaluatorLimitationError } from './not-evaluated.ts'
import { guessApplicationFiles, guessInstalledPaths } from './possible-files.ts'

// The entry point for evaluating Argo CD's Applications and ApplicationSets.

export const isApplicationSet = (object: TracedValue): boolean =>
  isKind(object, 'argoproj.io', 'ApplicationSet')

export const isArgoObject = (object: TracedValue): boolean =>
  isKind(object, 'argoproj.io', 'Application') || isApplicationSet(object)

/** The content that one Application installs, and its destination. */
export interface SyncedApplication extends InstalledContent {
  readonly application: TracedMap
  /** The host cluster, or null for the one in which Argo CD runs. */
  readonly server: string | null
  readonly namespace: TracedString | null
}

/**
 * Returns what an Application, or each Application of an ApplicationSet, installs. Parts that cannot be
 * evaluated are reported.
 * @param paths receives the files and charts that they install
 */
export function syncApplications(
  object: TracedMap,
  repository: Repository,
  paths: Set<string>,
): readonly SyncedApplication[] {
  let affectedFiles: readonly string[] | null = null
  // A problem is reported in the file that causes it, and in the file of the Application.
  const report = (problem: NotEvaluatedError): void => {
    const { message, location } = problem
    // An object that only needs something outside of the folder may still be correct.
    const outOfReachDetails = problem instanceof EvaluatorLimitationError && {
      isOurLimitation: true,
      expectedRepositoryUrl: problem.expectedRepositoryUrl,
    }
    const title = formatObjectTitle(object)
    affectedFiles ??= guessApplicationFiles(object, repository)
    const files = affectedFiles
    const reportAt = (at: FileLine, reason: string): void =>
      repository.reportGap({ ...at, ...outOfReachDetails, usedFiles: files, reason })
    reportAt(location ?? object.location, t`${title} is not fully evaluated. ${message}`)
    if (location && location.file !== object.location.file)
      reportAt(object.location, t`${title} is not fully evaluated because of ${location.file}.`)
  }
  const { applications, problems } = isApplicationSet(object)
    ? generateApplications(object, repository)
    : { applications: [object], problems: [] }
  for (const problem of problems) report(problem)
  // Without these guesses, the folders of Applications that we could not generate would count as separate
  // installations.
  if (problems.length > 0) for (const path of guessInstalledPaths(object, repository)) paths.add(path)
  return applications.map((application) => {
    const [server, name, namespace = null] = ['server', 'name', 'namespace'].map((field) =>
      getTracedString(application, ['spec', 'destination', field]),
    )
    const target = (server ?? name)?.value ?? 'in-cluster'
    const isArgoCdCluster = /^in-cluster$|\/\/kubernetes\.default\.svc\b/.test(target)
    return {
      ...installApplication(application, { repository, installedPaths: paths }, report),
      application,
      server: isArgoCdCluster ? null : target,
      namespace,
    }
  })
}
