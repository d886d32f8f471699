import { expect, test } from 'vitest'
import { applyPatch } from '../../core/index.ts'
import { blocksOfStep } from '../../operate/plan/plan-between.fixture.ts'
import { commandsIn, wordsIn } from '../../operate/runbook/stores/stand-ins.fixture.ts'
import { afterGitApply, changeInFiles } from './file-change.setup.ts'
import { application, filesOf, helmCommand, release, type Texts } from './files.fixture.ts'
import { newestOf } from '../../testing/versions.fixture.ts'

const upgrade = (texts: Texts, label = 'red') =>
  changeInFiles(filesOf(texts), label, (config) => applyPatch(config, { chart: '0.36' }))

/** The words and commands of a step, on one line. */
async function readStep(texts: Texts, step: string): Promise<string> {
  const blocks = blocksOfStep(await upgrade(texts), step)
  return [wordsIn(blocks), ...commandsIn(blocks)].join(' ').replaceAll(/(?: \\)?\s+/g, ' ')
}

const helmRelease = (more = '', name = '"red"'): string => `resource "helm_release" "tenant" {
  ${more}
  name       = ${name}
  namespace  = ${name}
  repository = "https://charts.loft.sh"
  chart      = "vcluster"
  version    = "0.35.3"
}
`
const tenants = `variable "tenants" {\n  default = {}\n}\n${helmRelease('for_each = var.tenants', 'each.key')}`
const redTenant = 'tenants = { red = {} }\n'
const complete = application('red').replace('{name: red}', '{name: red, namespace: argocd}')
const values = { 'red.yaml': 'telemetry:\n  enabled: false\n' }
const script = (line: string): Texts => ({ ...values, 'install.sh': line })
const create = 'vcluster create red -n red --connect=false --chart-version 0.35.3 -f red.yaml'

test.each<[string, Texts, string]>([
  ['a module without variables', { 'main.tf': helmRelease() }, ' terraform apply deployed='],
  [
    'tenants in a file of variables',
    { 'live/main.tf': tenants, 'live/staging.tfvars': redTenant },
    ' terraform -chdir=live apply -var-file=staging.tfvars deployed=',
  ],
  [
    'variables that Terraform finds',
    { 'main.tf': tenants, 'terraform.tfvars': redTenant },
    ' terraform apply deployed=',
  ],
  [
    'a complete Application',
    { 'red.yaml': complete },
    'kubectl apply --filename=red.yaml && argocd app sync red',
  ],
  [
    'a Makefile that only creates',
    { ...values, Makefile: `up:\n\t${create}\n` },
    `${newestOf('0.36')} --values=red.yaml --upgrade`,
  ],
  ['a plain command of Helm', script(helmCommand('red', '-f red.yaml --wait')), 'helm upgrade red vcluster'],
  [
    'a slow HelmRelease',
    { 'red.yaml': release('red', '  timeout: 5m\n  upgrade: {timeout: 1h}\n') },
    '--timeout=65m',
  ],
  ['a range of versions', { 'red.yaml': release('red', '', '0.35.x') }, "grep -E '0.36.[0-9]+(_|$)'"],
])('the ordinary command is printed for %s', async (_, texts, command) => {
  expect(await readStep(texts, 'upgrade')).toContain(command)
})

