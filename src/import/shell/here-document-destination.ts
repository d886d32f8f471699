import { unquoteShellWord, type ShellVariableLookup } from './shell-words.ts'

// Finds out where the content of a here-document goes: into a file, into a variable, or only to the screen. A
// here-string of PowerShell (`@" … "@`) counts as a here-document.

interface HereDocumentCommand {
  /** The command that opens the here-document, without its `<<EOF`. */
  readonly command: string
  /** The line that closes it. PowerShell names the destination there: `"@ | Out-File values.yaml`. */
  readonly closingLine: string
  readonly findVariable: ShellVariableLookup
}

interface HereDocumentDestination {
  /** The name of the file, or `${NAME}` for a variable. Null if the content goes to neither. */
  readonly name: string | null
  readonly isAppended: boolean
  readonly isOnlyPrinted: boolean
}

/** Matches the ways to append to a file, such as `>>` and `tee -a`. */
const appendPattern = />>|\btee +-a\b|Add-Content|-Append\b/i
/** Matches `cat` or `cat >&2` without a destination, which only shows the text to the user. */
const printOnlyPattern = /^\s*cat\s*(?:1?>&2\s*)?$/

export function findHereDocumentDestination(hereDocument: HereDocumentCommand): HereDocumentDestination {
  const { command, closingLine } = hereDocument
  return {
    name: findFileName(hereDocument) ?? findVariableReference(command),
    isAppended: appendPattern.test(`${command} ${closingLine}`),
    isOnlyPrinted: printOnlyPattern.test(command),
  }
}

/** What comes before the name of a file that is written. */
const fileWriters = [
  // `>`, but not the `2>` of errors
  String.raw`(?<!2)>`,
  // `tee` or `tee -a`
  String.raw`\btee[ \t]+(?:-a[ \t]+)?`,
  // `Out-File -FilePath` and similar commands of PowerShell
  String.raw`\b(?:Out-File|Set-Content|Add-Content)[ \t]+(?:-(?:File)?Path[ \t]+)?`,
]

/** Matches `> a.yaml`, `tee -a a.yaml` or `Out-File -FilePath a.yaml`. */
const destinationFilePattern = new RegExp(
  [
    String.raw`(?:${fileWriters.join('|')})[ \t]*`,
    // The name is neither a device nor an option.
    String.raw`(?!/dev/|-)`,
    // The name ends at a space or an operator of the shell, but may contain a command such as `$(pwd)`.
    String.raw`(?<fileName>(?:\$\(\w+\)|[^\s<>|&;()])+)`,
  ].join(''),
  'i',
)

function findFileName({ command, closingLine, findVariable }: HereDocumentCommand): string | null {
  const match = destinationFilePattern.exec(command) ?? destinationFilePattern.exec(closingLine)
  const quotedFileName = match?.groups?.['fileName']
  return quotedFileName === undefined ? null : unquoteShellWord(quotedFileName, findVariable)
}

/** What comes after the `=` if a variable gets a here-document. */
const assignedExpressions = [
  // `values=$(cat`
  String.raw`"?\$\(cat\b`,
  // `$values = @"` in PowerShell
  String.raw`@["']`,
  // The wizard printed these two forms up to its version 1.4: `values=$(base64)`, and its PowerShell version.
  String.raw`"?\$\(base64\)`,
  String.raw`\[Convert\]::ToBase64String\(`,
]

const destinationVariablePattern = new RegExp(
  [
    String.raw`(?<assignedName>\w+)[ \t]*=[ \t]*(?:${assignedExpressions.join('|')})`,
    // `read -r values`
    String.raw`\bread\b.* (?<readName>\w+)\s*$`,
  ].join('|'),
)

/** Returns `${values}` if the command puts its here-document into the variable `values`. */
function findVariableReference(command: string): string | null {
  const { assignedName, readName } = destinationVariablePattern.exec(command)?.groups ?? {}
  const variableName = assignedName ?? readName
  return variableName === undefined ? null : `\${${variableName}}`
}
