import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, relative } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readRelevantEntries } from '../../repositories/index.ts'
import { walkFolder } from './walk-folder.ts'
import { tryRun } from '../try-run.fixture.ts'
import { skipWithout } from '../../testing/system-tools.setup.ts'

type Texts = Readonly<Record<string, string>>

function folderWith(files: Texts, links: Texts = {}): string {
  if (Object.keys(links).length > 0) skipWithout('posix')
  const root = mkdtempSync(join(tmpdir(), 'files-below-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  for (const name of Object.keys({ ...files, ...links }))
    mkdirSync(dirname(join(root, name)), { recursive: true })
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, name), text)
  for (const [name, target] of Object.entries(links)) symlinkSync(target, join(root, name))
  return root
}

async function read(folder: string): Promise<Texts> {
  const files = await readRelevantEntries(walkFolder(folder) ?? [])
  return Object.fromEntries(
    files.map(({ name, text, unreadReason }) => [
      relative(folder, name).replaceAll('\\', '/'),
      unreadReason ?? text,
    ]),
  )
}

const runOnDisk = (...args: readonly string[]) =>
  tryRun(args, {}, { listFilesRecursively: async (name) => walkFolder(name) })

const release = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: a, namespace: a}
spec:
  chart:
    spec: {chart: vcluster, version: 0.36.0, sourceRef: {kind: HelmRepository, name: loft}}
`

test('reads hidden folders and what a kustomization names, but nothing of tools', async () => {
  const kustomization = 'configMapGenerator:\n  - files: [key=conf/a.txt]\n'
  const kept = {
    '.clusters/a.yaml': 'a',
    Makefile: 'b',
    'conf/a.txt': 'c',
    'kustomization.yaml': kustomization,
  }
  const root = folderWith({ ...kept, 'b.txt': 'd', '.terraform/a.tf': 'e', '.terragrunt-cache/a.tf': 'f' })
  expect(await read(root)).toEqual({ ...kept, 'b.txt': 'other-kind' })
})

test('follows links inside the repository once, and names the others', async () => {
  const root = folderWith(
    { 'repo/.git/config': 'x', 'repo/shared/a.yaml': 'a', 'repo/apps/b.yaml': 'b', 'other/c.yaml': 'c' },
    {
      'repo/apps/a.yaml': 'b.yaml',
      'repo/apps/c.yaml': '../../other/c.yaml',
      'repo/apps/git.yaml': '../.git/config',
      'repo/apps/gone.yaml': 'nothing',
      'repo/apps/loop': '.',
      'repo/apps/one': '../shared',
      'repo/apps/out': '../../other',
      'repo/apps/two': '../shared',
      'repo/apps/up': '..',
    },
  )
  expect(await read(join(root, 'repo/apps'))).toEqual({
    'a.yaml': 'link',
    'b.yaml': 'b',
    'c.yaml': 'outside',
    'git.yaml': 'outside',
    'gone.yaml': 'broken-link',
    loop: 'link',
    'one/a.yaml': 'a',
    out: 'outside',
    two: 'link',
    up: 'other-kind',
  })
})

test('a kustomization finds files through links, and their cluster is listed once', async () => {
  const root = folderWith(
    {
      'base/release.yaml': release,
      'prod/kustomization.yaml': 'namespace: prod\nresources: [shared/release.yaml]\n',
    },
    { 'prod/shared': '../base' },
  )
  const { out } = await runOnDisk('plan', root, '-o', 'json')
  expect(JSON.parse(out)).toMatchObject({ clusters: [{ namespace: 'prod' }], unreadable: [] })
})

test('huge files are not read, and named only if they can be manifests', async () => {
  const root = folderWith({ 'a.yaml': release, 'dump.json': '', 'dump.yaml': '' })
  for (const name of ['dump.json', 'dump.yaml']) truncateSync(join(root, name), 540e6)
  const { code, out } = await runOnDisk('plan', root)
  expect(out).toMatch(/dump\.yaml.*too large/)
  expect(out).not.toMatch(/dump\.json|without vCluster/)
  expect(code).toBe(1)
})

test.skipIf(process.getuid?.() === 0)('a folder without permission is named', async () => {
  skipWithout('posix')
  const root = folderWith({ 'a.yaml': release, 'closed/b.yaml': release })
  chmodSync(join(root, 'closed'), 0)
  const { code, out } = await runOnDisk('plan', root)
  chmodSync(join(root, 'closed'), 0o700)
  expect(out).toMatch(/closed.*no permission/)
  expect(code).toBe(1)
})

const wrapperChart = 'name: shop\nversion: 1.0.0\ndependencies: [{ name: vcluster, version: 0.36.1 }]\n'

/** Plans a change of `data/x.txt` from "old" to `newText`. */
function planWrapper(action: string, links: Texts, newText: string) {
  const createVersion = (text: string) =>
    folderWith(
      {
        'shop/Chart.yaml': wrapperChart,
        'shop/values.yaml': 'vcluster: { telemetry: { enabled: false } }\n',
        'shop/templates/a.yaml': `a: {{ ${action} }}`,
        'data/x.txt': text,
        'changing/b.yaml': `b: ${text}`,
        'reading/c.yaml': 'c: {{ .Files.Get "files/b/x.txt" }}',
      },
      links,
    )
  return runOnDisk('plan', '--from', createVersion('old'), '--to', createVersion(newText))
}

const twoLinks = { 'shop/files/a': '../../data', 'shop/files/b': '../../data' }
const cycle = { ...twoLinks, 'data/loop': '.' }
const doublingLinks = Object.fromEntries(
  Array.from({ length: 30 }, (_, level) =>
    ['a', 'b'].map(
      (name) => [`shop/files/${level}/${name}`, level === 29 ? '../../../data' : `../${level + 1}`] as const,
    ),
  ).flat(),
)

test.each([
  { place: 'the second of two links', action: '.Files.Get "files/b/x.txt"', links: twoLinks },
  { place: 'a cycle', action: '.Files.Get "files/b/loop/loop/x.txt"', links: cycle },
  { place: 'a pattern of fixed depth', action: '.Files.Glob "fi*/b/*.txt"', links: cycle },
  { place: 'a link among the templates', action: '1', links: { 'shop/templates/b': '../../changing' } },
  { place: 'a linked template', action: '1', links: { ...twoLinks, 'shop/templates/c': '../../reading' } },
])('plan compares a file that a wrapper chart reaches through $place', async ({ action, links }) => {
  expect(await planWrapper(action, links, 'old')).toMatchObject({ code: 0 })
  expect(await planWrapper(action, links, 'new')).toMatchObject({
    code: 1,
    out: expect.stringMatching(/chart\s+changes/),
  })
})

test.each([
  { fault: 'form a cycle', links: cycle, reason: /are\s+not\s+checked/ },
  { fault: 'multiply', links: doublingLinks, reason: /are\s+not\s+checked/ },
  { fault: 'leave the repository', links: { 'shop/files': '../..' }, reason: /is\s+not\s+compared/ },
])('plan fails if the links that a wrapper chart reads $fault', async ({ links, reason }) => {
  expect(await planWrapper('.Files.Glob "files/**.txt"', links, 'new')).toMatchObject({
    code: 1,
    out: expect.stringMatching(reason),
  })
})
