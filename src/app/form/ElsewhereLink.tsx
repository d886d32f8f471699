import { fieldPlaceOf } from '../../wizard/pages.ts'
import type { Elsewhere } from '../../wizard/step.ts'
import { openField } from '../base/open-field.ts'
import { useWizard } from '../base/store.ts'
import styles from './ElsewhereLink.module.css'

/** Shows a value that is edited elsewhere and links to its field. */
export function ElsewhereLink({ link }: { readonly link: Elsewhere }): React.JSX.Element | null {
  const words = useWizard(({ config, view, catalog }) =>
    link.when?.(config, view) === false ? null : link.says(config, view, catalog),
  )
  const path = link.path.split('.')
  if (words === null) return null
  return (
    <a
      href={`#${fieldPlaceOf(path)?.step}`}
      className={styles['link']}
      onClick={(event) => {
        event.preventDefault()
        openField(path)
      }}
    >
      {words}
    </a>
  )
}
