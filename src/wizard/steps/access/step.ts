import { suggestHostClasses } from '../../form/host-classes.ts'
import { findAccessMethod } from './methods.ts'
import { whenSettingIsTrue } from '../../form/conditions.ts'
import type { ConfigCondition, StepEntry, FieldEntry, Step } from '../../form/step.ts'
import { auditGroup } from './audit.ts'
import { rarelyNeededAccessSections, whenServiceTypeIs } from './collapsible-sections.ts'
import { rateLimitsSection } from './rate-limits.ts'
import { shouldOfferFixedIp } from './set-up.ts'
import { signInGroup } from './sign-in.ts'
import { accessQuestion } from './access-question.ts'

// The form of the Access step: how clients reach the API, how they sign in, and whether their requests are
// logged.

/**
 * Holds if the access method has no setting of its own for the address, as with a load balancer or node port.
 */
const lacksHostnameSetting: ConfigCondition = (_, { effectiveValues }) => {
  const method = findAccessMethod(effectiveValues)
  return method !== undefined && method.hostnamePath === undefined
}

const defineAddressField = (path: string, help: string, when: ConfigCondition): FieldEntry => ({
  path,
  title: 'Address of the API',
  help,
  when,
})

const ingressClassField: FieldEntry = {
  path: 'controlPlane.ingress.spec.ingressClassName',
  title: 'Ingress class',
  help: 'Empty: the default class of the host cluster.',
  format: 'dns-subdomain',
  suggestions: suggestHostClasses('ingressClasses'),
  when: whenSettingIsTrue('controlPlane.ingress.enabled'),
}

/**
 * Fields for the chosen access method. Where the address is stored depends on the method, so there are three
 * definitions for it. The page shows a single address field.
 */
const accessFields: readonly StepEntry[] = [
  defineAddressField(
    'controlPlane.ingress.host',
    'Also used in the certificate and the kubeconfig.',
    whenSettingIsTrue('controlPlane.ingress.enabled'),
  ),
  defineAddressField(
    'controlPlane.tlsRoute.host',
    'Also used in the certificate and the kubeconfig.',
    whenSettingIsTrue('controlPlane.tlsRoute.enabled'),
  ),
  defineAddressField(
    'exportKubeConfig.server',
    'The server in the exported kubeconfig.',
    lacksHostnameSetting,
  ),
  ingressClassField,
  {
    path: 'controlPlane.tlsRoute.parentRefs',
    title: 'Gateway',
    help: 'Namespace and name of the Gateway to attach to.',
    example: '- name: public\n  namespace: infra',
    when: whenSettingIsTrue('controlPlane.tlsRoute.enabled'),
  },
  {
    path: 'controlPlane.service.spec.loadBalancerSourceRanges',
    title: 'Source ranges',
    help: 'Allowed networks, such as 10.0.0.0/8. Empty allows all.',
    example: '- 10.0.0.0/8',
    when: whenServiceTypeIs('LoadBalancer'),
  },
  {
    path: 'controlPlane.service.spec.loadBalancerIP',
    title: 'Fixed IP address',
    help: 'Some load balancers need an annotation instead.',
    when: shouldOfferFixedIp,
  },
]

export const accessStep: Step = {
  id: 'access',
  groups: [
    {
      title: 'Access from outside',
      isTitleHidden: true,
      customComponent: 'access',
      rows: [{ title: 'API access', entries: [accessQuestion], followUpEntries: accessFields }],
    },
    signInGroup,
    auditGroup,
    {
      title: 'Rarely needed',
      isTitleHidden: true,
      collapsibleSections: [...rarelyNeededAccessSections, rateLimitsSection],
    },
  ],
}
