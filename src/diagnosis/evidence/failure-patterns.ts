import { combineAlternatives } from '../regexp-parts.ts'

// Recognises lines of pasted output that report a failure, even if no known symptom matches them.

const fatalPattern = combineAlternatives(
  [
    /\t(?:FATAL|PANIC|DPANIC)\t/, // the logger zap, which puts the level between tabs
    /^(?:\S+ )?fatal\b/, // the vCluster CLI: `09:00:00 fatal …`
    /"?level"?[=:] ?"?(?:fatal|panic)/, // `level=fatal` and `"level":"fatal"`
    /^F\d{4} /, // klog, the logger of Kubernetes: `F1222 09:00:00 …`
    /\bpanic:/, // a crash of a Go program
    /\bERROR\b.{1,80}\bcmd\/root\.go:\d/, // the last line of vCluster's control plane before it exits
  ],
  'i',
)

/** Matches the error with which a command such as Helm or kubectl gives up. */
const failedCommandPattern = /^(?:[Ee]rror: |Error from server \(Conflict\))/

/** Words that report a failure if they stand alone. */
const failureWordPattern = combineAlternatives([
  /errors?|fatal|panic|fail(?:ed|s|ure|ing)?/,
  /denied|refused|forbidden|unauthorized|rejected|invalid|expired/,
  /cannot|can't|couldn't|could not|unable to|no such|not found/,
  /timed? ?out|timeout|exceeded|unavailable|reset by peer|empty reply/,
  /crash\w*|oomkilled|evicted|aborted|aborting|killed|exit code:? [1-9]\d*/,
  /notready|unhealthy|pending|corrupt\w*|broken/,
])

const failurePattern = combineAlternatives(
  [
    /\t(?:ERROR|FATAL)\t/, // the level in a log of zap
    new RegExp(String.raw`\b(?:${failureWordPattern.source})\b`),
    /^[EF]\d{4} /, // an error or fatal line of klog
    /^\s*Warning\s/, // a Kubernetes event
    /NotReady|\wFailed|BackOff/, // parts of reasons such as `NodeNotReady` and `ProvisioningFailed`
    /Fehler|fehlgeschlagen|nicht erreichbar|kein Speicherplatz/, // German operating systems
  ],
  'i',
)

/** Matches events, and logs in JSON, with a level below a warning. */
const lowSeverityPattern = /^\s*Normal\s|"level":"(?:info|debug)"/i

/** Matches texts that may contain a failure word, but report no failure. */
const harmlessTextPattern = combineAlternatives(
  [
    /\b(?:0 (?:errors|failed)|no errors?|without errors?)/, // statements that nothing failed
    /\b(?:errors?: (?:0|null|<nil>|none)|error: "")/, // empty error fields
    /\b(?:Restart Count|Found errors\? )/, // labels in front of a value
    /--[\w-]+/, // flags such as `--fail-swap-on`
  ],
  'gi',
)

/** Matches a 0 or 1 among letters, where text recognition (OCR) may have misread an o or l. */
const ocrSuspicionPattern = combineAlternatives([
  /[a-z][01][a-z]/, // `err0r`
  /[A-Z][01][A-Z]/, // `ERR0R`
  /[01][a-z]{2}/, // `1imit`
  /[a-z]{2}[01]\b/, // `fata1`
  /[a-z][01]{2}\b/, // `pu11`
])

/** Matches the digits to replace in a line that is suspected of such errors. */
const misreadDigitsPattern = combineAlternatives(
  [
    // These follow a letter. They stay if the word goes on to a digit and a dot, as in
    // `node1-23.example.com`.
    /(?<=[a-z])[01]+(?![\w-]*\d\.)/,
    // This one stands in front of two letters.
    /[01](?=[a-z]{2})/,
  ],
  'gi',
)

/** Checks whether a line reports an error after which the program ends. */
export function isFatalLine(line: string): boolean {
  return fatalPattern.test(line)
}

/** Many messages are harmless because the program goes on. They are not if it ends with them. */
export function canBeHarmless(line: string): boolean {
  return !isFatalLine(line) && !failedCommandPattern.test(line)
}

/** Checks whether a line reports a failure of any kind, known or not. */
export function isFailureLine(line: string): boolean {
  if (lowSeverityPattern.test(line)) return false
  // Replacing is slower than matching, and most lines of a log do not match at all.
  if (!failurePattern.test(line)) return hasMisreadFailure(line)
  const cleanedLine = line.replaceAll(harmlessTextPattern, ' ')
  return failurePattern.test(cleanedLine) || hasMisreadFailure(cleanedLine)
}

function hasMisreadFailure(line: string): boolean {
  const repairedLine = repairOcrErrors(line)
  return repairedLine !== line && failurePattern.test(repairedLine)
}

/**
 * Replaces the digits that text recognition (OCR) has read in place of letters: "CrashLoopBack0ff", "fata1",
 * "ERR0R".
 */
export function repairOcrErrors(line: string): string {
  if (!ocrSuspicionPattern.test(line)) return line
  return line.replaceAll(misreadDigitsPattern, (digits) => digits.replaceAll('0', 'o').replaceAll('1', 'l'))
}
