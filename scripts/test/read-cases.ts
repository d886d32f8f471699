import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import type { RecordedHelmCase } from '../../src/core/chart/corpus/compare-case.ts'

/** The recorded cases: the folder in `CORPUS_DIR`, or else the selection in the repository. */
export const corpusFolder =
  process.env['CORPUS_DIR'] || join(import.meta.dirname, '../../src/core/chart/corpus/cases')

interface CorpusFile {
  readonly minor: string
  readonly path: string
}

/**
 * The files with recorded cases in a folder, `0.36.jsonl` or `0.36.jsonl.gz`, by chart version, and its other
 * files.
 */
export function findCorpusFiles(folder: string): { files: readonly CorpusFile[]; others: readonly string[] } {
  const files: CorpusFile[] = []
  const others: string[] = []
  for (const name of readdirSync(folder).toSorted()) {
    const minor = /^(\d+\.\d+)\.jsonl(\.gz)?$/.exec(name)?.[1]
    if (minor) files.push({ minor, path: join(folder, name) })
    else others.push(name)
  }
  return { files, others }
}

/** @throws if a line is not valid JSON, because a damaged corpus must not lead to fewer tests */
export function readCases(path: string): RecordedHelmCase[] {
  const bytes = readFileSync(path)
  const text = path.endsWith('.gz') ? gunzipSync(bytes).toString('utf8') : bytes.toString('utf8')
  return text
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line) as RecordedHelmCase)
}

/** Rules that correctly report errors in values that Helm renders, and what rejects these values later. */
export const explained: Readonly<Record<string, string>> = {
  'accessmodes-invalid': 'API: the state cannot be written to a ReadOnlyMany claim',
  'accessmodes-multiple': 'API: the template prints 2 modes as one string',
  'db-datasource-required': 'start: the control plane exits without a data source',
  'etcd-image-tag-format': 'image pull: registry.k8s.io and its mirrors have no tag 123',
  'etcd-replicas-zero': 'run: without members, there is no store',
  'external-etcd-endpoint-empty': 'start: the endpoint is only a scheme',
  'external-etcd-tls': 'start: certificate, key and CA are not in the container',
  'ha-sqlite-replicas': 'start: replicas on SQLite exit (0.20 with plain Helm corrupts the file)',
  'image-deprecated': 'image pull: loft-sh/vcluster is no longer built since 0.25',
  'k8s-tag-format': 'image pull: tags from unit tests (456, v99912) do not exist',
  'kube-ovn-setup': 'start: Kube-OVN needs a VPC and subnets',
  'kubernetes-no-pod': 'pods: a service account, or a value that the quota requires, is missing',
  'kubernetes-rejects-object':
    'API: wrong types, volumes that do not exist and similar faults of test values',
  'kubernetes-server-side-apply': 'Helm 4: unknown fields',
  'limitrange-own-pods': 'pods: CoreDNS and init containers request less than the minimum',
  'namespace-pattern': 'API: the unquoted namespace is read as a boolean',
  'nodeport-istio': 'API: 2 ports of the Service have the same node port',
  'nodeport-wrong-type': 'API: a ClusterIP Service has node ports',
  'pdb-both': 'start: minAvailable and maxUnavailable are mutually exclusive',
  'pod-labels-reserved': 'API: the selector does not match the labels of the template',
  'podmanagement-invalid': 'API: not a valid policy for a StatefulSet',
  'private-nodes-conflict': 'start: conflicts with private nodes',
  'quota-own-pods': 'pods: a value that the quota requires is missing',
  'release-name-length': 'StatefulSet controller: the hash label exceeds 63 characters',
  'release-name-pattern': 'API: the name of a Service must be a DNS-1035 label',
  'release-name-yaml-type': 'API: the unquoted name is read as a number or boolean',
  'scheduler-needs-nodes': 'start: the scheduler requires synced nodes',
  'service-disabled': 'start: the control plane requires its own Service',
  'size-invalid': 'API: not a valid quantity',
  'start-refused': 'start: the control plane rejects the value',
  'sync-gateways': 'start: Gateways require mappings',
  'sync-mappings': 'start: a wildcard is mapped to a single name',
  'sync-namespaces': 'start: namespaces require mappings',
  'volume-snapshot-pair': 'start: snapshots and their contents require each other',
}
