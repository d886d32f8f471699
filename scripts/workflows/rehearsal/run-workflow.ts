import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { load } from 'js-yaml'
import { type Context, evaluate, interpolate } from './expressions.ts'

interface Step {
  readonly id?: string
  readonly if?: string
  readonly run?: string
  readonly uses?: string
  readonly with?: { readonly name?: string; readonly path?: string }
  readonly env?: Context
  readonly 'continue-on-error'?: boolean | string
}

interface Job {
  readonly needs?: string | readonly string[]
  readonly if?: string
  readonly outputs?: Context
  readonly uses?: string
  readonly steps?: readonly Step[]
}

export interface Stage {
  /** Contains the bare repository `origin`, and receives the published `site`. */
  readonly folder: string
  readonly env: NodeJS.ProcessEnv
  readonly variables: Context
  readonly skipsTests: boolean
}

interface Result {
  readonly job: string
  readonly command: string
  readonly outcome: 'passed' | 'failed' | 'failed, tolerated' | 'skipped'
}

interface Run extends Stage {
  readonly commit: string
  readonly artifacts: string
}

export const runGit = (cwd: string, ...args: readonly string[]): string =>
  execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe' }).trim()

/** Runs the jobs of a committed workflow in their written order, each in a fresh shallow clone. */
export async function runWorkflow(
  stage: Stage,
  file: string,
  event: string,
  ref: string,
  trigger = event,
): Promise<readonly Result[]> {
  const origin = join(stage.folder, 'origin')
  const commit = runGit(origin, 'rev-parse', ref)
  const { on, jobs } = load(runGit(origin, 'show', `${commit}:.github/workflows/${file}`)) as {
    readonly on: object
    readonly jobs: Record<string, Job>
  }
  if (!(trigger in on)) throw new Error(`${file} does not run on ${trigger}`)
  const run = { ...stage, commit, artifacts: mkdtempSync(join(stage.folder, 'artifacts-')) }
  const context: Context = {
    ...stage.variables,
    'github.event_name': event,
    'github.ref': ref,
    'github.ref_name': ref.replace(/^refs\/\w+\//, ''),
    'github.token': 'rehearsal',
  }
  const results: Result[] = []
  const passed = new Set<string>()
  for (const [name, job] of Object.entries(jobs)) {
    if (![job.needs ?? []].flat().every((need) => passed.has(need))) continue
    if (job.if && !evaluate(job.if, context)) continue
    const jobContext = { ...context }
    const steps = job.uses
      ? await runWorkflow(stage, basename(job.uses), event, ref, 'workflow_call')
      : await runJob(run, name, job, jobContext)
    results.push(...steps)
    if (steps.every(({ outcome }) => outcome !== 'failed')) passed.add(name)
    for (const [key, value] of Object.entries(job.outputs ?? {}))
      context[`needs.${name}.outputs.${key}`] = interpolate(value, jobContext)
  }
  return results
}

async function runJob(
  run: Run,
  job: string,
  { steps = [] }: Job,
  context: Context,
): Promise<readonly Result[]> {
  const cwd = mkdtempSync(join(run.folder, `${job}-`))
  const results: Result[] = []
  for (const step of steps) {
    if (step.id) context[`steps.${step.id}.outcome`] = 'skipped'
    if (step.if && !evaluate(step.if, context)) continue
    const command = step.run?.trim().replaceAll('\n', '; ') ?? `stand-in for ${step.uses?.split('@')[0]}`
    const isSkipped = run.skipsTests && /\bnpm (?:run )?test\b|\bscripts\/test\//.test(command)
    const isOk =
      isSkipped || (step.run ? await runCommand(run, step, cwd, context) : imitateAction(run, step, cwd))
    if (step.id) context[`steps.${step.id}.outcome`] = isOk ? 'success' : 'failure'
    const isTolerated = interpolate(String(step['continue-on-error']), context) === 'true'
    if (isOk) results.push({ job, command, outcome: isSkipped ? 'skipped' : 'passed' })
    else results.push({ job, command, outcome: isTolerated ? 'failed, tolerated' : 'failed' })
    if (!isOk && !isTolerated) break
  }
  rmSync(cwd, { recursive: true })
  return results
}

async function runCommand(run: Run, step: Step, cwd: string, context: Context): Promise<boolean> {
  const script = interpolate(step.run ?? '', context)
  const stepEnv = Object.fromEntries(
    Object.entries(step.env ?? {}).map(([name, value]) => [name, interpolate(value, context)]),
  )
  if ([script, ...Object.values(stepEnv)].some((text) => /:\/\/(?!127\.0\.0\.1:)/.test(text)))
    throw new Error(`This step names a server outside the rehearsal: ${script}`)
  const output = join(run.folder, 'output')
  writeFileSync(output, '')
  const env = { ...run.env, ...stepEnv, GITHUB_SHA: run.commit, GITHUB_OUTPUT: output }
  // Not synchronous, because this process serves the charts.
  const child = spawn('bash', ['-ec', script], { cwd, env, stdio: ['ignore', 'inherit', 'inherit'] })
  await once(child, 'exit')
  for (const [, name, value = ''] of readFileSync(output, 'utf8').matchAll(/^([\w-]+)=(.*)$/gm))
    context[`steps.${step.id}.outputs.${name}`] = value
  return child.exitCode === 0
}

function imitateAction({ folder, commit, artifacts }: Run, step: Step, cwd: string): boolean {
  const path = join(cwd, step.with?.path ?? '')
  const artifact = join(artifacts, step.with?.name ?? 'github-pages')
  switch (step.uses?.split('@')[0] ?? '') {
    case 'actions/checkout':
      runGit(cwd, 'init')
      runGit(cwd, 'remote', 'add', 'origin', pathToFileURL(join(folder, 'origin')).href)
      runGit(cwd, 'fetch', '--depth=1', 'origin', commit)
      runGit(cwd, 'checkout', commit)
      return true
    case 'actions/setup-node':
      return true
    case 'actions/upload-artifact':
      copyFolder(path, artifact)
      return true
    case 'actions/upload-pages-artifact':
      return copyFolder(path, artifact)
    case 'actions/download-artifact':
      return copyFolder(artifact, path)
    case 'actions/deploy-pages':
      rmSync(join(folder, 'site'), { recursive: true, force: true })
      return copyFolder(artifact, join(folder, 'site'))
    default:
      throw new Error(`The rehearsal has no stand-in for ${step.uses}`)
  }
}

function copyFolder(from: string, to: string): boolean {
  if (!existsSync(from)) return false
  cpSync(from, to, { recursive: true })
  return true
}
