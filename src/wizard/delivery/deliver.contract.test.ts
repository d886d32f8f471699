import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { parse, parseAllDocuments } from 'yaml'
import { spawnSync } from '../../testing/child-process.setup.ts'
import { joinScriptParts, type DownloadFormatId } from '../../core/exchange/installers/index.ts'
import { targets } from '../../core/exchange/installers/shared/target-input.fixture.ts'
import {
  applyPatch,
  defaultConfig,
  getAtPath,
  isInstallerId,
  type Json,
  type JsonObject,
  mergeValuesInOrder,
  memoizePerObject,
  type Fleet,
  type Config,
} from '../../core/index.ts'
import { evaluateRepository, toPlainJson } from '../../repositories/index.ts'
import { sampleOf } from '../../testing/test-depth.setup.ts'
import { acted, typed, viewOf } from '../actions/wander.fixture.ts'
import { delivered } from './deliver.fixture.ts'
import type { Delivery } from './deliver.ts'
import { findSecrets, listSecretHandlings } from './secrets.ts'

const mark = 'Tr0ub4dor'
/** Has the syntax of the shell, sed, Terraform, Flux and Go templates. */
const awkward = `${mark}-$$-\${x}-{{ .y }}-"'\\&,ä`

/** A secret in a list, one that depends on the name, one in a comment, and other settings beside them. */
const typeForm = (password: string, name: string) =>
  Object.entries({
    'controlPlane.statefulSet.env': [
      { name: 'LEVEL', value: 'on' },
      { name: 'DB_PASSWORD', value: password },
    ],
    'controlPlane.statefulSet.annotations': { team: name },
    'controlPlane.statefulSet.resources.limits.ephemeral-storage': null,
    'controlPlane.backingStore.database.external': {
      enabled: true,
      dataSource: `postgres://vc:${mark}@db:5432/${name}`,
    },
  }).reduce((config, [path, value]) => typed(config, path, value), {
    ...defaultConfig,
    text: `# Ours\n# token: ${mark}-2\n`,
  })

const forms = new Map<string, Config>()

/** Typed once, because the tests of all tools share a few forms. */
function formWith(password: string, name: string): Config {
  const form = forms.get(password + name) ?? typeForm(password, name)
  forms.set(password + name, form)
  return form
}

const memberView = memoizePerObject((form: Config, name: string) =>
  viewOf(acted(form, { type: 'name', name })),
)

/** Git is real. The others keep what they read, and fail for a file that does not exist. */
const standIns = `
keep() { to=$1; shift; for file do echo ---; cat "$file"; done >> "$HOME/$to"; }
values() { to=$1; for word do case $word in --values=*) keep "$to" "\${word#*=}" ;; esac; done; }
helm() { shift; [ "$1" != --install ] || shift; values "$@"; }
vcluster() { shift; values "$@"; }
kubectl() { for word do case $word in
  --filename=*/|--kustomize=.) keep applied manifests/* ;;
  --filename=*) keep applied "\${word#*=}" ;;
esac; done; }
gh() { cat > "$HOME/$3"; }
git() { [ "$1" = push ] || command git -c user.name=a -c user.email=a@example.com "$@"; }
sh() { /bin/sh -ec "$STAND_INS$(cat "$1")" "$1"; }
argocd() { :; }
terraform() { :; }
`

