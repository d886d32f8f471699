import { hasOldBehaviour } from '../../facts/old-behaviours.ts'
import type { PlatformKeyLocation, Template, TemplateContext } from '../context.ts'
import { emulateUnquotedValue } from './helm-idioms.ts'
import { rbacNames, buildControlPlaneSubject, coreApiGroup } from './rbac.ts'

// Ports the vCluster chart's templates/platform-rbac.yaml. If the Secret with the API key for vCluster
// Platform is in another namespace, a Role and a RoleBinding there let the control plane read it. Unlike the
// chart's other objects, these have no labels or annotations.

const rbacApiVersion = 'rbac.authorization.k8s.io/v1'

export const platformRbacTemplate: Template = (context) => {
  const keyLocation = context.versionSpecific.readPlatformKeyLocation(context)
  const isInReleaseNamespace = keyLocation.namespace === context.release.namespace
  if (!keyLocation.createsRbac || isInReleaseNamespace) return []
  return [buildRole(context, keyLocation), buildRoleBinding(context, keyLocation.namespace)]
}

function buildRole(context: TemplateContext, { namespace, secretName }: PlatformKeyLocation) {
  return {
    apiVersion: rbacApiVersion,
    kind: 'Role',
    metadata: {
      name: emulateUnquotedValue(rbacNames.platformRole(context)),
      namespace: emulateUnquotedValue(namespace),
    },
    rules: [
      { apiGroups: [coreApiGroup], resources: ['secrets'], verbs: ['get'], resourceNames: [secretName] },
    ],
  }
}

function buildRoleBinding(context: TemplateContext, secretNamespace: string) {
  // Some chart versions wrongly expect the control plane's service account in the namespace of the Secret.
  const hasWrongAccountNamespace = hasOldBehaviour(context, 'platform-key-binding')
  const accountNamespace = hasWrongAccountNamespace ? secretNamespace : context.release.namespace
  return {
    apiVersion: rbacApiVersion,
    kind: 'RoleBinding',
    metadata: {
      name: emulateUnquotedValue(rbacNames.platformRoleBinding(context)),
      namespace: emulateUnquotedValue(secretNamespace),
    },
    subjects: [buildControlPlaneSubject(context, accountNamespace)],
    roleRef: {
      kind: 'Role',
      name: emulateUnquotedValue(rbacNames.platformRole(context)),
      apiGroup: 'rbac.authorization.k8s.io',
    },
  }
}
