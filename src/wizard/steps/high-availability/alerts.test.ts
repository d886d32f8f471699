import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { separatePossibleSecrets } from '../../../core/cluster/secrets/safe-values/possible-secrets.ts'
import { redact } from '../../../core/cluster/secrets/redact.ts'
import {
  findAlertSettings,
  areValidAlertLabels,
  getAtPath,
  chartMinorsNewestFirst,
  deriveTopology,
  splitManifestTexts,
  isUneditedManifest,
  type Config,
} from '../../../core/index.ts'
import { buildRunbook } from '../../../operate/runbook/runbook.ts'
import { endsOf } from '../../../testing/test-depth.setup.ts'
import {
  acted,
  clicked,
  firstVisit,
  inputOf,
  resultOf,
  shownEntries,
  typed,
  viewOf,
} from '../../actions/wander.fixture.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import { buildInstallationModel } from '../../../core/cluster/failures/installation.ts'

const manifests = 'experimental.deploy.host.manifestsTemplate'

function fill(config: Config, title: string, text: string): Config {
  const entry = shownEntries(inputOf(config)).find((stepEntry) => stepEntry.title === title)
  if (!entry || !('lens' in entry)) throw new Error(`No field ${title}`)
  return typed(config, manifests, entry.lens.write(getDottedValue(config.overrides, manifests), text))
}

const objectOf = (config: Config, kind: string) =>
  viewOf(config).manifests.find(({ object }) => object?.['kind'] === kind)?.object ?? {}
const findingsOf = (config: Config) => viewOf(config).findings.map(({ rule }) => rule)

function sectionsOf(config: Config) {
  const view = viewOf(config)
  const { catalog } = inputOf(config)
  return buildRunbook({ config, view, catalog, topology: deriveTopology(view.effectiveValues, config.chart) })
    .sections
}

const on = clicked(firstVisit(), 'alerts: on')
const labels = 'prometheus=k8s,corp.example/rules=true'
const full = fill(clicked(on, 'etcd-backups: volume'), 'Rule labels', labels)

