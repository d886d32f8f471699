// The lines of a Helm template that define the variables for the alerts of a virtual cluster. Every string in
// this file is template code, and names with `$` are variables of the template.

const releaseLines = [
  '{{- $name := .Release.Name }}',
  '{{- $ns := .Release.Namespace }}',
  '{{- $cp := .Values.controlPlane }}',
]

const storeLines = [
  '{{- $store := $cp.backingStore }}',
  // `$deployed` is true if the backing store is deployed etcd.
  '{{- $deployed := $store.etcd.deploy.enabled }}',
  // `$pods` has the settings of the pods that hold the data: those of the control plane, or of deployed etcd.
  '{{- $pods := $cp.statefulSet }}',
  '{{- if $deployed }}{{ $pods = $store.etcd.deploy.statefulSet }}{{ end }}',
  '{{- $hasEtcd := or (and $deployed $pods.enabled) $store.etcd.embedded.enabled }}',
  '{{- $members := int $pods.highAvailability.replicas }}',
  '{{- $quorum := add1 (div $members 2) }}',
]

/**
 * The steps of a pipeline that finds the size limit of etcd. The pipeline writes all environment variables
 * and flags into one text, and searches that text.
 */
const sizeLimitPipeline = [
  // The third item adds the flags of embedded etcd, which must not count if etcd is deployed. Helm's `or`
  // returns its first argument that is set. So with deployed etcd, the item is just `true`, which the search
  // passes over.
  'list $pods.env $pods.extraArgs (or $deployed $store.etcd.embedded.extraArgs)',
  'toJson',
  'lower',
  // Take the text up to the last `--quota-backend-bytes` or `ETCD_QUOTA_BACKEND_BYTES`, then its number.
  'regexFind ".*quota.backend.bytes[^0-9]{1,11}[0-9]+"',
  'regexFind "[1-9][0-9]*$"',
  // The default of etcd is 2 GiB.
  'default "2147483648"',
]

/**
 * `$claims` is a pattern for the names of the volume claims that hold the data. It is empty if there are no
 * such claims. The first line sets the usual pattern, and each later line replaces it in one special case.
 */
const claimLines = [
  // The chart's own claims have names such as `data-team-a-etcd-0`.
  '{{- $claims := print "data-" $name "(-etcd)?-[0-9]+" }}',
  // Persistence is turned off, and the user has no claim templates either.
  '{{- if and (eq (toString $pods.persistence.volumeClaim.enabled) "false") (not $pods.persistence.volumeClaimTemplates) }}{{ $claims = "" }}{{ end }}',
  // If the user provides a data volume, its claim counts. Not every kind of volume has a claim.
  '{{- range $pods.persistence.dataVolume }}{{ $claims = (.persistentVolumeClaim).claimName }}{{ end }}',
  // The data is in an external database or an external etcd.
  '{{- if or $store.database.external.enabled ($store.etcd.external).enabled }}{{ $claims = "" }}{{ end }}',
]

export const alertVariableLines: readonly string[] = [
  ...releaseLines,
  ...storeLines,
  `{{- $sizeLimit := ${sizeLimitPipeline.join(' | ')} }}`,
  ...claimLines,
  // In these cases, CoreDNS does not run as the usual pods in the host namespace. `$cp` is the control plane.
  '{{- $dnsElsewhere := or $cp.coredns.embedded $cp.coredns.overwriteManifests (.Values.privateNodes).enabled (.Values.sync.toHost.namespaces).enabled (.Values.experimental.multiNamespaceMode).enabled }}',
]
