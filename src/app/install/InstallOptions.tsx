import { useId } from 'react'
import { useController, useForm } from 'react-hook-form'
import * as z from 'zod/mini'
import {
  findHostlessInstaller,
  buildDownloadFiles,
  type DownloadFormatId,
  getDownloadFormat,
} from '../../core/exchange/installers/index.ts'
import { getFleetIfSupported, type Parsed } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { LabelledTextInput, type TextInputState } from '../base/components/LabelledInput.tsx'
import { createParserSchema } from '../base/form/field.ts'
import { createSchemaResolver } from '../base/form/schema-resolver.ts'
import { getWizardState, useWizard } from '../base/state/store.ts'
import { setExportOptions, getExportOptions, useExportOptions } from '../export/export-options.ts'
import { startDownload } from '../export/save.ts'
import { EmbedShareLinkCheckbox } from '../export/SaveDialog.tsx'
import { InitiallyCollapsedSection } from '../summary/Summary.tsx'
import styles from './Install.module.css'
import { messages } from './messages.ts'

// The collapsed section "Options and notes" of the Install step. It has further downloads, and the notes and
// options for the selected download format, such as Helm, Flux or plain manifests.

interface InstallOptionsProps {
  readonly formatId: DownloadFormatId
  readonly notes: readonly string[]
}

const ociFormSchema = z.object({ ociChart: createParserSchema<string>(parseOciAddress) })

export function InstallOptions({ formatId, notes }: InstallOptionsProps): React.JSX.Element {
  const format = getDownloadFormat(formatId)
  const isSingleCluster = useWizard(({ config }) => getFleetIfSupported(config.cluster) === null)
  // The files for several virtual clusters take their registry only from the values.
  const canChooseOciRegistry = format.hasOciOption && isSingleCluster
  // Standalone and Docker run without a host cluster, so they have no manifests.
  const hasManifests = !findHostlessInstaller(format)
  const hasNotes = notes.length > 0
  return (
    <InitiallyCollapsedSection
      title={messages.optionsAndNotes()}
      summary={hasNotes && messages.noteCount(notes.length)}
    >
      {canChooseOciRegistry && <OciAddressField />}
      <div className={styles['options']}>
        {hasNotes && (
          <ul>
            {notes.map((note) => (
              <li key={note}>{note}</li>
            ))}
          </ul>
        )}
        <EmbedShareLinkCheckbox />
        <div className={styles['others']}>
          {hasManifests && (
            <Button size="small" icon="download" onClick={() => void startDownload('manifests')}>
              {messages.downloadManifests()}
            </Button>
          )}
          <Button size="small" icon="download" onClick={() => void startDownload('everything')}>
            {messages.downloadEverything()}
          </Button>
        </div>
      </div>
    </InitiallyCollapsedSection>
  )
}

/**
 * Asks for the address of the chart in an OCI registry. If the field is empty, the public chart repository is
 * used.
 */
function OciAddressField(): React.JSX.Element {
  const id = useId()
  const { control } = useForm({
    resolver: createSchemaResolver(ociFormSchema),
    defaultValues: { ociChart: useExportOptions().ociChart },
    mode: 'onTouched',
  })
  const { field, fieldState } = useController({ control, name: 'ociChart' })
  const saveAddress = (text: string): void => {
    field.onChange(text)
    // Save an invalid address too, which blocks the download. Otherwise the files would use the last valid
    // address, which the field no longer shows.
    setExportOptions({ ociChart: text.trim() })
  }
  const input: TextInputState = {
    content: field.value,
    error: fieldState.error?.message ?? null,
    onChange: saveAddress,
    onBlur: field.onBlur,
  }
  return (
    <LabelledTextInput
      id={id}
      title={messages.ociChart()}
      placeholder={messages.ociChartPlaceholder()}
      input={input}
      wide
    />
  )
}

/**
 * Validates an address by generating the files of the selected format with it, so that the field and the
 * generator cannot disagree.
 */
function parseOciAddress(text: string): Parsed<string> {
  const address = text.trim()
  const selectedFormatId = getExportOptions().target
  const result = buildDownloadFiles(selectedFormatId, {
    ...getWizardState(),
    secrets: null,
    options: { ociChart: address || null },
  })
  return result.ok ? { ok: true, value: address } : { ok: false, reason: result.message }
}
