import { spawn, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { createMessageConnection, StreamMessageReader, StreamMessageWriter } from 'vscode-languageserver/node'
import { defaultConfig } from '../../src/core/index.ts'
import { allPresets } from '../../src/wizard/steps/start/presets.ts'
import { generateStartingPointFile } from '../../src/wizard/steps/start/write.ts'
import { percentile } from './core.ts'

const program = resolve('release/vcluster-wizard.js')
const files = 300

/** The values of a starting point, with a name of its own. */
const valuesFile = (index: number): string =>
  generateStartingPointFile(
    { presetId: allPresets[index % allPresets.length]?.id ?? null, presetOptions: [] },
    { ...defaultConfig, release: { ...defaultConfig.release, name: `team-${index}` } },
  ).text

/** With extra certificates, any Node takes three times as long to start, which would flatter the ratios. */
const environment = { ...process.env, NODE_EXTRA_CA_CERTS: undefined }

function timeOf(cwd: string, args: readonly string[], temporary: string): number {
  const env = { ...environment, TMPDIR: temporary, TEMP: temporary }
  const start = performance.now()
  spawnSync(process.execPath, args, { cwd, env, stdio: 'ignore' })
  return performance.now() - start
}

/** Prints the times of whole processes, compared with an empty Node that runs before each of them. */
function benchProcesses(folder: string): void {
  const lint = ['lint', 'team-0/vcluster.yaml']
  const commands = [
    { name: 'lint vcluster.yaml, first run', args: lint, runs: 15, isFirst: true },
    { name: 'lint vcluster.yaml, with cached code', args: lint, runs: 15 },
    { name: 'rules', args: ['rules'], runs: 7 },
    { name: `lint of a folder with ${files} files`, args: ['lint', '.'], runs: 3 },
  ]
  for (const { name, args, runs, isFirst } of commands) {
    const temporary = mkdtempSync(join(tmpdir(), 'vcluster-wizard-'))
    const measure = (): readonly [empty: number, command: number] => {
      const own = isFirst ? mkdtempSync(join(temporary, 'first-')) : temporary
      return [timeOf(folder, ['--eval', '0'], own), timeOf(folder, [program, ...args], own)]
    }
    // The second run fills the cache.
    measure()
    measure()
    const pairs = Array.from({ length: runs }, measure)
    const empty = percentile(
      pairs.map((pair) => pair[0]),
      0.5,
    )
    const time = percentile(
      pairs.map((pair) => pair[1]),
      0.5,
    )
    console.log(
      `  ${name}: ${time.toFixed(0)} ms, ${(time / empty).toFixed(1)} times an empty Node (${empty.toFixed(0)} ms)`,
    )
    rmSync(temporary, { recursive: true })
  }
}

/** Prints how soon the language server answers after its start, and after each key in a file of 500 lines. */
async function benchEditor(folder: string): Promise<void> {
  const start = performance.now()
  const server = spawn(process.execPath, [program, 'lsp'], { cwd: folder, env: environment })
  const editor = createMessageConnection(
    new StreamMessageReader(server.stdout),
    new StreamMessageWriter(server.stdin),
  )
  let onFindings: (() => void) | undefined
  editor.onNotification('textDocument/publishDiagnostics', () => onFindings?.())
  editor.listen()
  const checked = (method: string, params: object): Promise<void> =>
    new Promise((done) => {
      onFindings = done
      void editor.sendNotification(`textDocument/${method}`, params)
    })
  await editor.sendRequest('initialize', { processId: process.pid, rootUri: null, capabilities: {} })
  const ready = performance.now() - start
  const uri = pathToFileURL(join(folder, 'vcluster.yaml')).href
  const own = valuesFile(0)
  const lines = Array.from({ length: 497 - own.split('\n').length }, (_, index) => `      a${index}: b\n`)
  const text = (typed: number): string =>
    `${own}telemetry:\n  platformUserID: a${typed}\n${['sync:\n  toHost:\n   pods:\n     translateImage:\n', ...lines].join('')}`
  await checked('didOpen', { textDocument: { uri, languageId: 'yaml', version: 0, text: text(0) } })
  const first = performance.now() - start
  const keys: number[] = []
  for (let version = 1; version <= 60; version++) {
    const before = performance.now()
    await checked('didChange', { textDocument: { uri, version }, contentChanges: [{ text: text(version) }] })
    keys.push(performance.now() - before)
  }
  editor.dispose()
  server.kill()
  const [median, late] = [0.5, 0.95].map((share) => percentile(keys, share).toFixed(0))
  console.log(
    `  lsp: ready after ${ready.toFixed(0)} ms, first findings after ${first.toFixed(0)} ms; a key ${median} ms, p95 ${late}`,
  )
}

/** Measures the command line in `release`. */
export async function benchCommands(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'vcluster-wizard-'))
  for (let index = 0; index < files; index++) {
    mkdirSync(join(folder, `team-${index}`))
    writeFileSync(join(folder, `team-${index}`, 'vcluster.yaml'), valuesFile(index))
  }
  benchProcesses(folder)
  await benchEditor(folder)
  rmSync(folder, { recursive: true })
}