test.each<[string, Texts]>([
  ['several files of variables', { 'main.tf': helmRelease(), 'a.tfvars': 'a = 1\n', 'b.tfvars': 'a = 2\n' }],
  ['variables in another folder', { 'main.tf': helmRelease(), 'env/prod.tfvars': 'a = 1\n' }],
  ['a variable without a value', { 'main.tf': helmRelease('description = var.owner') }],
  [
    'a file that overrides a default which we read',
    { 'main.tf': `variable "a" {\n  default = 1\n}\n${helmRelease()}`, 'prod.tfvars': 'a = 2\n' },
  ],
  ['workspaces', { 'main.tf': helmRelease('description = terraform.workspace') }],
  ['variables of a script', { 'main.tf': helmRelease(), 'deploy.sh': 'terraform apply -var a=1\n' }],
  [
    'a module that a module calls',
    {
      'live/main.tf': 'module "a" {\n  source = "../team"\n}\n',
      'team/main.tf': 'module "b" {\n  source = "../tenant"\n}\n',
      'tenant/main.tf': helmRelease(),
    },
  ],
  ['an Application without a namespace', { 'red.yaml': application('red') }],
  [
    'an Application of a kustomization',
    { 'red.yaml': complete, 'kustomization.yaml': 'resources: [red.yaml]\n' },
  ],
  [
    'an Application in a chart',
    { 'Chart.yaml': 'apiVersion: v2\nname: top\nversion: 0.1.0\n', 'templates/red.yaml': complete },
  ],
  ['an Application with a variable', { 'red.yaml': complete.replace('spec:', 'spec:\n  project: ${TEAM}') }],
  [
    'an Application for another cluster',
    { 'red.yaml': complete.replace('{namespace: red}', '{namespace: red, name: far}') },
  ],
  [
    'a Helmfile',
    {
      ...values,
      'helmfile.yaml':
        'releases:\n- {name: red, namespace: red, chart: loft/vcluster, version: 0.35.3, values: [red.yaml]}\n',
    },
  ],
  ['another context', script(helmCommand('red', '-f red.yaml --kube-context prod'))],
  [
    'another repository',
    script(helmCommand('red', '-f red.yaml').replace('charts.loft.sh', 'mirror.example')),
  ],
  ['a value in the command', script(helmCommand('red', '-f red.yaml --set logging.encoding=json'))],
  ['a script that edits its values', script(`./fill red.yaml\n${helmCommand('red', '-f red.yaml')}`)],
  [
    'values with a placeholder',
    { ...script(helmCommand('red', '-f red.yaml')), 'red.yaml': 'exportKubeConfig:\n  server: ${HOST}\n' },
  ],
])('the user deploys with %s, also on the way back', async (_, texts) => {
  for (const [step, version] of [
    ['upgrade', newestOf('0.36')],
    ['roll-back', '0.35.3'],
    ['restore', '0.35.3'],
  ] as const) {
    const text = await readStep(texts, step)
    expect(text).toContain('Deploy it as you usually do.')
    expect(text).toContain(`grep -E '${version}(_|$)'`)
    expect(text).not.toMatch(/terraform .*apply|kubectl apply|helm (?:upgrade|rollback)|vcluster create/)
  }
})

test('the lock of a chart is renewed and committed in both directions, and nothing is pushed', async () => {
  const dependencies =
    'dependencies:\n- {name: vcluster, version: 0.35.3, repository: https://charts.loft.sh}\n'
  const texts = {
    'red.yaml': complete.replace(/repoURL[^]*/, 'repoURL: https://git.example/ops.git\n    path: tenant\n'),
    'tenant/Chart.yaml': `apiVersion: v2\nname: tenant\nversion: 0.1.0\n${dependencies}`,
    'tenant/Chart.lock': dependencies,
  }
  for (const step of ['edit-files', 'roll-back']) {
    const text = await readStep(texts, step)
    expect(text).toContain(
      'red.patch -p1 && helm dependency update tenant git add tenant/Chart.yaml tenant/Chart.lock',
    )
    expect(text).not.toContain('git push')
  }
})

test('a patch whose place has changed is rejected, and never upgrades the release beside it', async () => {
  const remediation = '  upgrade: {remediation: {retries: 3}}\n'
  const rest = `${remediation}  interval: 10m\n  timeout: 10m\n`
  const block = (name: string): string =>
    release(name, rest).replace('spec:\n', 'spec:\n  maxHistory: 5\n  suspend: false\n')
  const text = `${block('staging')}---\n${block('prod')}`
  const { patches, steps } = await upgrade({ 'all.yaml': text }, 'staging')
  expect(JSON.stringify(steps)).not.toContain('-C1')
  const [patched] = afterGitApply(filesOf({ 'all.yaml': text }), patches)
  expect(patched?.text.match(/0\.3\d\.\d+/g)).toEqual([newestOf('0.36'), '0.35.3'])
  expect(() => afterGitApply(filesOf({ 'all.yaml': text.replace(remediation, '') }), patches)).toThrow(
    'does not apply',
  )
})
