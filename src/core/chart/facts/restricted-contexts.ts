import type { JsonObject } from '../../text/json.ts'

/** The user ID that the vCluster manual uses for running without root. */
export const nonRootUserId = 12345

/**
 * Builds security contexts that the Pod Security level "restricted" accepts. If `userId` is null, the
 * platform must choose one, as OpenShift does.
 * Source: kubernetes.io/docs/concepts/security/pod-security-standards; tried with Kubernetes 1.34.
 * @checked 2026-12-25
 */
export function buildRestrictedSecurityContexts({ userId }: { readonly userId: number | null }) {
  const podIds: JsonObject = userId === null ? {} : { fsGroup: userId }
  const containerIds: JsonObject = userId === null ? {} : { runAsUser: userId, runAsGroup: userId }
  return {
    podSecurityContext: { runAsNonRoot: true, ...podIds, seccompProfile: { type: 'RuntimeDefault' } },
    containerSecurityContext: {
      runAsNonRoot: true,
      ...containerIds,
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
    },
  }
}
