import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { brotliCompressSync } from 'node:zlib'
import { openChart } from '../../src/cli/system/open-chart.ts'
import { chartMinorsNewestFirst } from '../../src/core/chart/catalog/catalog.ts'
import type { RecordedHelmCase } from '../../src/core/chart/corpus/compare-case.ts'
import { isMinorAtLeast } from '../../src/core/text/formats/minor.ts'
import type { Json, JsonObject } from '../../src/core/text/json.ts'
import { setAtPath, splitDottedPath } from '../../src/core/text/values/tree.ts'
import { recordOf, renderWithHelm } from '../test/helm-check/renderings.ts'
import { listTaggedVersions, runGit } from './checkout.ts'

// Records the output of `helm template` for the releases on both sides of every change that a patch release
// made to the chart, and writes it to `src/core/chart/corpus/patch-releases.jsonl.br`.
//
// Usage: npx tsx scripts/generate/record-patch-releases.ts VCLUSTER_CHECKOUT
// It needs all tags in the checkout, and Helm 3 on the PATH or in HELM.

const [checkout = ''] = process.argv.slice(2)
if (!checkout) throw new Error('usage: record-patch-releases VCLUSTER_CHECKOUT')

/** Values that reach a change of a patch release. */
interface Probe {
  readonly id: string
  /** The first and last minor version to record it for; default: all. */
  readonly minors?: readonly [string, string]
  /** Values by dotted path. */
  readonly settings: Readonly<Record<string, Json>>
}

const etcd = 'controlPlane.backingStore.etcd.deploy'
const registry = 'joinNode.containerd.registry'

const probes: readonly Probe[] = [
  {
    id: 'wide',
    settings: {
      [`${etcd}.enabled`]: true,
      'controlPlane.statefulSet.highAvailability.replicas': 3,
      'controlPlane.serviceMonitor': { enabled: true, labels: { release: 'prometheus' } },
      'controlPlane.advanced.virtualScheduler.enabled': true,
      'sync.fromHost.nodes.enabled': true,
      'policies.networkPolicy.enabled': true,
    },
  },
  ...[false, null, 'no'].map((enabled): Probe => ({
    id: `etcd-headless-${enabled}`,
    minors: ['0.20', '0.21'],
    settings: { [etcd]: { enabled: true, headlessService: { enabled } } },
  })),
  {
    id: 'platform-key',
    minors: ['0.22', '0.24'],
    settings: { 'external.platform.apiKey.namespace': 'loft' },
  },
  { id: 'k3s', minors: ['0.25', '0.27'], settings: { 'controlPlane.distro.k3s.enabled': true } },
  ...[
    { auth: { 'example.com': { username: 'reader' } } },
    { mirrors: { 'example.com': { overridePath: true } } },
    { mirrors: { 'example.com': { hosts: [{ overridePath: true }] } } },
  ].flatMap((value: JsonObject, index) =>
    ['privateNodes', 'controlPlane.standalone'].map((section): Probe => ({
      id: `${section}-registry-${index}`,
      minors: ['0.27', '0.27'],
      settings: { [`${section}.${registry}`]: value },
    })),
  ),
  {
    id: 'private-nodes',
    minors: ['0.28', '0.33'],
    settings: { 'privateNodes.enabled': true, 'policies.networkPolicy.enabled': true },
  },
  { id: 'pro', minors: ['0.30', '0.31'], settings: { pro: true } },
  {
    id: 'nodes-without-proxy',
    minors: ['0.30', '0.31'],
    settings: {
      'sync.fromHost.nodes.enabled': true,
      'networking.advanced.proxyKubelets': { byIP: false, byHostname: false },
    },
  },
  { id: 'azure', minors: ['0.33', '0.33'], settings: { 'snapshots.auto.storage.azure.blobUrl': 'a' } },
  {
    id: 'client-ca-key',
    minors: ['0.33', '0.34'],
    settings: { 'experimental.virtualClusterKubeConfig.clientCAKey': '/pki/ca.key' },
  },
  {
    id: 'snapshots',
    minors: ['0.36', '0.36'],
    settings: {
      'sync.toHost': { volumeSnapshots: { enabled: true }, volumeSnapshotContents: { enabled: true } },
    },
  },
  ...['1m', ''].map((interval): Probe => ({
    id: `interval-${interval}`,
    minors: ['0.36', '0.37'],
    settings: { 'controlPlane.serviceMonitor': { enabled: true, interval } },
  })),
  {
    id: 'reserved-name',
    minors: ['0.36', '0.37'],
    settings: { 'controlPlane.statefulSet.env': [{ name: 'LOFT_LOG_FILE', value: '/tmp/log' }] },
  },
  {
    id: 'sqlite-without-volume',
    minors: ['0.36', '0.37'],
    settings: { 'controlPlane.statefulSet.persistence.volumeClaim.enabled': false },
  },
  {
    id: 'mapped-secret',
    minors: ['0.37', '0.38'],
    settings: {
      'sync.fromHost.secrets': { enabled: true, mappings: { byName: { 'certs/tls': 'web/tls' } } },
    },
  },
  {
    id: 'dns-autoscaling',
    minors: ['0.37', '0.38'],
    settings: { 'controlPlane.coredns.deployment.autoscaling.enabled': true },
  },
]

