import { act, cleanup, render, screen, waitFor, within } from '@testing-library/react'
import { PointerEventsCheckLevel, userEvent, type UserEvent } from '@testing-library/user-event'
import type { Window as HappyWindow } from 'happy-dom'
import { afterAll, expect, vi } from 'vitest'
import { defaultConfig, type Config } from '../core/index.ts'
import { LazyStepPage } from './form/lazy-step-page.ts'
import { dismissAllNotices } from './base/state/notices.ts'
import { openOutputTab } from './base/state/output-view.ts'
import { setReceivedLink } from './base/routing/received-link.ts'
import { startSession } from './session.ts'
import { App } from './shell/App.tsx'
import { closeDialog } from './base/state/open-dialog.ts'
import { setStartStepSectionOpen } from './base/routing/open-config-field.ts'
import { restrictionsSectionId, setFormSectionOpen } from './base/routing/open-field.ts'
import { loadActionsModule, initialiseState } from './base/state/dispatch.ts'
import { getWizardState, loadRulesAndTemplates } from './base/state/store.ts'
import { discardAllInputs } from './base/form/form.ts'
import { useWhatIfState } from './base/state/what-if.ts'

/** The page in happy-dom. Use `screen` to query the document and `config()` for the state. */
export interface TestPage {
  readonly user: UserEvent
  /** The config after the user's edits. */
  readonly config: () => Config
  /** The values file as it would be downloaded. */
  readonly values: () => string
  /** Opens a step by the name of its link in the step list. */
  readonly step: (title: string | RegExp) => Promise<void>
}

interface Opening {
  /** Step or view in the address: `persistence`. */
  readonly at?: string
  readonly config?: Config
  /** Window width in pixels. Below 900, the page uses the phone layout. */
  readonly width?: number
}

/** Opens the page with everything loaded and replaces the page of an earlier test. */
export const openPage = ({
  at = '',
  config = defaultConfig,
  width = 1440,
}: Opening = {}): Promise<TestPage> => show(at, width, () => initialiseState(config))

/**
 * Opens the page like a browser does: with this tab's draft, otherwise the share link in the address,
 * otherwise the defaults. Drafts are saved from then on.
 * @param fragment the part of the address after the `#`: a step, a view or a share link
 */
export const visitPage = (fragment = ''): Promise<TestPage> => show(fragment, 1440, startSession)

/** Ends the session of the previous page. */
let endSession = (): void => {}
afterAll(() => endSession())

async function show(
  fragment: string,
  width: number,
  begin: () => Promise<void | (() => void)>,
): Promise<TestPage> {
  cleanup()
  endSession()
  const { happyDOM } = window as unknown as HappyWindow
  happyDOM.setViewport({ width, height: 900 })
  closeDialog()
  setStartStepSectionOpen(false)
  setFormSectionOpen(restrictionsSectionId, false)
  setReceivedLink(null)
  openOutputTab('values')
  dismissAllNotices()
  useWhatIfState.setState(useWhatIfState.getInitialState())
  discardAllInputs()
  // Assigning `location.hash` would fire an event that a previous page still handles.
  history.replaceState(null, '', `${location.pathname}#${fragment}`)
  endSession = (await begin()) ?? (() => {})
  await Promise.all([LazyStepPage.preload(), loadActionsModule(), loadRulesAndTemplates()])
  // An async `act` also waits for lazily loaded parts.
  await act(async () => void render(<App />))
  await waitFor(() => screen.getByRole('heading', { level: 1 }), { timeout: 20_000 })
  // No style sheet is loaded, so nothing could turn pointer events off.
  const user = userEvent.setup({ pointerEventsCheck: PointerEventsCheckLevel.Never })
  return {
    user,
    config: () => getWizardState().config,
    values: () => getWizardState().view.valuesYaml,
    step: async (title) => {
      const steps = await screen.findByRole('navigation', { name: 'Steps' })
      const link = within(steps).getByRole('link', { name: title })
      await user.click(link)
      // `hashchange` comes in a later task. Until then, a query would find the controls of the old step.
      await waitFor(() => expect(link.hasAttribute('aria-current')).toBe(true))
    },
  }
}

/**
 * Returns the file that the page passes to the browser for download. Whether the browser saves it is covered
 * by e2e tests.
 */
export async function savedBy(save: () => Promise<unknown>): Promise<File> {
  const blobs: BlobPart[] = []
  const names: string[] = []
  const address = vi.spyOn(URL, 'createObjectURL')
  address.mockImplementation((blob) => `blob:${blobs.push(blob as Blob)}`)
  const click = vi.spyOn(HTMLAnchorElement.prototype, 'click')
  click.mockImplementation(function keep(this: HTMLAnchorElement) {
    names.push(this.download)
  })
  try {
    await save()
    await waitFor(() => expect(names).toHaveLength(1))
    return new File(blobs, names[0] ?? '')
  } finally {
    address.mockRestore()
    click.mockRestore()
  }
}

/** Clicks a button that waits for the validation of its form, which is asynchronous. */
export async function clickWhenEnabled(user: UserEvent, button: HTMLElement): Promise<void> {
  await waitFor(() => expect(button).toHaveProperty('disabled', false))
  await user.click(button)
}
