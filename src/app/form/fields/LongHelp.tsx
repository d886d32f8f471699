import { type Path, supportedFunctions } from '../../../core/index.ts'
import { findHelpText } from '../../../wizard/help/index.ts'
import styles from './LongHelp.module.css'
import { formMessages } from '../messages.ts'

interface LongHelpProps {
  readonly path: Path
  /** Whether the chart renders the value of the setting as a Go template. */
  readonly acceptsTemplates: boolean
}

/** The full help text of a setting. */
export default function LongHelp({ path, acceptsTemplates }: LongHelpProps): React.JSX.Element {
  return (
    <>
      {findHelpText(path)}
      {acceptsTemplates && <TemplateSupportNote />}
    </>
  )
}

/**
 * Lists the template syntax that the manifest preview supports. Anything else is reported as an error, never
 * rendered incorrectly.
 */
function TemplateSupportNote(): React.JSX.Element {
  const templateFunctionNames = supportedFunctions.join(' ')
  return (
    <details className={styles['note']}>
      <summary>{formMessages.acceptsTemplates()}</summary>
      <p>{formMessages.supportedTemplateSyntax()}</p>
      <p className={styles['list']} translate="no">
        {templateFunctionNames}
      </p>
    </details>
  )
}
