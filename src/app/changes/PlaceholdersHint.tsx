import { secretPlaceholder } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { useGeneratedFiles } from '../export/generated-files.ts'

/** Stands beside a download that follows the user's choice of placeholders. */
export function PlaceholdersHint({ names }: { readonly names: readonly string[] }): React.JSX.Element | null {
  const { secretHandling } = useGeneratedFiles('installer-files')
  if (secretHandling !== 'placeholders') return null
  return <p>{t`Replace every ${secretPlaceholder} in ${names.join(', ')}.`}</p>
}
