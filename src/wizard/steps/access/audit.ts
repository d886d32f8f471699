import { apiFileCheck, apiFiles, apiFlag, type JsonObject } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { isOn, valueAt, withValue } from '../../form/conditions.ts'
import type { ChoiceEntry, FieldGroup } from '../../form/step.ts'
import { editsTo } from '../../form/switch.ts'
import { withoutOwned } from '../../set-ups/items.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { apiFileItems, apiServerArgs, hasFlagLike, readsApiFlags, withApiFile, withFlag } from './flags.ts'

const file = apiFiles.auditPolicy

/** As an annotation of the pods, the policy needs no object on the host cluster, and a change of it restarts the API server. */
const annotation = `controlPlane.statefulSet.pods.annotations.${file.name}`
const fromAnnotation = {
  downwardAPI: {
    items: [{ path: file.key, fieldRef: { fieldPath: `metadata.annotations['${file.name}']` } }],
  },
}

/** No bodies, so no Secret gets into the log. */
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

function withAnswer(values: JsonObject, answer: string): JsonObject {
  if (answer === 'off') return withoutOwned(values, auditLog)
  const plain = withoutOwned(values, { settings: [annotation], items: apiFileItems(file) })
  const hasBackend = ['--audit-log-path', '--audit-webhook-config-file'].some((name) =>
    hasFlagLike(plain, name),
  )
  const logged = hasBackend ? plain : withFlag(plain, '--audit-log-path', '-')
  return answer === 'own'
    ? withApiFile(logged, file)
    : withValue(withApiFile(logged, file, fromAnnotation), annotation, metadataPolicy)
}

const question: ChoiceEntry = {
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
  write: (input, answer) => editsTo(input, withAnswer(input.config.overrides, answer)),
}

export const auditLog: SetUp = {
  question,
  settings: [annotation],
  items: apiFileItems(file, '--audit-'),
  host: apiFileCheck(file),
}

/**
 * vCluster's proxy authenticates each request, and passes it on as itself, impersonating the user. It sends exec, attach, logs and
 * port-forward to the host cluster instead. Source: loft-sh/vcluster pkg/server/server.go, handler/handler.go, filters/redirect.go@v0.36.1.
 */
export const auditGroup: FieldGroup = {
  title: 'Audit log',
  isPlain: true,
  when: readsApiFlags,
  decisions: [
    {
      title: 'Audit log',
      entries: [question],
      note: (config, view) => {
        const { effective } = view
        if (answerIn(effective) === 'off') return null
        const isOurs =
          valueAt(effective, annotation) === undefined && apiFlag(effective, file.flag).includes(file.name)
        return [
          ...(isOurs ? [t`Save your policy as ${file.key} for Install.`] : []),
          ['-', '/dev/stdout'].includes(apiFlag(effective, '--audit-log-path'))
            ? t`Events are in the control plane’s log, with the user as impersonatedUser.`
            : t`Events name the user as impersonatedUser.`,
          ...(isOn('privateNodes.enabled')(config, view)
            ? []
            : [t`kubectl exec, logs and port-forward bypass it.`]),
        ].join(' ')
      },
    },
  ],
}
