import styles from './Button.module.css'
import { Icon, type IconName } from './Icon.tsx'

// The buttons of the page: with text, with only an icon, and links that look like buttons.

/** Joins class names and skips empty ones. */
export const joinClassNames = (...names: readonly (string | false | null | undefined)[]): string =>
  names.filter(Boolean).join(' ')

const iconPixelsByButtonSize = { medium: 16, small: 14 }

export interface ButtonProps extends React.ComponentProps<'button'> {
  readonly variant?: 'plain' | 'primary' | 'quiet' | 'link'
  readonly size?: 'medium' | 'small'
  readonly icon?: IconName
  readonly trailingIcon?: IconName | undefined
}

/** A native button with `type="button"` by default. */
export function Button({
  variant = 'plain',
  size = 'medium',
  icon,
  trailingIcon,
  className,
  children,
  ...rest
}: ButtonProps): React.JSX.Element {
  const iconSize = iconPixelsByButtonSize[size]
  return (
    <button
      type="button"
      {...rest}
      className={joinClassNames(styles['button'], styles[variant], styles[size], className)}
    >
      {icon && <Icon name={icon} size={iconSize} />}
      {children}
      {trailingIcon && <Icon name={trailingIcon} size={iconSize} />}
    </button>
  )
}

interface ButtonLinkProps extends React.ComponentProps<'a'> {
  readonly href: string
  readonly variant?: 'plain' | 'primary' | 'quiet'
}

/** A link styled as a button, for navigation. */
export function ButtonLink({
  variant = 'plain',
  className,
  children,
  ...rest
}: ButtonLinkProps): React.JSX.Element {
  return (
    <a {...rest} className={joinClassNames(styles['button'], styles[variant], className)}>
      {children}
    </a>
  )
}

interface IconButtonProps extends Omit<React.ComponentProps<'button'>, 'children' | 'aria-label'> {
  readonly icon: IconName
  /** Accessible name and tooltip. */
  readonly label: string
}

/** A button with only an icon. */
export function IconButton({ icon, label, className, ...rest }: IconButtonProps): React.JSX.Element {
  return (
    <button
      type="button"
      title={label}
      {...rest}
      aria-label={label}
      className={joinClassNames(styles['iconButton'], className)}
    >
      <Icon name={icon} />
    </button>
  )
}
