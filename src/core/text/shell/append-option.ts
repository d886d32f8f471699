import { formatInlineCommand, type PrintedCommand, type ProgramCall, type ShellOption } from './command.ts'

// Adds an option to the calls of a script that is already joined into one text.

/** Matches quoted text, or else the `--` or the redirection at which the options of a call end. */
const endOfOptionsPattern = /\\'|'[^']*'|"[^"]*"|(?<end>(?: \\\n)? +(?:--|[<>]) )/g

/** @param chooseOption returns null for a call that stays as it is */
export function appendOptionToCalls(
  script: PrintedCommand,
  chooseOption: (call: ProgramCall) => ShellOption | null,
): PrintedCommand {
  let finishedText = ''
  let remainingText = script.text
  const programCalls: ProgramCall[] = []
  // The calls are listed in the order of the text.
  for (const call of script.programCalls) {
    const option = chooseOption(call)
    if (!option) {
      programCalls.push(call)
      continue
    }
    const optionText = formatInlineCommand('', option)
    const end = [...call.text.matchAll(endOfOptionsPattern)].find(({ groups }) => groups?.['end'])
    const head = call.text.slice(0, end?.index)
    const position = findEndOfCall(remainingText, head)
    finishedText += remainingText.slice(0, position) + optionText
    remainingText = remainingText.slice(position)
    programCalls.push({ ...call, text: head + optionText + call.text.slice(head.length) })
  }
  return { text: finishedText + remainingText, programCalls }
}

/** In a script, the lines of a call are indented. In a trap, its quotes are escaped too. */
function findEndOfCall(script: string, callText: string): number {
  let position = 0
  for (const line of callText.split(/\n */)) {
    const spellings = [line, line.replaceAll("'", String.raw`'\''`)]
    const ends = spellings.flatMap((spelling) => {
      const start = script.indexOf(spelling, position)
      return start < 0 ? [] : start + spelling.length
    })
    if (ends.length === 0) throw new Error(`The script lacks its call: ${callText}`)
    position = Math.min(...ends)
  }
  return position
}
