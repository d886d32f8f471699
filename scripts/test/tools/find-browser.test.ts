import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createRequire } from 'node:module'
import { expect, onTestFinished, test } from 'vitest'
import { spawnSync } from '../../../src/testing/child-process.setup.ts'

// Other systems have their browsers in fixed places, which a test cannot hide.
test.runIf(process.platform === 'linux')(
  'an ordinary user without a browser gets that of Playwright, and advice if its download fails',
  () => {
    const folder = mkdtempSync(join(tmpdir(), 'no-browser-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const programs = { which: 'command -v "$1"', sudo: 'echo ran sudo', 'apt-get': 'echo ran apt-get' }
    for (const [name, script] of Object.entries(programs))
      writeFileSync(join(folder, name), `#!/bin/sh\n${script}`, { mode: 0o755 })
    const playwright = join(folder, 'node_modules/@playwright/test')
    mkdirSync(playwright, { recursive: true })
    writeFileSync(join(playwright, 'cli.js'), 'console.log("ran playwright"); process.exit(1)')

    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      [
        `--import=${createRequire(import.meta.url).resolve('tsx')}`,
        '--import=data:text/javascript,process.getuid = () => 1000',
        join(import.meta.dirname, 'install-browser.ts'),
      ],
      { cwd: folder, env: { PATH: folder, HOME: folder }, encoding: 'utf8' },
    )
    expect(stdout.match(/^ran .*/gm)).toEqual(['ran playwright'])
    expect(stderr).toContain('Install Google Chrome')
    expect(status).toBe(1)
  },
)
