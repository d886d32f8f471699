import { trustedScript } from '../../editor/worker-starter.ts'
import { t } from '../../i18n/index.ts'
import type { Filled, Message } from '../../sw/cache.ts'
import { reloadPage } from '../base/loading/load-failure.ts'
import { notify } from '../base/state/notices.ts'
import { whenIdle } from './when-idle.ts'

function fillFrom(worker: ServiceWorker, from: number): Promise<Filled> {
  const { port1, port2 } = new MessageChannel()
  return new Promise((resolve) => {
    port1.addEventListener('message', (event) => resolve(event.data as Filled), { once: true })
    port1.start()
    worker.postMessage({ fill: from } satisfies Message, [port2])
  })
}

/** A new worker takes over only when the old one has nothing left to do. */
let isLeaving = false

/**
 * Asks a worker to cache all files for offline use, a few at a time.
 * @param quiet resolves when the next files can be loaded
 * @returns whether all files are cached
 */
async function askToFill(worker: ServiceWorker, quiet: () => Promise<void>): Promise<boolean> {
  let isWhole = true
  for (let from: number | null = 0; from !== null;) {
    await quiet()
    if (isLeaving) return false
    const filled: Filled = await fillFrom(worker, from)
    isWhole = isWhole && filled.whole
    from = filled.next
  }
  return isWhole
}

/** The service worker script is next to the page, so the site works under any path. */
const scriptUrl = new URL(`${import.meta.env.BASE_URL}sw.js`, document.baseURI).href
const script = trustedScript('wizard-offline', scriptUrl)

/** Registers the service worker; null if the browser does not allow it, for example in a private window or without HTTPS. */
async function registerWorker(): Promise<ServiceWorkerRegistration | null> {
  if (!('serviceWorker' in navigator) || !location.protocol.startsWith('http')) return null
  try {
    await navigator.serviceWorker.register(script, { updateViaCache: 'none' })
    return (await navigator.serviceWorker.getRegistration()) ?? null
  } catch {
    // Blocked or unavailable: the page still works online.
    return null
  }
}

/** Activates the new version if no work is lost. Otherwise shows what would be lost and asks. */
const takeUpdate = (registration: ServiceWorkerRegistration): void => reloadPage(() => reload(registration))

/** Reloads once the new worker is active, or immediately if another tab has already activated it. */
function reload({ waiting }: ServiceWorkerRegistration): void {
  if (!waiting) {
    location.reload()
    return
  }
  navigator.serviceWorker.addEventListener('controllerchange', () => location.reload(), { once: true })
  isLeaving = true
  waiting.postMessage('take-over' satisfies Message, [])
}

/** Delay after the start, in milliseconds, so that everything the user waits for, including the editor, loads first. */
const delay = 3000
/** Idle time before more files are cached, in milliseconds, so that a slow machine stays responsive. */
const quietFor = 1000
const quiet = whenIdle(window, quietFor)
/** Minimum time between update checks when the user returns to an open page, in milliseconds. */
const lookEvery = 3_600_000

function offer(registration: ServiceWorkerRegistration, text: string): void {
  const action = { title: t`Reload`, onClick: () => takeUpdate(registration) }
  notify({ tone: 'info', text, action, isOffer: true })
}

/** Caches the complete new version before it is offered, so that it works offline like the current one. */
async function prepare(registration: ServiceWorkerRegistration, worker: ServiceWorker): Promise<void> {
  // Another tab may have activated it in the meantime; that case is reported separately.
  if ((await askToFill(worker, quiet)) && worker.state === 'installed')
    offer(registration, t`A new version is ready`)
}

/** Offers a worker once it is waiting. The very first one replaces nothing, so it is not offered. */
function follow(registration: ServiceWorkerRegistration, worker: ServiceWorker | null): void {
  if (!worker || !registration.active) return
  if (worker.state === 'installed') void prepare(registration, worker)
  else
    worker.addEventListener('statechange', () => {
      if (worker.state === 'installed') void prepare(registration, worker)
    })
}

function watchForUpdates(registration: ServiceWorkerRegistration): void {
  follow(registration, registration.installing ?? registration.waiting)
  registration.addEventListener('updatefound', () => follow(registration, registration.installing))
  let looked = performance.now()
  document.addEventListener('visibilitychange', () => {
    if (document.hidden || performance.now() - looked < lookEvery) return
    looked = performance.now()
    // Offline, there are no updates.
    registration.update().catch(() => undefined)
  })
}

/** If another tab activates a new version, this tab continues unchanged and offers to reload. */
function watchOtherTabs(registration: ServiceWorkerRegistration, first: ServiceWorker | null): void {
  let controller = first
  const look = (): void => {
    const { controller: present } = navigator.serviceWorker
    if (controller && present !== controller) offer(registration, t`Another tab uses a new version`)
    controller = present
  }
  navigator.serviceWorker.addEventListener('controllerchange', look)
  look()
}

/** Makes the site available offline and offers new versions. Never reloads without asking. */
export async function startOffline(): Promise<void> {
  // Another tab may replace the controller while this one waits.
  const first = 'serviceWorker' in navigator ? navigator.serviceWorker.controller : null
  await new Promise((resolve) => setTimeout(resolve, delay))
  await quiet()
  const registration = await registerWorker()
  if (!registration) return
  watchForUpdates(registration)
  watchOtherTabs(registration, first)
  const { active } = await navigator.serviceWorker.ready
  if (active) await askToFill(active, quiet)
}
