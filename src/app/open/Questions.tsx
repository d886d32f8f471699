import { useEffect, useId, useMemo } from 'react'
import { useForm, type UseFormRegisterReturn, useWatch } from 'react-hook-form'
import * as z from 'zod/mini'
import {
  installerIds,
  chartMinorsNewestFirst,
  parseDnsLabel,
  readPrivateSettingPaths,
  installerTraitsById,
} from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { CommandBlock } from '../../ui/Commands.tsx'
import { SelectInput, TextInput } from '../../ui/Field.tsx'
import { Panel, VerdictLine } from '../../ui/Panel.tsx'
import { readDownloadFacts } from '../../wizard/steps/start/open-file.ts'
import { findFirstIssue, createParserSchema } from '../base/form/field.ts'
import { createSchemaResolver } from '../base/form/schema-resolver.ts'
import { formatSettingCount } from '../base/text/describe-config.ts'
import { setImportAnswers, setTypedImportText, findStatedMinor } from '../import/import-session.ts'
import { openAsNew, openRunningRelease, type ParsedSource } from '../import/open-release.ts'
import { helmListCommand } from './helm-commands.ts'
import { messages } from './messages.ts'
import { Notes } from './Notes.tsx'
import styles from './OpenExisting.module.css'

// The form that appears after a text was imported. It asks for the facts about the running release that the
// text lacks, such as its version and name, and lists what the import has left out or changed.

/** Captures the minor version (`0.36`) and the rest, if there is any (`.1` or `.1-rc.2`). */
const versionPattern = /^(?:vcluster-|v)?(\d+\.\d+)(\.\d{1,4}(?:-[\w.]{1,40})?)?$/

/** Reads `0.36`, `v0.36.1` or `vcluster-0.36.1`. Null unless the minor version is a known one. */
function parseVersion(text: string): { readonly minor: string; readonly exact: string | undefined } | null {
  const [, minor = '', patch] = versionPattern.exec(text.trim()) ?? []
  return chartMinorsNewestFirst.includes(minor) ? { minor, exact: patch && minor + patch } : null
}

type QuestionName = 'version' | 'name' | 'namespace'

const emptyAnswers = { version: '', name: '', namespace: '', tool: '' }

const optionalNameSchema = createParserSchema<string>((text) =>
  text.trim() === '' ? { ok: true, value: '' } : parseDnsLabel(text.trim()),
)

const createAnswersSchema = (isVersionStated: boolean) =>
  z.object({
    version: z
      .string()
      .check(
        z.refine(
          (text) => isVersionStated || parseVersion(text) !== null,
          messages.badVersion(chartMinorsNewestFirst.at(-1) ?? '', chartMinorsNewestFirst[0] ?? ''),
        ),
      ),
    name: optionalNameSchema,
    namespace: optionalNameSchema,
    tool: z.string(),
  })

