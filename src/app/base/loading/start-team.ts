import { nonCommentLinePattern } from './precomputed-results.ts'
import { reportLoadFailure } from './load-failure.ts'
import { getWizardState, subscribe } from '../state/store.ts'

// Loads a team's own rules from `standard.yaml`, a file that the team can deploy next to the page.

/** The reader is loaded only if there is something to read. */
const loadTeamReader = () => import('../state/take-team.ts')

/**
 * Returns the text of `standard.yaml`, or an empty string. The file that the site is built with has only a
 * comment.
 */
async function fetchStandardFile(): Promise<string> {
  try {
    const response = await fetch(`${import.meta.env.BASE_URL}standard.yaml`, { cache: 'no-cache' })
    // Some servers answer with their start page if there is no such file.
    const isPage = response.headers.get('content-type')?.startsWith('text/html')
    return response.ok && !isPage ? await response.text() : ''
  } catch {
    return ''
  }
}

async function applyStandardFile(): Promise<void> {
  const text = await fetchStandardFile()
  if (nonCommentLinePattern.test(text)) await (await loadTeamReader()).applyTeamText('standard.yaml', text)
}

/**
 * A cached page must work while its server does not answer, such as without a VPN. A file that comes later is
 * still used.
 */
const fetchTimeoutMs = 5000

/**
 * Applies the team's rules, and watches the values file for `vcluster-wizard:` comments that accept findings.
 */
export async function startTeam(): Promise<void> {
  const checkForComments = (): void => {
    if (!getWizardState().config.text.includes('vcluster-wizard:')) return
    unsubscribe()
    void loadTeamReader().then(({ enableAcceptComments }) => enableAcceptComments())
  }
  const unsubscribe = subscribe(checkForComments)
  checkForComments()
  const timeout = new Promise((resolve) => setTimeout(resolve, fetchTimeoutMs))
  await Promise.race([applyStandardFile().catch(reportLoadFailure), timeout])
}
