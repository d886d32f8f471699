import { s3FolderScript } from './backup-scripts.ts'

// Recognises and repairs one faulty line in the script of old backup jobs. The line computes the S3 folder
// for the upload. Versions 1.1.0 to 1.4.0 of the wizard wrote it with `${…}`. Flux's postBuild and
// Terraform's templatefile take `${…}` for their own variables, and substitute it. Such jobs are still in
// users' files and clusters.

const namespaceSuffix = '/{{ .Release.Namespace }}'

/** The line assigns `folder` three times. The comments show the result for the bucket `s3://backups/`. */
const faultyLine = [
  'folder=${BUCKET:?}', // s3://backups/
  'folder=:s3:${folder#s3://}', // :s3:backups/
  'folder=${folder%/}' + namespaceSuffix, // :s3:backups/NAMESPACE
].join('; ')

/** The faulty line after Flux has substituted empty strings for its variables. */
const emptiedLine = `folder=; folder=:s3:; folder=${namespaceSuffix}`

/** Matches a use of one of the script's variables, such as `$folder` or `${BUCKET`. */
const variablePattern = /\$\{?(?:folder|BUCKET)/

/** Matches each whole line that begins with `folder=`, with its indentation and any carriage return. */
const folderAssignmentPattern = /^ *folder=[^\r\n]*\r?/gm
const folderIndentPattern = /^ *(?=folder=)/m

/** Checks whether this is the faulty line, also if the user has protected it from both tools with `$${…}`. */
export function isFaultyS3ScriptLine(line: string): boolean {
  const unescapedLine = line.trim().replaceAll('$${', '${')
  return unescapedLine === faultyLine
}

/** Checks whether this is the faulty line after a tool has substituted any values for its variables. */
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

/** Replaces the faulty line, substituted or not, with the current script. Nothing else changes. */
export function repairS3Script(manifest: string): string {
  return replaceFolderLines(manifest, needsRepair, s3FolderScript)
}

function needsRepair(line: string): boolean {
  return isFaultyS3ScriptLine(line) || isSubstitutedS3ScriptLine(line)
}

/**
 * Restores the faulty line where Flux has emptied its variables, so that the job can be recognised as
 * unedited. A line with other substituted values is not restored: they are the user's, and may be secret.
 */
export function undoFluxSubstitutionInS3Script(manifest: string): string {
  return replaceFolderLines(manifest, (line) => line === emptiedLine, faultyLine)
}

/**
 * Converts a current job to the text that versions 1.2.0 to 1.4.0 wrote. The result serves to recognise an
 * old job in the user's file. The job of 1.1.0 differs in more than this line.
 */
export function revertToFaultyS3Script(manifest: string): string {
  const [indent = ''] = folderIndentPattern.exec(manifest) ?? []
  const indentedScript = s3FolderScript.replaceAll('\n', `\n${indent}`)
  // With a callback, `replace` gives no special meaning to the dollar signs in the line.
  return manifest.replace(indentedScript, () => faultyLine)
}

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
