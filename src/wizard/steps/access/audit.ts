import { apiFileCheck, apiFiles, apiFlag, deploymentModeOf, type JsonObject } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { isOn, usesK8s, valueAt, withValue } from '../../form/conditions.ts'
import type { QuestionEntry, ChoiceInput, FieldGroup } from '../../form/step.ts'
import { editsTo } from '../../form/switch.ts'
import { withoutOwned } from '../../set-ups/items.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { apiFileItems, apiServerArgs, hasFlagLike, withApiFile, withFlag } from './flags.ts'

const file = apiFiles.auditPolicy

/** The policy is stored in a pod annotation, so it needs no object on the host cluster, and changing it restarts the API server. */
const annotation = `controlPlane.statefulSet.pods.annotations.${file.name}`
const fromAnnotation = {
  downwardAPI: {
    items: [{ path: file.key, fieldRef: { fieldPath: `metadata.annotations['${file.name}']` } }],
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

function answerIn(values: JsonObject): 'off' | 'metadata' | 'own' {
  if (apiFlag(values, file.flag) === '') return 'off'
  return valueAt(values, annotation) === metadataPolicy ? 'metadata' : 'own'
}

/** The container's own stdout. vCluster rewrites the API server's stdout, which breaks the JSON of audit events. Tested with 0.36.1. */
const containerOutput = '/proc/1/fd/1'

/**
 * Uses `containerOutput` only for root. Whether other users may open it depends on the container runtime, and the API server does not start
 * if it cannot.
 */
function logPathFor({ config, view }: ChoiceInput): string {
  const isRoot =
    valueAt(view.effective, 'controlPlane.statefulSet.security.containerSecurityContext.runAsUser') === 0
  return isRoot && !deploymentModeOf(config) ? containerOutput : '-'
}

/** Sets the log path. `containerOutput` is a pipe and cannot be rotated, so it gets a size limit that is never reached. */
const withLogPath = (values: JsonObject, path: string): JsonObject =>
  withFlag(
    withFlag(values, '--audit-log-path', path),
    '--audit-log-maxsize',
    path === containerOutput ? '1000000000' : '',
  )

function withAnswer(input: ChoiceInput, answer: string): JsonObject {
  const values = input.config.overrides
  if (answer === 'off') return withoutOwned(values, auditLog)
  const plain = withoutOwned(values, { settings: [annotation], items: apiFileItems(file) })
  const hasBackend = ['--audit-log-path', '--audit-webhook-config-file'].some((name) =>
    hasFlagLike(plain, name),
  )
  const logged = hasBackend ? plain : withLogPath(plain, logPathFor(input))
  return answer === 'own'
    ? withApiFile(logged, file)
    : withValue(withApiFile(logged, file, fromAnnotation), annotation, metadataPolicy)
}

const question: QuestionEntry = {
  choice: 'audit-log',
  paths: [`${apiServerArgs}.${file.flag}`, annotation],
  title: 'Audit log',
  help: 'Records who did what through the API.',
  answers: () => [
    { value: 'off', title: t`Off` },
    { value: 'metadata', title: t`Metadata only` },
    { value: 'own', title: t`Custom policy` },
  ],
  read: ({ view }) => answerIn(view.effective),
  write: (input, answer) => editsTo(input, withAnswer(input, answer)),
}

export const auditLog: SetUp = {
  question,
  settings: [annotation],
  items: apiFileItems(file, '--audit-'),
  needs: (before, after) => {
    const { overrides } = after.config
    if (!apiFlag(overrides, file.flag).includes(file.name)) return overrides
    const [from, to] = [logPathFor(before), logPathFor(after)]
    return from !== to && apiFlag(overrides, '--audit-log-path') === from
      ? withLogPath(overrides, to)
      : overrides
  },
  host: apiFileCheck(file),
}

/**
 * vCluster's proxy authenticates each request, and passes it on as itself, impersonating the user. It sends exec, attach, logs and
 * port-forward to the host cluster instead. Source: loft-sh/vcluster pkg/server/server.go, handler/handler.go, filters/redirect.go@v0.36.1.
 */
export const auditGroup: FieldGroup = {
  title: 'Audit log',
  isPlain: true,
  when: usesK8s,
  rows: [
    {
      title: 'Audit log',
      entries: [question],
      note: (config, view) => {
        const { effective } = view
        if (answerIn(effective) === 'off') return null
        const isOurs =
          valueAt(effective, annotation) === undefined && apiFlag(effective, file.flag).includes(file.name)
        const path = apiFlag(effective, '--audit-log-path')
        const isRewritten = ['-', '/dev/stdout'].includes(path)
        return [
          ...(isOurs ? [t`Save your policy as ${file.key} for Install.`] : []),
          isRewritten || path === containerOutput
            ? t`Events are in the control plane’s log, with the user as impersonatedUser.`
            : t`Events name the user as impersonatedUser.`,
          ...(isRewritten ? [t`vCluster rewrites them, so many are not valid JSON.`] : []),
          t`Rejected tokens and the real user behind --as are missing.`,
          ...(isOn('privateNodes.enabled')(config, view)
            ? []
            : [t`kubectl exec, logs and port-forward bypass it.`]),
        ].join(' ')
      },
    },
  ],
}
