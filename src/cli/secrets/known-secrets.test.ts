import { expect, test } from 'vitest'
import { KnownSecrets } from './known-secrets.ts'

const hide = (input: string, text: string): string => new KnownSecrets().addInput(input).redactText(text)

test('replaces a secret that is long, shortened or encoded', () => {
  const long = Array.from({ length: 60 }, (_, index) => `x${index}`).join('')
  const text = `a ${long} b ${long.slice(0, 100)}… c ${btoa(long)}`
  expect(hide(`password: ${long}`, text)).toBe('a REPLACE-ME b REPLACE-ME c REPLACE-ME')
})

test('finds the password within the data of a Secret', () => {
  const secret = `kind: Secret\ndata:\n  dsn: ${btoa('postgres://a:Tr0ub4dor@db/k')}\n`
  expect(hide(secret, 'bad port Tr0ub4dor')).toBe('bad port REPLACE-ME')
})

test('names and plain addresses in a Secret stay in commands', () => {
  const secret =
    'kind: Secret\nmetadata:\n  name: team-1\nstringData:\n  user: team-1\n  url: https://charts.loft.sh\n'
  const command = 'helm upgrade team-1 --repo https://charts.loft.sh'
  expect(hide(secret, command)).toBe(command)
})

test('an ordinary word is replaced where it is a value', () => {
  expect(hide('password: admin', 'Ask an admin: "admin", a:admin@db')).toBe(
    'Ask an admin: "REPLACE-ME", a:REPLACE-ME@db',
  )
})

test('the path of a file stays, also if a comment makes it look like a secret', () => {
  const known = new KnownSecrets()
    .addInput('# Secret: examples/db2.yaml\n')
    .addInput('', 'apps/examples/db2.yaml')
  expect(known.redactText('apps/examples/db2.yaml:1:1')).toBe('apps/examples/db2.yaml:1:1')
})

test('replaces a password of digits, but not a longer number that contains it', () => {
  expect(hide('password: 90817263', 'put 90817263 in quotes, not 908172631')).toBe(
    'put REPLACE-ME in quotes, not 908172631',
  )
})
