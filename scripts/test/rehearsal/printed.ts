import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { joinContinuedLines } from '../drills/command-line.ts'
import type { Release } from './release.ts'
import type { Terminal } from './terminal.ts'

// The only source of commands: the output of the command line. A block is what a user pastes at once.

export interface Procedures {
  readonly backup: readonly string[]
  readonly restore: readonly string[]
}

interface Step {
  readonly id?: string
  readonly commands?: readonly string[]
}

interface Diagnosis {
  readonly symptom?: string
  readonly answers?: readonly {
    readonly title: string
    readonly check: { readonly command: string } | null
    readonly steps: readonly Step[]
    readonly notes: readonly string[]
  }[]
}

/** An upgrade would download the chart or the CLI, and both already have the version of the backup. */
const blocksOf = (steps: readonly Step[]): readonly string[] =>
  steps.flatMap(({ commands = [] }) => commands).filter((block) => !/(?:helm|vcluster) upgrade/.test(block))

export async function printedByPlan(
  release: Release,
  [from, to]: readonly [string, string],
): Promise<Procedures> {
  const args = ['--from=v.yaml', '--to=v.yaml', `--from-chart=${from}`, `--chart=${to}`]
  const { plan } = await release.wizard<{ plan: readonly Step[] }>('plan', ...args)
  const backup = plan.find(({ id = '' }) => id === 'back-up' || id.startsWith('snapshot'))
  const restore = plan.find(({ id }) => id === 'restore')
  if (!backup || !restore) throw new Error(`the plan from ${from} to ${to} lacks a backup or a restore`)
  return { backup: blocksOf([backup]), restore: blocksOf([restore]) }
}

export interface Rebuild {
  readonly rebuild: readonly string[]
  readonly wayBack: readonly string[]
  /** These three are empty for Helm. */
  readonly pause: readonly string[]
  readonly deploy: readonly string[]
  readonly resume: readonly string[]
}

/** For the change from `v.yaml` to another values file, whose path must be valid in the terminal. */
export async function readPrintedRebuild(
  release: Release,
  file: string,
  chart: string,
  installer: string,
): Promise<Rebuild> {
  const args = ['--from=v.yaml', `--to=${file}`, `--from-chart=${chart}`, `--installer=${installer}`]
  const { plan } = await release.wizard<{ plan: readonly Step[] }>('plan', ...args, '--rebuild-etcd')
  const [rebuild = [], wayBack = [], pause = [], deploy = [], resume = []] = [
    'rebuild-etcd',
    'roll-back',
    'automation-off',
    'deploy-values',
    'automation-on',
  ].map((wanted) => plan.find(({ id }) => id === wanted)?.commands)
  if (rebuild.length === 0 || wayBack.length === 0)
    throw new Error('the plan lacks the rebuild of etcd or its way back')
  return { rebuild, wayBack, pause, deploy, resume }
}

async function firstAnswer(release: Release, text: string) {
  writeFileSync(join(release.folder, 'log.txt'), text)
  const { symptom, answers = [] } = await release.wizard<Diagnosis>('diagnose', 'log.txt', '--file=v.yaml')
  if (!answers[0]) throw new Error(`diagnose has no answer (symptom: ${symptom ?? 'none'})`)
  return answers[0]
}

/**
 * Gives `diagnose` a log, then also the output of the check that it asks for. Returns the blocks of its first
 * answer.
 */
export async function printedByDiagnose(
  release: Release,
  terminal: Terminal,
  log: string,
): Promise<readonly string[]> {
  let answer = await firstAnswer(release, log)
  if (answer.check) {
    const check = answer.check.command
    const { output } = await terminal.paste(check)
    answer = await firstAnswer(release, `${log}$ ${joinContinuedLines(check)}\n${output}`)
  }
  const blocks = blocksOf(answer.steps)
  if (blocks.length === 0)
    throw new Error(`diagnose prints no commands for "${answer.title}". ${answer.notes.join(' ')}`)
  return blocks
}
