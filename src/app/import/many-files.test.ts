import { strToU8, zipSync } from 'fflate'
import { expect, test } from 'vitest'
import { readChosenFilesOrFolder } from './many-files.ts'

/** Git writes the commit as the comment of a zip file, whose length is in the last 2 bytes before it. */
function gitArchive(name: string, top: string): File {
  const zip = zipSync({ [`${top}/a.yaml`]: strToU8('a: 1\n') })
  return new File([zip.slice(0, -2), new Uint8Array([40, 0]), 'a'.repeat(40)], name)
}

test.each([
  ['GitHub or GitLab', 'fleet-main.zip', 'fleet-main', 'a.yaml'],
  ['GitHub, saved under another name', 'main.zip', 'fleet-main', 'a.yaml'],
  ['git archive with a prefix', 'fleet.zip', 'fleet', 'a.yaml'],
  ['git archive without a prefix', 'fleet.zip', 'vclusters', 'vclusters/a.yaml'],
])('an archive from %s has the paths of a checkout', async (_, name, top, path) => {
  expect(await readChosenFilesOrFolder([gitArchive(name, top)])).toMatchObject([{ name: path }])
})
