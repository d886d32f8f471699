import { expect, test } from 'vitest'
import { applyPatch } from '../../../apply.ts'
import { buildOnePodPerNodeTerm } from '../../../cluster/topology/scheduling/anti-affinity.ts'
import { type Config, defaultConfig } from '../../../config.ts'
import { derive } from '../../../derive.ts'
import { loadChartOfMinor } from '../../../chart/load-version.ts'
import { joinScriptParts } from '../../../text/shell/script.ts'
import { acceptNodeShortage, planToAddNodes } from '../../../cluster/assumptions/node-plan.ts'
import type { JsonObject } from '../../../text/json.ts'
import { type DownloadFormatId, getDownloadFormat } from '../targets.ts'
import { buildInstallSteps } from './install.ts'
import { formatInstallScript } from './install-files.ts'
import { targets } from './target-input.fixture.ts'
import { findHostlessInstaller } from './target.ts'

const etcd = { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 3 } } } }
const available: Config = {
  ...defaultConfig,
  release: { ...defaultConfig.release, name: 'dev', namespace: 'team' },
  overrides: {
    controlPlane: {
      backingStore: { etcd },
      statefulSet: { highAvailability: { replicas: 3 } },
    },
  },
}

async function stepsOf(target: DownloadFormatId, config: Config) {
  const version = await loadChartOfMinor(config.chart)
  if (!version) throw new Error('no such chart')
  const { chartVersion: chart } = version.catalog
  const view = derive(config, version)
  const steps = buildInstallSteps(getDownloadFormat(target), {
    ...view,
    config,
    chart,
    files: ['values.yaml'],
    hasSecrets: false,
  })
  return steps.map(({ script, ...step }) => ({ ...step, commands: joinScriptParts(script) }))
}

test('with Helm: check the cluster, install, see the pods, connect', async () => {
  const steps = await stepsOf('helm', available)
  expect(steps.map(({ id, result }) => [id, result])).toEqual([
    ['check', ''],
    ['install', ''],
    ['see', 'after a few minutes, you should see 7 pods, all Running'],
    ['connect', 'kubectl then uses the virtual cluster'],
  ])
  expect(steps.at(-1)?.commands).toBe('vcluster connect dev --namespace=team --driver=helm')
})

test('a new virtual cluster never replaces a release', async () => {
  const [, helm] = await stepsOf('helm', available)
  expect(helm?.commands).toMatch(
    /^kubectl get namespace team --ignore-not-found \| grep \. \|\| .*\nhelm install dev /,
  )
  expect(helm?.commands).not.toContain('--create-namespace')
  // A login plug-in of kubectl asks for a sign-in on standard error, and then waits.
  expect(helm?.commands).not.toContain('2>')
  const [, vcluster] = await stepsOf('vcluster', available)
  expect(vcluster?.commands).toMatch(/^vcluster create dev .*--connect=false/)
  for (const tool of ['vcluster', 'argo-cd', 'flux', 'cluster-api', 'manifests', 'kustomize'] as const) {
    const [check] = await stepsOf(tool, available)
    expect(check?.commands).toContain('kubectl get statefulsets,deployments,pvc --namespace=team')
    expect(check?.checklist?.at(-1)?.expectedOutput).toContain('“No resources found”')
  }
})

test.each([
  ['argo-cd', ['check', 'commit', 'install', 'see', 'connect', 'deploy']],
  ['flux', ['check', 'commit', 'see', 'connect', 'deploy']],
  ['terraform', ['check', 'commit', 'install', 'see', 'connect']],
] as const)('%s: the file first, with a commit message', async (target, ids) => {
  const steps = await stepsOf(target, available)
  expect(steps.map(({ id }) => id)).toEqual(ids)
  expect(steps[1]?.commands).toContain("--message='Add virtual cluster dev'")
  expect(steps[1]?.commands).toContain("--message='3 replicas, 3 etcd members'")
})

