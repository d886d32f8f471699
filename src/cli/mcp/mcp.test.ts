import { join } from 'node:path'
import { Client } from '@modelcontextprotocol/sdk/client/index.js'
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { buildClockEnv } from '../../testing/clock.setup.ts'
import { lintOptions } from '../lint/options.ts'
import { renderOptions } from '../operations/render.ts'
import type { OptionDeclaration, OptionTable } from '../options/table.ts'
import { planOptions } from '../plan/options.ts'
import { whatifOptions } from '../whatif/options.ts'

const client = new Client({ name: 'test', version: '1' })

beforeAll(
  () =>
    client.connect(
      new StdioClientTransport({
        command: process.execPath,
        args: ['--import', 'tsx', 'src/cli/terminal.ts', 'mcp'],
        env: buildClockEnv(),
        cwd: join(import.meta.dirname, '../../..'),
      }),
    ),
  60_000,
)
afterAll(() => client.close())

async function call(name: string, args: Record<string, unknown>) {
  const { content, isError } = await client.callTool({ name, arguments: args })
  const [first] = content as readonly { readonly text: string }[]
  return { text: first?.text ?? '', isError }
}

const values = 'controlPlane:\n  statefulSet:\n    highAvailabilty:\n      replicas: 3\n'

test('describes its tools', async () => {
  const { tools } = await client.listTools()
  expect(tools.map(({ name }) => name)).toEqual([
    'lint',
    'render',
    'plan',
    'whatif',
    'diagnose',
    'explain',
    'init',
  ])
  for (const { description, annotations } of tools) {
    expect(description?.length).toBeGreaterThan(40)
    expect(annotations?.readOnlyHint).toBe(true)
  }
})

function schemaOf(option: OptionDeclaration): object {
  if (option.type === 'choice') return { type: 'string', enum: option.choices }
  return {
    flag: { type: 'boolean' },
    string: { type: 'string' },
    count: { type: 'integer', minimum: 0, maximum: Number.MAX_SAFE_INTEGER },
    list: { type: 'array', items: { type: 'string' } },
  }[option.type]
}

// The tools offer some of the options, with descriptions for assistants. Their own inputs are listed here.
test.each<[string, OptionTable, readonly string[]]>([
  ['lint', lintOptions, ['values']],
  ['render', renderOptions, ['values', 'object']],
  ['plan', planOptions, ['from', 'to']],
  ['whatif', whatifOptions, ['values']],
])('the inputs of %s have the names, types and choices of its options', async (name, table, own) => {
  const { tools } = await client.listTools()
  const properties = tools.find((tool) => tool.name === name)?.inputSchema.properties ?? {}
  const inputs = Object.entries(properties).filter(([key]) => !own.includes(key))
  const description: unknown = expect.any(String)
  const expected = inputs.map(([key]) => {
    const option = table[key]
    return [key, option && { ...schemaOf(option), description }]
  })
  expect(inputs).not.toEqual([])
  expect(inputs).toEqual(expected)
})

test.each<[string, Record<string, unknown>, RegExp]>([
  ['lint', { values }, /^values:3:5 error value-key-unknown .*\n +fix \(safe\): Rename to highAvailability/],
  ['render', { values: '', name: 'blue' }, /^StatefulSet\/blue$/m],
  ['render', { values: '', name: 'blue', object: 'StatefulSet/blue' }, /^\{\n {2}"apiVersion": "apps\/v1"/],
  ['plan', { from: '', fromChart: '0.36', to: '', chart: '0.38' }, /0\.38/],
  ['whatif', { values: '', nodes: 3, nodeOff: ['1'] }, /API/],
  ['init', { startingPoint: 'small', storageClass: 'quick' }, /storageClass: quick/],
  ['diagnose', { text: 'Error: cannot re-use a name that is still in use' }, /name/],
  ['explain', { rule: 'etcd-replicas-even' }, /etcd/],
  ['explain', { query: 'sleep when idle', chart: '0.30' }, /^sleepMode /m],
])('answers %s %j', async (name, args, expected) => {
  const answer = await call(name, args)
  expect(answer.text).toMatch(expected)
  expect(answer.isError).toBe(false)
})

test.each([
  ['an unknown chart version', 'lint', { values, chart: '9.9' }, 'unknown chart version'],
  ['a chart in a file', 'lint', { values, chart: './chart.tgz' }, 'chart must be a version'],
  ['an unknown object', 'render', { values: '', object: 'Pod/x' }, 'There is no Pod/x'],
])('rejects %s', async (_, name, args, message) => {
  const answer = await call(name, args)
  expect(answer.text).toContain(message)
  expect(answer.isError).toBe(true)
})

test('rejects a text that is too long, and keeps running', async () => {
  const answer = await call('diagnose', { text: 'x'.repeat(20 * 1024 ** 2 + 1) })
  expect(answer.text).toContain('20971520')
  expect(answer.isError).toBe(true)
  expect(await client.ping()).toEqual({})
})
