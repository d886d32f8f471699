import { t } from '../../../i18n/index.ts'
import type { InstalledContent } from '../found-cluster.ts'
import { isKind, type Repository, objectTitle } from '../read-folder.ts'
import { type FileLine, textIn, type Traced, type TracedMap, type TracedText } from '../traced.ts'
import { installApplication } from './application.ts'
import { generateApplications } from './application-set.ts'
import { type NotEvaluated, OutOfReach } from './not-evaluated.ts'
import { possibleFiles, possiblePaths } from './possible-files.ts'

export const isApplicationSet = (object: Traced): boolean => isKind(object, 'argoproj.io', 'ApplicationSet')

export const isArgoObject = (object: Traced): boolean =>
  isKind(object, 'argoproj.io', 'Application') || isApplicationSet(object)

/** What one Application installs, and where. */
export interface Synced extends InstalledContent {
  readonly application: TracedMap
  /** The host cluster; null for that of Argo CD. */
  readonly server: string | null
  readonly namespace: TracedText | null
}

/**
 * What an Application, or each Application of an ApplicationSet, installs. Whatever cannot be evaluated is reported.
 * @param paths receives the files and charts that they install
 */
export function syncApplications(
  object: TracedMap,
  repository: Repository,
  paths: Set<string>,
): readonly Synced[] {
  let used: readonly string[] | null = null
  // Names the file with the cause, and the one with the Application.
  const report = (problem: NotEvaluated): void => {
    const { message, place } = problem
    const cause = problem instanceof OutOfReach && { mayBeCorrect: true, expectedIn: problem.expectedIn }
    const title = objectTitle(object)
    const files = (used ??= possibleFiles(object, repository))
    const reportAt = (at: FileLine, reason: string): void =>
      repository.report({ ...at, ...cause, files, reason })
    reportAt(place ?? object.at, t`${title} is not fully evaluated. ${message}`)
    if (place && place.file !== object.at.file)
      reportAt(object.at, t`${title} is not fully evaluated because of ${place.file}.`)
  }
  const { applications, problems } = isApplicationSet(object)
    ? generateApplications(object, repository)
    : { applications: [object], problems: [] }
  for (const problem of problems) report(problem)
  if (problems.length > 0) for (const path of possiblePaths(object, repository)) paths.add(path)
  return applications.map((application) => {
    const [server, name, namespace = null] = ['server', 'name', 'namespace'].map((field) =>
      textIn(application, ['spec', 'destination', field]),
    )
    const target = (server ?? name)?.value ?? 'in-cluster'
    return {
      ...installApplication(application, { repository, paths }, report),
      application,
      server: /^in-cluster$|\/\/kubernetes\.default\.svc\b/.test(target) ? null : target,
      namespace,
    }
  })
}
