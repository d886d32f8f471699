import { teamContent } from './first-verdict.ts'
import { reportLoadFailure } from './load-failure.ts'
import { current, subscribe } from '../state/store.ts'

/** The reader is loaded only if there is something to read. */
const preload = () => import('../state/take-team.ts')

/** The file beside the page. The one that the site is built with has only a comment. */
async function standard(): Promise<string> {
  try {
    const response = await fetch(`${import.meta.env.BASE_URL}standard.yaml`, { cache: 'no-cache' })
    // Some servers answer with their start page if there is no such file.
    const isPage = response.headers.get('content-type')?.startsWith('text/html')
    return response.ok && !isPage ? await response.text() : ''
  } catch {
    return ''
  }
}

async function takeStandard(): Promise<void> {
  const text = await standard()
  if (teamContent.test(text)) await (await preload()).takeTeam('standard.yaml', text)
}

/** A cached page must work while its server does not answer, such as without a VPN. A file that comes later is still used. */
const patienceMs = 5000

/** Uses the rules beside the page, and comments in the values file that accept findings. */
export async function startTeam(): Promise<void> {
  const look = (): void => {
    if (!current().config.text.includes('vcluster-wizard:')) return
    stop()
    void preload().then(({ readComments }) => readComments())
  }
  const stop = subscribe(look)
  look()
  const timeout = new Promise((resolve) => setTimeout(resolve, patienceMs))
  await Promise.race([takeStandard().catch(reportLoadFailure), timeout])
}
