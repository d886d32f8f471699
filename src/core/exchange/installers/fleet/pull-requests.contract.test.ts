import { load } from 'js-yaml'
import { describe, expect, test } from 'vitest'
import type { JsonObject } from '../../../text/json.ts'
import { scratchMachine } from '../../../text/shell/scratch-machine.setup.ts'
import type { DownloadFormatId } from '../targets.ts'
import { madeUpRelease } from './index.ts'
import { dataSource, previews, written } from './written.fixture.ts'

const withHost = (domain: string) => ({ 'controlPlane.ingress.host': `${madeUpRelease.name}.${domain}` })
const hosted = withHost('example.com')

const firstFile = (values: JsonObject, target: DownloadFormatId, repository = previews.repository): string =>
  written(target, { ...previews, repository }, values).files[0]?.text ?? ''

interface Job {
  readonly if: string
  readonly steps: readonly { uses?: string; run?: string; env?: Record<string, string> }[]
}

interface Workflow {
  readonly env: Record<string, string>
  readonly jobs: Record<'create' | 'remove', Job>
}

describe.each([
  [
    'helm',
    /^helm upgrade --install pr-7 .*--version=0.36.1 .*--create-namespace .*--reset-values/m,
    'helm uninstall',
  ],
  ['vcluster', /^vcluster create pr-7 .*--chart-version=0.36.1 .*--upgrade/m, 'vcluster delete'],
] as const)('the workflow for %s', (target, install, uninstall) => {
  const workflow = (text = firstFile(hosted, target)): Workflow =>
    load(
      text
        .replaceAll('${{ github.event.pull_request.number }}', '7')
        .replaceAll('${{ secrets.HOST_KUBECONFIG }}', 'host'),
    ) as Workflow

  /** Runs the steps until one fails, without the download of the CLI. */
  function runJob({ steps }: Job, variables = {}) {
    const machine = scratchMachine({ 'temp/': '' }, { helm: ':', vcluster: ':', kubectl: ':' })
    const calls = []
    for (const step of steps.filter(({ run }) => run && !run.includes('curl'))) {
      const result = machine.run(`set -e\n${step.run}`, {
        RUNNER_TEMP: 'temp',
        GITHUB_ENV: 'env',
        ...workflow().env,
        ...step.env,
        ...variables,
      })
      calls.push(...result.calls)
      if (!result.ok) break
    }
    return { ...machine, calls }
  }

  test('uses only the number of a pull request, and no expression in a command', () => {
    const text = firstFile(hosted, target)
    expect(new Set(text.match(/(?<=\$\{\{ )github\S+/g))).toEqual(
      new Set(['github.event.pull_request.number']),
    )
    const { create, remove } = (load(text) as Workflow).jobs
    for (const { run = '' } of [...create.steps, ...remove.steps]) expect(run).not.toContain('${{')
  })

  test('skips forks', () => {
    for (const job of Object.values(workflow().jobs))
      expect(job.if).toContain('&& github.event.pull_request.head.repo.full_name == github.repository &&')
  })

  test('gives each pull request its own host name, and keeps the kubeconfig private', () => {
    const { calls, files, permissions } = runJob(workflow().jobs.create)
    expect(calls[0]).toMatch(install)
    expect(calls[0]).toContain('--values=vclusters/values.yaml --values=temp/own.yaml')
    expect(calls[1]).toMatch(/^vcluster connect pr-7 .* -- kubectl get namespaces$/)
    expect(load(files()['temp/own.yaml'] ?? '')).toEqual({
      controlPlane: { ingress: { host: 'pr-7.example.com' } },
    })
    expect(permissions('temp/kubeconfig')).toBe('600')
  })

  test('fills the name into the secret values, and stops without them', () => {
    const {
      files: [file],
      texts,
    } = written(target, previews, hosted, dataSource(madeUpRelease.name))
    const { create } = workflow(file?.text).jobs
    const { calls, files } = runJob(create, { SECRET_VALUES: texts['do-not-commit/secrets.values.yaml'] })
    expect(calls[0]).toContain('--values=temp/secrets.yaml --values=temp/own.yaml')
    expect(files()['temp/secrets.yaml']).toContain('hunter2@db/pr-7\n')
    expect(create.steps.at(-2)?.env).toHaveProperty('SECRET_VALUES', '${{ secrets.VCLUSTER_SECRET_VALUES }}')
    expect(runJob(create, { SECRET_VALUES: '' }).calls).toEqual([])
  })

  test('downloads the CLI for the jobs that use it', () => {
    const downloads = Object.values(workflow().jobs).map(({ steps }) =>
      steps.some(({ run }) => /v0.36.1\/vcluster-linux/.test(run ?? '')),
    )
    expect(downloads).toEqual([true, target === 'vcluster'])
  })

  test('needs no second values file if no value contains the name', () => {
    expect(firstFile({}, target).match(/--values=\S+/g)).toEqual(['--values=vclusters/values.yaml'])
    expect(workflow(firstFile({}, target)).jobs.create.steps.at(-2)).toEqual({
      name: expect.any(String),
      run: expect.stringMatching(/^\w[^]*\S\n$/),
    })
  })

  test('deletes only its own namespace, only on the given host cluster, and without checking out any code', () => {
    expect(runJob(workflow().jobs.remove).calls).toEqual([
      expect.stringContaining(`${uninstall} pr-7 --namespace=vcluster-pr-7 --ignore-not-found`),
      'kubectl delete namespace vcluster-pr-7 --ignore-not-found',
    ])
    expect(runJob(workflow().jobs.remove, { HOST_KUBECONFIG: '' }).calls).toEqual([])
    expect(workflow().jobs.remove.steps.filter(({ uses }) => uses)).toEqual([])
  })
})

test.each([
  ['helm', "${{ '${{' }}x}}"],
  ['argo-cd', '${{ "{{" }}x}}'],
] as const)('%s does not evaluate braces in a value', (target, escaped) => {
  expect(firstFile(withHost('example.com/${{x}}'), target)).toContain(escaped)
})

test.each([
  ['https://github.com/acme/platform.git', {}],
  ['git@github.com:acme/platform', {}],
  ['https://github.com/acme/platform.git/', {}],
  ['https://github.com/acme/platform.github.io', { repo: 'platform.github.io' }],
  ['https://github.com', { owner: 'OWNER', repo: 'REPOSITORY' }],
  ['', { owner: 'OWNER', repo: 'REPOSITORY' }],
  ['https://git.example:8443/acme/platform/', { api: 'https://git.example:8443/' }],
])('Argo CD follows labelled pull requests of %s, and owns their namespaces', (repository, api) => {
  const github = { owner: 'acme', repo: 'platform', labels: ['preview'], tokenRef: expect.anything(), ...api }
  const text = firstFile(hosted, 'argo-cd', repository)
  const namespace = 'vcluster-pr-{{ .number }}'
  const sources = [{}, { targetRevision: 'HEAD', path: 'vclusters/namespace', kustomize: { namespace } }]
  expect(load(text)).toHaveProperty('spec.generators.0.pullRequest.github', github)
  expect(load(text)).toMatchObject({ spec: { template: { spec: { sources, destination: { namespace } } } } })
  expect(new Set(text.match(/\{\{.*?\}\}/g))).toEqual(new Set(['{{ .number }}']))
})

test('the ApplicationSet and its step say that the label also admits a fork', () => {
  const { files, steps } = written('argo-cd', previews)
  for (const text of [files[0]?.text, steps.find(({ id }) => id === 'install')?.note])
    expect(text).toMatch(/label .preview.[^]*from a fork[^]*triage access/)
})

test('Argo CD syncs a pull request by itself, with a Namespace that it deletes in the end', () => {
  const { texts, notes } = written('argo-cd', previews)
  expect(load(texts['vclusters/applicationset.yaml'] ?? '')).toHaveProperty(
    'spec.template.spec.syncPolicy.automated.prune',
    true,
  )
  expect(load(texts['vclusters/namespace/kustomization.yaml'] ?? '')).toHaveProperty('resources', [
    'namespace.yaml',
  ])
  expect(load(texts['vclusters/namespace/namespace.yaml'] ?? '')).toHaveProperty('kind', 'Namespace')
  expect([texts['vclusters/values.yaml'], notes]).toEqual(['{}\n', []])
})
