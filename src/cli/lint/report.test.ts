import { expect, test } from 'vitest'
import { defaultConfig } from '../../core/index.ts'
import { mainPresets } from '../../wizard/steps/start/presets.ts'
import { generateStartingPointFile } from '../../wizard/steps/start/write.ts'
import { tryRun } from '../try-run.fixture.ts'

const lint = async (text: string, ...options: string[]): Promise<string> =>
  (await tryRun(['lint', 'vcluster.yaml', ...options], { 'vcluster.yaml': text })).out

test('prints the note that SQLite without a volume loses its data', async () => {
  const { text } = generateStartingPointFile({ presetId: 'throw-away', presetOptions: [] }, defaultConfig)
  expect(await lint(text)).toMatch(/^\S+ info persistence-off-sqlite .*\n\n0 errors, 0 warnings/)
})

test.each(mainPresets.map(({ id }) => id).filter((id) => id !== 'throw-away'))(
  'prints only the summary for the starting point %s',
  async (presetId) => {
    const { text } = generateStartingPointFile({ presetId, presetOptions: [] }, defaultConfig)
    expect(await lint(text)).toMatch(
      /^(?:no findings|0 errors, 0 warnings, \d+ info \(--all prints them\).*)\n$/,
    )
  },
)

const fourMembers = `controlPlane:
  backingStore:
    etcd:
      deploy:
        enabled: true
        statefulSet:
          highAvailability: {replicas: 4}
`

test('prints notes about what the user wrote, and counts the others', async () => {
  const out = await lint(fourMembers)
  expect(out).toMatch(/^vcluster\.yaml:7:\d+ info ha-cp-single-etcd-many /m)
  expect(out).not.toMatch(/kind-explained|retention-retain-leftover|:1:1 /)
  expect(out).toMatch(/ info \(--all prints \d+ more\).*; add --.* for more precise findings\n$/)
})

test.each(['--all', '--verbose', '--fail-on=info', '--output=json', '--output=sarif'])(
  '%s keeps the notes about defaults',
  async (option) => {
    const out = await lint(fourMembers, option)
    expect(out).toContain('kind-explained')
    expect(out).not.toContain('--all prints')
  },
)

test.each([
  ['standalone-install', 'controlPlane: {standalone: {enabled: true}}\nprivateNodes: {enabled: true}\n'],
  ['docker-driver', 'experimental: {docker: {nodes: [{name: worker-1}]}}\n'],
])('says with %s what installs the file instead of Helm', async (rule, text) => {
  expect(await lint(text)).toContain(`info ${rule} `)
})

test('names the settings that need a licence in one line, and fails only if it is known to be missing', async () => {
  const text = 'controlPlane:\n  coredns: {embedded: true}\nintegrations:\n  certManager: {enabled: true}\n'
  const run = (...options: string[]) =>
    tryRun(['lint', 'vcluster.yaml', ...options], { 'vcluster.yaml': text })
  const { out, code } = await run()
  expect(out.split('\n').filter((line) => line.includes('image-pro-no-licence'))).toEqual([
    expect.stringMatching(/: controlPlane\.coredns\.embedded, integrations\.certManager\.enabled\.$/),
  ])
  expect([code, (await run('--licence=none')).code]).toEqual([0, 1])
})
