import { parseMinorNumber } from '../../../text/formats/minor.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { newestKnownKubeMinor, type ApiServerRejection, validateObjects } from '../../kubernetes/validate.ts'
import { groupItems } from '../../../text/values/group-by.ts'
import { findPlaceholderPaths } from '../../../text/values/placeholders.ts'
import { getAtPath, splitDottedPath, unsetAtPath } from '../../../text/values/tree.ts'
import { listObjectsRenderedWithoutPlaceholders, getNamespaceLimits } from './rendered-objects.ts'
import type { RuleContext } from '../../engine/rule.ts'
import {
  formatRejectionId,
  listNestedSettings,
  type SettingTrialRunner,
  type TrialOutcome,
  findCausingSetting,
} from '../../engine/find-causing-setting.ts'
import { memoizePerObject } from '../../../text/memoize-per-object.ts'

// This file validates the rendered objects as the API server of the host cluster would. To find the setting
// that causes a rejection, it renders the chart again without that setting (a "trial") and sees whether the
// rejection disappears.

export interface RejectionWithCause {
  readonly rejection: ApiServerRejection
  /** The path of the setting that causes the rejection, or null if none does. */
  readonly settingPath: Path | null
}

/** At most this many causes are reported at a time. */
const maxCauseCount = 20

const maxTrialCount = 60
/** A render takes longer with more settings, so files with more than this many get fewer trials. */
const largeFileSettingCount = 2000

const serviceAccountNamePath = splitDottedPath('controlPlane.advanced.serviceAccount.name')

/**
 * Lists what the API server rejects. If one setting causes several rejections, only the first is listed.
 * Several rules need the result, so it is cached.
 */
export const findRejectionsWithCauses = memoizePerObject(traceRejections)

function traceRejections(context: RuleContext): readonly RejectionWithCause[] {
  const { renderedChart, overrides, release } = context
  if (!renderedChart) return []
  const rejections = findRejections(context, listObjectsRenderedWithoutPlaceholders(context))
  if (rejections.length === 0) return []

  const allSettings = listNestedSettings(overrides)
  const runTrial = createTrialRunner(context, computeTrialLimit(allSettings.length))
  const rejectionsById = groupItems(rejections, formatRejectionId)
  const searchInput = { overrides, allSettings, releaseName: release.name, rejectionsById, runTrial }
  const causes: RejectionWithCause[] = []
  for (const rejection of rejections) {
    if (causes.length >= maxCauseCount) break
    if (isExplainedByKnownCause(rejection, causes, runTrial)) continue
    const settingPath = findCausingSetting(rejection, searchInput)
    causes.push({ rejection, settingPath })
  }
  return causes
}

/**
 * Checks whether the rejection disappears when one of the known causes is removed. If a trial gives no
 * result, we assume that it does.
 */
function isExplainedByKnownCause(
  rejection: ApiServerRejection,
  knownCauses: readonly RejectionWithCause[],
  runTrial: SettingTrialRunner,
): boolean {
  const rejectionId = formatRejectionId(rejection)
  return knownCauses.some(({ settingPath }) => {
    if (!settingPath) return false
    const outcome = runTrial(settingPath)
    return outcome === null || !outcome.rejectionsById.has(rejectionId)
  })
}

function computeTrialLimit(settingCount: number): number {
  const slowdownFactor = Math.max(1, settingCount / largeFileSettingCount)
  return Math.ceil(maxTrialCount / slowdownFactor)
}

/**
 * Creates a function that runs the trial for a setting, at most once. That function returns null if the chart
 * does not render, or if no trials are left. Its method `isLimitReached` tells the two cases apart.
 */
function createTrialRunner(context: RuleContext, trialLimit: number): SettingTrialRunner {
  const outcomesByPath = new Map<string, TrialOutcome | null>()
  const isLimitReached = (): boolean => outcomesByPath.size >= trialLimit

  function runTrial(settingPath: Path): TrialOutcome | null {
    const cacheKey = JSON.stringify(settingPath)
    const cachedOutcome = outcomesByPath.get(cacheKey)
    if (cachedOutcome !== undefined) return cachedOutcome
    if (isLimitReached()) return null
    const outcome = renderWithoutSetting(context, settingPath)
    outcomesByPath.set(cacheKey, outcome)
    return outcome
  }

  return Object.assign(runTrial, { isLimitReached })
}

function renderWithoutSetting(context: RuleContext, settingPath: Path): TrialOutcome | null {
  const objects = context.renderObjectsForOverrides?.(unsetAtPath(context.overrides, settingPath)) ?? []
  if (objects.length === 0) return null
  const rejectionsById = groupItems(findRejections(context, objects), formatRejectionId)
  return { objects, rejectionsById }
}

function findRejections(context: RuleContext, objects: readonly JsonObject[]): readonly ApiServerRejection[] {
  const kubeMinor = parseMinorNumber(context.cluster.kubeVersion) ?? newestKnownKubeMinor
  const hostLimitRanges = getNamespaceLimits(context).limitRanges.filter(({ isFromHost }) => isFromHost)
  return validateObjects(objects, kubeMinor, hostLimitRanges).filter(
    (rejection) => !isAboutPlaceholder(rejection) && !isAboutExternalAccount(rejection, context.overrides),
  )
}

/**
 * Checks whether the rejected field has a placeholder that another tool fills in. Such placeholders come from
 * the user's own manifests, which the chart passes on unchanged.
 */
function isAboutPlaceholder({ object, path }: ApiServerRejection): boolean {
  const fieldValue = getAtPath(object, path) ?? null
  const fieldKey = path.at(-1) ?? ''
  return findPlaceholderPaths(fieldValue, path).length > 0 || findPlaceholderPaths(fieldKey).length > 0
}

/**
 * A service account that the user names is created elsewhere, so it need not be among the rendered objects.
 */
function isAboutExternalAccount({ object, path }: ApiServerRejection, overrides: JsonObject): boolean {
  if (path.at(-1) !== 'serviceAccountName') return false
  return getAtPath(object, path) === getAtPath(overrides, serviceAccountNamePath)
}
