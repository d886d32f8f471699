import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { spawnSync } from '../../testing/child-process.setup.ts'
import { runbookCase } from './runbook-case.fixture.ts'
import { buildRunbook } from './runbook.ts'
import { sampleValues } from './sample-values.fixture.ts'

async function findScript(sample: string) {
  const input = await runbookCase('0.36', { overrides: sampleValues[sample]?.[0] ?? {} })
  const section = buildRunbook(input).sections.find(({ id }) => id === 'disks')
  return section?.blocks.find((block) => block.kind === 'command')
}

const script = await findScript('deployed etcd')

/** etcd writes large numbers with an exponent. */
const formatMetrics = (syncs: number, slow: number, stalls: number, meanMs = 4, commitStalls = 0): string => `
etcd_disk_backend_commit_duration_seconds_bucket{le="1.024"} ${7 - commitStalls}
etcd_disk_backend_commit_duration_seconds_sum 900
etcd_disk_backend_commit_duration_seconds_count 7
# TYPE etcd_disk_wal_fsync_duration_seconds histogram
etcd_disk_wal_fsync_duration_seconds_bucket{le="0.016"} 0
etcd_disk_wal_fsync_duration_seconds_bucket{le="0.032"} ${(syncs - slow).toExponential()}
etcd_disk_wal_fsync_duration_seconds_bucket{le="1.024"} ${(syncs - stalls).toExponential()}
etcd_disk_wal_fsync_duration_seconds_sum ${(syncs * meanMs) / 1000}
etcd_disk_wal_fsync_duration_seconds_count ${syncs.toExponential()}
etcd_server_leader_changes_seen_total 3
`

/** The second member is missing. A forgotten port-forward keeps descriptor 3 open, and times out. */
const standIns = `set -o noclobber
exec 3>&1
kubectl() {
  case $2 in *-1) echo 'pod not found' >&2; return 1 ;; esac
  echo 'Forwarding from 127.0.0.1:40001 -> 2381'
  exec sleep 60
}
sleep() { until grep -qE 'Forwarding|not found' "$work/log"; do :; done; }
curl() { case "$*" in *:40001/metrics) . ./answer ;; *) return 7 ;; esac; }`

function runCheck(metrics: string, answer = 'cat metrics'): readonly string[] {
  const cwd = mkdtempSync(join(tmpdir(), 'disks-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  writeFileSync(join(cwd, 'metrics'), metrics)
  writeFileSync(join(cwd, 'answer'), answer)
  const input = `${standIns}\n${script?.text}`
  const env = { ...process.env, HOME: cwd }
  const { stdout, error } = spawnSync('bash', { cwd, env, input, encoding: 'utf8', timeout: 15_000 })
  expect(error).toBeUndefined()
  expect(readdirSync(cwd)).toEqual(['answer', 'metrics', 'vcluster-backups'])
  expect(readdirSync(join(cwd, 'vcluster-backups'))).toEqual(['.gitignore'])
  return stdout.trim().split('\n')
}

test('each member gets one line, also after one that does not answer', () => {
  const result =
    'slow, stalls. Syncs: 3000000001, mean: 4.0 ms, above 32 ms: 2.00%, above 1.024 s: 1, database commits above 1.024 s: 0, leader changes: 2'
  expect(runCheck(formatMetrics(3_000_000_001, 60_000_000, 1))).toEqual([
    `my-vcluster-etcd-0: ${result}`,
    'my-vcluster-etcd-1: not checked: no answer. pod not found',
    `my-vcluster-etcd-2: ${result}`,
  ])
})

test.each([
  { syncs: 500, slow: 5, stalls: 0, meanMs: 10, verdict: 'no sign of trouble so far' },
  { syncs: 500, slow: 0, stalls: 0, meanMs: 11, verdict: 'slow' },
  { syncs: 500, slow: 0, stalls: 0, commitStalls: 1, verdict: 'database stalls' },
  { syncs: 500, slow: 6, stalls: 0, verdict: 'slow' },
  { syncs: 499, slow: 400, stalls: 0, verdict: 'not checked: fewer than 500 syncs' },
  { syncs: 3, slow: 1, stalls: 1, meanMs: 400, verdict: 'stalls' },
  { syncs: 0, slow: 0, stalls: 0, verdict: 'not checked: no syncs yet' },
])(
  '$slow slow syncs and $stalls stalls of $syncs give $verdict',
  ({ syncs, slow, stalls, meanMs, commitStalls, verdict }) => {
    expect(runCheck(formatMetrics(syncs, slow, stalls, meanMs, commitStalls))[0]).toContain(`-0: ${verdict}.`)
  },
)

test('incomplete metrics are not judged', () => {
  const metrics = formatMetrics(900, 0, 0)
  expect(runCheck(metrics.replaceAll('1.024', '1'))[0]).toContain('not checked: the answer lacks the sync')
  expect(runCheck(metrics.replace('1.024', '1'))[0]).toContain('not checked: the answer lacks the commit')
  expect(runCheck(metrics, 'cat metrics; echo cut >&2; false')[0]).toContain('not checked: no answer. cut')
})

test('the check only reads, and is not offered for embedded etcd', async () => {
  expect(script?.programCalls.map(({ changeScope }) => changeScope)).toEqual(['nothing', 'nothing'])
  expect(await findScript('embedded etcd')).toBeUndefined()
})
