import { expect, test } from 'vitest'
import { hostFactCommands } from './index.ts'
import { execFileSync } from '../../../testing/child-process.setup.ts'

test.each(Object.entries(hostFactCommands))(
  '%s: a shell passes on exactly the arguments',
  (_, { text, args }) => {
    const script = `kubectl() { printf '%s\\0' "$@"; }\n${text}`
    const words = execFileSync('sh', ['-c', script], { encoding: 'utf8' }).split('\0')
    expect(words.slice(0, -1)).toEqual(args)
  },
)

test.each(Object.values(hostFactCommands))(
  'other shells change nothing in the command either',
  ({ text, args }) => {
    expect(args[0]).toBe('get')
    expect(text).not.toMatch(/[$%!`\n]/)
    expect(text.split('"').length % 2).toBe(1)
    expect(text).not.toContain('secret')
  },
)
