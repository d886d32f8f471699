import { expect, test } from 'vitest'
import lifetimes from '../../../chart/catalog/lifetimes.json'
import { type Config, defaultConfig, emptyStartingPoint } from '../../../config.ts'
import type { Json, JsonObject } from '../../../text/json.ts'
import { separatePossibleSecrets } from './possible-secrets.ts'
import { buildEgressPolicyManifest } from '../../../chart/generators/egress-policy.ts'

const nest = (inner: Json, key: string): Json =>
  key === '[]' ? [inner] : { [key === '*' ? 'own' : key]: inner }

/** Values with one setting; `[]` makes a list, and `*` a free key. */
function valuesAt(pattern: string, value: Json): JsonObject {
  const keys = pattern.replaceAll('[]', '.[]').split('.')
  return keys.reduceRight(nest, value) as JsonObject
}

const split = (overrides: JsonObject, rest: Partial<Config> = {}) =>
  separatePossibleSecrets({ ...defaultConfig, overrides, ...rest })
const paths = Object.keys(lifetimes)
const placesThatKeep = (value: Json, word: string): readonly string[] =>
  paths.filter((path) => {
    const { safeConfig, omittedSettings } = split(valuesAt(path, value))
    return JSON.stringify([safeConfig, omittedSettings]).includes(word)
  })
const labelFields = /(?:matchExpressions|nodeTypeSelector|requirements|taints)\[\]\.\w+$/
const flags = 'controlPlane.distro.k8s.apiServer.extraArgs'
const lastKeys = (found: readonly string[]): readonly string[] =>
  [...new Set(found.map((path) => path.split('.').at(-1) ?? ''))].toSorted()

test.each<Json>([
  'Zq7',
  'postgres://vc:Zq7',
  ['--token=Zq7'],
  { Zq7: null },
  { Zq7: true },
  { Zq7: {} },
  { name: 'A', value: 'Zq7' },
  [{ Zq7: 1 }],
])('no setting of any chart version keeps %j', (value) => expect(placesThatKeep(value, 'Zq7')).toEqual([]))

test('a plain word is kept only as the name of an object, host, image or label, and never as a key alone', () => {
  expect(placesThatKeep({ hunter2: true }, 'hunter2')).toEqual([])
  expect(placesThatKeep({ hunter2: null }, 'hunter2')).toEqual([])
  expect(
    lastKeys(placesThatKeep('hunter2', 'hunter2').filter((path) => !labelFields.test(path))).join(' '),
  ).toBe(
    'allowedHostnames apiGroups clusterDomain clusterRole connector context controllerImage defaultImageRegistry enforceTolerations ' +
      'extraSANs from from[] host hostNamespace hostSchedulers hostService hostStorageClassName hostname hostnames image initImage name ' +
      'namespace namespaces pauseImage priorityClassName project registry repository resources runtimeClassName searches secretName ' +
      'secretNamespace service speakerImage storageClass targetNamespace to to[] vClusterService',
  )
})

test.each([
  'https://vc:qz7w@db.example.com',
  'https://first.last:7391@db.example.com',
  'https://qz7w@db.example.com',
  'https://db.example.com/?token=qz7w',
  'vc:qz7w@registry.example.com',
  'vc:7391@registry.example.com',
])('no place keeps the secret of %s while it is typed', (address) => {
  const at = address.search(/qz|73/)
  const typed = Array.from(address.slice(at + 1), (_, index) => address.slice(0, at + 2 + index))
  const places = [
    ...paths.filter((path) =>
      /(?:host|server|endpoint|registry|repository|image|SANs|url|value|from|to)$/i.test(path),
    ),
    `${pod}.scheduling.nodeSelector.pool`,
  ]
  const configs = typed.flatMap((text) => [
    ...places.map((path) => valuesAt(path, text)),
    ...['oidc-issuer-url', 'oidc-groups-prefix'].map((flag) => valuesAt(flags, [`--${flag}=${text}`])),
  ])
  expect(configs.filter((values) => /qz|73/.test(JSON.stringify(split(values).safeConfig)))).toEqual([])
})

test('digits are kept only in settings for numbers, quantities and labels', () => {
  const keys = lastKeys(placesThatKeep(48_151_623, '48151623').filter((path) => !labelFields.test(path)))
  expect(keys).toContain('replicas')
  for (const key of ['password', 'token', 'dataSource', 'value', 'name', '*', 'extraArgs[]'])
    expect(keys).not.toContain(key)
})

