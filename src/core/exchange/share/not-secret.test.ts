import { expect, test } from 'vitest'
import { apply } from '../../apply.ts'
import { type Config, defaultConfig } from '../../config.ts'
import { readConfig } from './config-schema.ts'
import { decodeLink, encodeLink, redactConfig } from './index.ts'
import { toStoredConfig } from './stored-keys.ts'

const notSecret = [{ path: ['apps', '0', 'token'], value: 'Public123' }]
const marked = apply(defaultConfig, {
  overrides: { apps: [{ token: 'Public123' }], password: 'Hidden456' },
  text: '# Ours\napps:\n  - token: Public123\npassword: Hidden456\n',
  notSecret,
})

const throughDraft = (config: Config) => readConfig(toStoredConfig(redactConfig(config).config))

function throughLink(config: Config): Config | null {
  const { fragment } = encodeLink(config, defaultConfig, {}, { withComments: true })
  const opened = decodeLink(fragment, defaultConfig)
  return opened.ok ? opened.config : null
}

test.each([throughDraft, throughLink])('a mark holds for one value, until it changes: %o', (send) => {
  expect(send(marked)).toMatchObject({
    overrides: { apps: [{ token: 'Public123' }], password: 'REPLACE-ME' },
    text: marked.text.replace('Hidden456', 'REPLACE-ME'),
    notSecret,
  })
  const changed = send(apply(marked, { overrides: { apps: [{ token: 'Hidden789' }] } }))
  expect(changed?.overrides).toEqual({ apps: [{ token: 'REPLACE-ME' }] })
  expect(JSON.stringify(changed)).not.toMatch(/Public|Hidden/)
})
