import { useEffect, useId, useMemo, useState } from 'react'
import { installerToolIds, minors, parseDnsLabel, settingsApart, toolNames } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { CommandBlock } from '../../ui/CopyButton.tsx'
import { SelectInput, TextInput } from '../../ui/Field.tsx'
import { Panel, VerdictLine } from '../../ui/Panel.tsx'
import { downloadFacts } from '../../wizard/steps/start/open-file.ts'
import { countSettings } from '../base/text/describe-config.ts'
import { answerImport, type ParsedSource, readText, runningMinor } from '../import/import-session.ts'
import { openAsNew, openRunning, type StatedRelease } from '../import/open-release.ts'
import { listCommand } from './helm-commands.ts'
import { messages } from './messages.ts'
import { Notes } from './Notes.tsx'
import styles from './OpenExisting.module.css'

/** Reads `0.36`, `v0.36.1` or `vcluster-0.36.1`. Null unless the minor version is a known one. */
function parseVersion(text: string): { readonly minor: string; readonly exact: string | undefined } | null {
  const [, minor = '', patch] =
    /^(?:vcluster-|v)?(\d+\.\d+)(\.\d{1,4}(?:-[\w.]{1,40})?)?$/.exec(text.trim()) ?? []
  return minors.includes(minor) ? { minor, exact: patch && minor + patch } : null
}

type Asked = 'version' | 'name' | 'namespace'

function nameError(text: string): string | null {
  const parsed = parseDnsLabel(text.trim())
  return text.trim() === '' || parsed.ok ? null : parsed.reason
}

/** Asks for what a text does not say about the running release, and shows what reading it left out. */
export function Questions({ found }: { readonly found: ParsedSource }): React.JSX.Element {
  const { imported, minor } = found
  const stated = runningMinor(imported)
  const offered = useMemo(() => (stated ? null : downloadFacts(imported.text ?? '')), [stated, imported.text])
  const [edited, setEdited] = useState<Partial<Record<Asked, string>>>({})
  const typed = { version: '', name: '', namespace: '', ...offered, ...edited }
  const [tool, setTool] = useState<StatedRelease['tool']>()
  const [isTried, setTried] = useState(false)
  const toolId = useId()
  const entered = parseVersion(typed.version)
  const chart = entered?.minor ?? minor
  useEffect(() => {
    if (chart !== minor) answerImport({ chart })
  }, [chart, minor])
  const isTooOld = imported.converted !== null && !imported.chart
  const { name, namespace } = imported.release
  const statedRelease = {
    name: typed.name.trim(),
    namespace: typed.namespace.trim(),
    version: entered?.exact,
    tool,
  }
  const errors = {
    version: stated || entered ? null : messages.badVersion(minors.at(-1) ?? '', minors[0] ?? ''),
    name: nameError(typed.name),
    namespace: nameError(typed.namespace),
  }
  const question = (of: Asked): React.JSX.Element => (
    <Question
      title={messages[of]()}
      isRequired={of === 'version'}
      value={typed[of]}
      error={isTried || of !== 'version' ? errors[of] : null}
      onChange={(text) => setEdited({ ...edited, [of]: text })}
    />
  )
  // The text is read again for the version that is entered.
  const isReady = !errors.name && !errors.namespace && chart === minor
  const open = (event: React.SyntheticEvent): void => {
    event.preventDefault()
    setTried(true)
    if (!isReady || errors.version) return
    openRunning(imported, minor, statedRelease)
    readText('')
  }
  const startAnew = (): void => {
    if (!isReady) return
    openAsNew(imported, minor, statedRelease)
    readText('')
  }
  return (
    <form onSubmit={open}>
      <Panel className={styles['found']}>
        <VerdictLine tone="ok">
          {name && stated
            ? messages.found(name, imported.version ?? stated)
            : messages.read(imported.title, countSettings(imported.values))}
        </VerdictLine>
        {isTooOld ? (
          <p>{messages.tooOld()}</p>
        ) : (
          <>
            <div className={styles['told']}>
              {!stated && question('version')}
              {name === undefined && question('name')}
              {namespace === undefined && question('namespace')}
              {!imported.installer && (
                <div>
                  <label htmlFor={toolId}>{messages.installedBy()}</label>
                  <SelectInput
                    id={toolId}
                    value={tool ?? ''}
                    options={[
                      { value: '', label: '' },
                      ...installerToolIds.map((value) => ({ value, label: toolNames[value] })),
                    ]}
                    onChange={({ target }) => setTool(installerToolIds.find((one) => one === target.value))}
                  />
                </div>
              )}
            </div>
            {offered && <p>{messages.offered()}</p>}
            {!((name ?? typed.name) && (namespace ?? typed.namespace)) && <p>{messages.withoutNames()}</p>}
            {!stated && (
              <div>
                <p>{messages.versionHelp()}</p>
                <CommandBlock text={listCommand} />
              </div>
            )}
          </>
        )}
        {settingsApart(imported.text ?? '', imported.values).length > 0 && (
          <VerdictLine tone="warning">{messages.secondFile()}</VerdictLine>
        )}
        <Notes found={found} />
        <div className={styles['actions']}>
          {!isTooOld && (
            <Button type="submit" variant="primary">
              {messages.open()}
            </Button>
          )}
          <Button onClick={startAnew}>{messages.startAnew()}</Button>
        </div>
      </Panel>
    </form>
  )
}

interface QuestionProps {
  readonly title: string
  readonly isRequired: boolean
  readonly value: string
  readonly error: string | null
  readonly onChange: (text: string) => void
}

function Question({ title, isRequired, value, error, onChange }: QuestionProps): React.JSX.Element {
  const id = useId()
  return (
    <div>
      <label htmlFor={id}>
        {title}
        {isRequired && <span aria-hidden="true"> ({messages.required()})</span>}
      </label>
      <TextInput
        id={id}
        mono
        value={value}
        invalid={error !== null}
        aria-required={isRequired}
        aria-describedby={error === null ? undefined : `${id}-error`}
        onChange={({ target }) => onChange(target.value)}
      />
      {error !== null && (
        <small id={`${id}-error`} role="alert">
          {error}
        </small>
      )}
    </div>
  )
}
