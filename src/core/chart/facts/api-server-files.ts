/** A file that is mounted into the API server from a ConfigMap. */
export interface ApiServerFile {
  /** The flag that tells the API server where the file is. */
  readonly flagName: string
  /**
   * The name of the ConfigMap. It is also the name of the volume, and of the folder in /etc where the volume
   * is mounted.
   */
  readonly configMapName: string
  /** This is also the key in the ConfigMap. */
  readonly fileName: string
}

export const apiServerMountedFiles: Readonly<Record<'auditPolicy' | 'issuerCa', ApiServerFile>> = {
  auditPolicy: {
    flagName: '--audit-policy-file',
    configMapName: 'api-audit-policy',
    fileName: 'audit-policy.yaml',
  },
  issuerCa: { flagName: '--oidc-ca-file', configMapName: 'api-oidc-ca', fileName: 'oidc-ca.crt' },
}

/** Our policy logs no request or response bodies, so the contents of Secrets stay out of the log. */
export const metadataAuditPolicy = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    nonResourceURLs: [/healthz*, /livez*, /readyz*]
  - level: Metadata
`