/** Unpacks a download in a new repository, and follows the steps that use its files. */
function follow({ files, steps }: Delivery) {
  const home = mkdtempSync(join(tmpdir(), 'delivery-'))
  onTestFinished(() => rmSync(home, { recursive: true }))
  const cwd = join(home, 'repository')
  const toFillIn = steps.find(({ id }) => id === 'fill-in')?.note ?? ''
  for (const { name, text } of files) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true })
    writeFileSync(join(cwd, name), toFillIn.includes(` ${name}`) ? text.replaceAll('REPLACE-ME', mark) : text)
  }
  const sh = (script: string, variables = {}) => {
    const env = { PATH: process.env.PATH, HOME: home, RUNNER_TEMP: home, STAND_INS: standIns, ...variables }
    const { status, stdout, stderr } = spawnSync('/bin/sh', ['-ec', standIns + script], {
      cwd,
      env,
      encoding: 'utf8',
    })
    if (status !== 0) throw new Error(stderr)
    return stdout
  }
  const used = steps.filter(({ id }) => ['secrets', 'commit', 'install'].includes(id))
  sh(['git init; touch ../applied', ...used.map(({ script }) => joinScriptParts(script))].join('\n'))
  const read = (file: string) => readFileSync(join(cwd, file), 'utf8')
  const inGit = () => new Map((sh('git ls-files').match(/.+/g) ?? []).map((file) => [file, read(file)]))
  const documents = (file: string) =>
    parseAllDocuments(read(`../${file}`)).flatMap((document) => document.toJS() ?? [])
  return {
    sh,
    read,
    inGit,
    documents,
    applied: (kind: string) => documents('applied').filter((object) => object.kind === kind),
  }
}

type Reader = (host: ReturnType<typeof follow>, name: string, kind: string) => unknown

const byHelm: Reader = ({ sh, read, documents }, name, kind) => {
  if (kind === 'pull-requests') {
    const text = read('.github/workflows/vcluster.yaml').replaceAll(
      '${{ github.event.pull_request.number }}',
      '7',
    )
    const { env, jobs } = parse(
      text.replace(/\$\{\{ secrets\.(VCLUSTER\w+) \}\}/, (_, key) => JSON.stringify(read(`../${key}`))),
    )
    const step = jobs.create.steps.find((candidate: JsonObject) => candidate.name === 'Create or upgrade')
    sh(`git clone . ../runner; cd ../runner\n${step.run}`, { ...env, ...step.env })
  }
  return mergeValuesInOrder(documents(name))
}

/** Flux and Argo CD see only what was committed or applied. */
const byController: Reader = ({ inGit, read }, name) => {
  const { clusters } = evaluateRepository(new Map([...inGit(), ['applied.yaml', read('../applied')]]))
  const cluster = clusters.find((other) => other.name.value === name)
  return cluster && toPlainJson(cluster.values)
}

const configOf = (objects: Json[]) =>
  objects.flatMap((object) => getAtPath(object, ['data', 'config.yaml']) ?? [])

