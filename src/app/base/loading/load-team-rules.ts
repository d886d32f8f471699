import { nonCommentLinePattern } from './precomputed-results.ts'
import { reportLoadFailure } from './load-failure.ts'
import { getWizardState, subscribe } from '../state/store.ts'

// Loads what a team has decided about the checks: its own rules from `standard.yaml`, a file that it can
// deploy next to the page, and the findings that it accepts with comments in the values file.

/**
 * How long the page waits for the team's rules. A cached page must work while its server does not answer,
 * such as without a VPN. Rules that arrive later still apply.
 */
const fetchTimeoutMs = 5000

/** The start of a comment in the values file that accepts a finding. */
const acceptCommentMarker = 'vcluster-wizard:'

/** The code that parses rules and comments is loaded only if there is something to parse. */
const importTeamModule = () => import('../state/apply-team-file.ts')

/**
 * Starts to watch for comments that accept findings, and waits until the team's rules apply or the time is
 * up.
 */
export async function loadTeamRules(): Promise<void> {
  watchForAcceptComments()
  const timeout = new Promise((resolve) => setTimeout(resolve, fetchTimeoutMs))
  await Promise.race([applyTeamRulesFile().catch(reportLoadFailure), timeout])
}

/** Turns on the support for comments that accept findings as soon as the values file has one. */
function watchForAcceptComments(): void {
  const unsubscribe = subscribe(enableIfCommentExists)
  enableIfCommentExists()

  function enableIfCommentExists(): void {
    const hasAcceptComment = getWizardState().config.text.includes(acceptCommentMarker)
    if (!hasAcceptComment) return
    unsubscribe()
    void importTeamModule()
      .then(({ startCheckingAcceptanceComments }) => startCheckingAcceptanceComments())
      .catch(reportLoadFailure)
  }
}

async function applyTeamRulesFile(): Promise<void> {
  const text = await fetchTeamRulesFile()
  // Unless a team has replaced it, the file has only a comment.
  const hasRules = nonCommentLinePattern.test(text)
  if (!hasRules) return
  const { applyTeamText } = await importTeamModule()
  await applyTeamText('standard.yaml', text)
}

/** Returns an empty string if the file is missing or cannot be fetched. */
async function fetchTeamRulesFile(): Promise<string> {
  try {
    const response = await fetch(`${import.meta.env.BASE_URL}standard.yaml`, { cache: 'no-cache' })
    // Some servers answer with their start page if there is no such file.
    const isHtmlPage = response.headers.get('content-type')?.startsWith('text/html')
    return response.ok && !isHtmlPage ? await response.text() : ''
  } catch {
    return ''
  }
}
