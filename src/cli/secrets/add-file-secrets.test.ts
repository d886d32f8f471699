import { expect, test } from 'vitest'
import { addFileSecrets } from './add-file-secrets.ts'
import { KnownSecrets } from './known-secrets.ts'

function hide(files: Readonly<Record<string, string>>, report: string): string {
  const secrets = new KnownSecrets()
  addFileSecrets(
    secrets,
    Object.entries(files).map(([name, text]) => ({ name, text })),
  )
  return secrets.redactText(report)
}

const other = { 'apps/my_shop.yaml': 'kind: Database\nspec:\n  password: Tr0ub4dor\n' }

test('a manifest of other software is searched only when a report names it', () => {
  expect(hide(other, 'Tr0ub4dor')).toBe('Tr0ub4dor')
  expect(hide(other, 'apps/my\\_shop.yaml:3: Tr0ub4dor')).toBe('apps/my\\_shop.yaml:3: REPLACE-ME')
})

test.each([
  { 'a.yaml': 'kind: Secret\nstringData:\n  a: Tr0ub4dor\n' },
  { 'a.yaml': 'password: Tr0ub4dor\n' },
  { ...other, 'kustomization.yaml': 'replacements: []\n' },
])('files from which values can come are always searched: %j', (files) => {
  expect(hide(files, 'Tr0ub4dor')).toBe('REPLACE-ME')
})
