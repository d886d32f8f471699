import { useRef } from 'react'
import { Button } from './Button.tsx'

interface FileChooserProps {
  readonly label: string
  readonly onChoose: (files: readonly File[]) => Promise<void>
  readonly shouldChooseFolder?: true
}

/** A button that opens the browser's dialog for choosing files, or a folder. */
export function FileChooser({ label, onChoose, shouldChooseFolder }: FileChooserProps): React.JSX.Element {
  const inputRef = useRef<HTMLInputElement>(null)
  const handleChange = ({ target }: React.ChangeEvent<HTMLInputElement>): void => {
    const files = [...(target.files ?? [])]
    if (files.length > 0) void onChoose(files)
    // Allows the same file to be selected again after it was edited.
    target.value = ''
  }
  const folderProps = shouldChooseFolder ? { webkitdirectory: '' } : {}
  return (
    <>
      <input
        ref={inputRef}
        type="file"
        multiple
        hidden
        aria-label={label}
        onChange={handleChange}
        {...folderProps}
      />
      <Button size="small" onClick={() => inputRef.current?.click()}>
        {label}
      </Button>
    </>
  )
}
