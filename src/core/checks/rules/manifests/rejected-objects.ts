import { t } from '../../../../i18n/index.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import { isObject, type JsonObject, type Path } from '../../../text/json.ts'
import type { RejectionStage } from '../../kubernetes/decode.ts'
import { newestKnownKubeMinor, type ApiServerRejection, validateObjects } from '../../kubernetes/validate.ts'
import { groupItems } from '../../../text/values/group-by.ts'
import { findPlaceholderPaths } from '../../../text/values/placeholders.ts'
import { formatPath, getAtPath, splitDottedPath, unsetAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { listRenderedObjects } from './rendered-objects.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import {
  identifyFault,
  listNestedSettings,
  type TrialOutcome,
  findCausingSetting,
} from '../../engine/find-causing-setting.ts'
import { memoizePerObject } from '../../../text/once-for.ts'

// These rules validate the rendered objects as the API server of the host cluster would. To find the setting
// that causes a rejection, they render the chart again without it ("a trial") and see whether the rejection
// disappears.

/** Limits the work for files with many faults. The remaining ones are reported when the first are fixed. */
const maxCauses = 20
const maxTrials = 60
const largeFileSettingCount = 2000
/**
 * Returns the number of trials to allow. A render takes longer with more settings, so large files get fewer.
 */
const computeRenderBudget = (settingCount: number): number =>
  Math.ceil(maxTrials / Math.max(1, settingCount / largeFileSettingCount))

interface Cause {
  readonly rejection: ApiServerRejection
  /** The path of the setting that causes the rejection, or null if none does. */
  readonly setting: Path | null
}

/**
 * Checks whether the rejected field has a placeholder that another tool fills in. The chart passes those on
 * in manifests.
 */
const isFilledLater = ({ object, path }: ApiServerRejection): boolean =>
  findPlaceholderPaths(getAtPath(object, path) ?? null, path).length > 0 ||
  findPlaceholderPaths(path.at(-1) ?? '').length > 0

const serviceAccountNamePath = splitDottedPath('controlPlane.advanced.serviceAccount.name')

/**
 * A service account that the user names is created elsewhere, so it need not be among the rendered objects.
 */
const isExternalServiceAccount = (
  { object, path }: ApiServerRejection,
  { overrides }: RuleContext,
): boolean =>
  path.at(-1) === 'serviceAccountName' &&
  getAtPath(object, path) === getAtPath(overrides, serviceAccountNamePath)

/**
 * Finds the setting behind each rejection. A rejection is skipped if a setting that was already found
 * explains it too.
 */
function findCauses(context: RuleContext): readonly Cause[] {
  const { renderedChart, renderObjectsForOverrides, overrides } = context
  if (!renderedChart) return []
  const kubernetesMinor = parseMinorNumber(context.cluster.kubeVersion) ?? newestKnownKubeMinor
  const findRejections = (objects: readonly JsonObject[]): readonly ApiServerRejection[] =>
    validateObjects(objects, kubernetesMinor).filter(
      (rejection) => !isFilledLater(rejection) && !isExternalServiceAccount(rejection, context),
    )
  const rejections = findRejections(listRenderedObjects(context))
  if (rejections.length === 0) return []

  // Prepare the trials. An outcome is null if the chart does not render, or if no trials are left.
  const outcomes = new Map<string, TrialOutcome | null>()
  const userSettings = { overrides, nodes: listNestedSettings(overrides) }
  const maxRenders = computeRenderBudget(userSettings.nodes.length)
  const renderWithoutSetting = (setting: Path): TrialOutcome | null => {
    const key = JSON.stringify(setting)
    const cachedOutcome = outcomes.get(key)
    if (cachedOutcome !== undefined) return cachedOutcome
    if (outcomes.size >= maxRenders) return null
    const objects = renderObjectsForOverrides?.(unsetAtPath(overrides, setting)) ?? []
    const outcome =
      objects.length === 0 ? null : { objects, faults: groupItems(findRejections(objects), identifyFault) }
    outcomes.set(key, outcome)
    return outcome
  }
  const runTrial = Object.assign(renderWithoutSetting, { isSpent: () => outcomes.size >= maxRenders })

  // Find the causes. A setting explains a rejection unless its fault remains in the trial without it.
  const faults = groupItems(rejections, identifyFault)
  const causes: Cause[] = []
  for (const rejection of rejections) {
    if (causes.length >= maxCauses) break
    const id = identifyFault(rejection)
    const isExplained = causes.some(({ setting }) => setting && runTrial(setting)?.faults.has(id) !== true)
    if (!isExplained)
      causes.push({
        rejection,
        setting: findCausingSetting(rejection, faults, userSettings, context.release.name, runTrial),
      })
  }
  return causes
}

