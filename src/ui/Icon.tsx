import styles from './Icon.module.css'

/** The SVG path of each icon. They are our own drawings on a 16-pixel grid. */
const svgPathsByName = {
  check: 'M3.5 8.5l3 3 6-7',
  close: 'M4 4l8 8M12 4l-8 8',
  plus: 'M8 3.5v9M3.5 8h9',
  minus: 'M3.5 8h9',
  remove: 'M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.6 9h5.8l.6-9',
  error: 'M8 1.8a6.2 6.2 0 1 0 0 12.4A6.2 6.2 0 0 0 8 1.8zM8 4.8v4M8 11.2v.01',
  warning: 'M8 2.2l6.2 11.1H1.8zM8 6.5v3.2M8 11.6v.01',
  info: 'M8 1.8a6.2 6.2 0 1 0 0 12.4A6.2 6.2 0 0 0 8 1.8zM8 7.2v4M8 4.8v.01',
  'chevron-down': 'M4 6l4 4 4-4',
  'chevron-right': 'M6 4l4 4-4 4',
  'arrow-right': 'M3 8h10M9 4l4 4-4 4',
  'arrow-left': 'M13 8H3M7 4L3 8l4 4',
  'to-fill-in': 'M2.5 6V3.5H5M11 3.5h2.5V6M13.5 10v2.5H11M5 12.5H2.5V10M5.5 8h5', // Four corners around a dash.
  undo: 'M3 6.5h6.2a3.6 3.6 0 0 1 0 7.2H6.5M6 3.3L2.8 6.5 6 9.7',
  redo: 'M13 6.5H6.8a3.6 3.6 0 0 0 0 7.2h2.7M10 3.3l3.2 3.2L10 9.7',
  reset: 'M13.5 13.5H5.3L2.2 10.4l7.6-7.6 4.2 4.2-6.5 6.5M5.3 7.3l4.2 4.2', // An eraser.
  download: 'M8 2.5v8M4.5 7.5L8 11l3.5-3.5M2.5 13.5h11',
  open: 'M1.8 12.8V3.5h4.4l1.6 1.8h5.4v2M1.8 12.8l2-5.5h10.6l-2 5.5z', // An open folder.
  file: 'M4 1.8h5l3 3v9.4H4zM9 1.8v3h3',
  off: 'M8 2v5.5M4.6 4.2a5.2 5.2 0 1 0 6.8 0', // The power symbol.
  restart: 'M13 8a5 5 0 1 1-1.6-3.7M13 2.5v2.8h-2.8',
  import: 'M8 2.5V10M5 7.5L8 10.5l3-3M2.5 9.5v4h11v-4',
  terminal: 'M2 3h12v10H2zM4.8 6l2 2-2 2M8.5 10.2h3',
  search: 'M7 2.5a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9zM10.4 10.4l3.3 3.3',
  more: 'M3.5 8v.01M8 8v.01M12.5 8v.01',
  light:
    'M8 5.2a2.8 2.8 0 1 0 0 5.6 2.8 2.8 0 0 0 0-5.6zM8 1.2v1.4M8 13.4v1.4M1.2 8h1.4M13.4 8h1.4M3.2 3.2l1 1M11.8 11.8l1 1M3.2 12.8l1-1M11.8 4.2l1-1',
  dark: 'M13.4 9.6A5.8 5.8 0 0 1 6.4 2.6a5.8 5.8 0 1 0 7 7z',
  shield: 'M8 1.8l5 1.7v4c0 3.2-2 5.6-5 6.7-3-1.1-5-3.5-5-6.7v-4z',
  system: 'M2 3h12v8H2zM5.5 13.5h5M8 11v2.5',
  language:
    'M8 1.8a6.2 6.2 0 1 0 0 12.4A6.2 6.2 0 0 0 8 1.8zM1.8 8h12.4M8 1.8c-3.4 3.6-3.4 8.8 0 12.4M8 1.8c3.4 3.6 3.4 8.8 0 12.4',
  keyboard: 'M1.5 4h13v8h-13zM4 6.7v.01M6.7 6.7v.01M9.3 6.7v.01M12 6.7v.01M4.8 9.5h6.4',
} as const

export type IconName = keyof typeof svgPathsByName

interface IconProps {
  readonly name: IconName
  /** Width and height in CSS pixels. */
  readonly size?: number
}

/**
 * A line icon in the text colour. It is hidden from screen readers, so the text or button label next to it
 * must contain its meaning.
 */
export function Icon({ name, size = 16 }: IconProps): React.JSX.Element {
  return (
    <svg
      className={styles['icon']}
      viewBox="0 0 16 16"
      width={size}
      height={size}
      aria-hidden="true"
      focusable="false"
    >
      <path d={svgPathsByName[name]} />
    </svg>
  )
}
