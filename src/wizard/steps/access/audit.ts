import {
  createApiFileCheck,
  apiFiles,
  readApiServerFlag,
  resolveDeploymentMode,
  type JsonObject,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import {
  whenSettingIsTrue,
  isK8sDistroSelected,
  getDottedValue,
  withDottedValue,
} from '../../form/conditions.ts'
import type { QuestionEntry, FormState, FieldGroup } from '../../form/step.ts'
import { diffOverridesToEdits } from '../../form/switch.ts'
import { withoutOwnedValues } from '../../set-ups/items.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import {
  buildApiFileOwnership,
  apiServerArgsPath,
  hasFlagWithPrefix,
  withApiFile,
  withApiServerFlag,
} from './flags.ts'

// The "Audit log" question of the Access step. Its answers write the audit flags of the API server and mount
// a policy file: either our metadata-only policy, or the user's own.

const policyFile = apiFiles.auditPolicy

/**
 * The policy is stored in a pod annotation, so it needs no object on the host cluster, and changing it
 * restarts the API server.
 */
const policyAnnotationPath = `controlPlane.statefulSet.pods.annotations.${policyFile.name}`
const annotationVolumeSource = {
  downwardAPI: {
    items: [{ path: policyFile.key, fieldRef: { fieldPath: `metadata.annotations['${policyFile.name}']` } }],
  },
}

/** Logs no request or response bodies, so the contents of Secrets stay out of the log. */
const metadataPolicy = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    nonResourceURLs: [/healthz*, /livez*, /readyz*]
  - level: Metadata
`

function readAuditAnswer(values: JsonObject): 'off' | 'metadata' | 'own' {
  if (readApiServerFlag(values, policyFile.flag) === '') return 'off'
  return getDottedValue(values, policyAnnotationPath) === metadataPolicy ? 'metadata' : 'own'
}

/**
 * The container's own stdout. vCluster rewrites the API server's stdout, which breaks the JSON of audit
 * events. Tested with 0.36.1.
 */
const containerOutput = '/proc/1/fd/1'

/** As the log path, this makes the API server write to its own stdout. */
const apiServerOutput = '-'
const unreachableSizeMegabytes = '1000000000'

/**
 * Returns `containerOutput` only if the container runs as root. Whether other users may open it depends on
 * the container runtime, and the API server does not start if it cannot.
 */
function chooseLogPath({ config, view }: FormState): string {
  const userId = getDottedValue(
    view.effective,
    'controlPlane.statefulSet.security.containerSecurityContext.runAsUser',
  )
  const runsOnHostCluster = resolveDeploymentMode(config) === null
  return userId === 0 && runsOnHostCluster ? containerOutput : apiServerOutput
}

/**
 * Sets the log path. `containerOutput` is a pipe and cannot be rotated, so it gets a size limit that is never
 * reached. For other paths, the empty text removes the limit.
 */
const withLogPath = (values: JsonObject, path: string): JsonObject =>
  withApiServerFlag(
    withApiServerFlag(values, '--audit-log-path', path),
    '--audit-log-maxsize',
    path === containerOutput ? unreachableSizeMegabytes : '',
  )

function withAnswer(input: FormState, answer: string): JsonObject {
  const values = input.config.overrides
  if (answer === 'off') return withoutOwnedValues(values, auditLogSetUp)
  const valuesWithoutPolicy = withoutOwnedValues(values, {
    ownedPaths: [policyAnnotationPath],
    ownsItemByListPath: buildApiFileOwnership(policyFile),
  })
  const hasBackend = ['--audit-log-path', '--audit-webhook-config-file'].some((name) =>
    hasFlagWithPrefix(valuesWithoutPolicy, name),
  )
  const valuesWithBackend = hasBackend
    ? valuesWithoutPolicy
    : withLogPath(valuesWithoutPolicy, chooseLogPath(input))
  return answer === 'own'
    ? withApiFile(valuesWithBackend, policyFile)
    : withDottedValue(
        withApiFile(valuesWithBackend, policyFile, annotationVolumeSource),
        policyAnnotationPath,
        metadataPolicy,
      )
}

const question: QuestionEntry = {
  questionId: 'audit-log',
  paths: [`${apiServerArgsPath}.${policyFile.flag}`, policyAnnotationPath],
  title: 'Audit log',
  help: 'Records who did what through the API.',
  answers: () => [
    { value: 'off', title: t`Off` },
    { value: 'metadata', title: t`Metadata only` },
    { value: 'own', title: t`Custom policy` },
  ],
  read: ({ view }) => readAuditAnswer(view.effective),
  applyAnswer: (input, answer) => diffOverridesToEdits(input, withAnswer(input, answer)),
}

export const auditLogSetUp: SetUp = {
  question,
  ownedPaths: [policyAnnotationPath],
  ownsItemByListPath: buildApiFileOwnership(policyFile, '--audit-'),
  // When the control plane starts or stops running as root, update the log path, unless the user has set
  // their own.
  updateAfterChange: (before, after) => {
    const { overrides } = after.config
    if (!readApiServerFlag(overrides, policyFile.flag).includes(policyFile.name)) return overrides
    const [oldLogPath, newLogPath] = [chooseLogPath(before), chooseLogPath(after)]
    return oldLogPath !== newLogPath && readApiServerFlag(overrides, '--audit-log-path') === oldLogPath
      ? withLogPath(overrides, newLogPath)
      : overrides
  },
  listHostChecks: createApiFileCheck(policyFile),
}

/**
 * vCluster's proxy authenticates each request, and passes it on as itself, impersonating the user. It sends
 * exec, attach, logs and port-forward to the host cluster instead. Source: loft-sh/vcluster
 * pkg/server/server.go, handler/handler.go, filters/redirect.go@v0.36.1.
 */
export const auditGroup: FieldGroup = {
  title: 'Audit log',
  isTitleHidden: true,
  when: isK8sDistroSelected,
  rows: [
    {
      title: 'Audit log',
      entries: [question],
      note: (config, view) => {
        const { effective } = view
        if (readAuditAnswer(effective) === 'off') return null
        const needsUserPolicyFile =
          getDottedValue(effective, policyAnnotationPath) === undefined &&
          readApiServerFlag(effective, policyFile.flag).includes(policyFile.name)
        const logPath = readApiServerFlag(effective, '--audit-log-path')
        const isRewritten = [apiServerOutput, '/dev/stdout'].includes(logPath)
        return [
          ...(needsUserPolicyFile ? [t`Save your policy as ${policyFile.key} for Install.`] : []),
          isRewritten || logPath === containerOutput
            ? t`Events are in the control plane’s log, with the user as impersonatedUser.`
            : t`Events name the user as impersonatedUser.`,
          ...(isRewritten ? [t`vCluster rewrites them, so many are not valid JSON.`] : []),
          t`Rejected tokens and the real user behind --as are missing.`,
          ...(whenSettingIsTrue('privateNodes.enabled')(config, view)
            ? []
            : [t`kubectl exec, logs and port-forward bypass it.`]),
        ].join(' ')
      },
    },
  ],
}
