import { version } from '../../../package.json'
import { chartMinorsNewestFirst } from '../../core/index.ts'
import { Dialog } from '../../ui/Dialog.tsx'
import { RichText, Kbd } from '../../ui/Text.tsx'
import styles from './HelpDialogs.module.css'
import { aboutMessages as messages, shortcutMessages } from './messages.ts'

// The dialogs "About" and "Keyboard shortcuts".

/** The build creates this file. */
const licencesUrl = `${import.meta.env.BASE_URL}licences.txt`

/** Turns the tag `<file>` in the text about licences into a link. */
const licenceLinkRenderers = {
  file: (linkText: string) => (
    <a href={licencesUrl} target="_blank" rel="noreferrer">
      {linkText}
    </a>
  ),
}

/** Shows purpose, supported versions and licences. */
export function AboutDialog({ onClose }: { readonly onClose: () => void }): React.JSX.Element {
  const oldestMinor = chartMinorsNewestFirst.at(-1) ?? ''
  const newestMinor = chartMinorsNewestFirst[0] ?? ''
  return (
    <Dialog title={messages.title()} onClose={onClose}>
      <div className={styles['words']}>
        <p>{messages.purpose()}</p>
        <p>
          {messages.version(version)} {messages.supportedVersions(oldestMinor, newestMinor)}
        </p>
        <p>{messages.terminologyNote()}</p>
        <p>{messages.privacy()}</p>
        <p>
          <RichText text={messages.licences()} renderersByTag={licenceLinkRenderers} />
        </p>
      </div>
    </Dialog>
  )
}

/** Lists keyboard shortcuts. */
export function ShortcutsDialog({ onClose }: { readonly onClose: () => void }): React.JSX.Element {
  return (
    <Dialog title={shortcutMessages.title()} onClose={onClose}>
      <dl className={styles['list']}>
        {shortcutMessages.keysAndActions().map(([keys, description]) => (
          <div key={keys}>
            <dt>
              <Kbd>{keys}</Kbd>
            </dt>
            <dd>{description}</dd>
          </div>
        ))}
      </dl>
      <p className={styles['note']}>{shortcutMessages.macNote()}</p>
    </Dialog>
  )
}
