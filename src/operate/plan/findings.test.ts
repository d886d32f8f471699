import { expect, test } from 'vitest'
import { collectAddedFindings, findFindingsOnlyInRelease } from './findings.ts'
import { inputBetween } from './plan-between.fixture.ts'

const withFlags = (flags: string, component = 'apiServer') => ({
  controlPlane: { distro: { k8s: { [component]: { extraArgs: flags.split(' ') } } } },
})

test.each([
  { running: '--frob=1', next: '--wibble=2', added: ['--wibble'] },
  { running: '--frob=1', next: '--wibble=2 --frob=3', added: ['--wibble'] },
  { running: '--frob=1', next: '--frob=1', component: 'controllerManager', added: ['--frob'] },
  { running: '--feature-gates=Frob=true', next: '--feature-gates=Frob=true,Wibble=true', added: ['Wibble'] },
  { running: '--v=1 --v=2', next: '--event-ttl=1h --event-ttl=2h', added: ['--event-ttl'] },
])(
  'a change from $running to $next adds findings about $added',
  async ({ running, next, component, added }) => {
    const input = await inputBetween(
      ['0.37', withFlags(running)],
      ['0.37', withFlags(next, component)],
      'helm',
    )
    const { errors, warnings } = collectAddedFindings(input, input.newRelease)
    const expected = added.map((name) => ({ message: expect.stringContaining(name) as unknown }))
    expect([...errors, ...warnings]).toMatchObject(expected)
    expect(findFindingsOnlyInRelease(input, input.newRelease, input.runningRelease)).toMatchObject(expected)
  },
)

const withVerbs = (verbs: string) => ({
  rbac: { role: { overwriteRules: [{ apiGroups: ['*'], resources: ['*'], verbs: verbs.split(' ') }] } },
})

test.each([
  { running: 'get list patch', next: 'get list', added: ['permissions-overwritten'] },
  { running: 'get list', next: 'get list patch', added: [] },
])('a Role that goes from $running to $next adds the warnings $added', async ({ running, next, added }) => {
  const input = await inputBetween(['0.36', withVerbs(running)], ['0.36', withVerbs(next)], 'helm')
  expect(collectAddedFindings(input, input.newRelease).warnings.map(({ rule }) => rule)).toEqual(added)
})
