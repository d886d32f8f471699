import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { joinAndShortenName } from '../../src/operate/runbook/runbook-context.ts'
import { acted, clicked, firstVisit, typed, viewOf } from '../../src/wizard/actions/wander.fixture.ts'
import { getDottedValue } from '../../src/wizard/form/conditions.ts'
import { findPromtool } from './runner/promtool.ts'
import type { Config } from '../../src/core/config.ts'

/** Runs the rendered alerts through `promtool test rules` (`npm run test:alerts`). */

const manifests = 'experimental.deploy.host.manifestsTemplate'
const daily = clicked(firstVisit(), 'alerts: on', 'etcd-backups: volume')
const halfHourly = (getDottedValue(daily.overrides, manifests) as string).replace('0 3 * * *', '*/30 * * * *')
const three = typed(daily, manifests, halfHourly)
const five = clicked(three, 'failures: two')
const embedded = clicked(three, 'store: embedded-etcd')
const sqlite = clicked(three, 'store: sqlite')
const oldest = clicked(three, 'chart: 0.20')
const roomy = typed(three, 'controlPlane.backingStore.etcd.deploy.statefulSet.extraArgs', [
  '--quota-backend-bytes=4294967296',
])
const neighbour = acted(three, { type: 'name', name: 'a-name-that-does-not-fit-into-a-pod-name' })

/**
 * A sample for each minute of two hours, in promtool's notation. A number is constant, and null leaves the
 * series out.
 */
type Samples = string | number | null

const healthy = {
  wanted: 3,
  ready: 3,
  members: 3,
  dns: 1,
  free: 21,
  size: 1.7e9,
  created: 0,
  backup: '0+60x120',
}
type State = Partial<Record<keyof typeof healthy, Samples>>

/** The last entry has all alerts that fire at any time. */
const scenarios: readonly (readonly [title: string, Config, State, firing: string])[] = [
  ['healthy', three, {}, ''],
  ['rolling upgrade', three, { members: '3x9 2x12 3x99', ready: '3x9 2x12 3x99', dns: '1x9 0x2 1x110' }, ''],
  ['upgrade of a single pod', sqlite, { wanted: 1, ready: '1x9 0x3 1x110' }, ''],
  ['paused', three, { wanted: 0, ready: 0, members: 0, dns: null, backup: 0, free: 1 }, ''],
  ['paused StatefulSet', embedded, { wanted: 0, ready: 0, dns: null }, ''],
  ['resumed', sqlite, { wanted: '0x60 1x60', ready: '0x63 1x60', dns: '_x66 1x60' }, ''],
  ['no metrics', three, { wanted: null, ready: null, members: null, dns: null }, 'MetricsMissing'],
  ['Deployment down', three, { ready: 0 }, 'ControlPlaneDown'],
  ['StatefulSet down', sqlite, { ready: 0 }, 'ControlPlaneDown'],
  ['DNS not ready', three, { dns: 0 }, 'DNSDown'],
  ['no DNS pod', oldest, { dns: null }, 'DNSDown'],
  ['private nodes', typed(sqlite, 'privateNodes.enabled', true), { dns: null }, ''],
  ['2 of 3 members', three, { members: 2 }, 'EtcdQuorumAtRisk'],
  ['1 of 3 members', three, { members: 1 }, 'EtcdQuorumLost'],
  ['etcd deleted', three, { members: null }, 'EtcdQuorumLost'],
  ['4 of 5 members', five, { members: 4 }, ''],
  ['3 of 5 members', five, { members: 3 }, 'EtcdQuorumAtRisk'],
  ['2 of 5 members', five, { members: 2 }, 'EtcdQuorumLost'],
  ['2 of 3 embedded members', embedded, { ready: 2 }, 'EtcdQuorumAtRisk'],
  ['no embedded member', embedded, { ready: 0 }, 'ControlPlaneDown EtcdQuorumLost'],
  ['volume of etcd', three, { free: 19 }, 'VolumeFillingUp'],
  ['volume of SQLite', sqlite, { free: 19 }, 'VolumeFillingUp'],
  ['size of deployed etcd', three, { size: 1.8e9 }, 'EtcdNearSizeLimit'],
  ['size of embedded etcd', embedded, { size: 1.8e9 }, 'EtcdNearSizeLimit'],
  ['size in the oldest chart', oldest, { size: 1.8e9 }, 'EtcdNearSizeLimit'],
  ['size not scraped', three, { size: null }, 'EtcdSizeUnknown'],
  ['no size while down', three, { size: null, ready: 0 }, 'ControlPlaneDown'],
  ['no volume metrics', three, { free: null }, 'VolumeUsageUnknown'],
  [
    'no volume claim',
    typed(sqlite, 'controlPlane.statefulSet.persistence.volumeClaim.enabled', false),
    { free: null },
    '',
  ],
  ['raised size limit', roomy, { size: 3.4e9 }, ''],
  ['near a raised size limit', roomy, { size: 3.5e9 }, 'EtcdNearSizeLimit'],
  ['one failed backup, then a slow one', three, { backup: '0x80 4800x40' }, ''],
  ['backups stopped', three, { backup: 600 }, 'BackupOverdue'],
  ['never a backup', three, { backup: null }, 'BackupOverdue'],
  ['first backup not yet due', daily, { backup: null }, ''],
  ['CronJob deleted', three, { backup: null, created: null }, 'BackupOverdue'],
]