/** Lists the releases of a minor version whose chart differs from the previous or the next one. */
function listBoundaryReleases(minor: string): string[] {
  const versions = listTaggedVersions(checkout, minor)
  const files = ['chart/templates', 'chart/values.yaml', 'chart/values.schema.json']
  const contents = versions.map((version) => String(runGit(checkout, 'ls-tree', `v${version}`, ...files)))
  const isBoundary = (index: number): boolean =>
    [contents[index - 1], contents[index + 1]].some((other) => other && other !== contents[index])
  return versions.filter((_, index) => isBoundary(index))
}

async function recordRelease(minor: string, version: string): Promise<RecordedHelmCase[]> {
  const folder = mkdtempSync(join(tmpdir(), 'chart-'))
  try {
    execFileSync('tar', ['-x', '-C', folder], { input: runGit(checkout, 'archive', `v${version}:chart`) })
    // The version is filled in only when the chart is published.
    const chartFile = join(folder, 'Chart.yaml')
    writeFileSync(chartFile, readFileSync(chartFile, 'utf8').replace(/^version: .*/m, `version: ${version}`))
    const opened = await openChart(folder)
    return probes
      .filter(
        ({ minors: range }) => !range || (isMinorAtLeast(minor, range[0]) && isMinorAtLeast(range[1], minor)),
      )
      .map(({ id, settings }) => {
        const values = Object.entries(settings).reduce<JsonObject>(
          (tree, [path, value]) => setAtPath(tree, splitDottedPath(path), value),
          {},
        )
        const input = {
          id: `${version}-${id}`,
          release: { name: 'shop', namespace: 'team', isUpgrade: false },
          kubeVersion: 'v1.34.0',
          values: JSON.stringify(values),
        }
        return recordOf(input, renderWithHelm(folder, opened, input), version)
      })
  } finally {
    rmSync(folder, { recursive: true })
  }
}

const records: RecordedHelmCase[] = []
for (const minor of chartMinorsNewestFirst.toReversed())
  for (const version of listBoundaryReleases(minor)) records.push(...(await recordRelease(minor, version)))
// The records are nearly equal, which Brotli finds over longer distances than gzip.
writeFileSync(
  join(import.meta.dirname, '../../src/core/chart/corpus/patch-releases.jsonl.br'),
  brotliCompressSync(records.map((record) => `${JSON.stringify(record)}\n`).join('')),
)
console.log(
  `${records.length} cases of ${new Set(records.map((record) => record.chartVersion)).size} releases`,
)
