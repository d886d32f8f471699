import { expect, test } from 'vitest'
import { execFileSync } from '../../testing/child-process.setup.ts'
import { listChangeEffects, buildChangeHeadline } from '../../core/cluster/changes/index.ts'
import { nestedValues, renderedState } from '../../core/cluster/changes/rendered-release.fixture.ts'
import { predictFailureOutcome } from '../../core/cluster/failures/failure.ts'
import { buildInstallationModel } from '../../core/cluster/failures/installation.ts'
import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import { defaultConfig, type InstallerDetails } from '../../core/config.ts'
import { derive } from '../../core/derive.ts'
import { installerSupportById } from '../../core/exchange/installers/tools.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { planBetween } from './plan-between.fixture.ts'
import type { Plan } from './plan.ts'

const [pods, etcd] = ['controlPlane.statefulSet', 'controlPlane.backingStore.etcd']
const own = (source: JsonObject) => ({
  [`${pods}.persistence.volumeClaim.enabled`]: false,
  [`${pods}.persistence.dataVolume`]: [{ name: 'data', ...source }],
})
const embedded = (replicas: number) => ({
  [`${etcd}.embedded.enabled`]: true,
  [`${pods}.highAvailability.replicas`]: replicas,
})
const deployed = (members: number) => ({
  [`${etcd}.deploy.enabled`]: true,
  [`${etcd}.deploy.statefulSet.highAvailability.replicas`]: members,
})
const claim = own({ persistentVolumeClaim: { claimName: 'a' } })
const hostPath = own({ hostPath: { path: '/a' } })
const restart = { [`${etcd}.deploy.statefulSet.resources.requests.cpu`]: '1' }

const change = async (chart: string, values: JsonObject, changed: JsonObject = restart) =>
  listChangeEffects(
    await renderedState(chart, nestedValues(values)),
    await renderedState(chart, nestedValues({ ...values, ...changed })),
  )

test.each<[string, string, JsonObject, boolean]>([
  ['a recreated pod', '0.38', claim, false],
  ['two pods with one claim', '0.30', claim, false],
  ['2 embedded members', '0.36', embedded(2), false],
  ['3 embedded members', '0.36', embedded(3), true],
  ['2 deployed members', '0.36', deployed(2), false],
  ['3 deployed members', '0.36', deployed(3), true],
])('whether the API stays available with %s', async (_, chart, values, stays) => {
  expect(buildChangeHeadline([], await change(chart, values)).title.includes('stays available')).toBe(stays)
})

test.each<[string, JsonObject, boolean]>([
  ['a claim', claim, false],
  ['an emptyDir', own({ emptyDir: {} }), true],
  ['an ephemeral volume', own({ ephemeral: {} }), true],
  ['a hostPath', hostPath, true],
  [
    'a hostPath on one node',
    { ...hostPath, [`${pods}.scheduling.nodeSelector`]: { 'kubernetes.io/hostname': 'a' } },
    false,
  ],
  ['embedded etcd in an emptyDir', { ...embedded(1), ...own({ emptyDir: {} }) }, true],
  ['embedded etcd on a claim', { ...embedded(1), ...claim }, false],
])('rules, plans and failures agree on whether a restart loses %s', async (_, values, isLost) => {
  const config = { ...defaultConfig, chart: '0.36', overrides: nestedValues(values) }
  const version = await loadChartOfMinor('0.36')
  const view = version && derive(config, version)
  const installation = view && buildInstallationModel(config, view)
  if (!view || !installation) throw new Error('no control plane')
  expect([
    view.findings.some(({ rule }) => /persistence|host-path/.test(rule)),
    (await change('0.36', values)).some(({ name }) => /emptied|left-on-node/.test(name)),
    predictFailureOutcome(installation, { kind: 'restart', podNames: ['my-vcluster-0'] }).api.state ===
      'lost',
  ]).toEqual([isLost, isLost, isLost])
})

