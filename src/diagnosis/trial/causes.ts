import type { JsonObject, Path } from '../../core/text/json.ts'
import {
  type ReleasePart,
  findClaimSetting,
  findContainerSetting,
  findPartSetting,
} from '../../core/cluster/topology/resources/part-settings.ts'
import { type Workload, listAllContainers } from '../../core/cluster/topology/workloads.ts'
import { findQuotaSetting } from '../../core/cluster/topology/resources/host-rejections.ts'
import { getAtPath, read } from '../../core/text/values/tree.ts'
import { normaliseQuotaKey } from '../../core/cluster/topology/resources/quota-usage.ts'
import { quantityToNumber } from '../../core/text/formats/quantity.ts'
import { t } from '../../i18n/index.ts'
import { valuePaths } from '../../core/cluster/topology/paths.ts'

// Why the host cluster rejects an object of the trial. Nothing is installed yet, so the steps only change the
// values or ask for rights, unlike those of the same symptoms in a running virtual cluster.

export interface RejectedTrialObject {
  readonly text: string
  readonly part: ReleasePart
  readonly isClaim: boolean
  readonly values: JsonObject
  /** Null without a values file. */
  readonly workload: Workload | null
}

export interface TrialCause {
  readonly symptomId: string
  readonly pattern: RegExp
  readonly title: () => string
  /** `NAMESPACE` stands for that of the release. */
  readonly checkCommand: string
  readonly findSetting?: (object: RejectedTrialObject) => Path | null
  /** Replaces the advice to change the setting. */
  readonly advice?: () => string
}

const otherCause: TrialCause = {
  symptomId: 'trial-rejected',
  pattern: /is (?:forbidden|invalid)|error when creating/,
  title: () => t`The API server rejects an object of the trial`,
  checkCommand: 'kubectl describe namespace NAMESPACE',
  findSetting: findPolicySetting,
}

const trialCauses: readonly TrialCause[] = [
  {
    symptomId: 'namespace-missing',
    pattern: /namespaces "[^"]{1,63}" not found|serviceaccount "default" not found/,
    title: () => t`The namespace does not exist yet`,
    checkCommand: 'kubectl get namespace NAMESPACE',
    advice: () => t`Create the namespace.`,
  },
  {
    symptomId: 'limitrange-refuses',
    pattern:
      /m(?:ax|in)imum \S{1,30} usage per|limit to request ratio per|must be less than or equal to \S{1,30} limit/,
    title: () => t`A LimitRange of the namespace does not allow this amount`,
    checkCommand: 'kubectl describe limitrange --namespace=NAMESPACE',
    findSetting: findAmountSetting,
  },
  {
    symptomId: 'quota-needs-limits',
    pattern: /failed quota: /,
    title: () => t`The namespace quota requires a request or limit`,
    checkCommand: 'kubectl describe resourcequota --namespace=NAMESPACE',
    findSetting({ text, part, values }) {
      const { key, container = null } =
        /must specify (?<key>[\w.]+)(?: for: (?<container>[\w-]+))?/.exec(text)?.groups ?? {}
      return findContainerSetting(
        values,
        part,
        container,
        'resources',
        ...(key ? normaliseQuotaKey(key).split('.') : []),
      )
    },
  },
  {
    symptomId: 'quota-exceeded',
    pattern: /exceeded quota: /,
    title: () => t`The namespace quota is used up`,
    checkCommand: 'kubectl describe resourcequota --namespace=NAMESPACE',
    findSetting({ text, part, values }) {
      const key = normaliseQuotaKey(/requested: (?<key>[^=\s]+)=/.exec(text)?.groups?.['key'] ?? 'pods')
      // No setting helps if not even one object fits.
      return key.startsWith('count/') ? null : findQuotaSetting(values, part, key)
    },
  },
  {
    symptomId: 'pod-security-refuses',
    pattern: /violates PodSecurity|security context constraint/,
    title: () => t`The namespace requires another security context`,
    checkCommand: 'kubectl get namespace NAMESPACE --show-labels',
    findSetting: findSecuritySetting,
  },
  {
    symptomId: 'grant-more-than-held',
    pattern: /attempting to grant RBAC permissions not currently held/,
    title: () => t`Your account lacks permissions that the Role grants`,
    checkCommand: 'kubectl auth can-i --list --namespace=NAMESPACE',
    advice: () => t`Ask an administrator for these permissions, or to run the installation.`,
  },
  {
    symptomId: 'account-cannot-create',
    pattern: /cannot create resource/,
    title: () => t`Your account may not create this kind of object`,
    checkCommand: 'kubectl auth can-i --list --namespace=NAMESPACE',
    advice: () => t`Ask an administrator for these permissions, or to run the installation.`,
  },
  {
    symptomId: 'admission-policy-denies',
    pattern: /ValidatingAdmissionPolicy /,
    title: () => t`An admission policy of the host cluster forbids this`,
    checkCommand: 'kubectl get validatingadmissionpolicies',
    findSetting: findPolicySetting,
  },
  {
    symptomId: 'webhook-denies',
    pattern: /denied the request/,
    title: () => t`An admission webhook of the host cluster forbids this`,
    checkCommand: 'kubectl get validatingwebhookconfigurations',
    findSetting: findPolicySetting,
  },
]