export function Questions({ found }: { readonly found: ParsedSource }): React.JSX.Element {
  const { imported, minor } = found
  const statedMinor = findStatedMinor(imported)
  // Prefill the form with what the comments in a file from this wizard say.
  const suggestedAnswers = useMemo(() => {
    if (imported.declaredChart?.isFromHeader) return { version: imported.exactChartVersion ?? '' }
    return statedMinor ? null : readDownloadFacts(imported.valuesFileText ?? '')
  }, [statedMinor, imported])
  const schema = createAnswersSchema(Boolean(statedMinor))
  const { control, register, handleSubmit, formState } = useForm({
    resolver: createSchemaResolver(schema),
    values: { ...emptyAnswers, ...suggestedAnswers },
    resetOptions: { keepDirtyValues: true, keepIsSubmitted: true },
  })
  const typedAnswers = { ...emptyAnswers, ...useWatch({ control }) }
  const toolId = useId()
  // Follow the version that the user enters.
  const enteredVersion = parseVersion(typedAnswers.version)
  const chart = enteredVersion?.minor ?? minor
  useEffect(() => {
    if (chart !== minor) setImportAnswers({ chart })
  }, [chart, minor])
  // Values that had to be converted are from before 0.20, unless the text names its chart.
  const isTooOld = imported.convertedFromDistro !== null && !imported.declaredChart
  const { name, namespace } = imported.release
  const hasBothNames = Boolean((name ?? typedAnswers.name) && (namespace ?? typedAnswers.namespace))
  const statedRelease = {
    name: typedAnswers.name.trim(),
    namespace: typedAnswers.namespace.trim(),
    version: enteredVersion?.exact,
    tool: installerIds.find((id) => id === typedAnswers.tool),
  }
  // Validate directly instead of reading the form's errors: a new text changes the answers and the schema
  // without triggering validation.
  const findError = (questionName: QuestionName): string | null =>
    findFirstIssue(schema.shape[questionName], typedAnswers[questionName])?.message ?? null
  const renderQuestion = (questionName: QuestionName): React.JSX.Element => (
    <Question
      title={messages[questionName]()}
      isRequired={questionName === 'version'}
      error={formState.isSubmitted || questionName !== 'version' ? findError(questionName) : null}
      input={register(questionName)}
    />
  )
  // Entering a version parses the text again, so wait until the result is for that version.
  const isReady = !findError('name') && !findError('namespace') && chart === minor
  const openAsRunning = handleSubmit(() => {
    if (!isReady) return
    openRunningRelease(found, statedRelease)
    setTypedImportText('')
  })
  const openAsNewCluster = (): void => {
    if (!isReady) return
    openAsNew(imported, minor, statedRelease)
    setTypedImportText('')
  }
  return (
    <form onSubmit={(event) => void openAsRunning(event)}>
      <Panel className={styles['found']}>
        <VerdictLine tone="ok">
          {name && statedMinor
            ? messages.found(name, imported.exactChartVersion ?? statedMinor)
            : messages.read(imported.title, formatSettingCount(imported.values))}
        </VerdictLine>
        {isTooOld ? (
          <p>{messages.tooOld()}</p>
        ) : (
          <>
            <div className={styles['told']}>
              {!statedMinor && renderQuestion('version')}
              {name === undefined && renderQuestion('name')}
              {namespace === undefined && renderQuestion('namespace')}
              {!imported.installer && (
                <div>
                  <label htmlFor={toolId}>{messages.installedBy()}</label>
                  <SelectInput
                    id={toolId}
                    options={[
                      { value: '', label: '' },
                      ...installerIds.map((value) => ({ value, label: installerTraitsById[value].title })),
                    ]}
                    {...register('tool')}
                  />
                </div>
              )}
            </div>
            {suggestedAnswers && <p>{messages.offered()}</p>}
            {!hasBothNames && <p>{messages.withoutNames()}</p>}
            {!statedMinor && (
              <div>
                <p>{messages.versionHelp()}</p>
                <CommandBlock text={helmListCommand} />
              </div>
            )}
          </>
        )}
        {readPrivateSettingPaths(imported.valuesFileText ?? '', imported.values).length > 0 && (
          <VerdictLine tone="warning">{messages.secondFile()}</VerdictLine>
        )}
        <Notes found={found} />
        <div className={styles['actions']}>
          {!isTooOld && (
            <Button type="submit" variant="primary">
              {messages.open()}
            </Button>
          )}
          <Button onClick={openAsNewCluster}>{messages.startAnew()}</Button>
        </div>
      </Panel>
    </form>
  )
}

interface QuestionProps {
  readonly title: string
  readonly isRequired: boolean
  readonly error: string | null
  readonly input: UseFormRegisterReturn
}

function Question({ title, isRequired, error, input }: QuestionProps): React.JSX.Element {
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
        invalid={error !== null}
        aria-required={isRequired}
        aria-describedby={error === null ? undefined : `${id}-error`}
        {...input}
      />
      {error !== null && (
        <small id={`${id}-error`} role="alert">
          {error}
        </small>
      )}
    </div>
  )
}