const findCausesCached = memoizePerObject(findCauses)

function formatObjectName({ object }: ApiServerRejection): string {
  const { kind, metadata } = object
  const name = isObject(metadata) ? metadata['name'] : null
  return [kind, name].filter((part) => typeof part === 'string').join(' ') || t`an object`
}

/**
 * Reports the rejections of some stages: reading the object (`decode`), validating it (`invalid`), creating
 * its pods (`pod`), or server-side apply (`apply`). If no setting causes one, it is shown at the name of the
 * release.
 */
function reportRejections(
  context: RuleContext,
  stages: readonly RejectionStage[],
  formatMessage: (field: string, object: string, reason: string) => string,
): readonly RawFinding[] {
  return findCausesCached(context)
    .filter(({ rejection }) => stages.includes(rejection.stage))
    .map(({ rejection, setting }) => {
      const text = formatMessage(formatPath(rejection.path), formatObjectName(rejection), rejection.reason)
      if (setting) return { paths: [setting], message: text }
      return { paths: [], configField: 'release.name', message: text }
    })
}

const labelsExample = (labels: JsonObject): RuleExample => ruleExample.statefulSet({ labels })
const serviceAccountExample = (serviceAccount: JsonObject): RuleExample =>
  ruleExample.controlPlane({ advanced: { serviceAccount } })
const validationSource = 'kubernetes/kubernetes pkg/apis/core/validation/validation.go@v1.36.2'

export const rejectedObjectRules: readonly Rule[] = [
  {
    id: 'kubernetes-rejects-object',
    severity: 'error',
    hidesSameSettingFindingsOf: ['limitrange-own-pods', 'pdb-min-ge-replicas'],
    title: 'Kubernetes rejects an object',
    why: 'The API server of the host cluster checks each object of the chart. If it rejects one, the installation fails.',
    docs: [validationSource],
    check: (context) =>
      reportRejections(context, ['decode', 'invalid'], (field, object, reason) =>
        field === ''
          ? t`Kubernetes rejects ${object}: ${reason}.`
          : t`Kubernetes rejects ${field} of ${object}: ${reason}.`,
      ),
    examples: {
      bad: [labelsExample({ team: 'my team' })],
      good: [labelsExample({ team: 'my-team' }), {}],
    },
  },
  {
    id: 'kubernetes-no-pod',
    severity: 'error',
    title: 'No pod is created',
    why: 'The installation succeeds, but Kubernetes rejects the pods of the workload. The reason appears only in its events.',
    docs: [validationSource],
    check: (context) =>
      reportRejections(
        context,
        ['pod'],
        (field, object, reason) => t`No pod is created because of ${field} in ${object}: ${reason}.`,
      ),
    examples: {
      bad: [serviceAccountExample({ enabled: false })],
      good: [
        serviceAccountExample({ enabled: false, name: 'existing' }),
        serviceAccountExample({ enabled: true }),
      ],
    },
  },
  {
    id: 'kubernetes-server-side-apply',
    severity: 'error',
    title: 'Helm 4 cannot install an object',
    why: 'Helm 4 uses server-side apply, which rejects unknown fields and duplicate entries. Helm 3 installs the object, and Kubernetes ignores them.',
    docs: ['https://kubernetes.io/docs/reference/using-api/server-side-apply/'],
    check: (context) =>
      reportRejections(
        context,
        ['apply'],
        (field, object, reason) => t`Helm 4 cannot install ${field} of ${object}, but Helm 3 can: ${reason}.`,
      ),
    examples: {
      bad: [ruleExample.env({ name: 'A', value: '1' }, { name: 'A', value: '2' })],
      good: [ruleExample.env({ name: 'A', value: '1' }, { name: 'B', value: '2' })],
    },
  },
]