test('without internet access: copies every image and the chart, creates the namespace before its Secret', async () => {
  const imagePullSecrets = [{ name: 'regcred' }]
  const steps = await stepsOf('helm', {
    ...available,
    overrides: {
      controlPlane: {
        advanced: { defaultImageRegistry: 'registry.corp/mirror', serviceAccount: { imagePullSecrets } },
        backingStore: { etcd },
      },
      telemetry: { enabled: false },
    },
  })
  const [, prepare, install] = steps.map(({ commands }) => commands.replaceAll(/ \\\n */g, ' '))
  const copied = prepare?.matchAll(/--tag=registry\.corp\/mirror\/([^:]+)\S+ ([^/]+)/g) ?? []
  expect([...copied].map(([, name, from]) => `${from} ${name}`)).toEqual([
    'ghcr.io loft-sh/kubernetes',
    'ghcr.io loft-sh/vcluster-pro',
    'registry.k8s.io etcd',
    'docker.io coredns/coredns',
    'mirror.gcr.io library/alpine',
    'mirror.gcr.io library/busybox',
  ])
  expect(prepare).toMatch(
    /helm push .*create namespace team\nkubectl create secret docker-registry regcred /s,
  )
  expect(install).toContain('dev oci://registry.corp/mirror/charts/vcluster --version=')
})

const installation = { config: available, chart: '0.36.1', manifests: [] }
function commandsOf(target: DownloadFormatId, config = available): string {
  const { install } = getDownloadFormat(target)
  if ('deploymentMode' in install) return ''
  return formatInstallScript(install, {
    ...installation,
    config,
    files: install.listDefaultFileNames(config.release),
  })
}

test("every target's commands refer to a file that it creates", () => {
  const commands = targets.filter((target) => !findHostlessInstaller(target)).map(({ id }) => commandsOf(id))
  for (const text of commands) expect(text).toMatch(/^(helm|vcluster|kubectl|terraform) /)
  expect(commandsOf('flux')).toBe('kubectl apply --filename=dev.yaml')
})

test('Argo CD syncs the Application by its own name', () => {
  const installer = { tool: 'argo-cd', name: 'tenant-dev', namespace: 'gitops' } as const
  const previous = { chart: '0.36', values: {}, installer }
  const config = { ...available, cluster: { ...available.cluster, previous } }
  expect(commandsOf('argo-cd', config)).toContain('argocd app sync tenant-dev --app-namespace=gitops')
})

test('an upgrade does not create the namespace', () => {
  const config = { ...available, release: { ...available.release, isUpgrade: true } }
  for (const { id } of targets) expect(commandsOf(id, config)).not.toContain('create namespace')
})

test('kubectl gets no --namespace that would reject an object', async () => {
  const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', namespace: 'other' } }
  const overrides = { experimental: { deploy: { host: { manifests: JSON.stringify(object) } } } }
  const steps = await stepsOf('manifests', { ...available, overrides })
  expect(steps.find(({ id }) => id === 'install')?.commands).toMatch(/^kubectl apply --filename=\S+$/m)
})

test('a missing node is added first, or its pod is expected to stay Pending', async () => {
  const path =
    'controlPlane.statefulSet.scheduling.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution'
  const value = [buildOnePodPerNodeTerm({ matchLabels: { app: 'vcluster', release: 'dev' } })]
  const two = applyPatch(available, {
    cluster: { nodes: 2 },
    edits: [{ op: 'set', path: path.split('.'), value }],
  })
  const [, add] = await stepsOf('helm', applyPatch(two, planToAddNodes(two, 2, 3)))
  expect(add).toMatchObject({ title: 'Add a node', result: 'you should see 3 nodes, all Ready' })
  const accepted = await stepsOf('helm', applyPatch(two, acceptNodeShortage(two, 2, 3)))
  expect(accepted.map(({ id }) => id)).toEqual(['check', 'install', 'see', 'connect'])
  expect(accepted[2]?.result).toBe('after a few minutes, you should see 6 Running, 1 Pending')
  const etcdPath = path.replace('statefulSet', 'backingStore.etcd.deploy.statefulSet').split('.')
  const apart = [buildOnePodPerNodeTerm({ matchLabels: { app: 'vcluster-etcd', release: 'dev' } })]
  for (const [nodes, words] of [
    [2, 'may stop the API'],
    [1, 'the API will not start'],
  ] as const) {
    const few = applyPatch(two, { cluster: { nodes }, edits: [{ op: 'set', path: etcdPath, value: apart }] })
    expect((await stepsOf('helm', few)).find(({ id }) => id === 'see')?.note).toContain(words)
  }
})

const withValues = (overrides: JsonObject, cluster: Partial<Config['cluster']> = {}): Config => ({
  ...available,
  overrides,
  cluster: { ...available.cluster, ...cluster },
})

