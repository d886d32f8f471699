import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { defaultConfig, type StatedClusterFacts } from '../../core/index.ts'
import { delivered } from './deliver.fixture.ts'
import { listSecretHandlings } from './secrets.ts'

const saved = (text: string, invalidText: string | null = null) =>
  delivered({ ...defaultConfig, text, invalidText, overrides: parse(text) ?? {} }, 'helm', {
    kind: 'values-file',
  })

test.each([
  '# password: s3cr3t-x\na: 1\n',
  'a: 1 # postgres://u:s3cr3t@db/x\n',
  'a:\n  # token: s3cr3t-x\n  b: 1\n',
  'a: 1\n# -----BEGIN PRIVATE KEY-----\n# s3cr3t\n# s3cr3t\n# -----END PRIVATE KEY-----\nb: 2\n',
])('leaves out the secret in a comment: %j', (text) => {
  const { files, offeredSecretHandlings } = saved(text)
  expect(offeredSecretHandlings).toEqual(['placeholders', 'included'])
  expect(files[0]?.text).not.toContain('s3cr3t')
  expect(parse(files[0]?.text ?? '')).toEqual(parse(text))
})

test('leaves out the secret in a text that is not valid yet', () =>
  expect(saved('', 'password: s3cr3t-x\na: [').files).toMatchObject([{ text: 'password: REPLACE-ME\na: [' }]))

test.each(['# A plain word\na: 1 # and another\n', 'a: "# no comment"\n', 'a: 1\r\n# b\r\n'])(
  'saves %j as it is, without a question',
  (text) => expect(saved(text)).toMatchObject({ offeredSecretHandlings: [], files: [{ text }] }),
)

const previous = { chart: defaultConfig.chart, values: {} }
const fleet = { kind: 'several', names: ['a'], repository: '' } as const

test.each([
  ['helm', {}, 'separateFiles placeholders included'],
  ['helm', { fleet }, 'separateFiles placeholders included'],
  ['flux', { previous }, 'separateFiles placeholders included'],
  // A placeholder in base64 cannot be replaced.
  ['manifests', {}, 'separateFiles included'],
  // These read one file, which is never committed.
  ['helm', { previous }, 'included placeholders'],
  ['docker', { tool: 'docker' }, 'included placeholders'],
] as const)('%s with %j offers: %s', (target, cluster: Partial<StatedClusterFacts>, choices) => {
  const config = { ...defaultConfig, cluster: { ...defaultConfig.cluster, ...cluster } }
  const inValues = [{ path: ['token'], reason: 'name says secret' }] as const
  expect(
    listSecretHandlings(config, target, { inValues, isInText: false, redactedConfig: config }).join(' '),
  ).toBe(choices)
})
