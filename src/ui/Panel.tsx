import { joinClassNames } from './Button.tsx'
import { Icon, type IconName } from './Icon.tsx'
import styles from './Panel.module.css'

// The parts of a panel: its bordered box, its rows, and a short status text to put in them.

/** A box with a border around related content. It has no padding, so the content must bring its own. */
export function Panel({ className, ...rest }: React.ComponentProps<'div'>): React.JSX.Element {
  return <div {...rest} className={joinClassNames(styles['panel'], className)} />
}

/** A row of a panel with a line above, except for the first. Text comes first, then actions. */
export function PanelRow({ className, ...rest }: React.ComponentProps<'div'>): React.JSX.Element {
  return <div {...rest} className={joinClassNames(styles['row'], className)} />
}

/** The colour and icon of a status text; `plain` is neutral. */
export type Tone = 'ok' | 'warning' | 'error' | 'plain'

const iconsByTone: Readonly<Record<Tone, IconName>> = {
  ok: 'check',
  warning: 'warning',
  error: 'error',
  plain: 'info',
}

interface StatusTextProps {
  readonly tone: Tone
  readonly children: React.ReactNode
}

/** A short status, such as a warning, with the icon and the colour of its tone. */
export function StatusText({ tone, children }: StatusTextProps): React.JSX.Element {
  return (
    <span className={joinClassNames(styles['verdict'], styles[tone])}>
      <Icon name={iconsByTone[tone]} size={15} />
      <span>{children}</span>
    </span>
  )
}
