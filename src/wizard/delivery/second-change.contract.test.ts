import { describe, expect, test } from 'vitest'
import {
  findHostlessInstaller,
  isInSecretsFolder,
  joinScriptParts,
  type DownloadFile,
  getDownloadFormat,
} from '../../core/exchange/installers/index.ts'
import {
  applyPatch,
  computeEffectiveValues,
  type JsonObject,
  emptyStartingPoint,
  memoizePerObject,
  installerIds,
  installerTraitsById,
  type Config,
} from '../../core/index.ts'
import { commandsIn } from '../../operate/runbook/stores/stand-ins.fixture.ts'
import { listProgramCalls } from '../../operate/runbook/write.ts'
import { afterGitApply, changeInFiles } from '../../repositories/edit/file-change.setup.ts'
import { listClustersInFiles } from '../../repositories/index.ts'
import { sampleOf } from '../../testing/test-depth.setup.ts'
import { acted, environment, clicked, firstVisit, typed } from '../actions/wander.fixture.ts'
import { delivered } from './deliver.fixture.ts'
import { buildOverridesWithSecretReferences } from './secret-references.ts'
import { newestOf } from '../../testing/versions.fixture.ts'

const size = 'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.size'
const env = 'controlPlane.statefulSet.env'
const password = (value: string) => [{ name: 'DB_PASSWORD', value }]
const plain = acted(clicked(firstVisit(), 'chart: 0.35'), { type: 'name', name: 'red' })
const withPassword = typed(plain, env, password('Zq7hunter2x'))
const several = { kind: 'several', names: ['red', 'blue', 'green'], repository: '' } as const

const downloads = installerIds
  .filter((tool) => !findHostlessInstaller(getDownloadFormat(tool)))
  .flatMap((tool) =>
    [undefined, ...(installerTraitsById[tool].hasFleet ? [several] : [])].map((fleet) => ({ tool, fleet })),
  )
  .flatMap((download) => [false, true].map((hasSecret) => ({ ...download, hasSecret })))

const changes: readonly (readonly [string, (config: Config) => Config])[] = [
  ['change', (config) => typed(config, size, '20Gi')],
  ['add', (config) => typed(config, 'logging.encoding', 'json')],
  ['remove', (config) => typed(config, 'controlPlane.statefulSet.resources.requests.cpu', undefined)],
  ['upgrade', (config) => clicked(config, 'chart: 0.37')],
]

/** What Helm gets for each virtual cluster. */
const stateOf = (label: string, chart: string, overrides: JsonObject) => [
  label,
  chart,
  computeEffectiveValues(environment.getCatalog(chart).defaults, overrides),
]

const filesOf = memoizePerObject(
  ({ tool, fleet, hasSecret }: (typeof downloads)[number]) =>
    delivered(hasSecret ? withPassword : plain, tool, fleet && { fleet }).files,
)
const clustersOf = memoizePerObject((files: readonly DownloadFile[]) => listClustersInFiles(files))

