import { deriveTopology } from '../../core/index.ts'
import { type Runbook, buildRunbook, formatRunbookMarkdown } from '../../core/operate/runbook/runbook.ts'
import type { TargetFile } from '../../core/exchange/installers/index.ts'
import { t } from '../../i18n/index.ts'
import type { FormState } from '../../wizard/form/step.ts'
import { getWizardState } from '../base/state/store.ts'
import { buildDownloadBaseName } from '../base/text/describe-config.ts'
import { buildMemberState, getShownMemberState } from '../base/state/shown-cluster.ts'
import { yieldToEventLoop } from '../base/loading/scheduling.ts'

// Builds the runbook (the maintenance commands for one virtual cluster) and its Markdown files for download.

/** Messages around the runbook, whose own text comes from the core. */
export const messages = {
  runbook: () => t`Runbook`,
  chapters: () => t`Chapters`,
  warning: () => t`Warning`,
  /** Follows the word "Copy". */
  copiedMarkdown: () => t`Markdown`,
  download: () => t`Download Markdown`,
  print: () => t`Print`,
  whyNone: () => t`Why there is no runbook`,
  none: () => t`No runbook yet`,
  findingsHelp: () => t`<link>Findings</link> explain how to fix it.`,
}

/** Explains why there is no runbook; null if there is one. */
export function explainMissingRunbook({ sections }: Runbook): string | null {
  // Instead of failing, the core returns a runbook with the section `missing`, which starts with the reason.
  const section = sections.find(({ id }) => id === 'missing')
  if (!section) return null
  const [reason] = section.blocks
  return reason?.kind === 'warning' ? reason.text : section.title
}

/**
 * The runbook of the current configuration. Call it only once `ready` is true, because it needs the
 * manifests.
 */
export function buildPageRunbook({ config, catalog, view }: FormState): Runbook {
  return buildRunbook({ config, catalog, view, topology: deriveTopology(view.effective, catalog.minor) })
}

/** `RUNBOOK.md` for a bundle; empty if there is no runbook. It never contains passwords. */
export function buildRunbookFiles(state: FormState, name = 'RUNBOOK.md'): readonly TargetFile[] {
  const book = buildPageRunbook(state)
  return explainMissingRunbook(book) === null
    ? [{ name, text: formatRunbookMarkdown(book), language: 'markdown' }]
    : []
}

/** One runbook for each of several virtual clusters, because its commands have the names in them. */
export async function buildFleetRunbooks(names: readonly string[]): Promise<readonly TargetFile[]> {
  const state = getWizardState()
  const files: TargetFile[] = []
  for (const name of names) {
    await yieldToEventLoop()
    files.push(...buildRunbookFiles(buildMemberState(state, name), `runbooks/${name}.md`))
  }
  return files
}

/** File name of the saved runbook. */
export const buildRunbookFileName = (): string =>
  `${buildDownloadBaseName(getShownMemberState('first-member'))}-runbook.md`