/** The values that each tool gives to the chart. */
const readers: Record<string, Reader> = {
  helm: byHelm,
  vcluster: byHelm,
  platform: byHelm,
  docker: byHelm,
  flux: byController,
  'argo-cd'(host, name, kind) {
    if (kind !== 'pull-requests') return byController(host, name, kind)
    const { valueFiles, values } = host.applied('ApplicationSet')[0].spec.template.spec.sources[0].helm
    const own = String(values).replaceAll(/\{\{ (.*?) \}\}/g, (_, action) =>
      action === '.number' ? '7' : JSON.parse(action),
    )
    return mergeValuesInOrder([
      parse(host.inGit().get(valueFiles[0].replace('$files/', '')) ?? ''),
      parse(own),
    ])
  },
  terraform({ read }, name, kind) {
    const folder = kind === 'one' ? '.' : 'vclusters'
    const list = read(`${folder}/main.tf`)
      .replace(/[^]*values = /, '')
      .replaceAll('${each.key}', name)
    return mergeValuesInOrder(
      (list.match(/(?<=\{path.module\})[^"]+/g) ?? []).map((file) => parse(read(folder + file)) ?? {}),
    )
  },
  'cluster-api': ({ applied }) => parse(applied('VCluster')[0].spec.helmRelease.values),
}

const ways = [
  // The script of Standalone needs root. It reads the same single file as Docker.
  ...targets.flatMap(({ id }) =>
    ['values', 'standalone'].includes(id) ? [] : [[id, 'one', ['my-vcluster']]],
  ),
  ...['helm', 'vcluster', 'argo-cd', 'flux', 'terraform'].map((id) => [id, 'several', ['blue', 'red']]),
  ...['helm', 'vcluster', 'argo-cd'].map((id) => [id, 'pull-requests', ['pr-7']]),
] as [DownloadFormatId, Fleet['kind'], [string]][]

const found = findSecrets(formWith(mark, 'a'), viewOf(formWith(mark, 'a')))

describe.each(ways)('%s, %s', (target, kind, names) => {
  const fleet = { kind, names, repository: 'https://github.com/acme/platform.git' }
  const tool = isInstallerId(target) ? target : undefined
  const choices = listSecretHandlings(applyPatch(defaultConfig, { cluster: { tool, fleet } }), target, found)
  // With placeholders, a tool gets the same files as with one of the other choices.
  const isFilledIn = sampleOf(ways, 3).some((way) => way[0] === target && way[1] === kind)

  test.each(choices.filter((choice) => isFilledIn || choice !== 'placeholders'))(
    'secrets %s: the steps install the values of the form',
    (choice) => {
      const password = choice === 'placeholders' ? mark : awkward
      const delivery = delivered(formWith(password, kind === 'one' ? names[0] : 'each-vcluster'), target, {
        fleet,
        choice,
      })
      expect(delivery.secretHandling).toBe(choice)
      const host = follow(delivery)
      for (const name of names) {
        const { minimalOverrides, manifests } = memberView(formWith(password, name), name)
        const [installed, wanted] = readers[target]
          ? [readers[target](host, name, kind), minimalOverrides]
          : [configOf(host.applied('Secret')), configOf(manifests.flatMap(({ object }) => object ?? []))]
        expect(installed).toEqual(wanted)
      }

      const texts = JSON.stringify([delivery.steps, delivery.notes])
      const saved = ['config.yaml', ...delivery.files.map(({ name }) => name)].join()
      expect((texts.match(/[\w/.-]+\.(?:yaml|tf)\b/g) ?? []).filter((file) => !saved.includes(file))).toEqual(
        [],
      )
      expect(texts).not.toContain(mark)
      expect(choice === 'placeholders' ? JSON.stringify(delivery.files) : '').not.toContain(mark)

      if (choice === 'separateFiles') host.sh('git add --all')
      const leaks = [...host.inGit()].filter(
        ([, text]) => text.includes(mark) || text.includes('config.yaml:'),
      )
      expect(choice === 'included' && choice !== choices[0] ? [] : leaks).toEqual([])
    },
  )
})

test.each(['values-file', 'manifests', 'everything'] as const)(
  '%s: Git ignores every file with a secret',
  (parcel) => {
    const host = follow(delivered(formWith(awkward, 'a'), 'helm', { kind: parcel }))
    const tracked = host.sh('git add --all; git diff --cached')
    expect(tracked).not.toMatch(new RegExp(`${mark}|config.yaml:`))
    expect(tracked.includes('# Ours')).toBe(parcel !== 'manifests')
  },
)

test('closing a pull request removes its cluster without pull_request_target', () => {
  const { files } = delivered(defaultConfig, 'helm', {
    fleet: { kind: 'pull-requests', names: [], repository: '' },
  })
  expect(files[0]?.text).toMatch(/pull_request:\n +types: .*closed/)
})

test.each(['one', 'several'] as const)('Terraform users learn that plans print passwords: %s', (kind) => {
  const overrides = {
    controlPlane: { statefulSet: { env: [{ name: 'DB_PASSWORD', value: 'Zq7hunter2x' }] } },
  }
  const { notes } = delivered({ ...defaultConfig, overrides }, 'terraform', {
    fleet: { kind, names: ['a'], repository: '' },
  })
  expect(notes.join()).toContain('Since provider 2.10')
})
