import { expect, test } from 'vitest'
import { runCommands } from '../../core/text/shell/run-commands.setup.ts'
import type { InstallerId } from '../../core/tool-names.ts'
import { clusterModel } from './cluster-model.fixture.ts'
import { runbookCase } from './runbook-case.fixture.ts'
import { sampleValues } from './sample-values.fixture.ts'

const statefulSet = 'statefulset/my-vcluster'
const wait = 'kubectl wait pod --for=delete --selector=app=vcluster,release=my-vcluster'

// Measured with kubectl 1.34.3 and Helm 4.2.0, except for the tools and the members of embedded etcd.
test.each<[what: string, tool: InstallerId, fault: string, ...commands: string[]]>([
  [
    'a volume in use',
    'helm',
    'in use',
    'helm uninstall my-vcluster',
    'kubectl delete pvc/data-my-vcluster-0',
  ],
  ['pods without an owner', 'helm', 'has no owner', `kubectl delete ${statefulSet} --cascade=orphan`],
  ['pods that nothing ends', 'helm', 'keeps running', wait],
  ['a stopped control plane', 'helm', 'not run as wanted', `kubectl scale ${statefulSet} --replicas=0`],
  ['a closed node', 'helm', 'closed node', 'kubectl drain a'],
  ['a tainted node', 'helm', 'tainted node', 'kubectl taint node a b=c:NoExecute'],
  ['a deleted object', 'helm', 'no longer', 'helm uninstall my-vcluster', `kubectl get ${statefulSet}`],
  ['a change that Flux undoes', 'flux', 'would be undone', `kubectl scale ${statefulSet} --replicas=1`],
  ['a paused Flux', 'flux', 'paused tool', 'flux suspend helmrelease my-vcluster'],
  [
    'a paused Argo CD',
    'argo-cd',
    'paused tool',
    'kubectl patch application.argoproj.io/a',
    'argocd app sync a',
  ],
  [
    'the wrong cluster',
    'vcluster',
    'virtual cluster',
    'vcluster create my-vcluster --upgrade',
    `kubectl delete ${statefulSet}`,
  ],
  ['an unknown command', 'helm', 'unknown', 'kubectl replace --filename=a'],
])('the model finds %s, with %s', async (_, tool, fault, ...commands) => {
  const { view } = await runbookCase('0.36')
  const cluster = clusterModel(tool, view.manifests)
  expect(cluster.openEnds()).toEqual([])
  expect([...cluster.run(runCommands(commands)), ...cluster.openEnds()].join('\n')).toContain(fault)
})

test('the model finds members of embedded etcd that start together', async () => {
  const { view } = await runbookCase('0.36', { overrides: sampleValues['embedded etcd']?.[0] ?? {} })
  const cluster = clusterModel('helm', null)
  cluster.wanted = view.manifests
  expect(cluster.run(runCommands(['helm upgrade --install my-vcluster vcluster']))).toEqual([
    'several members of embedded etcd start together',
  ])
})
