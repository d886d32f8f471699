import { useMemo } from 'react'
import { useToolFile } from '../export/tool-file.ts'
import styles from './ValuesPane.module.css'
import { useOffer } from './FileActions.tsx'
import { messages } from './messages.ts'
import { TextPane } from './TextPane.tsx'

/** The file for Argo CD, Flux or Terraform, read-only. */
export default function ToolPane(): React.JSX.Element {
  const file = useToolFile()
  const text = file?.text
  useOffer(useMemo(() => (text === undefined ? null : () => text), [text]))
  if (!file) return <p className={styles['note']}>{messages.nothingToShow()}</p>
  return (
    <TextPane label={file.name} text={file.text} syntax={file.language === 'yaml' ? 'yaml' : 'plaintext'} />
  )
}
