import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, rmSync, watch, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { describe, expect, it, onTestFinished } from 'vitest'
import { builtFolder, startProgram } from './built-program.fixture.ts'
import { spawnSync } from '../testing/child-process.setup.ts'

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'terminal-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

/** Runs a line of the shell, in which `"$@"` is the program. */
const inShell = (line: string) =>
  spawnSync('sh', ['-c', line, 'sh', process.execPath, join(builtFolder, 'vcluster-wizard.js')], {
    cwd: newFolder(),
    encoding: 'utf8',
  })

describe('the terminal', { timeout: 60_000 }, () => {
  it.each([
    ['unheard: 1\n', 1],
    ['{}\n', 0],
  ])('keeps the exit code of %j when the pipe is closed', async (values, code) => {
    const child = startProgram('lint', '-f', '-')
    child.stdout.destroy()
    child.stdin.end(values)
    const [[status], err] = await Promise.all([once(child, 'close'), text(child.stderr)])
    expect({ status, err }).toEqual({ status: code, err: '' })
  })

  it('ends an endless batch when the pipe is closed', () => {
    expect(inShell(`yes '{"chart":"0.36"}' | "$@" link --batch | head -n 1`).stdout).toContain('fragment')
  })

  it.runIf(existsSync('/dev/full'))('reports a full disk in one line', () => {
    const { status, stderr } = inShell('"$@" render --chart 0.36 > /dev/full')
    expect(status).toBe(2)
    expect(stderr).toMatch(/^vcluster-wizard: the output cannot be written: .*ENOSPC.*\n$/)
  })

  it('fails if only a part of the output fits', () => {
    const { status, stderr } = inShell('ulimit -f 1; "$@" render --chart 0.36 > objects.yaml')
    expect(status).toBe(2)
    expect(stderr).toMatch(/^vcluster-wizard: the output cannot be written: .*\n$/)
  })

  it('leaves no temporary file after Ctrl-C', async () => {
    const folder = newFolder()
    const file = join(folder, 'v.yaml')
    writeFileSync(file, Buffer.from('\ufefftelemetry:\n  enabled: false\n', 'utf16le'))
    const child = startProgram('lint', '-f', file, '--fix', '--write')
    const watcher = watch(folder, () => child.kill('SIGINT'))
    await once(child, 'close')
    watcher.close()
    expect(child.killed).toBe(true)
    expect(readdirSync(folder)).toEqual(['v.yaml'])
  })
})