const pod = 'controlPlane.statefulSet'
const volumes = [{ emptyDir: { sizeLimit: '1Gi' } }]
const containers = [{ ports: [{ containerPort: 80 }] }]

test.each<[string, Json]>([
  ['sync.toHost.ingresses.enabled', true],
  [`${pod}.highAvailability.replicas`, 3],
  [`${pod}.resources.limits`, { cpu: 2, memory: '4Gi', 'ephemeral-storage': null }],
  [`${pod}.persistence.volumeClaim`, { enabled: 'auto', size: '10Gi', storageClass: 'gp3' }],
  [`${pod}.security.podSecurityContext`, { runAsUser: 12_345, seccompProfile: { type: 'RuntimeDefault' } }],
  ['controlPlane.distro.k8s.image.tag', 'v1.35.2'],
  ['controlPlane.service.spec.type', 'LoadBalancer'],
  ['controlPlane.service.annotations', { 'networking.gke.io/load-balancer-type': 'Internal' }],
  ['controlPlane.ingress.host', 'team-a.vcluster.example.com'],
  ['controlPlane.ingress.annotations', { 'cert-manager.io/cluster-issuer': 'letsencrypt' }],
  ['controlPlane.proxy.extraSANs', ['*.example.com', '10.0.0.7']],
  ['controlPlane.advanced.defaultImageRegistry', 'registry.example.com:5000/mirror/'],
  ['controlPlane.coredns.deployment.image', 'registry.internal/coredns:1.11.3'],
  [`${pod}.scheduling.nodeSelector`, { 'cloud.google.com/gke-nodepool': 'system', nodeType: '' }],
  [`${pod}.scheduling.tolerations`, [{ key: 'dedicated', value: 'vcluster', effect: 'NoSchedule' }]],
  ['sync.fromHost.nodes.selector.labels', { pool: 'team-a' }],
  ['sync.toHost.pods.enforceTolerations', ['dedicated=team-a:NoSchedule']],
  ['sync.fromHost.secrets.mappings.byName', { 'certs/*': 'default/*', '': 'shared' }],
  ['sync.toHost.customResources', { 'certificates.cert-manager.io': { enabled: true } }],
  ['networking.replicateServices.fromHost', [{ from: 'db/postgres', to: 'default/postgres' }]],
  [flags, ['--v=2', '--feature-gates=A=true,B=false', '--oidc-issuer-url=https://id.example.com/realms/a']],
  ['exportKubeConfig.server', 'https://team-a.example.com:443'],
  [
    `${pod}.persistence`,
    {
      addVolumes: volumes,
      binariesVolume: volumes,
      dataVolume: volumes,
      volumeClaim: { size: 1024, storageClass: '' },
      volumeClaimTemplates: [{ spec: { volumeMode: 'Block' } }],
    },
  ],
  [pod, { initContainers: containers, sidecarContainers: containers, workingDir: '/data' }],
  [`${pod}.security.containerSecurityContext.capabilities.drop`, ['ALL']],
  [`${pod}.scheduling.topologySpreadConstraints`, [{ maxSkew: 1, topologyKey: 'kubernetes.io/hostname' }]],
  [
    `${pod}.scheduling.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[]`,
    { matchExpressions: [{ key: 'a.example/size', values: ['Standard_D4s'] }] },
  ],
  [`${pod}.labels`, { 'node.kubernetes.io/instance-type': 'Standard_D4s' }],
  ['rbac.role', { extraRules: [{ verbs: ['get'] }], overwriteRules: [{ verbs: ['get'] }] }],
  ['controlPlane.ingress.spec.ingressClassName', 'nginx'],
  ['controlPlane.tlsRoute.parentRefs', [{ name: 'gateway', port: 443 }]],
  ['controlPlane.service.spec', { clusterIP: 'None', loadBalancerSourceRanges: ['10.0.0.0/8'] }],
  ['controlPlane.advanced.podDisruptionBudget.minAvailable', '50%'],
  ['deploy.metallb.ipAddressPool.addresses', ['10.0.0.1-10.0.0.9']],
  ['sleep.auto.afterInactivity', '1h30m'],
  [
    'policies.resourceQuota.quota',
    { services: 1, 'services.nodeports': 1, 'count/jobs.batch': 1, 'requests.hugepages-32Mi': '1Gi' },
  ],
])('%s stays', (path, value) => {
  const overrides = valuesAt(path, value)
  const parts = split(overrides)
  expect(parts.safeConfig).toMatchObject({ overrides })
  expect(parts.possibleSecrets).toEqual([])
  expect(parts.omittedSettings).toEqual([])
})