describe.each(downloads)('$tool, $fleet.kind, with a secret: $hasSecret', (download) => {
  const { tool, fleet, hasSecret } = download
  const cases = changes.flatMap(([name, change]) =>
    (fleet ? [false, true] : [false]).map((isForAll) => ({ name, change, isForAll })),
  )

  test.each(sampleOf(cases, 3, tool.length + Number(hasSecret)))(
    '$name, for all: $isForAll',
    async ({ name, change, isForAll }) => {
      const files = filesOf(download)
      const result = await changeInFiles(files, 'red', change, isForAll)
      expect(result.manualInstructions).toEqual([])
      const expected = (await clustersOf(files)).map(({ uniqueLabel, importedRelease }) => {
        const before = { ...plain, start: emptyStartingPoint, overrides: importedRelease.values }
        const expectedForOthers = () => (isForAll ? change(before) : before)
        const { chart, overrides } = uniqueLabel === 'red' ? result.config : expectedForOthers()
        return stateOf(uniqueLabel, chart, overrides)
      })
      const after = await listClustersInFiles(afterGitApply(files, result.patches))
      expect(
        after.map(({ uniqueLabel, importedRelease }) =>
          stateOf(uniqueLabel, importedRelease.declaredChart?.minor ?? '', importedRelease.values),
        ),
      ).toEqual(expected)
      const names = result.files.map((file) => file.name)
      let place = /values.yaml$/
      if (!fleet) place = /./
      else if (!isForAll) place = /clusters\/red/
      else if (name === 'upgrade') place = /\/clusters\//
      expect(names).toEqual(Array(isForAll && name === 'upgrade' ? 3 : 1).fill(expect.stringMatching(place)))
      // Each command names files that the user has.
      const read = result.steps
        .flatMap(({ blocks }) => listProgramCalls(blocks))
        .filter(({ program }) => /^(?:kubectl|helm|vcluster)$/.test(program))
      const missing = read
        .flatMap(({ readFiles }) => readFiles)
        .filter((file) => !file.startsWith('$work') && !files.some((own) => own.name === file))
      expect(missing).toEqual([])
    },
  )

  test('a new password never reaches a file in Git', async () => {
    const { files, manualInstructions, steps } = await changeInFiles(filesOf(download), 'red', (config) =>
      typed(config, env, password('N3wPassw0rd')),
    )
    expect(files.length + manualInstructions.length).toBeGreaterThan(0)
    expect(JSON.stringify([files.filter(({ name }) => !isInSecretsFolder(name)), steps])).not.toContain(
      'N3wPassw0rd',
    )
  })
})

test.each(['argo-cd', 'flux', 'helm', 'terraform'] as const)(
  'a checkout without the private folder shows every cluster of %s',
  async (tool) => {
    const { files } = delivered(withPassword, tool, { fleet: several })
    const clusters = await listClustersInFiles(files.filter(({ name }) => !isInSecretsFolder(name)))
    const rows = clusters.map(
      ({ uniqueLabel, importedRelease }) =>
        `${uniqueLabel} ${importedRelease.exactChartVersion} ${importedRelease.notes.some(({ mayHideAnySetting }) => mayHideAnySetting)}`,
    )
    expect(rows.toSorted()).toEqual(
      ['blue', 'green', 'red'].map((name) => `${name} ${newestOf('0.35')} true`),
    )
  },
)

test('the files are changed once for all, after every backup and before anything is deleted', async () => {
  const { files } = delivered(plain, 'flux', { fleet: several })
  const { steps } = await changeInFiles(files, 'red', (config) => typed(config, size, '20Gi'), true)
  const commands = steps.flatMap(({ blocks }) => commandsIn(blocks)).join('\n')
  const events = commands
    .match(/clusters='.*'|snapshot save|flux suspend|git apply \w|--cascade=orphan|flux resume/g)
    ?.map((event) => (/^clusters='\S+ \S+ \S+'$/.test(event) ? 'for 3' : event))
    ?.join()
  expect(events).toMatch(
    /^(for 3,)+snapshot save,(for 3,)+flux suspend,(for 3,)*git apply v,for 3,--cascade=orphan,(for 3,)+flux resume(,for 3)*$/,
  )
})

test('with references to Secrets, Git has all files of Argo CD, and Install creates the Secrets for each team', () => {
  const proxy = { name: 'HTTPS_PROXY', value: 'http://me:Zq7hunter2x@proxy.example:3128' }
  const url = { name: 'DB_URL', value: 'postgres://me:Zq7hunter2x@db.example/a' }
  const form = applyPatch(typed(plain, env, [...password('Zq7hunter2x'), url, proxy]), {
    cluster: { tool: 'argo-cd' },
  })
  const { files, steps } = delivered(
    applyPatch(form, { overrides: buildOverridesWithSecretReferences(form) ?? {} }),
    'argo-cd',
    { fleet: several },
  )
  expect(JSON.stringify([files, steps])).not.toMatch(/Zq7hunter2x|do-not-commit/)
  const commands = steps.map(({ script }) => joinScriptParts(script)).join('\n')
  expect(commands).toMatch(/DB_PASSWORD='PASSWORD'\s[^]*--namespace=vcluster-green[^]*git add/)
  expect(commands).toMatch(/create secret generic proxy-login[^]*password='PERCENT_ENCODED_PASSWORD'/)
  expect(commands).toContain("DB_URL='WHOLE_URL'")
  expect(steps.map(({ note }) => note).join(' ')).toMatch(/whole value of the variable.*%40/)
})
