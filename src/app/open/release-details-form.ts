import { useEffect, useMemo } from 'react'
import { useForm, useWatch } from 'react-hook-form'
import * as z from 'zod/mini'
import type { ImportedRelease } from '../../import/index.ts'
import { installerIds, chartMinorsNewestFirst, parseDnsLabel } from '../../core/index.ts'
import { parseDownloadComments } from '../../wizard/steps/start/open-file.ts'
import { findFirstIssue, createParserSchema } from '../base/form/field.ts'
import { createSchemaResolver } from '../base/form/schema-resolver.ts'
import {
  reparseImport,
  findMinorOfExactVersion,
  rememberEnteredField,
  useImportState,
} from '../import/import-session.ts'
import type { ParsedImport, EnteredReleaseDetails } from '../import/open-release.ts'
import { messages } from './messages.ts'
import {
  getVersionOfChart,
  listOfferedChartIds,
  resolveVersion,
} from '../../core/chart/releases/resolve-version.ts'
import { useRecovery } from '../base/routing/recovery.ts'

// Holds and validates the fields of the form that asks for what an imported text does not say about its
// release: the chart version, the name, the namespace and the installer. The user can then open the text as a
// running release, or as a new virtual cluster.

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

const emptyFields = {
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
  const prefilledFields = useMemo(() => readFieldsFromComments(imported), [imported])
  const earlierAnswers = useMemo(() => readEarlierAnswers(imported), [imported])
  const { awaits, name, namespace } = useRecovery()
  // An invalid name in a hidden field would block the form.
  const areLostNamesValid = [name, namespace].every((text) => !findFirstIssue(optionalNameSchema, text))
  const schema = createFormSchema(imported)
  const { control, register, handleSubmit, formState } = useForm({
    resolver: createSchemaResolver(schema),
    values: {
      ...emptyFields,
      ...(awaits === 'file' && areLostNamesValid && { name, namespace }),
      ...prefilledFields,
      ...earlierAnswers,
    },
    resetOptions: { keepDirtyValues: true, keepIsSubmitted: true },
  })
  const fields = { ...emptyFields, ...useWatch({ control }) }
  const enteredVersion = parseChartVersion(fields.version)
  const isParsedForEnteredVersion = useReparseForVersion(parsedImport, enteredVersion)

  // react-hook-form does not validate again when the user imports another text, although the fields and the
  // schema then change. So the errors are computed on each render.
  const findError = (fieldName: 'version' | 'name' | 'namespace'): string | null =>
    findFirstIssue(schema.shape[fieldName], fields[fieldName])?.message ?? null
  const errors = {
    // The required version starts empty, so its error is shown only after the user has submitted the form.
    version: formState.isSubmitted ? findError('version') : null,
    name: findError('name'),
    namespace: findError('namespace'),
  }
  const enteredDetails: EnteredReleaseDetails = {
    name: fields.name.trim(),
    namespace: fields.namespace.trim(),
    exactChartVersion: enteredVersion?.exactChartVersion,
    installerId: installerIds.find((id) => id === fields.tool),
  }
  // The name and the namespace each come from the imported text, or else from the form.
  const releaseName = imported.release.name ?? fields.name
  const releaseNamespace = imported.release.namespace ?? fields.namespace
  return {
    register: (fieldName: keyof typeof emptyFields) =>
      register(fieldName, {
        onChange: ({ target }: React.ChangeEvent<HTMLInputElement>) =>
          rememberEnteredField(fieldName, target.value),
      }),
    handleSubmit,
    errors,
    enteredDetails,
    isPrefilled: prefilledFields !== null,
    hasNameAndNamespace: Boolean(releaseName && releaseNamespace),
    // This applies to both ways of opening the text, so it ignores the version. Only a running release needs
    // a version, and opening one goes through `handleSubmit`, which validates all fields.
    canOpen: !errors.name && !errors.namespace && isParsedForEnteredVersion,
  }
}

