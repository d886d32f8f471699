import { expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

const etcd = (statefulSet: object, controlPlane = {}, others = {}): string =>
  JSON.stringify({
    controlPlane: { backingStore: { etcd: { deploy: { enabled: true, statefulSet } } }, ...controlPlane },
    ...others,
  })
const members = (replicas: number) => ({ highAvailability: { replicas } })
const claim = (volumeClaim: object) => ({ persistence: { volumeClaim } })
const pool = { scheduling: { nodeSelector: { pool: 'a' } } }
const ownVolume = claim({ enabled: true })

const secretVariable = { env: [{ name: 'ETCD_PASSWORD', value: 'k3Xv9-qLm2-Zt8w' }] }
const withManifest = (object: object) => ({
  experimental: { deploy: { host: { manifestsTemplate: JSON.stringify(object) } } },
})
const configMap = (name: string) => withManifest({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } })
const networkPolicy = (app: string) =>
  withManifest({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'own' },
    spec: { podSelector: { matchLabels: { app } } },
  })
const withMount = {
  ...members(3),
  persistence: { addVolumes: [{ name: 'own', configMap: { name: 'own' } }] },
}

const quota = (key: string, hard: string) =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: { name: 'disks', namespace: 'team' },
    spec: { hard: { [key]: hard } },
    status: { hard: { [key]: hard }, used: { [key]: '4' } },
  })
const claimsOfOldClass = 'st1.storageclass.storage.k8s.io/persistentvolumeclaims'
const hostFiles = {
  'exceeded.json': quota(claimsOfOldClass, '0'),
  'full.json': quota(claimsOfOldClass, '4'),
  'unrelated.json': quota('services', '0'),
}
const [oldClass, newClass] = [claim({ storageClass: 'st1' }), claim({ storageClass: 'gp3' })]

async function plan(from: string, to: string, ...options: string[]) {
  const args = ['plan', '--from=a.yaml', '--to=b.yaml', '--from-chart=0.36.1', ...options]
  const run = (...more: string[]) =>
    tryRun([...args, ...more], { 'a.yaml': from, 'b.yaml': to, 'c.yaml': '{}', ...hostFiles })
  const [usual, rebuild] = [await run('-o', 'json'), await run('-o', 'json', '--rebuild-etcd')]
  const [{ plan: usualSteps, ...usualRest }, { plan: steps, ...rest }] = [usual, rebuild].map(({ out }) =>
    JSON.parse(out),
  )
  expect([rebuild.code, rest]).toEqual([usual.code, usualRest])
  expect(JSON.stringify(usualSteps)).not.toContain('rebuild')
  return { run, steps, stepIds: steps.map(({ id }: { id: string }) => id), text: (await run()).out }
}

test.each([
  ['fewer members', members(4), members(3)],
  ['more members with larger volumes', members(1), { ...members(3), ...claim({ size: '10Gi' }) }],
  ['another class', claim({ storageClass: 'st1' }), claim({ storageClass: 'gp3' })],
  ['a node pool', members(3), { ...members(3), ...pool }],
])('%s can be had by a rebuild, which changes only the steps', async (_, from, to) => {
  const { stepIds, text } = await plan(etcd(from), etcd(to, {}, { telemetry: { enabled: false } }))
  expect([stepIds[0], stepIds.includes('rebuild-etcd'), text]).toEqual([
    'rebuild-conditions',
    true,
    expect.stringContaining('add --rebuild-etcd'),
  ])
})

test('a plain upgrade may be enough for a node pool, so the rebuild is only a fallback', async () => {
  const [from, to] = [etcd(members(3)), etcd({ ...members(3), ...pool })]
  expect((await plan(from, to)).text).toContain('If the check of the volumes says to stop')
  expect((await plan(from, to, '--installer=flux')).text).not.toContain('rebuild')
})

test('without a rebuild, another class still has its way through a second virtual cluster', async () => {
  const [from = '', to = ''] = ['st1', 'gp3'].map((storageClass) => etcd(claim({ storageClass })))
  const { text } = await plan(from, to, '--installer=flux')
  expect(text).toContain('move the volumes of workloads there')
  expect(text).not.toMatch(/rebuild of etcd can/i)
})

const withImage = (count: number, image: object) => etcd({ ...members(count), image })
const pinned = 'version = "0.36.1"'
const helmReleaseResource = (count: number, version: string) => `resource "helm_release" "shop" {
  name = "shop"
  repository = "https://charts.loft.sh"
  chart = "vcluster"
  ${version}
  values = [${JSON.stringify(etcd(members(count)))}]
}
`
const [four, three] = [etcd(members(4)), etcd(members(3))]
const withoutClaims = claim({ enabled: false })

