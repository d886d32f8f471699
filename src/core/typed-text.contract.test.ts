import { describe, expect, it } from 'vitest'
import { applyPatch } from './apply.ts'
import { defaultConfig } from './config.ts'
import { buildTypedTextPatch } from './revise-text.ts'

const type = (config: typeof defaultConfig, typed: string, shown: string) =>
  applyPatch(config, buildTypedTextPatch(config, typed, shown))

describe('a typed text', () => {
  it('that is readable becomes the overrides', () => {
    const config = type(defaultConfig, 'a: 1 # one\n', '')
    expect(config).toMatchObject({ text: 'a: 1 # one\n', invalidText: null, overrides: { a: 1 } })
  })

  it('that is unreadable keeps the last values and their text', () => {
    const before = applyPatch(defaultConfig, { overrides: { a: 1 } })
    const config = type(before, 'a: [\n', 'a: 1\n')
    expect(config).toMatchObject({ text: 'a: 1\n', invalidText: 'a: [\n', overrides: { a: 1 } })
    expect(type(config, 'a: [1\n', 'a: 1\n')).toMatchObject({ text: 'a: 1\n', invalidText: 'a: [1\n' })
  })

  it('that is readable again is merged with edits made elsewhere in the meantime', () => {
    const broken = type(
      applyPatch(defaultConfig, { overrides: { a: 1, b: 1 } }),
      'a: [\nb: 1\n',
      'a: 1\nb: 1\n',
    )
    const edited = applyPatch(broken, {
      edits: [
        { op: 'set', path: ['c'], value: 3 },
        { op: 'unset', path: ['b'] },
      ],
    })
    const repaired = type(edited, 'a: [1]\nb: 1\n', 'a: 1\nb: 1\n')
    expect(repaired.overrides).toEqual({ a: [1], c: 3 })
    expect(repaired.invalidText).toBeNull()
  })
})
