import { type ReleasePart, releaseParts } from '../../core/cluster/topology/resources/part-settings.ts'
import { type CauseAnswer, buildCauseAnswer } from '../answers.ts'
import type { ProblemInvestigation } from '../case.ts'
import type { ValuesFileFacts } from '../causes/file-facts.ts'
import type { LikelyCause } from '../causes/likely-causes.ts'
import { mayBeInNamespace } from '../evidence/clusters.ts'
import { classifyKind, denialPattern, findDeniedObject, takeErrorLines } from '../evidence/denials.ts'
import { type SubjectOfLine, findObjectOfLine } from '../evidence/subject.ts'
import { type Rejection, adviseOnRejections } from './advice.ts'
import { joinErrorLines, readWholeError } from './join-error.ts'
import { adviseOnMissingRights, readDeniedRequest } from './missing-rights.ts'
import { findNamedContainers, findPartByContainer, removeNames, splitViolations } from './violation.ts'
import { buildSettingAtFault } from '../setting.ts'
import { demandsAnyResources } from './policy-demands.ts'
import { policyEnabledPaths } from '../../core/cluster/topology/resources/resources.ts'
import { read } from '../../core/text/values/tree.ts'
import { t } from '../../i18n/index.ts'

// Gives the denials of a real installation the advice of the trial.

/** Returns null unless the cause is a denial, and its object is one of the release's own. */
export function buildAdmissionAnswer(
  likelyCause: LikelyCause,
  investigation: ProblemInvestigation,
  fileFacts: ValuesFileFacts,
): CauseAnswer | null {
  const { steps: tableSteps = [] } = likelyCause.cause
  const rejections = tableSteps.some((step) => step.isFallbackAdvice) ? listRejections(investigation) : []
  if (rejections.length === 0) return null
  const { input, diagnosedCluster, referenceData } = investigation
  const { steps, setting } = adviseOnRejections(
    rejections,
    diagnosedCluster.mayDifferFromRequested ? { values: null } : input,
    {
      isTrial: false,
      findSettingVersions: referenceData.findSettingVersions,
    },
  )
  const keptSteps = tableSteps.filter((step) => !step.isFallbackAdvice)
  const cause = {
    ...likelyCause.cause,
    steps: [...steps, ...keptSteps],
  }
  // The steps already have the path for each component.
  const answer = buildCauseAnswer({ ...likelyCause, cause }, investigation, {
    ...fileFacts,
    findPathInFaultyComponent: (path) => path,
  })
  const isCorednsJudged = rejections.some(({ part }) => part === 'coredns')
  const notes = answer.notes.concat(
    isCorednsJudged
      ? []
      : t`The host may also reject pods that are created later, such as CoreDNS. The trial (render --trial) tests them all.`,
  )
  return { ...answer, notes, setting, rule: setting ? answer.rule : null }
}

/** Returns null unless a policy of the host rejects a tenant's pod for missing requests or limits. */
export function buildTenantLimitsAnswer(
  likelyCause: LikelyCause,
  investigation: ProblemInvestigation,
  fileFacts: ValuesFileFacts,
): CauseAnswer | null {
  const { symptom, subject } = investigation.problemDetails.problem
  if (!['webhook-denies', 'admission-policy-denies'].includes(symptom.id)) return null
  const error = readWholeError(investigation)
  // The LimitRange is on the host cluster, so it does not satisfy a policy inside the virtual cluster.
  const isSyncedPod =
    /Error syncing|SyncError|pod-syncer|\w-x-[\w-]+-x-\w/.test(error) || subject.name?.includes('-x-')
  const lacksResources = splitViolations(error).some((rule) => demandsAnyResources(removeNames(rule)))
  const path = policyEnabledPaths.limitRange
  if (!isSyncedPod || !lacksResources || read.isTrue(fileFacts.effectiveValues, path)) return null
  const steps = [
    {
      text: t`Set the requests and limits in the workload, or set policies.limitRange.enabled to true, which adds defaults to every pod. That also enables the quota, unless policies.resourceQuota.enabled is false.`,
    },
    ...(likelyCause.cause.steps ?? []).filter((step) => !step.isFallbackAdvice),
  ]
  return {
    ...buildCauseAnswer({ ...likelyCause, cause: { ...likelyCause.cause, steps } }, investigation, fileFacts),
    setting: buildSettingAtFault(path, fileFacts.values, investigation.referenceData.findSettingVersions),
  }
}

