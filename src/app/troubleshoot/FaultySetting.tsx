import { isPathPrefix, listActionableFindings } from '../../core/index.ts'
import type { SettingAtFault } from '../../diagnosis/index.ts'
import { Button } from '../../ui/Button.tsx'
import { PathCode } from '../../ui/Text.tsx'
import { findFirstFormLocation } from '../../wizard/steps/field-index.ts'
import { openField } from '../base/routing/open-field.ts'
import { navigate } from '../base/routing/route.ts'
import { findSettingTitle } from '../base/text/setting-name.ts'
import { useDeepEqualSelector } from '../base/state/store.ts'
import styles from './Troubleshoot.module.css'
import { messages } from './messages.ts'
import { hasOpenValuesFile } from './diagnosis-input.ts'
import { revealLine } from '../base/routing/reveal-in-output.ts'

interface FaultySettingProps {
  readonly setting: SettingAtFault
  /** True if the open values file is about another cluster than the pasted text. */
  readonly isOther: boolean
}

/**
 * On the Troubleshoot page, shows the setting that causes an error, with its value and findings in the open
 * values file, and a link to its field.
 */
export function FaultySetting({ setting, isOther }: FaultySettingProps): React.JSX.Element {
  // `value` is the setting's value as text, or null if it has none to show. `versions` is a remark about
  // chart versions.
  const { path, value, versions } = setting
  const hasMatchingFile = hasOpenValuesFile() && !isOther
  const findings = useDeepEqualSelector(({ view }) =>
    listActionableFindings(view)
      .filter(({ paths }) => paths.some((findingPath) => isPathPrefix(path, findingPath)))
      .map(({ message }) => message),
  )
  const dotted = path.join('.')
  // The fields of a list of flags are each about one flag, so none of their titles names the list.
  const hasName = findSettingTitle(path) !== dotted && path.at(-1) !== 'extraArgs'
  const name = hasName ? findSettingTitle(path) : messages.setting()
  const showSetting = (): void => {
    if (findFirstFormLocation(path)) return openField(path)
    // Helm rejects unknown names, which have no field.
    revealLine(path)
    navigate('output')
  }
  return (
    <div className={styles['setting']}>
      <p>
        {value === null ? name : `${name}: `}
        {value !== null && (
          <button type="button" aria-label={messages.openSetting(name, value)} onClick={showSetting}>
            <mark>{value}</mark>
          </button>
        )}
      </p>
      {value === null && hasMatchingFile && findFirstFormLocation(path) && (
        <Button size="small" onClick={showSetting}>
          {messages.showSetting()}
        </Button>
      )}
      <PathCode path={dotted} />
      {versions !== null && <small> {versions}</small>}
      {hasMatchingFile && findings.map((message) => <p key={message}>{message}</p>)}
    </div>
  )
}
