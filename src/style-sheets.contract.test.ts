import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { listPaths } from '../scripts/test/runner/paths.ts'

// WebKit does not always match `:has()` again when content arrives, which then stays hidden.
test('no rule for the screen hides an element with :has()', () => {
  const hidingRules = listPaths('src')
    .filter((path) => path.endsWith('.css'))
    .flatMap((path) => {
      const sheet = readFileSync(path, 'utf8').replaceAll(/\/\*[^]*?\*\/|^@media print \{[^]*?^\}/gm, '')
      return [...sheet.matchAll(/([^{}]+)\{([^{}]*)\}/g)]
        .filter(
          ([, selector, body = '']) => selector?.includes(':has(') && /display: none|visibility:/.test(body),
        )
        .map(([, selector]) => `${path}: ${selector?.trim()}`)
    })
  expect(hidingRules).toEqual([])
})
