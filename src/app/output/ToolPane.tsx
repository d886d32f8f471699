import { useCallback } from 'react'
import { busyPlaceholder } from '../base/loading/lazy-component.tsx'
import { useWizard } from '../base/state/store.ts'
import { useGeneratedFiles } from '../export/generated-files.ts'
import styles from './ValuesPane.module.css'
import { useRegisterTabText } from './CopyAndDownloadButtons.tsx'
import { TextPane } from './TextPane.tsx'

/**
 * The output tab that shows, read-only, the main file that is generated for an installer such as Argo CD,
 * Flux or Terraform. If there is no file, it says why.
 */
export default function ToolPane(): React.JSX.Element {
  const installerOutput = useGeneratedFiles('installer-files')
  const areOutputsReady = useWizard((state) => state.areOutputsReady)
  const [mainFile] = installerOutput.files

  // Give the text to the Copy and Download buttons above the tab. Null disables them.
  const fileText = mainFile?.text ?? ''
  const getFileText = useCallback(() => fileText, [fileText])
  useRegisterTabText(mainFile ? getFileText : null)

  if (!mainFile && !areOutputsReady) return busyPlaceholder
  if (!mainFile) return <p className={styles['note']}>{installerOutput.problem}</p>
  const syntax = mainFile.language === 'yaml' ? 'yaml' : 'plaintext'
  return <TextPane label={mainFile.name} text={mainFile.text} syntax={syntax} />
}
