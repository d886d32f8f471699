import { expect, test } from 'vitest'
import { listChangedDefaults } from './rows.ts'
import { renderedState } from './rendered-release.fixture.ts'

test('a default that is empty in both versions is not listed as changed', async () => {
  const [from, to] = await Promise.all([renderedState('0.28', {}), renderedState('0.36', {})])
  expect(from.effectiveValues['privateNodes']).toMatchObject({ autoNodes: { dynamic: [], static: [] } })
  const changed = listChangedDefaults(from, to).map(({ path }) => path.join('.'))
  expect(changed).toContain('controlPlane.distro.k8s.image.tag')
  expect(changed).not.toContain('privateNodes.autoNodes')
})
