import { useEffect, useMemo } from 'react'
import { useForm, useWatch } from 'react-hook-form'
import * as z from 'zod/mini'
import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import { installerIds, chartMinorsNewestFirst, parseDnsLabel } from '../../core/index.ts'
import { parseDownloadComments } from '../../wizard/steps/start/open-file.ts'
import { findFirstIssue, createParserSchema } from '../base/form/field.ts'
import { createSchemaResolver } from '../base/form/schema-resolver.ts'
import { setImportAnswers, findStatedMinor } from '../import/import-session.ts'
import type { ParsedImport, EnteredReleaseDetails } from '../import/open-release.ts'
import { messages } from './messages.ts'

// Holds and validates the answers of the form that asks for what an imported text does not say about its
// release: the chart version, the name, the namespace and the installer.

export type ReleaseDetailsState = ReturnType<typeof useReleaseDetailsForm>

interface EnteredVersion {
  readonly chartMinor: string
  /** This is undefined if the user has entered no patch number. */
  readonly exactChartVersion: string | undefined
}

/**
 * Matches `0.36`, `v0.36.1` or `vcluster-0.36.1-rc.2`. In the last example, the patch suffix is `.1-rc.2`.
 */
const chartVersionPattern =
  /^(?:vcluster-|v)?(?<chartMinor>\d+\.\d+)(?<patchSuffix>\.\d{1,4}(?:-[\w.]{1,40})?)?$/

const emptyAnswers = {
  version: '',
  name: '',
  namespace: '',
  /** The ID of the installer. */
  tool: '',
}

const optionalNameSchema = createParserSchema<string>((text) =>
  text.trim() === '' ? { ok: true, value: '' } : parseDnsLabel(text.trim()),
)

export function useReleaseDetailsForm(parsedImport: ParsedImport) {
  const { imported } = parsedImport
  const prefilledAnswers = useMemo(() => readAnswersFromComments(imported), [imported])
  const schema = createAnswersSchema(imported)
  const { control, register, handleSubmit, formState } = useForm({
    resolver: createSchemaResolver(schema),
    values: { ...emptyAnswers, ...prefilledAnswers },
    resetOptions: { keepDirtyValues: true, keepIsSubmitted: true },
  })
  const answers = { ...emptyAnswers, ...useWatch({ control }) }
  const enteredVersion = parseChartVersion(answers.version)
  const isParsedForEnteredVersion = useReparseForMinor(parsedImport, enteredVersion?.chartMinor)

  // react-hook-form does not validate again when the user imports another text, although the answers and the
  // schema then change. So the errors are computed on each render.
  const findError = (fieldName: 'version' | 'name' | 'namespace'): string | null =>
    findFirstIssue(schema.shape[fieldName], answers[fieldName])?.message ?? null
  const errors = {
    // The required version starts empty, so its error is shown only after the user has submitted the form.
    version: formState.isSubmitted ? findError('version') : null,
    name: findError('name'),
    namespace: findError('namespace'),
  }
  const enteredDetails: EnteredReleaseDetails = {
    name: answers.name.trim(),
    namespace: answers.namespace.trim(),
    exactChartVersion: enteredVersion?.exactChartVersion,
    installerId: installerIds.find((id) => id === answers.tool),
  }
  // The name and the namespace each come from the imported text, or else from the form.
  const releaseName = imported.release.name ?? answers.name
  const releaseNamespace = imported.release.namespace ?? answers.namespace
  return {
    register,
    handleSubmit,
    errors,
    enteredDetails,
    isPrefilled: prefilledAnswers !== null,
    hasNameAndNamespace: Boolean(releaseName && releaseNamespace),
    canOpen: !errors.name && !errors.namespace && isParsedForEnteredVersion,
  }
}

/**
 * If the user has entered another chart minor, starts parsing the imported text again for that minor. Returns
 * whether the current result is for the entered minor.
 */
function useReparseForMinor(parsedImport: ParsedImport, enteredMinor: string | undefined): boolean {
  const parsedMinor = parsedImport.chartMinor
  const wantedMinor = enteredMinor ?? parsedMinor
  useEffect(() => {
    if (wantedMinor !== parsedMinor) setImportAnswers({ chartMinor: wantedMinor })
  }, [wantedMinor, parsedMinor])
  return wantedMinor === parsedMinor
}

/**
 * Returns the answers with which the form starts, or null if there are none. A file from this wizard records
 * its version and names in comments. Comments may be outdated, so the user must confirm them in the form.
 */
function readAnswersFromComments(imported: ImportedRelease) {
  if (hasReliableVersion(imported)) return null
  const isVersionFromHeaderComment = imported.declaredChart?.isFromHeader
  if (isVersionFromHeaderComment) return { version: imported.exactChartVersion ?? '' }
  // Older versions of the wizard wrote comments in another format, which the import does not read.
  return parseDownloadComments(imported.valuesFileText ?? '')
}

/**
 * Checks whether the text states an exact chart version outside of comments, as a HelmRelease does. The form
 * then does not ask for the version.
 */
function hasReliableVersion(imported: ImportedRelease): boolean {
  return Boolean(findStatedMinor(imported))
}

function createAnswersSchema(imported: ImportedRelease) {
  const isVersionKnown = hasReliableVersion(imported)
  const isAcceptedVersion = (text: string): boolean => isVersionKnown || parseChartVersion(text) !== null
  const oldestMinor = chartMinorsNewestFirst.at(-1) ?? ''
  const newestMinor = chartMinorsNewestFirst[0] ?? ''
  return z.object({
    version: z
      .string()
      .check(z.refine(isAcceptedVersion, messages.invalidVersionError(oldestMinor, newestMinor))),
    name: optionalNameSchema,
    namespace: optionalNameSchema,
    tool: z.string(),
  })
}

/** Returns null unless the text is a version of a supported chart minor. */
function parseChartVersion(text: string): EnteredVersion | null {
  const { chartMinor = '', patchSuffix } = chartVersionPattern.exec(text.trim())?.groups ?? {}
  if (!chartMinorsNewestFirst.includes(chartMinor)) return null
  return { chartMinor, exactChartVersion: patchSuffix ? `${chartMinor}${patchSuffix}` : undefined }
}
