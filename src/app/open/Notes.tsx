import { formatPath } from '../../core/index.ts'
import { PathCode } from '../../ui/Text.tsx'
import styles from './Notes.module.css'
import type { ParsedImport } from '../import/open-release.ts'
import { groupImportNotes } from './note-groups.ts'
import { Prose } from '../../ui/Prose.tsx'

/**
 * Lists what an import says about single settings: which were unknown, missing, changed or moved. Only the
 * group of unknown settings is expanded.
 */
export function ImportNotes({ parsedImport }: { readonly parsedImport: ParsedImport }): React.JSX.Element {
  return (
    <>
      {groupImportNotes(parsedImport.imported.notes, parsedImport.chartMinor).map((group) => (
        <details key={group.kind} className={styles['notes']} open={group.kind === 'unknown'}>
          <summary>
            {group.title} <span>{group.notes.length}</span>
          </summary>
          <p>{group.explanation}</p>
          <ul>
            {group.notes.map(({ path, message }) => (
              <li key={`${formatPath(path)} ${message}`}>
                {path.length > 0 && <PathCode path={formatPath(path)} />}
                <span>
                  <Prose text={message} />
                </span>
              </li>
            ))}
          </ul>
        </details>
      ))}
    </>
  )
}
