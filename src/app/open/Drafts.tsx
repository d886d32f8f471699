import { useRef, useState } from 'react'
import { getLanguageId } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { Panel } from '../../ui/Panel.tsx'
import { describeConfig, isSameConfig } from '../base/text/describe-config.ts'
import { type Draft, maxDrafts, listRecentDrafts, removeDraft } from '../base/state/drafts.ts'
import { navigate } from '../base/routing/route.ts'
import { getWizardState } from '../base/state/store.ts'
import { openConfiguration } from '../import/open-release.ts'
import { messages } from './messages.ts'
import styles from './OpenExisting.module.css'

// The list of drafts in the view "Open existing". A draft is earlier work that is saved in this browser.

function openDraft({ config }: Draft): void {
  if (isSameConfig(config, getWizardState().config)) navigate('start')
  // Facts that were confirmed for the current work do not apply to the draft.
  else openConfiguration({ ...config, cluster: { confirmed: [], ...config.cluster } })
}

/** Formats times for the page language and the user's region. */
function createTimeFormat(): Intl.DateTimeFormat {
  const language = getLanguageId()
  const regionalLanguages = navigator.languages.filter((tag) => tag.startsWith(language))
  return new Intl.DateTimeFormat([...regionalLanguages, language], {
    dateStyle: 'medium',
    timeStyle: 'short',
  })
}

/** Opening a draft copies it into this tab and keeps the draft. */
export function Drafts(): React.JSX.Element {
  const [drafts, setDrafts] = useState(listRecentDrafts)
  const heading = useRef<HTMLHeadingElement>(null)
  const timeFormat = createTimeFormat()
  const remove = (draftsToRemove: readonly Draft[]): void => {
    for (const { id } of draftsToRemove) removeDraft(id)
    setDrafts(listRecentDrafts())
    heading.current?.focus()
  }
  return (
    <section className={styles['part']}>
      <h2 ref={heading} tabIndex={-1}>
        {messages.drafts()}
      </h2>
      {drafts.length > 0 && (
        <Panel>
          <ul className={styles['drafts']}>
            {drafts.map((draft) => (
              <li key={draft.id}>
                <div>
                  <b>{draft.config.release.name}</b>
                  <span>
                    {describeConfig(draft.config)}
                    {draft.saved !== null && (
                      <>
                        ,{' '}
                        <time dateTime={new Date(draft.saved).toISOString()}>
                          {timeFormat.format(draft.saved)}
                        </time>
                      </>
                    )}
                  </span>
                </div>
                <Button
                  size="small"
                  variant="quiet"
                  aria-label={messages.removeDraft(draft.config.release.name)}
                  onClick={() => remove([draft])}
                >
                  {messages.remove()}
                </Button>
                <Button
                  size="small"
                  aria-label={messages.openDraft(draft.config.release.name)}
                  onClick={() => openDraft(draft)}
                >
                  {messages.open()}
                </Button>
              </li>
            ))}
          </ul>
        </Panel>
      )}
      <p>
        {drafts.length === 0 && messages.noDrafts()} {messages.draftsLead(maxDrafts)}{' '}
        {drafts.length > 1 && (
          <Button variant="link" size="small" onClick={() => remove(drafts)}>
            {messages.removeAll()}
          </Button>
        )}
      </p>
    </section>
  )
}
