import {
  createConfigMapCheckLister,
  apiServerMountedFiles,
  metadataAuditPolicy,
  auditLogPaths,
  unreachableAuditLogSize,
  readApiServerFlag,
  resolveDeploymentMode,
  type JsonObject,
  type FormView,
  type Config,
  hasPrivateNodes,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { isK8sDistroSelected, getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { QuestionEntry, FormState, FieldGroup } from '../../form/step.ts'
import { diffOverridesToEdits } from '../../form/switch.ts'
import { withoutOwnedValues } from '../../set-ups/items.ts'
import type { OwnedValues, SetUp } from '../../set-ups/set-up.ts'
import { apiServerArgsPath, hasFlagWithPrefix, withApiServerFlag } from './flags.ts'
import { buildMountedFileItemMatchers, withFileMountedForApiServer } from './mounted-files.ts'

// The "Audit log" question of the Access step. Its answers write the audit flags of the API server and mount
// a policy file: either our metadata-only policy, or the user's own.

const policyFile = apiServerMountedFiles.auditPolicy
const policyFileName = policyFile.fileName
const logPathFlag = '--audit-log-path'

/**
 * Our policy is stored in a pod annotation, so it needs no object on the host cluster, and changing it
 * restarts the API server.
 */
const policyAnnotationPath = `controlPlane.statefulSet.pods.annotations.${policyFile.configMapName}`
const annotationVolumeSource = {
  downwardAPI: {
    items: [
      {
        path: policyFileName,
        fieldRef: { fieldPath: `metadata.annotations['${policyFile.configMapName}']` },
      },
    ],
  },
}

const { containerStdout: containerStdoutPath, apiServerStdout: apiServerStdoutPath } = auditLogPaths

/**
 * Selects the settings of the policy: its annotation, and the flag, volume and mount of its file. These three
 * are items of lists that have other items too, so `ownsItemByListPath` has a test for each list.
 */
const policySelector: OwnedValues = {
  ownedPaths: [policyAnnotationPath],
  ownsItemByListPath: buildMountedFileItemMatchers(policyFile),
}

/** Selects the settings of the policy, and all other `--audit-*` flags. */
const wholeAuditLogSelector: OwnedValues = {
  ownedPaths: [policyAnnotationPath],
  ownsItemByListPath: buildMountedFileItemMatchers(policyFile, { flagPrefix: '--audit-' }),
}

/** The form refers to one flag in a list of arguments as if the flag were a key below that list. */
const policyFlagPath = `${apiServerArgsPath}.${policyFile.flagName}`

const auditQuestion: QuestionEntry = {
  questionId: 'audit-log',
  paths: [policyFlagPath, policyAnnotationPath],
  title: 'Audit log',
  help: 'Records who did what through the API.',
  answers: () => [
    { value: 'off', title: t`Off` },
    { value: 'metadata', title: t`Metadata only` },
    { value: 'own', title: t`Custom policy` },
  ],
  read: ({ view }) => readAuditAnswer(view.effectiveValues),
  applyAnswer: (state, answer) => diffOverridesToEdits(state, buildOverridesForAnswer(state, answer)),
}

/**
 * Declares which settings belong to the audit log, so that the wizard can update and remove them together.
 */
export const auditLogSetUp: SetUp = {
  question: auditQuestion,
  ...wholeAuditLogSelector,
  updateAfterChange: updateLogPath,
  listHostChecks: createConfigMapCheckLister(policyFile),
}

/** The part of the form that shows the question. */
export const auditGroup: FieldGroup = {
  title: 'Audit log',
  isTitleHidden: true,
  when: isK8sDistroSelected,
  rows: [{ title: 'Audit log', entries: [auditQuestion], note: describeAuditLimits }],
}

function readAuditAnswer(values: JsonObject): 'off' | 'metadata' | 'own' {
  if (readApiServerFlag(values, policyFile.flagName) === '') return 'off'
  return getDottedValue(values, policyAnnotationPath) === metadataAuditPolicy ? 'metadata' : 'own'
}

function buildOverridesForAnswer(state: FormState, answer: string): JsonObject {
  const { overrides } = state.config
  if (answer === 'off') return withoutOwnedValues(overrides, wholeAuditLogSelector)

  let values = withoutOwnedValues(overrides, policySelector)
  const hasDestination =
    hasFlagWithPrefix(values, logPathFlag) || hasFlagWithPrefix(values, '--audit-webhook-config-file')
  if (!hasDestination) values = withLogPath(values, chooseLogPath(state))
  if (answer === 'own') return withFileMountedForApiServer(values, policyFile)

  values = withFileMountedForApiServer(values, policyFile, annotationVolumeSource)
  return withDottedValue(values, policyAnnotationPath, metadataAuditPolicy)
}

/**
 * Prefers the container's stdout, but only where that is safe: if the container runs as root on a host
 * cluster.
 */
function chooseLogPath({ config, view }: FormState): string {
  const userId = getDottedValue(
    view.effectiveValues,
    'controlPlane.statefulSet.security.containerSecurityContext.runAsUser',
  )
  const runsAsRoot = userId === 0
  const runsOnHostCluster = resolveDeploymentMode(config) === null
  return runsAsRoot && runsOnHostCluster ? containerStdoutPath : apiServerStdoutPath
}

/**
 * Sets the log path. The container's stdout is a pipe and cannot be rotated, so it gets a size limit that is
 * never reached. For other paths, the empty text removes the limit.
 */
function withLogPath(values: JsonObject, logPath: string): JsonObject {
  const maxSize = logPath === containerStdoutPath ? unreachableAuditLogSize : ''
  const valuesWithPath = withApiServerFlag(values, logPathFlag, logPath)
  return withApiServerFlag(valuesWithPath, '--audit-log-maxsize', maxSize)
}

/** Checks whether the API server reads its policy from the volume that the wizard mounts. */
function usesWizardPolicyVolume(values: JsonObject): boolean {
  const policyFilePath = readApiServerFlag(values, policyFile.flagName)
  return policyFilePath.includes(policyFile.configMapName)
}

/**
 * Returns the overrides with another log path when the control plane starts or stops running as root, unless
 * the user has set their own path.
 */
function updateLogPath(oldState: FormState, newState: FormState): JsonObject {
  const { overrides } = newState.config
  if (!usesWizardPolicyVolume(overrides)) return overrides
  const oldLogPath = chooseLogPath(oldState)
  const newLogPath = chooseLogPath(newState)
  if (oldLogPath === newLogPath) return overrides
  const hasUserLogPath = readApiServerFlag(overrides, logPathFlag) !== oldLogPath
  return hasUserLogPath ? overrides : withLogPath(overrides, newLogPath)
}

/**
 * Says where the audit events are and what they lack. Returns null while the audit log is off.
 *
 * The missing events are due to vCluster's proxy. It authenticates each request, and passes it on as itself,
 * impersonating the user. It sends exec, attach, logs and port-forward to the host cluster instead. Source:
 * loft-sh/vcluster pkg/server/server.go, handler/handler.go, filters/redirect.go@v0.36.1.
 */
function describeAuditLimits(_: Config, { effectiveValues }: FormView): string | null {
  if (readAuditAnswer(effectiveValues) === 'off') return null
  const sentences: string[] = []
  const hasPolicyAnnotation = getDottedValue(effectiveValues, policyAnnotationPath) !== undefined
  const needsUserPolicyFile = !hasPolicyAnnotation && usesWizardPolicyVolume(effectiveValues)
  // "Install" is the step of the wizard that shows the command to create a ConfigMap from the user's file.
  if (needsUserPolicyFile) sentences.push(t`Save your policy as ${policyFileName} for Install.`)
  sentences.push(describeLogDestination(readApiServerFlag(effectiveValues, logPathFlag)))
  sentences.push(t`Rejected tokens and the real user behind --as are missing.`)
  if (!hasPrivateNodes(effectiveValues)) sentences.push(t`kubectl exec, logs and port-forward bypass it.`)
  return sentences.join(' ')
}

function describeLogDestination(logPath: string): string {
  const isRewritten = logPath === apiServerStdoutPath || logPath === '/dev/stdout'
  const isInPodLog = isRewritten || logPath === containerStdoutPath
  if (!isInPodLog) return t`Events name the user as impersonatedUser.`
  const destination = t`Events are in the control plane’s log, with the user as impersonatedUser.`
  return isRewritten
    ? `${destination} ${t`vCluster rewrites them, so many are not valid JSON.`}`
    : destination
}
