import { strFromU8, unzipSync } from 'fflate'
import { join, posix } from 'node:path'
import { expect, test } from 'vitest'
import { vsix } from './vsix.ts'

test('the extension contains its entry and the language server', { timeout: 120_000 }, async () => {
  const files = unzipSync(await vsix(join(import.meta.dirname, '../..'), '1.2.3'))
  const manifest = JSON.parse(strFromU8(files['extension/package.json'] ?? new Uint8Array())) as {
    main: string
  }
  const main = strFromU8(files[posix.join('extension', manifest.main)] ?? new Uint8Array())
  // The editor provides this module; everything else must be inside.
  const required = [...main.matchAll(/\brequire\(["'`]([^"'`]+)["'`]\)/g)].map(([, name]) => name)
  expect(required).toContain('vscode')
  expect(
    required.filter((name) => name !== 'vscode' && !/^(node:)?[a-z_]+(\/[a-z]+)?$/.test(name ?? '')),
  ).toEqual([])
  expect(main).toMatch(/exports\.activate\s*=/)
  expect(Object.keys(files)).toContain('extension/server/vcluster-wizard.js')
  expect(strFromU8(files['extension.vsixmanifest'] ?? new Uint8Array())).toContain('Version="1.2.3"')
})
