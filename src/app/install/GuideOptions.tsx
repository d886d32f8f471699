import { useId } from 'react'
import { useController, useForm } from 'react-hook-form'
import * as z from 'zod/mini'
import {
  findHostlessInstaller,
  buildTargetFiles,
  type TargetId,
  getTarget,
} from '../../core/exchange/installers/index.ts'
import { getActiveFleet } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { LabelledText, type TextControl } from '../base/components/LabelledInput.tsx'
import { createParserSchema } from '../base/form/field.ts'
import { createSchemaResolver } from '../base/form/schema-resolver.ts'
import { getWizardState, useWizard } from '../base/state/store.ts'
import { setExportChoices, getExportChoices, useExportChoices } from '../export/choices.ts'
import { downloadParcel } from '../export/save.ts'
import { LinkSwitch } from '../export/SaveDialog.tsx'
import { ClosedFold } from '../summary/Summary.tsx'
import styles from './Install.module.css'
import { messages } from './messages.ts'

// The collapsed section "Options and notes" of the Install step: notes about the selected tool (the
// `target`), options for its files, and further downloads.

interface GuideOptionsProps {
  readonly target: TargetId
  readonly notes: readonly string[]
}

export function GuideOptions({ target, notes }: GuideOptionsProps): React.JSX.Element {
  // The files for several virtual clusters take their registry only from the values, so they have no OCI
  // option.
  const isSingle = useWizard(({ config }) => getActiveFleet(config.cluster) === null)
  return (
    <ClosedFold title={messages.options()} value={notes.length > 0 && messages.optionsValue(notes.length)}>
      {getTarget(target).hasOciOption && isSingle && <OciChart />}
      <div className={styles['options']}>
        {notes.length > 0 && (
          <ul>
            {notes.map((note) => (
              <li key={note}>{note}</li>
            ))}
          </ul>
        )}
        <LinkSwitch />
        <div className={styles['others']}>
          {/* Standalone and Docker run without a host cluster, so they have no manifests. */}
          {!findHostlessInstaller(getTarget(target)) && (
            <Button size="small" icon="download" onClick={() => void downloadParcel('manifests')}>
              {messages.manifests()}
            </Button>
          )}
          <Button size="small" icon="download" onClick={() => void downloadParcel('everything')}>
            {messages.everything()}
          </Button>
        </div>
      </div>
    </ClosedFold>
  )
}

/**
 * Validates the OCI address by generating the Flux files with it, so that the field and the generator cannot
 * disagree.
 */
const ociSchema = z.object({
  ociChart: createParserSchema<string>((text) => {
    const value = text.trim()
    const result = buildTargetFiles(getExportChoices().target, {
      ...getWizardState(),
      secrets: null,
      options: { ociChart: value || null },
    })
    return result.ok ? { ok: true, value } : { ok: false, reason: result.message }
  }),
})

/** OCI registry from which Flux loads the chart, if it is not the public chart repository. */
function OciChart(): React.JSX.Element {
  const id = useId()
  const { control } = useForm({
    resolver: createSchemaResolver(ociSchema),
    defaultValues: { ociChart: useExportChoices().ociChart },
    mode: 'onTouched',
  })
  const { field, fieldState } = useController({ control, name: 'ociChart' })
  const change = (text: string): void => {
    field.onChange(text)
    // Store an invalid address too. That blocks the download, whose files would otherwise point to a
    // different chart source.
    setExportChoices({ ociChart: text.trim() })
  }
  const input: TextControl = {
    content: field.value,
    error: fieldState.error?.message ?? null,
    change,
    onBlur: field.onBlur,
  }
  return (
    <LabelledText
      id={id}
      title={messages.ociChart()}
      placeholder={messages.noOciChart()}
      input={input}
      wide
    />
  )
}
