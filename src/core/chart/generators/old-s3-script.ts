import { hostCaEnvItem } from './backup-job.ts'
import { hostTagScript, s3FolderScript, untagAfterFailedUpload } from './backup-scripts.ts'

// Recognises and repairs one faulty line in the script of old backup jobs. The line computes the S3 folder
// for the upload. Versions 1.1.0 to 1.4.0 of the wizard wrote it with `${…}`. Flux's postBuild and
// Terraform's templatefile take `${…}` for their own variables, and substitute it. Such jobs are still in
// users' files and clusters.
//
// The code for the folder therefore exists in three forms:
// - The "faulty" line is what the old versions wrote.
// - A "substituted" line is the faulty line after Flux or Terraform has replaced each `${…}`.
// - `s3FolderScript` is what the wizard writes today.
//
// Up to version 1.13.0, the script also wrote no host tags.

const namespaceSuffix = '/{{ .Release.Namespace }}'

/** The line assigns `folder` three times. The comments show the result for the bucket `s3://backups/`. */
const faultyLine = [
  'folder=${BUCKET:?}', // s3://backups/
  'folder=:s3:${folder#s3://}', // :s3:backups/
  'folder=${folder%/}' + namespaceSuffix, // :s3:backups/NAMESPACE
].join('; ')

/**
 * Checks whether this is the faulty line. A user may have written `$${…}` to prevent the substitution; that
 * line counts too.
 */
export function isFaultyS3ScriptLine(line: string): boolean {
  const unescapedLine = line.trim().replaceAll('$${', '${')
  return unescapedLine === faultyLine
}

/** Matches a use of one of the script's variables, such as `$folder` or `${BUCKET`. */
const variablePattern = /\$\{?(?:folder|BUCKET)/

/** Checks whether this is a substituted line, whichever values have replaced the variables. */
export function isSubstitutedS3ScriptLine(line: string): boolean {
  const statements = line.trim().split('; ')
  const [firstAssignment = '', secondAssignment = '', thirdAssignment = ''] = statements
  const hasFormOfFaultyLine =
    statements.length === 3 &&
    firstAssignment.startsWith('folder=') &&
    secondAssignment.startsWith('folder=:s3:') &&
    thirdAssignment.startsWith('folder=') &&
    thirdAssignment.endsWith(namespaceSuffix)
  // The later assignments overwrite the first, so the bucket is lost unless they use a variable.
  const stillUsesVariables = variablePattern.test(secondAssignment + thirdAssignment)
  return hasFormOfFaultyLine && !stillUsesVariables
}

/** Replaces a faulty or substituted line with today's script. Nothing else changes. */
export function repairS3Script(manifest: string): string {
  return replaceFolderLines(manifest, needsRepair, s3FolderScript)
}

function needsRepair(line: string): boolean {
  return isFaultyS3ScriptLine(line) || isSubstitutedS3ScriptLine(line)
}

/** Matches each whole line that begins with `folder=`, with its indentation and any carriage return. */
const folderAssignmentPattern = /^ *folder=[^\r\n]*\r?/gm

/**
 * Replaces some of the lines that assign `folder`. The script gets the line's indentation and line ending.
 */
function replaceFolderLines(
  manifest: string,
  shouldReplace: (line: string) => boolean,
  script: string,
): string {
  return manifest.replaceAll(folderAssignmentPattern, (wholeLine) => {
    const indent = wholeLine.slice(0, wholeLine.indexOf('folder='))
    const carriageReturn = wholeLine.endsWith('\r') ? '\r' : ''
    const bareLine = wholeLine.trimStart().replace('\r', '')
    if (!shouldReplace(bareLine)) return wholeLine
    const newLines = script.split('\n').map((scriptLine) => indent + scriptLine + carriageReturn)
    return newLines.join('\n')
  })
}

export const hasHostTags = (manifest: string): boolean => manifest.includes('HOST_CA')

// To see whether the user has edited an old job, the wizard compares that job with a newly generated job. The
// functions below prepare this comparison, so that both jobs have the same script.

/**
 * Prepares the user's job: it turns a substituted line back into the faulty line. It does so only if Flux has
 * replaced the variables with empty strings. Any other values come from the user, and may be secret.
 */
export function undoFluxSubstitutionInS3Script(manifest: string): string {
  const lineWithEmptyValues = `folder=; folder=:s3:; folder=${namespaceSuffix}`
  return replaceFolderLines(manifest, (line) => line === lineWithEmptyValues, faultyLine)
}

const folderIndentPattern = /^ *(?=folder=)/m

const findScriptIndent = (manifest: string): string => folderIndentPattern.exec(manifest)?.[0] ?? ''

/** Turns a newly generated job into that of version 1.13.0. A job for a volume stays as it is. */
export function removeHostTags(manifest: string): string {
  const lineStart = `\n${findScriptIndent(manifest)}`
  return manifest
    .replace(`\n${hostTagScript}`.replaceAll('\n', lineStart), '')
    .replace(untagAfterFailedUpload, '')
    .replaceAll('remove "$folder', 'rclone deletefile "$folder')
    .replace('$(prunable)', '$(rclone lsf "$folder/")')
    .split('\n')
    .filter((line) => line.trim() !== hostCaEnvItem)
    .join('\n')
}

/**
 * Prepares the newly generated job: it replaces today's script with the faulty line. The result is the job
 * that the old versions wrote, except for version 1.1.0, whose job has further differences.
 */
export function revertToFaultyS3Script(manifest: string): string {
  const indentedScript = s3FolderScript.replaceAll('\n', `\n${findScriptIndent(manifest)}`)
  // With a callback, `replace` gives no special meaning to the dollar signs in the line.
  return removeHostTags(manifest).replace(indentedScript, () => faultyLine)
}