test.each([
  ['Argo CD, with several values files', four, three, '--installer=argo-cd', '--to=c.yaml'],
  ['Terraform', four, three, '--installer=terraform'],
  ['exactly half of the members', four, etcd(members(2))],
  ['Kubernetes 1.27', four, three, '--kube-version=1.27'],
  [
    'a registry with an IP address',
    withImage(4, { registry: '192.168.1.10:5000' }),
    withImage(3, { registry: '192.168.1.10:5000' }),
  ],
  ['a helm_release with an exact version', helmReleaseResource(4, pinned), helmReleaseResource(3, pinned)],
  ['an earlier patch release that we have seen', four, three, '--from-chart=0.36.0'],
  ['a secret outside etcd', four, etcd(members(3), { statefulSet: secretVariable })],
  ['a new ConfigMap that etcd does not mount', four, etcd(withMount, {}, configMap('other'))],
  [
    'a mounted ConfigMap that exists',
    etcd(members(4), {}, configMap('own')),
    etcd(withMount, {}, configMap('own')),
  ],
  ['a new network policy for other pods', four, etcd(members(3), {}, networkPolicy('other'))],
  ['a full quota', etcd(oldClass), etcd(newClass), '--namespace=team', '--cluster=full.json'],
  [
    'an exceeded quota of other objects',
    etcd(oldClass),
    etcd(newClass),
    '--namespace=team',
    '--cluster=unrelated.json',
  ],
])('there is a rebuild for %s', async (_, from, to, ...options) => {
  expect((await plan(from, to, ...options)).steps[0]).toMatchObject({ id: 'rebuild-conditions' })
})

test.each([
  [
    'real value of telemetry.machineID',
    four,
    etcd(members(3), {}, { telemetry: { machineID: '${var.id}' } }),
    '--installer=terraform',
  ],
  ['etcd 3.7', ...[4, 3].map((count) => withImage(count, { registry: '10.0.1.5:5000', tag: '3.7' }))],
  ['Set version', helmReleaseResource(4, pinned), helmReleaseResource(3, '')],
  ['--charts', four, three, '--from-chart=0.37.92'],
  ['etcd 3.7', ...[4, 3].map((count) => etcd({ ...members(count), image: { tag: '3.7.1-0' } }))],
  ['Kubernetes 1.27', four, three, '--kube-version=1.26'],
  ['Take two rebuilds or more, the first to 2', three, etcd(members(1))],
  ['the first to 3', etcd(members(5)), etcd(members(2)), '--installer=argo-cd'],
  ['secret in controlPlane', four, etcd({ ...members(3), ...secretVariable })],
  ['secret in controlPlane', etcd({ ...members(4), ...secretVariable }), three],
  ['depends on the ConfigMap own', four, etcd(withMount, {}, configMap('own'))],
  ['depends on the NetworkPolicy own', four, etcd(members(3), {}, networkPolicy('vcluster-etcd'))],
  [
    'depends on the ResourceQuota',
    four,
    etcd(members(3), {}, { policies: { resourceQuota: { enabled: true } } }),
  ],
  ['depends on the LimitRange', etcd(members(4), {}, { policies: { limitRange: { enabled: true } } }), three],
  [
    'depends on the ServiceAccount own',
    four,
    etcd(members(3), { advanced: { serviceAccount: { name: 'own' } } }),
  ],
  [
    'The quota disks is exceeded',
    etcd(oldClass),
    etcd(newClass),
    '--namespace=team',
    '--cluster=exceeded.json',
  ],
  ['deploy with Helm', four, three, '--installer=flux'],
  ['deploy with Helm', four, three, '--installer=vcluster'],
  ['one values file', four, three, '--to=c.yaml'],
  ['must stay', four, three, '--chart=0.37'],
  ['must stay', four, etcd({ ...members(3), image: { tag: '3.6.9-0' } })],
  ['own volume claims', etcd({ ...members(4), ...withoutClaims }), etcd({ ...members(3), ...withoutClaims })],
  ['own volume claims', four, etcd(members(0))],
  [
    'clusterDomain does more',
    four,
    etcd(members(3), {}, { networking: { advanced: { clusterDomain: 'a.b' } } }),
  ],
  ['Volumes cannot shrink', four, etcd({ ...members(3), ...claim({ size: '4Gi' }) })],
  [
    'the control plane',
    etcd(members(4), { statefulSet: ownVolume }),
    etcd({ ...members(3), ...pool }, { statefulSet: { ...ownVolume, ...pool } }),
  ],
  ['--force-new-cluster', four, etcd({ ...members(3), extraArgs: ['--force-new-cluster'] })],
  ['does not show which values run', four, three, '--from-chart=0.28.0'],
  ['OrderedReady', four, etcd({ ...members(3), scheduling: { podManagementPolicy: 'OrderedReady' } })],
])('there is no rebuild, and the plan says why: %s', async (reason = '', from = '', to = '', ...options) => {
  const { steps, stepIds, text } = await plan(from, to, ...options)
  expect(steps[0].reasons.join()).toContain(reason)
  expect([stepIds[0], stepIds.includes('rebuild-etcd')]).toEqual(['no-rebuild', false])
  expect(/^A rebuild of etcd .*/m.exec(text)?.[0]).toContain(reason)
})

