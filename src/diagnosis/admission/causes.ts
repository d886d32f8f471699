import { t } from '../../i18n/index.ts'
import { limitDemands, quotaDemands } from './limit-demands.ts'
import type { Demand } from './violation.ts'

// The parts of an API server that reject an object.

interface AdmissionCause {
  readonly symptomId: string
  readonly pattern: RegExp
  readonly title: () => string
  /** `NAMESPACE` stands for that of the release. */
  readonly checkCommand: string
  /** By default, those of policies. */
  readonly demands?: readonly Demand[]
  /** Replaces the advice to change the setting. */
  readonly advice?: () => string
}

const otherCause: AdmissionCause = {
  symptomId: 'trial-rejected',
  pattern: /is (?:forbidden|invalid)|error when creating/,
  title: () => t`The API server rejects an object of the trial`,
  checkCommand: 'kubectl describe namespace NAMESPACE',
}

const admissionCauses: readonly AdmissionCause[] = [
  {
    symptomId: 'namespace-missing',
    pattern: /namespaces "[^"]{1,63}" not found|serviceaccount "default" not found/,
    title: () => t`The namespace does not exist yet`,
    checkCommand: 'kubectl get namespace NAMESPACE',
    advice: () => t`Create the namespace.`,
  },
  {
    symptomId: 'webhook-unreachable',
    pattern: /failed calling webhook/,
    title: () => t`An admission webhook of the host cluster does not answer`,
    checkCommand: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations',
    advice: () => t`No value helps: ask an administrator to repair the webhook in the message.`,
  },
  {
    symptomId: 'limitrange-refuses',
    pattern:
      /m(?:ax|in)imum \S{1,30} usage per|limit to request ratio per|must be less than or equal to \S{1,30} limit/,
    title: () => t`A LimitRange of the namespace does not allow this amount`,
    checkCommand: 'kubectl describe limitrange --namespace=NAMESPACE',
    demands: limitDemands,
  },
  {
    symptomId: 'quota-needs-limits',
    pattern: /failed quota: /,
    title: () => t`The namespace quota requires a request or limit`,
    checkCommand: 'kubectl describe resourcequota --namespace=NAMESPACE',
    demands: quotaDemands,
  },
  {
    symptomId: 'quota-exceeded',
    pattern: /exceeded quota: /,
    title: () => t`The namespace quota is used up`,
    checkCommand: 'kubectl describe resourcequota --namespace=NAMESPACE',
    demands: quotaDemands,
  },
  {
    symptomId: 'pod-security-refuses',
    pattern: /violates PodSecurity|security context constraint/,
    title: () => t`The namespace requires another security context`,
    checkCommand: 'kubectl get namespace NAMESPACE --show-labels',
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
  },
  {
    symptomId: 'webhook-denies',
    pattern: /denied the request/,
    title: () => t`An admission webhook of the host cluster forbids this`,
    checkCommand: 'kubectl get validatingwebhookconfigurations',
  },
]

export const findAdmissionCause = (text: string): AdmissionCause =>
  admissionCauses.find(({ pattern }) => pattern.test(text)) ?? otherCause

export const hasKnownAdmissionCause = (text: string): boolean => findAdmissionCause(text) !== otherCause