describe('alerts', () => {
  test.each(endsOf(chartMinorsNewestFirst))(
    'add no finding in %s, and each has a section in the runbook',
    (chart) => {
      for (const store of ['deployed-etcd', 'sqlite']) {
        const config = clicked(full, `chart: ${chart}`, `store: ${store}`)
        expect(findingsOf(config)).toEqual(findingsOf(clicked(config, 'alerts: off')))
        const named = JSON.stringify(objectOf(config, 'PrometheusRule')).match(/(?<=Section )\w+/g)
        const countWithSqlite = chart < '0.24' ? 5 : 6
        expect(named).toHaveLength(store === 'sqlite' ? countWithSqlite : 10)
        expect(getAtPath(objectOf(config, 'ServiceMonitor'), ['metadata', 'labels', 'prometheus'])).toBe(
          store === 'sqlite' ? undefined : 'k8s',
        )
        expect(
          sectionsOf(config).flatMap(({ title }) => (title.startsWith('VCluster') ? title : [])),
        ).toEqual(named)
      }
    },
  )

  test('follow the backups, also while they are switched off', () => {
    const hourly = fill(clicked(full, 'alerts: off'), 'Backup schedule', '@hourly')
    expect(findAlertSettings(clicked(hourly, 'alerts: on').overrides)).toEqual({ labels, backupPeriod: 3600 })
    expect(findAlertSettings(clicked(full, 'etcd-backups: off').overrides)?.backupPeriod).toBe(0)
    expect(resultOf(clicked(full, 'store: sqlite', 'store: deployed-etcd'))).toEqual(resultOf(full))
    expect(resultOf(clicked(full, 'alerts: off', 'alerts: on', 'alerts: off', 'alerts: on'))).toEqual(
      resultOf(full),
    )
    expect(resultOf(clicked(on, 'alerts: off'))).toEqual(resultOf(firstVisit()))
  })

  test('watch the backup job of a long release name', () => {
    const config = acted(full, { type: 'name', name: 'a'.repeat(50) })
    const name = getAtPath(objectOf(config, 'CronJob'), ['metadata', 'name']) as string
    expect(JSON.stringify(objectOf(config, 'PrometheusRule'))).toContain(`"${name}`)
  })

  test('get a warning in the runbook after the schedule was edited as text', () => {
    const text = (getDottedValue(full.overrides, manifests) as string).replace('0 3 * * *', '@hourly')
    const edited = { ...full, overrides: withDottedValue(full.overrides, manifests, text) }
    expect(JSON.stringify(sectionsOf(edited))).toContain('$backupPeriod to 3600')
  })

  test('ask the host cluster for the CRD and the labels', () => {
    expect(getAtPath(objectOf(full, 'PrometheusRule'), ['metadata', 'labels'])).toEqual({
      prometheus: 'k8s',
      'corp.example/rules': 'true',
    })
    const titles = viewOf(full)
      .manualHostChecks.map(({ title }) => title)
      .join('\n')
    expect(titles).toContain('prometheusrules.monitoring.coreos.com')
    expect(titles).toContain(labels)
    expect(['a', 'a=b=c', 'a=b,a=c', 'a={{ b }}', 'a=b,'].filter(areValidAlertLabels)).toEqual([])
  })

  test('of 1.2.0 are recognised, and stay as they are until their fix is applied', () => {
    const text = readFileSync(
      `${import.meta.dirname}/../../../core/chart/generators/alerts-1.2.0.txt`,
      'utf8',
    )
    const old = typed(firstVisit(), manifests, text)
    expect(getDottedValue(clicked(old, 'alerts: off', 'alerts: on').overrides, manifests)).toBe(text)
    expect(separatePossibleSecrets(old).omittedSettings).toEqual([])
    expect(JSON.stringify(sectionsOf(old))).toContain('may miss a full etcd')
    const fixOf = (config: Config) =>
      viewOf(config).findings.find(({ rule }) => rule === 'alerts-outdated')?.fix
    expect(isUneditedManifest(text.replace('for: 5m', 'for: 9m'))).toBe(false)
    const fixed = acted(old, { type: 'fix', patch: fixOf(old)?.patch ?? {} })
    expect(
      splitManifestTexts(getDottedValue(fixed.overrides, manifests) as string).map(isUneditedManifest),
    ).toEqual([true, true])
    expect(getAtPath(objectOf(fixed, 'ServiceMonitor'), ['metadata', 'labels'])).toEqual({ team: 'a' })
  })

  test('and budgets are edited and switched off in any format', () => {
    const text = (getDottedValue(on.overrides, manifests) as string)
      .replaceAll(/^kind: (.*)/gm, '"kind": "$1" # ours')
      .replaceAll(' {"release": "kube-prometheus-stack"}', ' # selected\n      release: old')
      .replace(/matchLabels:\n.*\n.*/, 'matchLabels: {release: "{{.Release.Name}}", app: vcluster-etcd}')
    const config = fill(typed(on, manifests, text), 'Rule labels', 'release=new')
    expect(getDottedValue(config.overrides, manifests)).toBe(text.replaceAll('release: old', 'release: new'))
    expect(findingsOf(config)).toEqual(findingsOf(on))
    const budgeted = buildInstallationModel(config, viewOf(config))?.workloads.filter(
      ({ disruptionBudget }) => disruptionBudget,
    )
    expect(budgeted?.map(({ disruptionBudget }) => disruptionBudget?.name)).toEqual([
      'my-vcluster-etcd',
      expect.stringContaining('my-vcluster'),
      'my-vcluster-coredns',
    ])
    const off = clicked(config, 'alerts: off', 'disruption-budgets: off')
    expect(getDottedValue(off.overrides, manifests)).toBeUndefined()
  })

  test('survive in links and in the address bar', () => {
    for (const config of [on, full]) {
      expect(redact(config.overrides).redactedSecrets).toEqual([])
      expect(separatePossibleSecrets(config).omittedSettings).toEqual([])
    }
    const edited = typed(on, manifests, `${getDottedValue(on.overrides, manifests) as string}# hunter2\n`)
    expect(redact(edited.overrides).redactedSecrets).toEqual([])
    for (const config of [edited, fill(on, 'Rule labels', 'password=hunter2')])
      expect(separatePossibleSecrets(config).omittedSettings).toEqual([manifests])
  })
})
