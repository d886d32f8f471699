import { expect, test } from 'vitest'
import { listPatchReleases } from '../../core/chart/releases/newest-patch.ts'
import { decodeLink, encodeAddressBarFragment, encodeLink } from '../../core/exchange/share/index.ts'
import {
  chartMinorsNewestFirst,
  type Config,
  defaultConfig,
  readFileHeader,
  setHeaderVersion,
} from '../../core/index.ts'
import { sampleOf } from '../../testing/test-depth.setup.ts'
import { loadNewestVersions, newestOf } from '../../testing/versions.fixture.ts'
import { delivered } from '../delivery/deliver.fixture.ts'
import { reloaded } from './moves.fixture.ts'
import { buildEditorChangePatch } from './perform.ts'
import { acted, clicked, firstVisit, typed, viewOf } from './wander.fixture.ts'

const fileOf = (config: Config): string => viewOf(config).valuesYaml
const versionOf = (config: Config | null) => config && readFileHeader(fileOf(config))?.version
const choose = (config: Config, answer: string) =>
  acted(config, { type: 'answer', question: 'chart', answer })

const edit = (config: Config, text: string, isTyped = false): Config =>
  acted(config, {
    type: 'edit-without-follow-ups',
    patch: buildEditorChangePatch(config, text, fileOf(config), { isTyped }),
  })

/** Pastes a download of this release over the work of a first visit. */
const open = (version: string): Config =>
  edit(firstVisit(), fileOf(choose(clicked(firstVisit(), 'platform: eks'), version)))

function openLink(fragment: string | null): Config {
  const link = decodeLink(fragment ?? '', defaultConfig)
  if (!link.ok) throw new Error(link.message)
  return link.config
}

const linkOf = (config: Config) => encodeLink(config, defaultConfig, {}, { withComments: true }).fragment

test.each(sampleOf(chartMinorsNewestFirst.flatMap(listPatchReleases), 12))(
  'a file of %s installs that release, also from its draft, link and address',
  (version) => {
    const opened = open(version)
    const copies = [
      reloaded(opened),
      openLink(linkOf(opened)),
      openLink(encodeAddressBarFragment(opened, defaultConfig)),
    ]
    for (const config of [opened, ...copies]) {
      if (!config) throw new Error('the draft was rejected')
      expect(JSON.stringify(viewOf(config).manifests)).toContain(`"chart":"vcluster-${version}"`)
      for (const tool of ['helm', 'flux', 'argo-cd', 'terraform'] as const) {
        const named = JSON.stringify(delivered(config, tool)).match(/\b0\.[2-9]\d\.\d+/g)
        expect(new Set(named)).toEqual(new Set([version]))
      }
    }
  },
)

test('a pasted file that differs only in its patch release is opened, but typing states nothing', () => {
  const text = setHeaderVersion(fileOf(firstVisit()), '0.38.0')
  expect(versionOf(edit(firstVisit(), text))).toBe('0.38.0')
  expect(versionOf(edit(firstVisit(), text, true))).toBe(newestOf('0.38'))
})

test('the old header does not return after the newest patch release was chosen', () => {
  const updated = choose(open('0.38.0'), '0.38')
  expect(readFileHeader(updated.text)?.version).toBe('0.38.0')
  for (const config of [
    updated,
    reloaded(updated),
    openLink(linkOf(updated)),
    reloaded(openLink(linkOf(updated))),
  ])
    expect(versionOf(config)).toBe(newestOf('0.38'))
})

test.each([
  { there: 'distro: k3s', back: 'distro: k8s', meanwhile: newestOf('0.32') },
  { there: 'chart: 0.36', back: 'chart: 0.37.7', meanwhile: newestOf('0.36') },
  { there: 'preset: try-out', back: 'preset: ha', meanwhile: '0.37.7' },
])('a stated release returns after $there and $back', ({ there, back, meanwhile }) => {
  const opened = open('0.37.7')
  const away = clicked(opened, there)
  const returned = back.startsWith('chart') ? choose(away, '0.37.7') : clicked(away, back)
  expect([versionOf(away), versionOf(returned)]).toEqual([meanwhile, '0.37.7'])
  expect(returned.overrides).toEqual(opened.overrides)
})

test('the default of the newest release is a real setting on an earlier one', async () => {
  const { kubernetes } = await loadNewestVersions('0.38')
  const config = typed(open('0.38.0'), 'controlPlane.distro.k8s.image.tag', kubernetes)
  expect(JSON.stringify(viewOf(config).manifests)).toContain(`/kubernetes:${kubernetes}"`)
})

test('the FIPS image follows the patch release', async () => {
  const { kubernetes } = await loadNewestVersions('0.38')
  const withFips = clicked(open('0.38.0'), 'fips: on')
  expect(fileOf(withFips)).toContain('v1.36.6-fips')
  expect(fileOf(choose(withFips, '0.38'))).toContain(`${kubernetes}-fips`)
})

test.each([
  { version: '0.38.0', path: 'controlPlane.coredns.deployment.autoscaling.enabled', since: '0.38.1' },
  { version: '0.36.1', path: 'sync.fromHost.volumeSnapshotClasses.enabled', since: '0.36.2' },
])('on $version, the fix for $path keeps the setting', ({ version, path, since }) => {
  const config = typed(open(version), path, true)
  const errors = viewOf(config).findings.filter(({ severity }) => severity === 'error')
  expect(errors).toMatchObject([{ message: expect.stringContaining(`exists from chart ${since}`) }])
  const fixed = acted(config, { type: 'fix', patch: errors[0]?.fix?.patch ?? {} })
  expect(fixed.overrides).toEqual(config.overrides)
  expect(viewOf(fixed).helmRejections).toEqual([])
})