/** Returns null unless the cause is that the installing account lacks rights. */
export function buildMissingRightsAnswer(
  likelyCause: LikelyCause,
  investigation: ProblemInvestigation,
  fileFacts: ValuesFileFacts,
): CauseAnswer | null {
  const { input, problemDetails, diagnosedCluster, referenceData } = investigation
  const { symptom } = problemDetails.problem
  const { cause } = likelyCause
  if (!['account-cannot-create', 'grant-more-than-held'].includes(symptom.id) || !cause.steps) return null
  const error = readWholeError(investigation)
  const steps = adviseOnMissingRights(error, diagnosedCluster.mayDifferFromRequested ? {} : input)
  if (steps.length === 0) return null
  const request = readDeniedRequest(error)
  const scopeOption = request?.isClusterWide ? '' : ' --namespace=$NS'
  // One paste can have several denials. If another one has chosen the cause, its check and steps stay.
  const isOfOtherDenial =
    request !== null && cause.supportingPatterns?.every((pattern) => !pattern.test(error))
  const check = request && {
    checkCommand: `kubectl auth can-i ${request.verb} ${request.resource}${scopeOption}`,
    outputIfConfirmed: 'The answer is "no".',
  }
  const changes = isOfOtherDenial ? { steps: [...cause.steps, ...steps] } : { ...check, steps }
  const answer = buildCauseAnswer(
    { ...likelyCause, cause: { ...cause, ...changes } },
    investigation,
    fileFacts,
  )
  const path = steps.find(({ settingPath }) => settingPath)?.settingPath
  const setting = path ? buildSettingAtFault(path, fileFacts.values, referenceData.findSettingVersions) : null
  return { ...answer, setting }
}

const maxExaminedDenials = 50

/** Controllers retry, so only the last denial of each object counts. */
function listRejections({
  input,
  outputWithClusters,
  problemDetails,
  diagnosedCluster,
}: ProblemInvestigation): readonly Rejection[] {
  const { evidence, knownClusters } = outputWithClusters
  const { cluster, namespace } = diagnosedCluster
  const mainIndex = problemDetails.problem.lineIndex
  const denialIndexes = evidence.messageLines.flatMap((line, index) =>
    denialPattern.test(line) ? index : [],
  )
  const rejections = new Map<string, Rejection>()
  for (const lineIndex of [mainIndex, ...denialIndexes.slice(-maxExaminedDenials)]) {
    const subject = findObjectOfLine(lineIndex, evidence, knownClusters)
    const isOfOtherCluster =
      (subject.cluster && subject.cluster.name !== cluster?.name) ||
      !mayBeInNamespace({ namespace }, subject.namespace)
    if (isOfOtherCluster) continue
    const text = joinErrorLines(takeErrorLines(evidence.allLines, lineIndex))
    const isPod =
      /Error creating|Error syncing|SyncError|pod-syncer/.test(text) || findPartByContainer(text) !== null
    const kind = classifyKind(findDeniedObject(text).kind ?? (isPod ? 'Pod' : ''))
    // While no release is named, its values or the object's name are the only signs that it is ours.
    const mayGuess =
      knownClusters.size === 0 && (input.values !== null || (subject.name ?? '').includes('vcluster'))
    const part = findPart(subject, text, { mayGuess })
    // The volume of an existing StatefulSet cannot be changed, so claims keep the advice of the tables.
    if (part && (kind === 'pod' || kind === 'workload'))
      rejections.set(`${part} ${kind}`, { text, part, kind })
  }
  return releaseParts.flatMap((part) => [...rejections.values()].filter((other) => other.part === part))
}

function findPart(
  { role, name, kind, cluster, isInsideVirtualCluster }: SubjectOfLine,
  text: string,
  { mayGuess }: { readonly mayGuess: boolean },
): ReleasePart | null {
  const partOfContainer = findPartByContainer(text)
  // Every cluster has CoreDNS, so only a synced one counts.
  if (role === 'coredns') return cluster || isInsideVirtualCluster ? role : null
  if (isInsideVirtualCluster || text.includes('Error syncing to'))
    return name === undefined && partOfContainer === 'coredns' ? 'coredns' : null
  if (role === 'workload' || role === 'other') return null
  const isUnnamed = name === undefined || (kind === 'release' && !findDeniedObject(text).name)
  if (isUnnamed) return partOfContainer
  if (role === 'control-plane' || role === 'etcd') return role
  if (cluster && name.includes('-backup')) return 'backup'
  if (findNamedContainers(text, () => false).length > 0) return partOfContainer
  if (!mayGuess) return null
  return (['etcd', 'backup'] as const).find((part) => name.includes(`-${part}`)) ?? 'control-plane'
}
