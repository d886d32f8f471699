import { expect, test } from 'vitest'
import { parseHclBody } from './hcl.ts'
import { readTerraform } from './terraform.ts'

const parseBefore = (expression: string) => parseHclBody(`a = ${expression}\nb = "c"\n}\n`, 0)

test.each(['"${a"', 'lower("${a")', '["%{ if a"]', '"a', '<<Y\na: ${b\nY'])(
  'HCL with the unclosed text %j is invalid',
  (expression) => {
    expect(parseBefore(expression)).toBeNull()
  },
)

test.each(['"$${a"', '"${f({ a = "}" })}"', '"${f(\n"\\"")}"', 'f(<<Y\n5" $${\nY\n)', 'f(/* " */)'])(
  'HCL is read beyond %j',
  (expression) => {
    expect(parseBefore(expression)?.body.attributes['b']).toBe('c')
  },
)

test('a heredoc can have very many lines', () => {
  expect(parseBefore(`<<-Y\n${' #\n'.repeat(200_000)}Y`)?.heredocs[0]?.indent).toBe(1)
})

test('an invalid block of vCluster is blamed, and not that of another chart', () => {
  const writeBlock = (chart: string) =>
    `resource "helm_release" "a" {\n  chart = "${chart}"\n  timeout: 1\n}\n`
  expect(readTerraform(writeBlock('redis') + writeBlock('vcluster'))).toMatchObject({ ok: false, line: 5 })
})