test.each<[string, Json]>([
  [`${pod}.highAvailability.replicas`, 'hunter2'],
  [`${pod}.persistence.volumeClaim.size`, 'hunter2'],
  [`${pod}.imagePullPolicy`, 'hunter2'],
  [`${pod}.env`, [{ name: 'hunter2' }]],
  [`${pod}.annotations`, { name: 'hunter2' }],
  [`${pod}.scheduling.tolerations`, [{ operator: 'hunter2', key: 'dedicated' }]],
  [`${pod}.labels`, { password: 'hunter2' }],
  [flags, ['--v=2', 'hunter2']],
])('%s is left out as a whole, and named', (path, value) => {
  const { safeConfig, possibleSecrets, omittedSettings } = split(valuesAt(path, value))
  expect([safeConfig.overrides, possibleSecrets.map(({ text }) => text), omittedSettings]).toEqual([
    {},
    ['hunter2'],
    [path],
  ])
})

test.each<{ path: string; value: Json }>([
  { path: 'policies.resourceQuota.quota', value: { mypods: 1, podsx: 1, name: 'a' } },
  {
    path: 'controlPlane.advanced.podDisruptionBudget',
    value: { minAvailable: 'a1%', maxUnavailable: '1%a' },
  },
  { path: `${pod}.labels`, value: { size: 'Standard_D4s', 'Zq7 a': 'b', team: null } },
  { path: 'sync.fromHost.secrets.mappings.byName', value: { Zq7: 'a', a: 'Zq7', b: null } },
  {
    path: 'sync.toHost.customResources',
    value: { hunter2: { enabled: true }, 'Zq7.a': { enabled: true }, '*': { enabled: true }, 'a.b': {} },
  },
  { path: 'plugins', value: { 'a.b': { optional: true } } },
  { path: 'controlPlane.tlsRoute.parentRefs', value: [{ host: 'a' }] },
  { path: `${pod}.persistence.volumeClaimTemplates[].spec.selector`, value: { a: 'b' } },
])('keys and values that only resemble those of $path are left out', ({ path, value }) => {
  expect(split(valuesAt(path, value)).safeConfig.overrides).toEqual({})
})

const env = (value: string) => valuesAt(`${pod}.env`, [{ name: 'MINE', value }])

test('text of a starting point stays until the user changes it', () => {
  const text =
    'controlPlane:\n  statefulSet:\n    env:\n      # Less garbage\n      - {name: MINE, value: "200"}\n'
  const rest = { text, start: { presetId: 'large', presetOptions: [], text } }
  const parts = split(env('200'), rest)
  expect(parts.safeConfig).toMatchObject({ overrides: env('200') })
  expect(parts.possibleSecrets).toEqual([])
  expect(split(env('2001'), rest).safeConfig.overrides).toEqual({})
})

test('comments, reasons, unreadable text and the running release are free text, too', () => {
  const values = valuesAt('controlPlane.backingStore.database.external.dataSource', 'Zq7 running')
  const { safeConfig, possibleSecrets } = split(
    {},
    {
      text: '# Zq7 comment\n',
      invalidText: 'Zq7: [',
      mutes: { 'etcd-replicas-even': 'Zq7 reason' },
      cluster: {
        ...defaultConfig.cluster,
        kubeVersion: 'Zq7',
        previous: { chart: '0.36', values, file: 'Zq7 file' },
      },
    },
  )
  expect(JSON.stringify(safeConfig)).not.toContain('Zq7')
  expect(possibleSecrets.map(({ text }) => text)).toEqual([
    'Zq7',
    'Zq7 running',
    'Zq7 comment',
    'Zq7 reason',
    'Zq7: [',
  ])
})

