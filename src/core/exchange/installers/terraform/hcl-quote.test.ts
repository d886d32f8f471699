import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { hostileText } from '../shared/hostile-text.arbitrary.ts'
import { quoteHcl } from './hcl-quote.ts'

const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', '"': '"', '\\': '\\' }

/**
 * Parses a quoted HCL template with only literals, by the specification; throws for interpolations,
 * directives and a missing closing quote.
 */
function readQuoted(source: string): string {
  let text = ''
  let at = 1
  while (source[at] !== '"') {
    const rest = source.slice(at)
    const escape = /^\\(?:([nrt"\\])|u([0-9a-f]{4}))/.exec(rest)
    if (escape) {
      const [all, letter, code] = escape
      text += letter === undefined ? String.fromCharCode(Number.parseInt(code ?? '', 16)) : escapes[letter]
      at += all.length
    } else if (/^(\$\$|%%)\{/.test(rest)) {
      text += rest.slice(1, 3)
      at += 3
    } else {
      if (rest === '' || /^(\\|[$%]\{|[\n\r])/.test(rest)) throw new Error(`at ${at} of ${source}`)
      text += rest.charAt(0)
      at += 1
    }
  }
  if (at !== source.length - 1) throw new Error(`text behind the end of ${source}`)
  return text
}

test.each([
  ['plain', '"plain"'],
  ['${a}', '"$${a}"'],
  ['%{a}', '"%%{a}"'],
  ['$${a}', '"\\u0024$${a}"'],
  ['$1 5%', '"$1 5%"'],
  ['a"b\\', '"a\\"b\\\\"'],
  ['a\nb', '"a\\nb"'],
])('%j is written as %s', (text, source) => expect(quoteHcl(text)).toBe(source))

test('an HCL parser reads exactly the original string', async () =>
  await fc.assert(
    fc.property(hostileText, (text) => {
      expect(readQuoted(quoteHcl(text))).toBe(text)
    }),
    { numRuns: 500 },
  ))
