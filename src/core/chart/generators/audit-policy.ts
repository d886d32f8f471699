/** Our policy logs no request or response bodies, so the contents of Secrets stay out of the log. */
export const metadataAuditPolicy = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    nonResourceURLs: [/healthz*, /livez*, /readyz*]
  - level: Metadata
`

/** There are two ways to get the audit events into the log of the pod, and each has a drawback. */
export const auditLogPaths = {
  /**
   * The events arrive intact, but some container runtimes let only root open this path. The API server then
   * does not start.
   */
  containerStdout: '/proc/1/fd/1',
  /** Always works. But vCluster reformats these lines, which breaks their JSON. Tested with 0.36.1. */
  apiServerStdout: '-',
}

/** A limit for `--audit-log-maxsize` that is so large that the log is never rotated. */
export const unreachableAuditLogSize = '1000000000'
