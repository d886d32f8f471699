import { expect, test } from 'vitest'
import { buildAdministratorsLens } from './administrators.ts'

test.each(['platform', 'oidc:platform'])('the group %s is bound with one prefix', (group) => {
  expect(buildAdministratorsLens('oidc:').write(undefined, group)).toMatch(/name: '?oidc:platform/)
})
