import { expect, test } from 'vitest'
import { parseDocument } from 'yaml'
import {
  applyPatch,
  convertSecretsCommentToTodos,
  defaultConfig,
  readFileHeader,
  listPathsLeftInSecretsFile,
  setFileHeader,
  type Config,
} from '../../../core/index.ts'
import { sampleOf } from '../../../testing/test-depth.setup.ts'
import {
  acted,
  clicked,
  controlsOf,
  firstVisit,
  resultOf,
  typed,
  viewOf,
} from '../../actions/wander.fixture.ts'
import { delivered } from '../../delivery/deliver.fixture.ts'
import { platforms } from '../../form/conditions.ts'
import { parseDownloadComments, buildEditorChangePatch } from './open-file.ts'
import { parseValuesOrEmpty } from './starting-point-diff.ts'
import { allPresets } from './presets.ts'
import { newestOf } from '../../../testing/versions.fixture.ts'

const fileOf = (config: Config): string => viewOf(config).valuesYaml
const pasted = (config: Config, text: string): Config =>
  applyPatch(config, buildEditorChangePatch(config, text, fileOf(config)))
const named = (config: Config): Config =>
  acted(config, { type: 'edit', patch: { release: { name: 'shop', namespace: 'sales' } } })

test.each([
  ['platform: eks', 'etcd-backups: s3', 'alerts: on'],
  ['platform: gke', 'preset: try-out', 'option.offline: on', 'chart: 0.33', 'hardening: on'],
  ['platform: aks', 'option.rootless: on', 'failures: none'],
])('download, reformat, reopen and answer equals answering: %s, %s', { timeout: 60_000 }, (...clicks) => {
  const form = named(clicked(firstVisit(), ...clicks))
  // A file has neither earlier answers, nor whether its starting point was clicked.
  const config = applyPatch(form, { aside: [], start: { ...form.start, isGiven: undefined } })
  const reopened = pasted(firstVisit(), parseDocument(fileOf(config)).toString({ indent: 4 }))
  const shown = (at: Config) => controlsOf(at).map(({ name, chosen }) => [name, chosen])
  expect(shown(reopened)).toEqual(shown(config))
  for (const { name, answers, chosen, click } of sampleOf(controlsOf(config), 4, clicks.length))
    for (const answer of answers.filter((other) => other !== chosen).slice(0, 7))
      expect([name, answer, resultOf(click(reopened, answer))]).toEqual([
        name,
        answer,
        resultOf(click(config, answer)),
      ])
})

test('the header stays true in a file that the user has typed in', () => {
  const edited = pasted(firstVisit(), `${fileOf(firstVisit())}# Mine\n`)
  expect(fileOf(named(clicked(edited, 'platform: gke', 'chart: 0.34'))).split('\n', 3)).toEqual([
    `# Highly available on Google GKE, vCluster ${newestOf('0.34')}`,
    '# Name shop, namespace sales.',
    'controlPlane:',
  ])
  expect(fileOf(applyPatch(edited, { release: { namespace: 'a.\nevil: 1' } }))).not.toContain('evil')
})

test.each(allPresets.map(({ id }) => id))('the header can name the starting point %s', (id) => {
  for (const { id: platform } of platforms) {
    const header = {
      version: '0.36.1',
      platform,
      zones: 3,
      name: 'a',
      namespace: 'b',
      origin: [id, 'offline', 'rootless'],
    }
    expect(readFileHeader(setFileHeader('a: 1\n', header))).toEqual(header)
  }
})

test('a download of 1.2.0 gives no namespace', () => {
  const text = named(clicked(firstVisit(), 'platform: eks')).text.replaceAll(
    /^( *)matchExpressions:\n.*\n.*Exists/gm,
    '$1  release: shop',
  )
  expect(parseDownloadComments(text)).toMatchObject({
    version: '0.38',
    platform: 'eks',
    name: 'shop',
    namespace: '',
  })
})

const source = 'controlPlane.backingStore.database.external.dataSource'
const withPassword = (config: Config): Config =>
  typed(clicked(config, 'store: external-database'), source, 'postgres://u:s3cr3t@db/x')

test.each(['telemetry:\n  enabled: false\n', 'logging:\n  encoding: json\nsync: {}\nrbac: {}\n', 'sync: {}'])(
  'another file inherits no password and no mark: %j',
  (text) => {
    const first = clicked(
      withPassword(pasted(defaultConfig, 'logging:\n  encoding: json\n')),
      'store: sqlite',
    )
    expect(JSON.stringify(first)).toContain('s3cr3t')
    const marked = applyPatch(first, { notSecret: [{ path: ['a'], value: 's3cr3t' }] })
    expect(JSON.stringify(pasted(marked, text))).not.toContain('s3cr3t')
  },
)

test('a download names the settings of its second file', () => {
  const config = withPassword(firstVisit())
  const text = delivered(config, 'helm').files.find(({ name }) => name === 'values.yaml')?.text ?? ''
  expect(listPathsLeftInSecretsFile(text, parseValuesOrEmpty(text))).toEqual([source.split('.')])
  expect(listPathsLeftInSecretsFile(text, config.overrides)).toEqual([])
  expect(convertSecretsCommentToTodos(text, parseValuesOrEmpty(text))).toContain('# dataSource: TO FILL IN')
})