test('names outside the values stay if they are valid, and are listed as free text otherwise', () => {
  const installer = { tool: 'flux', name: 'shop', namespace: 'team' } as const
  const previous = { chart: '0.36', values: {}, installer }
  const cluster = { ...defaultConfig.cluster, kubeVersion: '1.34', previous }
  const config = { ...defaultConfig, cluster, release: { name: 'shop', namespace: 'team', isUpgrade: true } }
  const parts = separatePossibleSecrets(config)
  expect(parts.safeConfig).toEqual({ ...config, start: emptyStartingPoint })
  expect(parts.possibleSecrets).toEqual([])
  expect(parts.omittedSettings).toEqual([])
  expect(
    separatePossibleSecrets({ ...config, cluster: { ...cluster, kubeVersion: 'v1.34.10-A:b' } }).safeConfig
      .cluster.kubeVersion,
  ).toBe('v1.34.10')
  for (const key of ['name', 'namespace', 'storageNamespace', 'wrapper']) {
    const { safeConfig, possibleSecrets, omittedSettings } = separatePossibleSecrets({
      ...config,
      overrides: { sync: { unknown: 'A:b' } },
      text: '# A:b\n',
      mutes: { rule: 'A:b' },
      release: { ...config.release, name: 'A:b' },
      cluster: {
        ...cluster,
        kubeVersion: 'A:b1.34',
        previous: { ...previous, values: { a: 'A:b' }, installer: { ...installer, [key]: 'A:b' } },
      },
    })
    expect(JSON.stringify(safeConfig)).not.toContain('A:b')
    expect([safeConfig.mutes, omittedSettings]).toEqual([{ rule: '' }, ['']])
    expect(possibleSecrets.map(({ path }) => path.join('.')).join(' ')).toBe(
      'sync.unknown release.name cluster.kubeVersion cluster.previous.values.a cluster.previous.installer comments mutes.rule',
    )
  }
})

test('an installer stays only if the names of all its owners are valid', () => {
  const kept = (name: string, namespace: string) => {
    const owners = [{ kind: 'ApplicationSet', name, namespace }] as const
    const installer = { tool: 'argo-cd', name: 'shop', namespace: 'argocd', owners } as const
    const cluster = { ...defaultConfig.cluster, previous: { chart: '0.36', values: {}, installer } }
    return split({}, { cluster }).safeConfig.cluster.previous?.installer !== undefined
  }
  expect([kept('all', 'argocd'), kept('A:b', 'argocd'), kept('all', 'A:b')]).toEqual([true, false, false])
})

test('free text has its path, also in a list, a comment, the namespace and a text that cannot be read', () => {
  const { possibleSecrets } = split(valuesAt(flags, ['--v=2', 'hunter2', { own: [] }]), {
    release: { ...defaultConfig.release, namespace: 'A:b' },
    text: 'sync: {} # ours\n',
    invalidText: '[',
  })
  expect(possibleSecrets.map(({ path, text }) => `${path.join('.')} ${text}`)).toEqual([
    `${flags}.1 hunter2`,
    `${flags}.2.own []`,
    'release.namespace A:b',
    expect.stringMatching(/^comments\.sync .*ours/),
    'unread [',
  ])
})

test.each([
  [[], false],
  [['large'], true],
])(
  'the switches of a text count as ours only with a starting point or an option: %j',
  (presetOptions, isKept) => {
    const overrides = { global: { own: true, none: {} } }
    const start = { presetId: null, presetOptions, text: JSON.stringify(overrides) }
    expect(split(overrides, { start }).safeConfig.overrides).toEqual(isKept ? overrides : {})
  },
)

const buildPolicy = (cidr: string) => buildEgressPolicyManifest({ to: [{ ipBlock: { cidr } }] })

test.each<{ path: string; ours: Json; other: Json }>([
  { path: 'sleep.auto.schedule', ours: 'TZ=Europe/Berlin 0 7 * * 1-5', other: 'TZ=hunter2 0 7 * * 1-5' },
  { path: 'external.platform.autoSnapshot.schedule', ours: '*/5 * * * *', other: '*/48151623 * * * *' },
  { path: 'sleepMode.timeZone', ours: 'Asia/Kolkata', other: 'UTC#hunter2' },
  {
    path: `${pod}.env[]`,
    ours: { name: 'GOMEMLIMIT', value: '6144MiB' },
    other: { name: 'PIN', value: '6144MiB' },
  },
  {
    path: 'snapshots.auto',
    ours: { storage: { type: 's3' } },
    other: { hunter2: { storage: { type: 's3' } } },
  },
  {
    path: 'experimental.deploy.host.manifestsTemplate',
    ours: buildPolicy('fd00::/8'),
    other: buildPolicy('hunter2'),
  },
])('$path keeps our own form, but no text that resembles it', ({ path, ours, other }) => {
  expect(split(valuesAt(path, ours)).possibleSecrets).toEqual([])
  expect(split(valuesAt(path, other)).safeConfig.overrides).toEqual({})
})