test('the first step only reads, says what it must show, and has the manifest of a missing class', async () => {
  const required = [buildOnePodPerNodeTerm({ matchLabels: { app: 'vcluster', release: 'dev' } })]
  const statefulSet = {
    highAvailability: { replicas: 3 },
    persistence: { volumeClaim: { storageClass: 'gp3' } },
    scheduling: {
      priorityClassName: 'high',
      affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: required } },
    },
  }
  const [check] = await stepsOf('helm', withValues({ controlPlane: { statefulSet } }, { platform: 'eks' }))
  expect(check?.commands.split('\n')).toEqual([
    'kubectl config current-context',
    'kubectl get nodes',
    'kubectl get csidrivers',
    'kubectl get storageclass/gp3',
    'kubectl get priorityclass/high',
    'kubectl describe nodes',
  ])
  expect(check?.checklist?.map(({ expectedOutput }) => expectedOutput)).toEqual([
    'You should see your EKS cluster.',
    'You should see the driver ebs.csi.aws.com (Auto Mode: ebs.csi.eks.amazonaws.com).',
    'You should see the storage class gp3.',
    'You should see high.',
    expect.stringContaining('Allocatable'),
  ])
  const alternatives =
    check?.checklist?.[2]?.remedies.find(({ title }) => title === 'Create gp3')?.alternatives ?? []
  expect(alternatives.map(({ script }) => /provisioner: (\S+)/.exec(joinScriptParts(script))?.[1])).toEqual([
    'ebs.csi.aws.com',
    'ebs.csi.eks.amazonaws.com',
  ])
})

test("the user's own Secret is checked after its namespace is created", async () => {
  const env = [{ name: 'A', valueFrom: { secretKeyRef: { name: 'mine', key: 'a' } } }]
  const [check, prepare] = await stepsOf('helm', withValues({ controlPlane: { statefulSet: { env } } }))
  expect(check?.commands).not.toContain('mine')
  expect(prepare?.commands).toBe(
    'kubectl get namespace team --ignore-not-found | grep . || kubectl create namespace team\nkubectl describe secret/mine --namespace=team',
  )
})

test.each(['argo-cd', 'flux'] as const)(
  '%s: several members of embedded etcd are committed last',
  async (target) => {
    const backingStore = { etcd: { embedded: { enabled: true } } }
    const config = withValues({
      controlPlane: { backingStore, statefulSet: { highAvailability: { replicas: 3 } } },
    })
    expect((await stepsOf(target, config)).map(({ id }) => id).slice(2, 5)).toEqual([
      'install',
      'join',
      'commit',
    ])
  },
)

const licensed = withValues({ integrations: { certManager: { enabled: true } } })

test.each(['helm', 'argo-cd', 'flux', 'terraform', 'manifests', 'kustomize', 'cluster-api'] as const)(
  '%s: the licence is there before the first pod, in a namespace that is created once',
  async (target) => {
    const steps = await stepsOf(target, licensed)
    expect(steps[1]).toMatchObject({ id: 'licence', result: 'Needs a licence: The cert-manager integration' })
    expect(steps[1]?.commands).toMatch(
      /^.* kubectl create namespace team\nkubectl create secret generic vcluster-platform-api-key /,
    )
    expect(steps.filter(({ commands }) => commands.includes('kubectl create namespace'))).toHaveLength(1)
  },
)

test('the vCluster CLI needs only a login, unless the values name the Secret', async () => {
  expect((await stepsOf('vcluster', licensed))[1]?.commands).toBe("vcluster platform login 'PLATFORM_URL'")
  const [, own] = await stepsOf(
    'vcluster',
    withValues({ platform: { apiKey: { secretName: 'key', namespace: 'loft' } } }),
  )
  expect(own?.commands).toMatch(/^kubectl create secret generic key .*--namespace=loft$/s)
  expect((await stepsOf('platform', licensed)).map(({ id }) => id)).not.toContain('licence')
})

test('private nodes are joined after the connection', async () => {
  const steps = await stepsOf('helm', { ...defaultConfig, overrides: { privateNodes: { enabled: true } } })
  expect(steps.slice(-2).map(({ id }) => id)).toEqual(['connect', 'workers'])
  expect(steps.at(-1)?.commands).toContain('vcluster token create')
})