test.each([
  ['3.6.8-0', false],
  ['3.7.1-0', true],
])('etcd from 3.5 to %s', async (target, skips) => {
  const tag = `${etcd}.deploy.statefulSet.image.tag`
  const effects = await change('0.36', { ...deployed(3), [tag]: '3.5.26-0' }, { [tag]: target })
  expect(effects.some(({ name }) => name === 'etcd-skips')).toBe(skips)
})

test('another wrong flag does not hide the one that Kubernetes removes', async () => {
  const values = nestedValues({
    'controlPlane.distro.k8s.apiServer.extraArgs': ['--port=0', '--cloud-config=a'],
  })
  const { steps } = await planBetween(['0.26', values], ['0.27', values])
  expect(steps[0]?.title).toBe('Remove --cloud-config')
})

test.each([
  ['0.24', true],
  ['0.25', false],
])('a plan to %s names only defects of that release', async (target, isNamed) => {
  const { steps } = await planBetween(['0.23', {}], [target, {}])
  expect(JSON.stringify(steps).includes('dual-stack')).toBe(isNamed)
})

/** The output of commands, if kubectl runs this code and the other programs print their arguments. */
const outputOf = (commands: string, kubectl: string): string =>
  String(
    execFileSync('/bin/sh', {
      input: `kubectl() { ${kubectl}; }\nargocd() { echo "$@"; }\nflux() { :; }\n${commands}\ntrue`,
    }),
  )

const pruneOf = ({ steps }: Plan, step: string): string =>
  steps
    .flatMap(({ id, blocks }) => (id === step ? blocks : []))
    .flatMap((block) => (block.kind === 'command' && block.text.includes('--prune') ? [block.text] : []))
    .join('\n')

test('Argo CD prunes the old workloads after a successful sync, but no claim and no pattern', async () => {
  const manifests = ['PersistentVolumeClaim', '"*"'].map(
    (kind) => `apiVersion: v1\nkind: ${kind}\nmetadata: {name: a}`,
  )
  const plan = await planBetween(
    [
      '0.36',
      nestedValues({ ...deployed(1), 'experimental.deploy.host.manifests': manifests.join('\n---\n') }),
    ],
    ['0.36', nestedValues({ ...embedded(1), [`${etcd}.embedded.migrateFromDeployedEtcd`]: true })],
    'argo-cd',
  )
  expect(outputOf(pruneOf(plan, 'upgrade'), 'true').match(/--resource=\S+/g)).toEqual([
    '--resource=apps:Deployment:my-vcluster',
  ])
  expect(outputOf(pruneOf(plan, 'upgrade'), 'false')).toBe('')
  expect(pruneOf(plan, 'drop-flag')).toContain('apps:StatefulSet:my-vcluster-etcd')
  expect(JSON.stringify(plan.steps)).toMatch(/not pruned[^.]*PersistentVolumeClaim:a/)
})

const installer: InstallerDetails = {
  tool: 'argo-cd',
  name: 'a',
  namespace: 'cd',
  owners: [{ kind: 'ApplicationSet', name: 'all', namespace: 'cd' }],
}

test.each([
  ['true', 'echo AllAtOnce', true],
  [`echo '{"enabled":false,"prune":true}'`, 'true', true],
  [`echo '{"enabled":false}{"sync":{}}'`, 'true', false],
  ['echo {}', 'true', false],
  ['true', 'echo RollingSync', false],
  ['false', 'true', false],
  ['true', 'false', false],
])('the pause of Argo CD, if the Application answers %s and its set %s', (application, set, isPaused) => {
  const [proof] =
    installerSupportById['argo-cd'].operations.automaticRollbackOrSync?.buildVerifyOffStep?.(installer)
      .commands ?? []
  const kubectl = `case "$2" in applicationset*) ${set} ;; *) ${application} ;; esac`
  expect(outputOf(proof?.text ?? '', kubectl).includes('paused')).toBe(isPaused)
})

test.each([
  ['true', 'paused\n'],
  ['test "$1" != wait', ''],
])('the pause of Flux, if kubectl does %s', (kubectl, output) => {
  const [proof] = installerSupportById.flux.operations.pauseAndResume?.pause(installer).commands ?? []
  expect(outputOf(proof?.text ?? '', kubectl)).toBe(output)
})