const objectsOf = (config: Config, kind: string) =>
  viewOf(config).manifests.flatMap(({ object }) => (object?.['kind'] === kind ? [object] : []))

/** The series of the objects that the chart renders. */
function seriesOf(config: Config, state: State) {
  const { name, namespace } = config.release
  const now = { ...healthy, ...state }
  const names = (kind: string) =>
    objectsOf(config, kind).map((object) => getDottedValue(object, 'metadata.name') as string)
  const series = (labels: string, metrics: Record<string, Samples>) =>
    Object.entries(metrics)
      .filter(([, samples]) => samples !== null)
      .map(([metric, samples]) => ({
        series: `${metric}{namespace="${namespace}",${labels}}`,
        values: typeof samples === 'number' ? `${samples}x120` : samples,
      }))
  const dnsPod = joinAndShortenName('coredns-5d78c9869d-x7k2p-x-kube-system-x', name)
  return [
    ...names('Deployment').map((candidate) =>
      series(`deployment="${candidate}"`, {
        kube_deployment_spec_replicas: now.wanted,
        kube_deployment_status_replicas_available: now.ready,
      }),
    ),
    ...names('StatefulSet').flatMap((candidate) => [
      series(`statefulset="${candidate}"`, {
        kube_statefulset_replicas: now.wanted,
        kube_statefulset_status_replicas_ready: candidate === name ? now.ready : now.members,
      }),
      series(`persistentvolumeclaim="data-${candidate}-0"`, {
        kubelet_volume_stats_available_bytes: now.free,
        kubelet_volume_stats_capacity_bytes: now.free === null ? null : 100,
      }),
    ]),
    ...names('CronJob').map((candidate) =>
      series(`cronjob="${candidate}"`, {
        kube_cronjob_created: now.created,
        kube_cronjob_status_last_successful_time: now.backup,
      }),
    ),
    series(`pod="${dnsPod}",condition="true"`, { kube_pod_status_ready: now.dns }),
    series(`pod="${dnsPod}",condition="false"`, { kube_pod_status_ready: now.dns === 0 ? 1 : null }),
    ...names('ServiceMonitor').map(() =>
      series(`service="${name}"`, { apiserver_storage_size_bytes: now.size }),
    ),
  ].flat()
}

const folder = mkdtempSync(join(tmpdir(), 'alerts-'))

function save(name: string, content: unknown): string {
  writeFileSync(join(folder, name), stringify(content))
  return name
}

/**
 * Healthy virtual clusters run beside it, one of them with the same name. They must neither fire nor hide its
 * alerts.
 */
function testFile([title, config, state, firing]: (typeof scenarios)[number], index: number): string {
  const { name, namespace } = config.release
  const namesake = seriesOf(config, {}).map(({ series, values }) => ({
    series: series.replace(namespace, 'elsewhere'),
    values,
  }))
  const fired = {
    expr: 'max by (alertname, namespace, vcluster) (max_over_time(ALERTS{alertstate="firing"}[2h]))',
    eval_time: '2h',
    exp_samples: (firing.match(/\w+/g) ?? []).map((alert) => ({
      labels: `{alertname="VCluster${alert}",namespace="${namespace}",vcluster="${name}"}`,
      value: 1,
    })),
  }
  const message = {
    alertname: 'VClusterVolumeFillingUp',
    eval_time: '2h',
    exp_alerts: [
      {
        exp_labels: {
          severity: 'warning',
          namespace,
          vcluster: name,
          persistentvolumeclaim: `data-${name}-0`,
        },
        exp_annotations: {
          summary: 'A volume of the backing store is 81% full.',
          runbook: `Section VClusterVolumeFillingUp in the runbook of ${name}`,
        },
      },
    ],
  }
  return save(title, {
    rule_files: [config, neighbour].map((candidate) => {
      const [rule] = objectsOf(candidate, 'PrometheusRule')
      if (!rule) throw new Error(`No PrometheusRule: ${title}`)
      return save(`${index}-${candidate.release.name}.yaml`, rule['spec'])
    }),
    tests: [
      {
        interval: '1m',
        input_series: [...seriesOf(config, state), ...seriesOf(neighbour, {}), ...namesake],
        promql_expr_test: [fired],
        alert_rule_test: config === sqlite && firing === 'VolumeFillingUp' ? [message] : [],
      },
    ],
  })
}

try {
  const program = findPromtool() ?? 'promtool'
  const files = scenarios.map(testFile)
  const { status, error } = spawnSync(program, ['test', 'rules', ...files], { cwd: folder, stdio: 'inherit' })
  if (error) console.error(`Cannot run promtool: ${error.message}`)
  process.exitCode = status ?? 1
} finally {
  rmSync(folder, { recursive: true })
}
