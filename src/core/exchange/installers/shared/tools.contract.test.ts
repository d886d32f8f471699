import { describe, expect, test } from 'vitest'
import { nestedValues } from '../../../cluster/changes/rendered-release.fixture.ts'
import type { InstallerDetails, ConfigPatch, Release } from '../../../config.ts'
import {
  type DiagnosisInput,
  diagnoseInput,
  loadDiagnosisReferenceData,
} from '../../../../diagnosis/index.ts'
import { planBetween } from '../../../../operate/plan/plan-between.fixture.ts'
import { runbookCase } from '../../../../operate/runbook/runbook-case.fixture.ts'
import { type RunbookBlock, type Runbook, buildRunbook } from '../../../../operate/runbook/runbook.ts'
import { callFaults } from '../../../text/shell/call-faults.fixture.ts'
import { runCommands } from '../../../text/shell/run-commands.setup.ts'
import type { InstallerId } from '../../../tool-names.ts'

const release: Release = { name: 'blue', namespace: 'tenants', isUpgrade: true }
const installerFor = (tool: InstallerId): InstallerDetails => ({
  tool,
  name: 'team-a',
  namespace: 'gitops',
  areInputsKnown: true,
})

/** Each command on a single line. */
const linesOf = (texts: readonly string[]): readonly string[] =>
  texts.flatMap((text) =>
    text
      .replaceAll(/ \\\n +/g, ' ')
      .split('\n')
      .map((line) => line.trim().replace(/ &&$/, '')),
  )

const commandsIn = (blocks: readonly RunbookBlock[]): readonly string[] =>
  linesOf(blocks.flatMap((block) => (block.kind === 'command' ? [block.text] : [])))

async function diagnosed(text: string, tool: InstallerId, chartVersion?: string): Promise<readonly string[]> {
  const own = await runbookFor(tool)
  const question: DiagnosisInput = {
    text,
    values: {},
    valuesFileNames: ['values.yaml'],
    release,
    chartVersion,
    installer: installerFor(tool),
    buildRunbook: () => own,
  }
  const diagnosis = diagnoseInput(question, await loadDiagnosisReferenceData())
  if (diagnosis.kind !== 'cause') throw new Error(`no cause: ${diagnosis.kind}`)
  return linesOf(diagnosis.recognizedMessage.answers[0].steps.flatMap(({ commands }) => commands))
}

/** The runbook of an existing release. */
async function runbookFor(tool: InstallerId): Promise<Runbook> {
  const previous = { chart: '0.36', values: {}, installer: installerFor(tool) }
  const patch: ConfigPatch = { release, cluster: { previous } }
  return buildRunbook(await runbookCase('0.36', patch))
}

/** The commands of a section in the runbook. */
async function sectionOf(id: string, tool: InstallerId): Promise<readonly string[]> {
  const { sections } = await runbookFor(tool)
  const commands = commandsIn(sections.find((section) => section.id === id)?.blocks ?? [])
  return commands.map((command) => command.replace(/ --(?:kube-)?context="\$HOST_CONTEXT"/, ''))
}

const isOfTool = (text: string): boolean => /^(?:flux|argocd|kubectl patch application)/.test(text)

describe('runbook and diagnosis use the same commands', () => {
  test.each<[tool: InstallerId, command: string]>([
    [
      'helm',
      'helm upgrade blue vcluster --version=VERSION --repo=https://charts.loft.sh --values=values.yaml --reset-values --namespace=tenants',
    ],
    [
      'vcluster',
      'vcluster create blue --namespace=tenants --connect=false --chart-version=VERSION --values=values.yaml --upgrade --driver=helm',
    ],
    ['flux', 'flux reconcile helmrelease team-a --with-source --timeout=15m --namespace=gitops'],
    ['argo-cd', 'argocd app sync team-a --app-namespace=gitops'],
    ['terraform', 'terraform apply'],
    ['cluster-api', 'kubectl apply --filename=team-a.yaml'],
    [
      'platform',
      'vcluster create blue --namespace=tenants --driver=platform --connect=false --chart-version=VERSION --values=values.yaml --upgrade',
    ],
  ])('%s applies values: %s', async (tool, command) => {
    const { catalog } = await runbookCase('0.36')
    const wanted = command.replace('VERSION', catalog.chartVersion)
    const changed = nestedValues({ 'telemetry.enabled': false })
    const { steps } = await planBetween(['0.36', {}], ['0.36', changed], tool, release, installerFor(tool))
    expect(commandsIn(steps.flatMap(({ blocks }) => blocks))).toContain(wanted)
    const text = '$ kubectl get pods -n tenants\nblue-0   0/1   OOMKilled   4   3d'
    expect(await diagnosed(text, tool, catalog.chartVersion)).toContain(wanted)
  })

  const patch = `kubectl patch application.argoproj.io/team-a --type=merge --patch='{"spec":{"syncPolicy":{"automated":null}}}' --namespace=gitops`

  test.each<[tool: InstallerId, pause: string | null, resume: string | null]>([
    ['helm', null, null],
    ['vcluster', null, null],
    [
      'flux',
      'flux suspend helmrelease team-a --namespace=gitops',
      'flux resume helmrelease team-a --timeout=15m --namespace=gitops',
    ],
    ['argo-cd', patch, 'kubectl apply --filename=team-a.yaml'],
    ['terraform', null, null],
    ['cluster-api', null, null],
    ['platform', null, null],
  ])('%s around a restore: %s, %s', async (tool, pause, resume) => {
    const all = [
      await sectionOf('restore', tool),
      await diagnosed('walpb: crc mismatch\n10.0.0.7 is healthy', tool),
    ]
    const around = all.map((commands) => {
      const index = commands.findIndex((text) =>
        /^(?:\{ vcluster restore|kubectl delete "pvc\/\$claim") /.test(text),
      )
      expect(index).toBeGreaterThanOrEqual(0)
      return [
        commands.slice(0, index).findLast(isOfTool),
        commands.slice(index).find((text) => isOfTool(text) || text.startsWith('kubectl apply')),
      ]
    })
    const wanted = [pause ?? undefined, resume ?? undefined]
    expect(around).toEqual([wanted, wanted])
  })
})

test.each<[tool: InstallerId, ...commands: string[]]>([
  ['helm', 'helm uninstall blue --namespace=tenants'],
  [
    'vcluster',
    'vcluster delete blue --keep-pvc --auto-delete-namespace=false --namespace=tenants --driver=helm',
  ],
  ['flux', 'flux get kustomizations --all-namespaces', 'flux delete helmrelease team-a --namespace=gitops'],
  ['argo-cd', 'argocd app delete team-a --app-namespace=gitops'],
  ['terraform', 'terraform apply'],
  ['cluster-api', 'kubectl delete cluster.cluster.x-k8s.io/team-a --namespace=gitops'],
  ['platform', 'vcluster delete team-a --driver=platform'],
])('%s removes what it installed: %s', async (tool, ...wanted) => {
  const commands = await sectionOf('remove', tool)
  expect(commands).toEqual(expect.arrayContaining(wanted))
  expect(runCommands(commands).flatMap(callFaults)).toEqual([])
})

test('volume claims are deleted only if the tool certainly keeps them', async () => {
  const deletion = 'kubectl delete pvc/data-blue-0 --namespace=tenants'
  expect(await sectionOf('remove', 'flux')).toContain(deletion)
  expect(await sectionOf('remove', 'platform')).not.toContain(deletion)
})