test.each([
  ['SQLite', '{}', JSON.stringify({ controlPlane: { statefulSet: claim({ storageClass: 'gp3' }) } })],
  ['a larger volume', three, etcd({ ...members(3), ...claim({ size: '10Gi' }) })],
])('a plan for %s does not mention the rebuild', async (_, from, to) => {
  const { stepIds, text } = await plan(from, to)
  expect(`${stepIds.join()} ${text}`).not.toMatch(/rebuild/i)
})

test('the file that a rebuild saves has the new members, and that of an upgrade the old ones', async () => {
  const { run } = await plan(
    four,
    four,
    '--set=controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas=3',
  )
  expect((await run('--rebuild-etcd')).out).toMatch(
    /--only-values=0.36 > values-0.36.yaml[^]*--values=values-0.36.yaml/,
  )
  expect((await run('--rebuild-etcd', '--only-values=0.36')).out).toContain('replicas: 3')
  expect((await run('--only-values=0.36')).out).toContain('replicas: 4')
})

test('Terraform is told to put into its files what only --set has', async () => {
  const set = '--set=controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas=3'
  const { run } = await plan(four, four, set, '--installer=terraform')
  expect((await run('--rebuild-etcd')).out).toMatch(/Make these changes in your files:\n.*replicas to 3/)
})

const flawedValues = etcd({ ...members(4), ...claim({ storageClass: 'st1' }) })

test.each([
  ['the running cluster has them', flawedValues, 3],
  ['it is being upgraded', undefined, 3],
  ['only the anti-affinity is not new', three, 1],
  ['it runs on SQLite', '{}', 0],
])('the three warnings name the rebuild if %s', async (_, values, count) => {
  const cluster = { previous: values && { chart: '0.36', values } }
  const request = { id: 'a', chart: '0.36', values: flawedValues, release: { isUpgrade: true }, cluster }
  const { out } = await tryRun(['lint', '--batch'], { '-': JSON.stringify(request) })
  expect(out.match(/plan --rebuild-etcd/g) ?? []).toHaveLength(count)
})

const application = JSON.stringify({
  apiVersion: 'argoproj.io/v1alpha1',
  kind: 'Application',
  metadata: { name: 'shop' },
  spec: { source: { chart: 'vcluster', targetRevision: '0.36.1', helm: { values: flawedValues } } },
})
const helmRelease = JSON.stringify({
  apiVersion: 'helm.toolkit.fluxcd.io/v2',
  kind: 'HelmRelease',
  metadata: { name: 'shop' },
  spec: { chart: { spec: { chart: 'vcluster', version: '0.36.1' } }, values: JSON.parse(flawedValues) },
})

test.each([
  ['Argo CD', true, application, '1.27'],
  ['an old host', false, application, '1.26'],
  ['Flux', false, helmRelease, '1.27'],
])('with %s, the warnings name the rebuild: %s', async (_, isNamed, file, kubeVersion) => {
  const { out } = await tryRun(['lint', 'a.yaml', `--kube-version=${kubeVersion}`], { 'a.yaml': file })
  expect([/rebuil[dt]/.test(out), out.includes('it takes a second cluster')]).toEqual([isNamed, !isNamed])
})

test('a comment for a pull request has the script, although the way back does not fit too', async () => {
  const { out } = await (await plan(four, three)).run('--rebuild-etcd', '-o', 'markdown')
  expect(out).toMatch(/Done: etcd is rebuilt[^]*go back[^]*This step is too long/)
})

test("etcd's StatefulSet survives the report, and the replacement of the placeholders", async () => {
  const annotations = { note: "it's ##[x] é $x" }
  const { out } = await (await plan(four, etcd({ ...members(3), annotations }))).run('--rebuild-etcd')
  const filledIn = out.replaceAll('NAMESPACE', 'team').replaceAll('NAME', 'shop')
  const json = /new_etcd='(.*?})'\n/s.exec(filledIn)?.[1]?.replaceAll(String.raw`'\''`, "'")
  expect(JSON.parse(json ?? '')).toMatchObject({
    metadata: {
      name: 'shop-etcd',
      annotations: { ...annotations, 'meta.helm.sh/release-namespace': 'team' },
    },
    spec: {
      template: {
        spec: {
          containers: [{ env: [{ name: 'NAME' }], command: expect.arrayContaining(['--name=$(NAME)']) }],
        },
      },
    },
  })
})
