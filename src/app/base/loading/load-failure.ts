import { t } from '../../../i18n/index.ts'
import type { ServiceWorkerMessage } from '../../../sw/messages.ts'
import { notify } from '../state/notices.ts'
import { trySaveTabState, describeUnsavedTab } from '../state/tab-state.ts'

// Tells the user when a lazily loaded script fails to load, and offers to reload the page.

const reloadPage = (): void => location.reload()

/**
 * Saves the state of the tab and reloads the page. If saving fails, the user is asked first.
 * @param reload replaces the plain reload, for example to activate a new version before it
 */
export function saveWorkThenReload(reload = reloadPage): void {
  const isWorkSaved = trySaveTabState()
  if (isWorkSaved) {
    reload()
    return
  }
  notify({ tone: 'error', text: describeUnsavedTab(), action: { title: t`Reload anyway`, onClick: reload } })
}

const maxUpdateWaitMs = 5000

/** Saves the work, and reloads into the newest version. A plain reload may get this one from the cache. */
export function reloadAfterLoadFailure(): void {
  saveWorkThenReload(() => {
    const timeout = new Promise((resolve) => setTimeout(resolve, maxUpdateWaitMs))
    // Without a worker or a network, the plain reload is all that can be done.
    Promise.race([activateNewestWorker(), timeout]).then(reloadPage, reloadPage)
  })
}

async function activateNewestWorker(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration()
  await registration?.update()
  const worker = registration?.installing ?? registration?.waiting
  if (!worker) return
  worker.postMessage('take-over' satisfies ServiceWorkerMessage, [])
  await new Promise((resolve) => navigator.serviceWorker.addEventListener('controllerchange', resolve))
}

/**
 * Shown if a part of the page cannot be loaded: a newer version has replaced the file, or the network is
 * down.
 */
export const loadFailureMessages = {
  text: () =>
    t`Part of the wizard could not be loaded or shown. What you see still works. Reload to get the rest.`,
  reload: () => t`Reload`,
}

/** Reports that a part is missing and logs the error to the console. */
export function reportLoadFailure(error: unknown): void {
  // oxlint-disable-next-line no-console
  console.error(error)
  notify({
    tone: 'error',
    text: loadFailureMessages.text(),
    action: { title: loadFailureMessages.reload(), onClick: reloadAfterLoadFailure },
  })
}
