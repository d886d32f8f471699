import { expect, test } from 'vitest'
import { chaptersOf } from '../../../operate/runbook/stores/stand-ins.fixture.ts'
import { targetInput } from './shared/target-input.fixture.ts'
import { buildArgoFiles } from './argo-cd/files.ts'
import { installerSupportById } from './tools.ts'

test('the names for the first page are those of the tools (npm run generate:tools)', async () => {
  const names = Object.entries(installerSupportById).map(([id, tool]) => [
    id,
    {
      ...tool.traits,
      hasFleet: tool.fleetSupport !== null,
      needsRepository: tool.fleetSupport?.needsRepositoryUrl,
    },
  ])
  await expect(`${JSON.stringify(Object.fromEntries(names), null, 2)}\n`).toMatchFileSnapshot(
    '../../tool-names.json',
  )
})

test.each([
  [{ spec: { type: 'ClusterIP' } }, null],
  [{ spec: { type: 'LoadBalancer' } }, ['https', 'kubelet']],
  [{ spec: { type: 'NodePort' }, httpsNodePort: 31443 }, ['kubelet']],
])('Argo CD ignores the node ports that Kubernetes chooses for %j', async (service, ports) => {
  const result = buildArgoFiles(await targetInput({ overrides: { controlPlane: { service } } }))
  expect(result.ok && result.files[0]?.text.match(/(?<=\.name == ")\w+/g)).toEqual(ports)
})

test.each([
  ['argo-cd', /--filename=do-not-commit\/applicationset.yaml[^]*app sync vcluster-shop/],
  ['flux', /reconcile helmrelease vcluster /],
  [
    'helm',
    /=vclusters\/values.yaml[^]*=do-not-commit\/secrets.values.yaml[^]*=vclusters\/clusters\/shop.yaml/,
  ],
  ['terraform', /terraform -chdir=vclusters apply/],
] as const)('the runbook for one of several names the files and objects of %s', async (tool, pattern) => {
  const values = { controlPlane: { statefulSet: { env: [{ name: 'DB_PASSWORD', value: 'Zq7hunter2x' }] } } }
  const { chapter } = await chaptersOf(values, '0.36', {
    cluster: { tool, fleet: { kind: 'several', names: ['shop'], repository: '' } },
  })
  expect(chapter('upgrade').script).toMatch(pattern)
})
