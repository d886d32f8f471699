import type { Path } from '../../core/index.ts'
import { BreakAfterDots, VisuallyHidden } from '../../ui/Text.tsx'
import { formatQuantityWithSpace } from '../../wizard/form/format-values.ts'
import { goToSettingField } from '../base/routing/open-field.ts'
import { findSettingTitle } from '../base/text/setting-title.ts'
import styles from './Changes.module.css'
import { messages } from './messages.ts'

// The layout of a table that lists changes to a running virtual cluster. Its columns are what changes, the
// old and new value, and the effect.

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

/** Matches a size with a binary unit, such as `10Gi`. */
const binarySizePattern = /^\d+[KMGT]i$/

/** Writes a size as the form fields do: `10 Gi`. Other values stay as they are. */
function formatValue(text: string): string {
  return binarySizePattern.test(text) ? formatQuantityWithSpace(text) : text
}

interface ChangeRowProps {
  readonly name: React.ReactNode
  readonly before: string
  readonly after: string
  readonly effect: React.ReactNode
}

/**
 * A row such as `Volumes | 10 Gi → 20 Gi | its effect`. If both values are equal, the value is shown once.
 */
export function ChangeRow({ name, before, after, effect }: ChangeRowProps): React.JSX.Element {
  return (
    <tr>
      <th scope="row">{name}</th>
      <td className={styles['values']} translate="no">
        {before !== after && (
          <>
            {formatValue(before)} <span aria-hidden="true">→</span>
            <VisuallyHidden>{messages.becomes()}</VisuallyHidden>{' '}
          </>
        )}
        <b>{formatValue(after)}</b>
      </td>
      <td className={styles['effect']}>{effect}</td>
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
export function ChangedSettingLink({ path }: { readonly path: Path | null }): React.JSX.Element {
  if (!path) return <>{messages.vclusterVersionRow()}</>
  return (
    <button
      type="button"
      className={styles['name']}
      title={path.join('.')}
      onClick={() => goToSettingField(path)}
    >
      <BreakAfterDots text={findSettingTitle(path)} />
    </button>
  )
}
