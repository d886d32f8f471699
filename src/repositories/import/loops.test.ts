import { expect, test } from 'vitest'
import { appSet, chartFields } from '../trace/find-clusters.fixture.ts'
import { compareRepositories } from '../compare/compare-repositories.ts'

type Files = Record<string, string>

const release = (loop: string, name = 'each.key'): string =>
  `resource "helm_release" "vc" {\n ${loop}\n name = ${name}\n repository = "https://charts.loft.sh"\n chart = "vcluster"\n}\n`
const teams = 'variable "teams" {\n default = ["a", «"b"»]\n}\n'
const root = (loop: string, name?: string): Files => ({ 'main.tf': release(loop, name), 'vars.tf': teams })
const call = (body: string, source = './m'): string => `module "m" {\n source = "${source}"\n ${body}\n}\n`
const each = release('for_each = toset(var.teams)')

/** The new version lacks the text between « and ». */
async function changesOf(files: Files): Promise<string> {
  const version = (drop: RegExp) => ({
    folder: 'r',
    files: Object.entries(files).map(([name, text]) => ({
      name: `r/${name}`,
      text: text.replaceAll(drop, ''),
    })),
  })
  const { clusters, unchangedCount } = await compareRepositories(version(/[«»]/g), version(/«[^»]*»/g))
  const changes = clusters.map(
    ({ latestSnapshot, after, unknownReasons }) =>
      unknownReasons[0] ?? `${after ? '+' : '-'}${latestSnapshot.name}`,
  )
  return [...changes, unchangedCount].join(' ')
}

test.each<[string, Files, string]>([
  ['a set', root('for_each = toset(var.teams)'), '-b 1'],
  ['comments', root('for_each = toset([\n"a", # "c",\n«"b"»\n])'), '-b 1'],
  ['the last item', root('for_each = {«b = 1»}'), '-b 0'],
  [
    'a filter',
    root('for_each = { for t in var.teams : t => { n = "x-${t}" } if t != "a" }', 'each.value.n'),
    '-x-b 0',
  ],
  ['count', root('count = length(var.teams)', 'var.teams[count.index]'), '-b 1'],
  ['an index that shifts', root('count = 1« + 1»', '[«"a", »"b"][count.index]'), '-a inputs 0'],
  ['the only .tfvars file', { 'main.tf': each, 'live.tfvars': 'teams = ["a", «"b"»]' }, '-b 1'],
  ['all items', root('count = «2 + »0', '"v${count.index}"'), '-v0 -v1 0'],
  ['a switch', root('count = contains(var.teams, "b") ? 1 : 0', '"b"'), '-b 0'],
  ['tfvars', { 'main.tf': each, 'terraform.tfvars': 'teams = ["a", «"b"»]' }, '-b 1'],
  ['a loop in a module', { 'main.tf': teams + call('teams = var.teams'), 'm/main.tf': each }, '-b 1'],
  ['a module', { 'main.tf': call('count = «1 + »0'), 'm/main.tf': release('', '"b"') }, '-b 0'],
  ['an unknown function', root('for_each = setunion(var.teams)'), 'inputs 0'],
  ['an unknown name', root('for_each = toset(var.teams)', 'md5(each.key)'), 'inputs 0'],
  ['an unrelated variable', root('for_each = data.http.teams.all'), '1'],
  ['a cycle', { 'main.tf': `locals {\n a = local.a\n}\n${release('for_each = local.a')}` }, '1'],
  [
    'a data file',
    { 'main.tf': release('for_each = yamldecode(file("t.yaml"))'), 't.yaml': 'a: 1\n«b: 2»' },
    'inputs 0',
  ],
  ['-var-file', { 'main.tf': each, 'env/live.tfvars': 'teams = ["a", «"b"»]' }, 'inputs 0'],
  [
    'nested modules',
    {
      'main.tf': call('for_each = {a = 1, «b = 2»}'),
      'm/main.tf': call('', '../n'),
      'n/main.tf': release('', '"vc"'),
    },
    'inputs 0',
  ],
  [
    'a Platform resource',
    {
      'main.tf': `${teams}resource "loft_virtual_cluster" "vcluster" {\n for_each = toset(var.teams)\n name = each.key\n values = "sync: {}"\n}\n`,
    },
    'inputs 0',
  ],
  [
    'a script',
    { 'up.sh': 'for t in $(yq .[] t.yaml); do\n vcluster create "$t"\ndone\n', 't.yaml': '[a, «b»]' },
    'inputs 0',
  ],
  [
    'a generator',
    {
      'set.yaml': appSet(
        'clusters: {«selector: {matchLabels: {a: b}}»}',
        `${chartFields}, helm: {releaseName: vc}`,
      ),
    },
    'inputs 0',
  ],
])('compares a loop with %s', async (_, files, expected) => {
  expect(await changesOf(files)).toBe(expected)
})
