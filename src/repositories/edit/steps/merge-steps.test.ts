import { describe, expect, test } from 'vitest'
import { applyPatch } from '../../../core/index.ts'
import type { PlanStep } from '../../../operate/plan/plan.ts'
import { spawnSync } from '../../../testing/child-process.setup.ts'
import { afterGitApply, changeInFiles } from '../file-change.setup.ts'
import { filesOf, helmCommand, type Texts } from '../files.fixture.ts'
import { listClustersInFiles } from '../write-back.ts'

async function upgrade(texts: Texts, chart: string) {
  const files = filesOf(texts)
  const label = (await listClustersInFiles(files))[0]?.uniqueLabel ?? ''
  return { ...(await changeInFiles(files, label, (config) => applyPatch(config, { chart }), true)), files }
}

const installTeams = (names: readonly string[]): Texts => ({
  'install.sh': names.map((name) => helmCommand(name, '-f shared.yaml')).join(''),
  'shared.yaml': 'controlPlane: {backingStore: {etcd: {deploy: {enabled: true}}}}\n',
})

const applicationSet = (server: string, version = '0.36.1'): Texts => ({
  'teams.yaml': `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: teams, namespace: argocd}
spec:
  generators: [{list: {elements: [{team: red}, {team: blue}]}}]
  template:
    metadata: {name: 'app-{{team}}'}
    spec:
      destination: {server: '${server}', namespace: 'team-{{team}}'}
      source:
        repoURL: https://charts.loft.sh
        chart: vcluster
        targetRevision: ${version}
        helm: {releaseName: vcluster}
`,
})

/** Returns the first script of a step that contains `part`. */
const findScript = (steps: readonly PlanStep[], id: string, part: string): string =>
  steps
    .filter((step) => step.id === id)
    .flatMap(({ blocks }) => blocks.flatMap((block) => (block.kind === 'command' ? block.text : [])))
    .find((text) => text.includes(part)) ?? 'exit 99'

/**
 * Runs a script in which the programs only record their calls. Those that match the pattern `failing` fail.
 */
function run(shell: string, script: string, failing = 'nothing') {
  const standIns = ['kubectl', 'helm', 'vcluster', 'argocd'].map(
    (program) =>
      `${program}() { echo "${program} $*" >&2; case "${program} $*" in ${failing}) return 1 ;; *refresh}*) return ;; esac; echo vcluster-0.36.1; }`,
  )
  const anyVersion = 'grep() { command grep .; }'
  const { status, stderr } = spawnSync(shell, ['-c', [...standIns, anyVersion, script].join('\n')], {
    encoding: 'utf8',
  })
  return { status, calls: stderr }
}

const shells = spawnSync('zsh', ['-c', ':']).status === 0 ? ['bash', 'zsh'] : ['bash']

describe.each(shells)('a shared procedure in %s', (shell) => {
  // "re" is part of many words in the commands, and the long name moves their line breaks.
  const names = ['re', 'blue', 'a-team-with-a-very-long-name']
  const teams = upgrade(installTeams(names), '0.36')
  const checkTeams = async (failing?: string) =>
    run(shell, findScript((await teams).steps, 'check', 'helm history'), failing)

  test('visits each cluster in its own namespace, and stops at the first failure', async () => {
    const { status, calls } = await checkTeams()
    expect(status).toBe(0)
    expect(calls.match(/helm history.*/g)?.toSorted()).toEqual(
      names.map((name) => `helm history ${name} --max=1 --namespace=${name}`).toSorted(),
    )
    const failure = await checkTeams('"helm history"*')
    expect(failure.status).toBe(1)
    expect(failure.calls.match(/helm history/g)).toHaveLength(1)
  })

  test('changes nothing unless all clusters are found, and no more after a failed check', async () => {
    const { steps } = await upgrade(applicationSet('https://kubernetes.default.svc'), '0.37')
    const script = findScript(steps, 'upgrade', 'argocd app sync')
    const listSynced = (failing?: string) => run(shell, script, failing).calls.match(/(?<=app sync )\S+/g)
    expect(listSynced()).toHaveLength(2)
    expect(listSynced('"kubectl get sts"*team-red')).toBeNull()
    expect(listSynced('"kubectl get sts"*team-blue')).toBeNull()
    expect(listSynced('"kubectl rollout"*')).toHaveLength(1)
  })

  test('goes back only for the one cluster that the reader chose', async () => {
    const script = findScript((await teams).steps, 'roll-back', 'rollout status')
    expect(run(shell, `CLUSTER=blue/blue\n${script}`).calls.match(/--namespace=\S+/g)).toSatisfy(
      (options: string[]) => options.every((option) => option === '--namespace=blue'),
    )
    for (const choice of ['CHOICE', 'blue/re', ''])
      expect(run(shell, `CLUSTER=${choice}\n${script}`).calls).toMatch(/^Stopped: [^\n]*\n$/)
  })
})

test.each([
  ['they have different hosts', applicationSet('https://{{team}}.example'), '0.37'],
  ['a sync may need pruning', applicationSet('https://kubernetes.default.svc', '0.25.2'), '0.26'],
])('the reader upgrades one cluster at a time if %s', async (_, texts, chart) => {
  const { steps } = await upgrade(texts, chart)
  expect(findScript(steps, 'upgrade', 'argocd app sync')).toContain('case "$cluster" in')
})

test('more clusters add their names, and no commands', async () => {
  const measure = async (count: number): Promise<number> => {
    const names = Array.from({ length: count }, (_, index) => `team${index}`)
    return JSON.stringify((await upgrade(installTeams(names), '0.36')).steps).length
  }
  expect(await measure(6)).toBeLessThan((await measure(3)) * 1.1)
})

test('a comment with the version is changed once, within the last upgrade', async () => {
  const text = '# For vCluster 0.33.1\n# Name red, namespace red.\nlogging: {encoding: json}\n'
  const { steps, patches, files } = await upgrade({ 'vcluster.yaml': text }, '0.36')
  expect(steps.filter(({ id }) => id.startsWith('edit-files'))).toEqual([])
  expect(patches).toHaveLength(1)
  expect(findScript(steps, 'upgrade', 'git apply')).toContain(patches[0]?.name)
  expect(afterGitApply(files, patches)[0]?.text).toMatch(/^# For vCluster 0\.36\./)
})
