import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { defaultConfig } from '../../config.ts'
import { parseYamlSyntaxTree } from '../../text/values/syntax/read-nodes.ts'
import { anyMarkedText, anyMarkedValues, anyMarkedYaml, secretMark } from './marked-secret.arbitrary.ts'
import { redact, redactConfig, redactText } from './redact.ts'
import { runsOf } from '../../../testing/test-depth.setup.ts'

const runs = { numRuns: runsOf(3000) }
const slow = { timeout: 60_000 }

test('no secret survives in values, and redacting again changes nothing', slow, async () => {
  await fc.assert(
    fc.property(anyMarkedValues, (values) => {
      const once = redact(values).values
      expect(JSON.stringify(once)).not.toContain(secretMark)
      expect(redact(once)).toEqual({ values: once, redactedSecrets: [] })
    }),
    runs,
  )
})

test('no secret survives in a text, and redacting again changes nothing', slow, async () => {
  await fc.assert(
    fc.property(anyMarkedText, (text) => {
      const once = redactText(text)
      expect(once).not.toContain(secretMark)
      expect(redactText(once)).toBe(once)
    }),
    runs,
  )
})

test('YAML stays valid', slow, async () => {
  await fc.assert(
    fc.property(anyMarkedYaml, (text) => {
      expect(parseYamlSyntaxTree(redactText(text)).roots).toHaveLength(parseYamlSyntaxTree(text).roots.length)
    }),
    runs,
  )
})

test('no secret survives in a config', slow, async () => {
  await fc.assert(
    fc.property(anyMarkedValues, anyMarkedYaml, anyMarkedText, (overrides, yaml, other) => {
      const text = `${yaml.replaceAll(/^(?=.)/gm, '# ')}${JSON.stringify(overrides)}\n`
      const { config } = redactConfig({
        ...defaultConfig,
        overrides,
        text,
        invalidText: other,
        mutes: { rule: other },
      })
      expect(JSON.stringify(config)).not.toContain(secretMark)
    }),
    { numRuns: runsOf(200) },
  )
})

// Quadratic work on texts of this length takes minutes.
test.each([
  '# token: a\n',
  'a: {',
  '"token":"',
  'token ',
  'token=/',
  'token=$(',
  'token:',
  '+a: b\n',
  '# ',
  'a://b:',
  '{{ ',
  '- *a\n',
  'a:@',
  'host=a;',
  'user=a ',
  '?a=b&',
  " 'a",
  'a',
  'a:1,',
  ' ',
])('a long text of %j takes little time', { timeout: 20_000 }, (piece) => {
  const body = piece.repeat(200_000 / piece.length)
  expect(redactText(`password: ${secretMark}\nb:\n${body}`)).not.toContain(secretMark)
})