/** What the text states has no field, so an earlier answer must neither overrule it nor block the form. */
function readEarlierAnswers(imported: ImportedRelease): Partial<typeof emptyFields> {
  const { name, namespace } = imported.release
  const stated: Record<string, unknown> = {
    name,
    namespace,
    version: hasReliableVersion(imported),
    tool: imported.installer,
  }
  const { enteredFields } = useImportState.getState()
  return Object.fromEntries(Object.entries(enteredFields).filter(([fieldName]) => !stated[fieldName]))
}

/**
 * If the user has entered another version, starts parsing the imported text again for it. Returns whether the
 * current result is for the entered version.
 */
function useReparseForVersion(parsedImport: ParsedImport, entered: EnteredVersion | null): boolean {
  const chartMinor = entered?.chartMinor ?? parsedImport.chartMinor
  const version = parsedImport.imported.versionOfDefaults ? entered?.exactChartVersion : undefined
  const isParsed = chartMinor === parsedImport.chartMinor && version === parsedImport.version
  useEffect(() => {
    if (!isParsed) reparseImport({ chartMinor, version })
  }, [isParsed, chartMinor, version])
  return isParsed
}

/**
 * Checks whether the text itself fixes the exact chart version, as a HelmRelease does. A range does not
 * count, and neither does a version in a comment. The form does not ask for a version that is fixed.
 */
function hasReliableVersion(imported: ImportedRelease): boolean {
  const minorOfExactVersion = findMinorOfExactVersion(imported)
  return Boolean(minorOfExactVersion)
}

/**
 * Returns the fields with which the form starts, or null if there are none. A values file that was downloaded
 * from this wizard describes its release in comments. Comments may be outdated, so the user must confirm them
 * in the form.
 */
function readFieldsFromComments(imported: ImportedRelease) {
  if (hasReliableVersion(imported)) return null
  // If the import has already read the comments, only their version is left to confirm.
  const versionFromComments = findImportedCommentVersion(imported)
  if (versionFromComments !== null) return { version: versionFromComments }
  // The import does not read all comments, such as those of older versions of the wizard.
  return parseDownloadComments(imported.valuesFileText ?? '')
}

/**
 * Returns the chart version that the import took from the "header", which is the comment at the top of a
 * downloaded file. Returns null if the import took no version from there, and an empty text if that version
 * is not exact.
 */
function findImportedCommentVersion({ declaredChart, exactChartVersion }: ImportedRelease): string | null {
  return declaredChart?.isFromHeader ? (exactChartVersion ?? '') : null
}

function createFormSchema(imported: ImportedRelease) {
  const isVersionKnown = hasReliableVersion(imported)
  const isAcceptedVersion = (text: string): boolean => isVersionKnown || parseChartVersion(text) !== null
  // A minor version alone means its newest patch release, so the values must be relative to that.
  const isPreciseEnough = (text: string): boolean => {
    const entered = isVersionKnown ? null : parseChartVersion(text)
    if (!entered || entered.exactChartVersion || !imported.versionOfDefaults) return true
    return imported.versionOfDefaults === getVersionOfChart(entered.chartMinor)
  }
  const oldestMinor = chartMinorsNewestFirst.at(-1) ?? ''
  const newestMinor = resolveVersion(listOfferedChartIds()[0] ?? '').minor
  return z.object({
    version: z
      .string()
      .check(
        z.refine(isAcceptedVersion, messages.invalidVersionError(oldestMinor, newestMinor)),
        z.refine(isPreciseEnough, messages.missingPatchError()),
      ),
    name: optionalNameSchema,
    namespace: optionalNameSchema,
    tool: z.string(),
  })
}

/** Returns null unless the text is a version of a supported chart minor. */
function parseChartVersion(text: string): EnteredVersion | null {
  const { chartMinor = '', patchSuffix } = chartVersionPattern.exec(text.trim())?.groups ?? {}
  const version = chartMinor + (patchSuffix ?? '')
  const { id } = resolveVersion(version)
  return id === null ? null : { chartMinor: id, exactChartVersion: patchSuffix ? version : undefined }
}
