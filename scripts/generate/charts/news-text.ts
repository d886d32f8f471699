import { toMinor } from '../../../src/core/text/formats/minor.ts'
import { compareVersions, parseVersion } from '../../../src/core/text/go/semver.ts'
import type { StoredChart } from './chart-list.ts'
import { type Problem, toLine } from './job.ts'
import type { StoreResult } from './store-charts.ts'

// The text of the daily pull request. new-charts.sh derives its title and branch from the `##` headings.

/** A release that `add-version` has added to the checkout. */
export interface Proposal {
  readonly version: string
  readonly output: string
}

// GitHub allows 65,536 characters in the text of a pull request.
const maxReasons = 30
const maxOutputLength = 1500

const tasksByState: Readonly<Record<Problem['state'], string>> = {
  'held back':
    'Update or adapt the wizard. Until then, users can select it, but the wizard never chooses it.',
  rejected:
    'Update or adapt the wizard, unless the chart is at fault. Until then, the site does not offer it.',
  'not checked': 'Check the chart repository and Helm if the next run fails too.',
}

export function formatNews(
  { charts, problems, postponed }: StoreResult,
  proposals: readonly Proposal[],
): string {
  const tasks = problems
    .filter(({ version }) => !hasWorkingSuccessor(version, charts))
    .map(({ version, state }) => `- ${version} was ${state}. ${tasksByState[state]}`)
  const paragraphs = [
    tasks.length > 0
      ? `**What you must do**\n\n${tasks.join('\n')}`
      : '**You do not need to do anything.** You can ignore or close this pull request.',
    proposals.length > 0
      ? `The site offers ${proposals.map(({ version }) => version).join(', ')} without a merge. Building a chart in is optional: follow "Add a version of the chart" in docs/recipes.md before you merge.`
      : 'This pull request changes no files. Close it after reading.',
    ...(postponed.length > 0 ? [`Not checked yet, because time ran out: ${postponed.join(', ')}.`] : []),
    ...problems.flatMap(({ version, state, reason }, i) => [
      `## ${version} was ${state}`,
      i < maxReasons ? quoteAsCode(toLine(reason)) : 'The log of the run has the reason.',
    ]),
    ...proposals.flatMap(({ version, output }) => [`## ${version}`, quoteAsCode(shortenOutput(output))]),
  ]
  return `${paragraphs.join('\n\n')}\n`
}

function hasWorkingSuccessor(version: string, charts: readonly StoredChart[]): boolean {
  return charts.some(
    (chart) =>
      chart.verified &&
      !chart.heldBack &&
      toMinor(chart.version) === toMinor(version) &&
      compareVersions(parseVersion(chart.version), parseVersion(version)) > 0,
  )
}

function shortenOutput(output: string): string {
  if (output.length <= maxOutputLength) return output.trim()
  const start = output.slice(0, maxOutputLength).replace(/\n.*$/, '')
  return `${start}\n... The log of the run has the rest.`
}

/** A chart's text could close a fence, but cannot leave an indented block. */
function quoteAsCode(text: string): string {
  return text
    .split('\n')
    .map((line) => `    ${toLine(line)}`)
    .join('\n')
}
