import { expect, test } from 'vitest'
import { filesOf } from './files.fixture.ts'
import { wouldPatchShowSecretData } from './secret-data.ts'

const showsSecret = (before: string, name = 'a.yaml', kustomization = '') =>
  wouldPatchShowSecretData(
    { name, before, after: before.replaceAll('old', 'new') },
    filesOf({ 'app/kustomization.yaml': kustomization }),
  )

test.each([
  { text: 'kind: Secret\ndata: {a: b}', isShown: true },
  { text: '\ufeffkind: "Secret"\nstringData: {a: b}', isShown: true },
  { text: 'items:\n- {kind: Secret, data: {a: b}}', isShown: true },
  { text: 'secretGenerator: [{name: a, literals: [a=b]}]', isShown: true },
  { text: 'secretGenerator: [{name: a, files: [b]}]', isShown: false },
  { text: 'kind: Secret\nmetadata: {name: a}', isShown: false },
  { text: 'kind: ConfigMap\nabout: Secret\ndata: {a: b}', isShown: false },
])('a patch beside $text shows a secret: $isShown', ({ text, isShown }) => {
  expect(showsSecret(`${text}\nz: old\n`)).toBe(isShown)
})

test('a patch shows any secret within 3 lines of any change, except in the private folder', () => {
  const secret = 'password: Xk93jfQp2Lw8\n'
  const distant = `${'\n'.repeat(9)}y: old${'\n'.repeat(9)}token: Xk93jfQp2Lw9\n`
  const above = (gap: number) => showsSecret(`z: old\n${'\n'.repeat(gap)}${secret}${distant}`)
  const below = (gap: number) => showsSecret(`${secret}${'\n'.repeat(gap)}z: old\n`)
  expect([above(2), above(3), below(2), below(3)]).toEqual([true, false, true, false])
  expect(showsSecret(`${secret}z: old\n`, 'do-not-commit/a.yaml')).toBe(false)
})

test('each input of a Secret generator is secret as a whole', () => {
  const kustomization = 'secretGenerator: [{files: [a, key=../b, 7]}, {envs: [c]}]'
  const names = ['app/a', 'b', 'app/c', 'a', 'app/key']
  expect(names.filter((name) => showsSecret('z: old\n', name, kustomization))).toEqual([
    'app/a',
    'b',
    'app/c',
  ])
})
