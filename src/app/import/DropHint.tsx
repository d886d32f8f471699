import { Icon } from '../../ui/Icon.tsx'
import styles from './DropHint.module.css'
import { messages } from './file-messages.ts'

/** The overlay "Drop it here", which covers the page while a file or text is dragged over it. */
export default function DropHint(): React.JSX.Element {
  return (
    <div ref={showAsPopover} popover="manual" className={styles['hint']} aria-hidden="true">
      <div className={styles['words']}>
        <Icon name="import" size={28} />
        <b>{messages.dropHere()}</b>
        <span>{messages.dropHelp()}</span>
      </div>
    </div>
  )
}

/** A popover is shown above all other elements. */
function showAsPopover(hint: HTMLElement | null): void {
  hint?.showPopover()
}
