import type { Path } from '../../core/index.ts'
import { Breakable, VisuallyHidden } from '../../ui/Text.tsx'
import { formatQuantityWithSpace } from '../../wizard/form/words.ts'
import { openField } from '../base/routing/open-field.ts'
import { findSettingTitle } from '../base/text/setting-name.ts'
import styles from './Changes.module.css'
import { messages } from './messages.ts'

// The layout of the table in Changes. Its columns are what changes, the old and new value, and the effect.

/** The children are `tbody` elements. */
export function ChangeTable({ children }: { readonly children: React.ReactNode }): React.JSX.Element {
  return (
    <table className={styles['table']}>
      <thead>
        <tr>
          <th scope="col">
            <VisuallyHidden>{messages.settingColumn()}</VisuallyHidden>
          </th>
          <th scope="col">{messages.oldAndNewColumn()}</th>
          <th scope="col">{messages.effectColumn()}</th>
        </tr>
      </thead>
      {children}
    </table>
  )
}

/** Formats sizes like the form fields: `10 Gi`. */
const formatSize = (text: string): string =>
  /^\d+[KMGT]i$/.test(text) ? formatQuantityWithSpace(text) : text

interface ChangeRowProps {
  readonly name: React.ReactNode
  readonly before: string
  readonly after: string
  /** The effect. */
  readonly children: React.ReactNode
}

/** A value that stays the same is shown once, such as an installer's field that gives a change its effect. */
export function ChangeRow({ name, before, after, children }: ChangeRowProps): React.JSX.Element {
  return (
    <tr>
      <th scope="row">{name}</th>
      <td className={styles['values']}>
        {before !== after && (
          <>
            {formatSize(before)} <span aria-hidden="true">→</span>
            <VisuallyHidden>{messages.becomes()}</VisuallyHidden>{' '}
          </>
        )}
        <b>{formatSize(after)}</b>
      </td>
      <td className={styles['effect']}>{children}</td>
    </tr>
  )
}

/** A row that is one text or card across all columns. */
export function WideRow({ children }: { readonly children: React.ReactNode }): React.JSX.Element {
  return (
    <tr>
      <td colSpan={3} className={styles['effect']}>
        {children}
      </td>
    </tr>
  )
}

/** The name of a setting, linked to its field. A null path stands for the vCluster version. */
export function SettingLink({ path }: { readonly path: Path | null }): React.JSX.Element {
  if (!path) return <>{messages.vclusterVersionRow()}</>
  return (
    <button type="button" className={styles['name']} title={path.join('.')} onClick={() => openField(path)}>
      <Breakable text={findSettingTitle(path)} />
    </button>
  )
}