export const findTrialCause = (text: string): TrialCause =>
  trialCauses.find(({ pattern }) => pattern.test(text)) ?? otherCause

export const hasKnownTrialCause = (text: string): boolean => findTrialCause(text) !== otherCause

function findAmountSetting({ text, part, isClaim, values, workload }: RejectedTrialObject): Path {
  if (isClaim) return findClaimSetting(values, part, 'size')
  const { bound, resource } =
    /(?<bound>maximum|minimum|equal to)? ?\b(?<resource>cpu|memory|ephemeral-storage) (?:usage|max limit|limit)/.exec(
      text,
    )?.groups ?? {}
  if (resource === undefined) return findPartSetting(values, part, 'resources')
  const field = bound === 'maximum' || bound === 'equal to' ? 'limits' : 'requests'
  // The message names no container, but it quotes the amount.
  const amount = quantityToNumber(
    /per Container is \S+ but (?:limit|request) is (?<amount>\w+)/.exec(text)?.groups?.['amount'],
  )
  const containers = workload && amount !== null ? listAllContainers(workload) : []
  const container = containers.find(
    (candidate) => quantityToNumber(getAtPath(candidate, ['resources', field, resource])) === amount,
  )
  if (!container && bound === 'minimum' && part === 'control-plane' && text.includes('per Container')) {
    // By default, the init container requests least.
    return findContainerSetting(values, part, 'kubernetes', 'resources', field, resource)
  }
  return findContainerSetting(
    values,
    part,
    container ? read.string(container, ['name']) : null,
    'resources',
    field,
    resource,
  )
}

function findSecuritySetting({ text, part, values }: RejectedTrialObject): Path {
  if (part === 'coredns') return [...valuePaths.coredns, 'security']
  const container = /containers? "(?<name>[\w-]+)"/.exec(text)?.groups?.['name']
  // The other containers of the control plane have security contexts of their own.
  return part === 'control-plane' && container && !text.includes('"syncer"')
    ? findContainerSetting(values, part, container, 'securityContext')
    : findPartSetting(values, part, 'security')
}

/** The author of a policy words its message, so its subject can only be guessed. */
function findPolicySetting(object: RejectedTrialObject): Path | null {
  const { part, isClaim, values } = object
  const text = object.text.replace(/^.*denied (?:the )?request/, '')
  if (isClaim) return /class/i.test(text) ? findClaimSetting(values, part, 'storageClass') : null
  if (/registr|\bimage|\brepo/i.test(text)) return findPartSetting(values, part, 'image')
  if (/root|privileg|securityContext|capabilit|seccomp/i.test(text)) return findSecuritySetting(object)
  if (/\blimits?\b|\brequests\b/i.test(text)) return findPartSetting(values, part, 'resources')
  if (/\blabels?\b/i.test(text)) return findPartSetting(values, part, 'pods', 'labels')
  const syncedPodsPath = ['sync', 'toHost', 'pods']
  if (/priority ?class/i.test(text))
    return part === 'coredns'
      ? [...syncedPodsPath, 'priorityClassName']
      : findPartSetting(values, part, 'scheduling', 'priorityClassName')
  if (/runtime ?class/i.test(text))
    return part === 'coredns'
      ? [...syncedPodsPath, 'runtimeClassName']
      : findPartSetting(values, part, 'runtimeClassName')
  return null
}
