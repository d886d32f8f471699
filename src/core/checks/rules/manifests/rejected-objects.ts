import { t } from '../../../../i18n/index.ts'
import type { JsonObject } from '../../../text/json.ts'
import type { RejectionStage } from '../../kubernetes/decode.ts'
import { formatPath, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { findRejectionsWithCauses } from './rejection-causes.ts'
import { getNamespaceLimits } from './rendered-objects.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import type { ApiServerRejection } from '../../kubernetes/validate.ts'

// These rules report rendered objects that the API server of the host cluster would reject. They differ in
// the stage at which that happens: reading the object (`decode`), validating it (`invalid`), creating its
// pods (`pod`), or server-side apply (`apply`).

interface MessageParts {
  /** The rejected field, such as `metadata.labels.team`. It is empty if the whole object is rejected. */
  readonly fieldName: string
  /** For example `StatefulSet my-vcluster`. */
  readonly objectName: string
  readonly reason: string
}

const validationSource = 'kubernetes/kubernetes pkg/apis/core/validation/validation.go@v1.36.2'

export const rejectedObjectRules: readonly Rule[] = [
  {
    id: 'kubernetes-rejects-object',
    traits: { startsWithField: true },
    severity: 'error',
    hidesSameSettingFindingsOf: ['limitrange-own-pods', 'pdb-min-ge-replicas'],
    title: 'Kubernetes rejects an object',
    why: 'The API server of the host cluster checks each object of the chart. If it rejects one, the installation fails.',
    docs: [validationSource],
    check: (context) =>
      reportRejections(context, ['decode', 'invalid'], ({ fieldName, objectName, reason }) =>
        fieldName === ''
          ? t`Kubernetes rejects ${objectName}: ${reason}.`
          : t`Kubernetes rejects ${fieldName} of ${objectName}: ${reason}.`,
      ),
    examples: {
      bad: [labelsExample({ team: 'my team' })],
      good: [labelsExample({ team: 'my-team' }), {}],
    },
  },
  {
    id: 'kubernetes-no-pod',
    traits: { startsWithField: true },
    severity: 'error',
    title: 'No pod is created',
    why: 'The installation succeeds, but Kubernetes rejects the pods of the workload. The reason appears only in its events.',
    docs: [validationSource],
    check: (context) =>
      reportRejections(
        context,
        ['pod'],
        ({ fieldName, objectName, reason }) =>
          t`No pod is created because of ${fieldName} in ${objectName}: ${reason}.`,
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
    traits: { startsWithField: true },
    severity: 'error',
    title: 'Helm 4 cannot install an object',
    why: 'Helm 4 uses server-side apply, which rejects unknown fields and duplicate entries. Helm 3 installs the object, and Kubernetes ignores them.',
    docs: ['https://kubernetes.io/docs/reference/using-api/server-side-apply/'],
    check: (context) =>
      reportRejections(
        context,
        ['apply'],
        ({ fieldName, objectName, reason }) =>
          t`Helm 4 cannot install ${fieldName} of ${objectName}, but Helm 3 can: ${reason}.`,
      ),
    examples: {
      bad: [ruleExample.env({ name: 'A', value: '1' }, { name: 'A', value: '2' })],
      good: [ruleExample.env({ name: 'A', value: '1' }, { name: 'B', value: '2' })],
    },
  },
]

/**
 * Reports each rejection of these stages at the setting that causes it. If no setting causes it, the finding
 * points to the release name, which also goes into the objects.
 */
function reportRejections(
  context: RuleContext,
  stages: readonly RejectionStage[],
  formatMessage: (parts: MessageParts) => string,
): readonly RawFinding[] {
  return findRejectionsWithCauses(context)
    .filter(({ rejection }) => stages.includes(rejection.stage))
    .map(({ rejection, settingPath }) => {
      let message = formatMessage({
        fieldName: formatPath(rejection.path),
        objectName: formatObjectName(rejection.object),
        reason: rejection.reason,
      })
      const lacksAccount = rejection.stage === 'pod' && rejection.path.at(-1) === 'serviceAccountName'
      if (lacksAccount) message += ` ${t`This does not apply if you have created that account yourself.`}`
      const mayGetDefault = rejection.lacksDefault && !getNamespaceLimits(context).areLimitRangesRead
      if (mayGetDefault)
        message += ` ${t`This does not apply if the namespace has a LimitRange with that default.`}`
      const stops = lacksAccount || mayGetDefault ? 'nothing' : findRejectionScope(context, rejection)
      if (settingPath) return { paths: [settingPath], message, stops }
      return { paths: [], configField: 'release.name', message, stops }
    })
}

/** The control plane needs the objects of these templates. It may start although Helm fails on another. */
const essentialTemplates = [
  'statefulset.yaml',
  'service.yaml',
  'serviceaccount.yaml',
  'config-secret.yaml',
  'role.yaml',
  'rolebinding.yaml',
  'etcd-statefulset.yaml',
  'etcd-service.yaml',
]

function findRejectionScope(
  { renderedChart }: RuleContext,
  { stage, object }: ApiServerRejection,
): 'api' | 'nothing' {
  if (stage === 'apply') return 'nothing'
  const isEssential = renderedChart?.manifests?.some(
    (manifest) =>
      essentialTemplates.includes(manifest.source.replace('templates/', '')) &&
      formatObjectName(manifest.object ?? {}) === formatObjectName(object),
  )
  return isEssential ? 'api' : 'nothing'
}

function formatObjectName(object: JsonObject): string {
  const kindAndName = [object['kind'], getAtPath(object, ['metadata', 'name'])]
  const objectName = kindAndName.filter((part) => typeof part === 'string').join(' ')
  return objectName === '' ? t`an object` : objectName
}

function labelsExample(labels: JsonObject): RuleExample {
  return ruleExample.statefulSet({ labels })
}

function serviceAccountExample(serviceAccount: JsonObject): RuleExample {
  return ruleExample.controlPlane({ advanced: { serviceAccount } })
}
