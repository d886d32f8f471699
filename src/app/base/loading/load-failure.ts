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
export function saveWorkThenReload(reload: (wasSaved: boolean) => void = reloadPage): void {
  if (trySaveTabState()) {
    reload(true)
    return
  }
  const action = { title: t`Reload anyway`, onClick: () => reload(false) }
  notify({ tone: 'error', text: describeUnsavedTab(), action })
}

/** Chromium postpones the switch to a new worker for as long as the old one gets requests. */
const maxUpdateWaitMs = 5000

/** Saves the work, waits briefly for the worker that `findWorker` returns to take over, and reloads once. */
export function reloadIntoUpdate(findWorker: () => Promise<ServiceWorker | null | undefined>): void {
  saveWorkThenReload((wasSaved) => {
    const timeout = new Promise((resolve) => setTimeout(resolve, maxUpdateWaitMs))
    // The user may go on working during the wait. One who has chosen "Reload anyway" is not asked again.
    const finish = (): void => (wasSaved ? saveWorkThenReload() : reloadPage())
    // Without a worker or a network, the plain reload is all that can be done.
    Promise.race([findWorker().then(activateWorker), timeout]).then(finish, finish)
  })
}

async function activateWorker(worker: ServiceWorker | null | undefined): Promise<void> {
  if (!worker) return
  worker.postMessage('take-over' satisfies ServiceWorkerMessage, [])
  await new Promise((resolve) => navigator.serviceWorker.addEventListener('controllerchange', resolve))
}

/** Reloads into the newest version. A plain reload may get this one from the cache. */
export function reloadAfterLoadFailure(): void {
  reloadIntoUpdate(async () => {
    const registration = await navigator.serviceWorker.getRegistration()
    await registration?.update()
    return registration?.installing ?? registration?.waiting
  })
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
