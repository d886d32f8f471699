import { componentsInAndOutsideVcluster } from '../shared-conditions.ts'
import type { Cause, RepairStep } from '../symptom.ts'

// New work with several etcd members has keepalive sysctls, which some host clusters reject.

export const turnOffKeepaliveStep: RepairStep = {
  text: 'Turn off “Recover faster from a dead etcd member” in the wizard’s step High availability. That removes the three keepalive sysctls, and the two flags for the lease of the controller manager.',
  editsValuesFile: true,
}

/** The advice of `admission` replaces its step if the object is known to be one of the release's own. */
export const policyRejectsSysctlsCause: Cause = {
  title: 'A policy does not allow the sysctls of the pod',
  appliesToComponents: componentsInAndOutsideVcluster,
  supportingPatterns: [/\bsysctls?\b/],
  excludingPatterns: [/denied the request(?![\s\S]{0,5000}\bsysctls?\b)/],
  checkCommand: 'kubectl get validatingwebhookconfigurations',
  outputIfConfirmed: 'The list contains the webhook in the message, often of Kyverno or Gatekeeper.',
  warningText: 'Do not delete the webhook configuration.',
  steps: [
    {
      text: 'Remove the sysctls that the message is about, or ask an administrator to allow them. If the pod is a control plane, its keepalive sysctls come from “Recover faster from a dead etcd member”: turn that switch off in the wizard’s step High availability.',
      isFallbackAdvice: true,
    },
  ],
}
