import { useMemo } from 'react'
import { isPrivateFile } from '../../core/exchange/installers/index.ts'
import { t } from '../../i18n/index.ts'
import type { FileChangePlan } from '../../repositories/edit/file-change.ts'
import { useCopyableText } from '../output/FileActions.tsx'
import { FileDiffs, Instructions } from '../base/components/FileDiffs.tsx'
import { downloadFileChange } from './upgrade-files.ts'
import { useFileChange } from './use-file-change.ts'
import styles from './UpgradePane.module.css'
import { busyPlaceholder } from '../base/loading/lazy-component.tsx'

const savePatches = (): void => void downloadFileChange('patches')

/**
 * The output tab "Your files". It shows the change to a running virtual cluster as a diff of the files that
 * install it.
 */
export default function YourFilesPane(): React.JSX.Element {
  // Undefined while the change is computed, and null if the user's files are not open.
  const change = useFileChange()
  const [firstPatch] = change?.patches ?? []
  useCopyableText(
    useMemo(() => (firstPatch ? () => firstPatch.text : null), [firstPatch]),
    savePatches,
  )
  if (change === undefined) return busyPlaceholder
  if (change === null)
    return <p className={styles['empty']}>{t`Your files are not open. Choose them in the Apply step.`}</p>
  if (change.instructions.length > 0) return <Instructions sentences={change.instructions} />
  if (change.files.length === 0) {
    // The plan has steps but no upgrade, so the values cannot be applied as they are.
    const cannotBeApplied = change.steps.length > 0 && change.clusterPlans[0]?.plan.upgrades.length === 0
    return (
      <p className={styles['empty']}>
        {cannotBeApplied
          ? t`There is no patch for these values. The Apply step explains why.`
          : t`Your files stay as they are.`}
      </p>
    )
  }
  return (
    <div className={styles['files']}>
      <div>
        <FileDiffs files={change.files} />
      </div>
      <p>{describeResult(change)}</p>
    </div>
  )
}

/** Returns the note below the diff, which says what the files will contain once the patches are applied. */
function describeResult({ steps, patches, files }: FileChangePlan): string {
  const hasCorrections = steps.some(({ edits }) => edits)
  return [
    hasCorrections
      ? t`After this change, your files have the values of the form, plus the corrections listed in Apply.`
      : t`After this change, your files have exactly the values of the form.`,
    patches.length > 1 &&
      t`The change is applied in ${patches.length} steps, each with its own file. Download saves all of these files, and Copy takes only the first.`,
    files.some(({ name }) => isPrivateFile(name)) && t`The patch contains secrets: delete it afterwards.`,
  ]
    .filter(Boolean)
    .join(' ')
}
