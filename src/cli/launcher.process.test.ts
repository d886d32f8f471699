import {
  chmodSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { builtFolder } from './built-program.fixture.ts'
import { spawnSync } from '../testing/child-process.setup.ts'

let folder = ''
let cache = ''

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'launcher-'))
  cache = join(folder, `vcluster-wizard-cache-${process.getuid?.() ?? 'user'}`)
})
afterEach(() => rmSync(folder, { recursive: true }))

const plain = 'sync:\n  toHost:\n    ingresses:\n      enabled: true\n'

function run(
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
  build = builtFolder,
): { status: number | null; stdout: string; stderr: string } {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [join(build, 'vcluster-wizard.js'), ...args],
    {
      cwd: folder,
      env: { TMPDIR: folder, TEMP: folder, ...env },
      encoding: 'utf8',
    },
  )
  return { status, stdout, stderr }
}

/** A text from the code of each part that a plain values file does not need. */
const parts = {
  repositories: 'patchesJson6902',
  runbooks: 'The old and the new control plane then both keep running',
}

const partsIn = (chunks: readonly string[]): readonly string[] => {
  const code = chunks.map((name) => readFileSync(join(builtFolder, 'chunks', name), 'utf8')).join('\n')
  return Object.entries(parts).flatMap(([name, text]) => (code.includes(text) ? [name] : []))
}

/** The cache has a file for each chunk that was loaded. */
function partsLoadedFor(values: string): readonly string[] {
  mkdirSync(cache, 0o700)
  writeFileSync(join(folder, 'vcluster.yaml'), values)
  expect(run(['lint', 'vcluster.yaml']).stdout).toMatch(/\d errors?, /)
  return partsIn(readdirSync(cache).map((name) => name.replace(/^lint-|\.bin$/g, '')))
}

test('lint of a plain values file loads none of the parts for other inputs', () => {
  expect(partsIn(readdirSync(join(builtFolder, 'chunks')))).toEqual(Object.keys(parts))
  expect(partsLoadedFor(plain)).toEqual([])
})

test('a part is loaded when the input needs it', () => {
  writeFileSync(
    join(folder, 'Chart.yaml'),
    'apiVersion: v2\nname: ours\nversion: 1.0.0\ndependencies: [{name: vcluster, version: 0.36.1}]\n',
  )
  expect(partsLoadedFor(plain)).toEqual(['repositories'])
})

test('code is cached from the second run on, used again, and replaced if it is damaged', () => {
  const first = run(['rules'])
  expect(readdirSync(cache)).toEqual([])
  expect(run(['rules'])).toEqual(first)
  const files = readdirSync(cache).map((name) => join(cache, name))
  const times = (): readonly number[] => files.map((file) => statSync(file).mtimeMs)
  const written = times()
  expect(written).not.toEqual([])
  expect(run(['rules'])).toEqual(first)
  expect(times()).toEqual(written)
  for (const file of files) writeFileSync(file, readFileSync(file).fill(255, 100))
  expect(run(['rules'])).toEqual(first)
  for (const file of files)
    expect(
      readFileSync(file)
        .subarray(100)
        .every((byte) => byte === 255),
    ).toBe(false)
})

test('another build replaces the cached code, so the cache does not grow', () => {
  mkdirSync(cache, 0o700)
  const first = run(['help'])
  const files = readdirSync(cache)
  const other = join(folder, 'other')
  cpSync(builtFolder, other, { recursive: true })
  const terminal = join(other, 'chunks', 'terminal.cjs')
  // The same length, which is all that V8 compares.
  writeFileSync(terminal, readFileSync(terminal, 'utf8').replace('Renders and', 'RENDERS AND'))
  for (const name of ['lint-removed.cjs.bin', 'v20.0.0-x64-1-lint-terminal.cjs.bin', 'notes.txt'])
    writeFileSync(join(cache, name), '')
  expect(run(['help'], {}, other).stdout).toMatch(/^RENDERS AND/)
  expect(readdirSync(cache).toSorted()).toEqual([...files, 'notes.txt'].toSorted())
  expect(run(['help'])).toEqual(first)
})

test.skipIf(!process.getuid)('a folder that others can write to is not used', () => {
  mkdirSync(cache)
  chmodSync(cache, 0o777)
  expect(run(['rules']).status).toBe(0)
  expect(readdirSync(cache)).toEqual([])
})

test('nothing is written for assistants, if the cache is switched off, or without a temporary folder', () => {
  expect(run(['mcp']).stderr).toBe('')
  expect(run(['rules'], { NODE_DISABLE_COMPILE_CACHE: '1' }).status).toBe(0)
  expect(run(['rules'], { TMPDIR: join(folder, 'missing'), TEMP: join(folder, 'missing') }).status).toBe(0)
  expect(readdirSync(folder)).toEqual([])
})
