import { type Json, parseJson } from '../../core/index.ts'
import type { Io } from '../command.ts'
import { toLogSafeJson } from '../safe-text.ts'
import { KnownSecrets } from './known-secrets.ts'

/**
 * Matches `--name team-a`, `--namespace=team-a` and ` -n team-a`. The space before `-n` keeps the end of a
 * word from matching.
 */
const nameOptionPattern = /(?:--name|--namespace| -n)[ =](?<name>\S+)/g

const jsonStartPattern = /^[[{]/

/**
 * Wraps the input and output of one command, so that the secrets of everything it reads are redacted in
 * everything it prints. Only `outUnredacted` keeps them. Standard error also loses unknown text, because the
 * action publishes it.
 */
export function createRedactingIo(io: Io, args: readonly string[]): Io {
  const secrets = new KnownSecrets()
  for (const arg of args) {
    // An argument such as `--set password=…` may contain a secret, too.
    if (arg.includes('=')) secrets.addInput(arg)
  }
  // The release name and the namespace must stay readable, even if a password is the same word.
  for (const name of listReleaseAndNamespaceNames(args)) secrets.keepNameReadable(name)
  return {
    ...io,
    secrets,
    out: (textOrBytes) =>
      io.out(typeof textOrBytes === 'string' ? redactReport(textOrBytes, secrets) : textOrBytes),
    outUnredacted: (text) => io.out(text),
    err: (text) => io.err(secrets.redactText(secrets.unknownText.hideInMessage(text))),
  }
}

function listReleaseAndNamespaceNames(args: readonly string[]): readonly string[] {
  // An option and its value can be one argument or two, so the search runs over the whole command line.
  const commandLine = args.join(' ')
  return [...commandLine.matchAll(nameOptionPattern)].map((match) => match.groups?.['name'] ?? '')
}

/** A report in JSON is redacted string by string, so that it remains valid JSON. */
function redactReport(report: string, secrets: KnownSecrets): string {
  // The files of a folder are searched for secrets only once the output mentions them.
  secrets.includeFilesNamedInText(report)
  if (secrets.hasNoSecrets()) return report
  const json = parseJsonReport(report)
  if (json === null) return secrets.redactText(report)
  return `${toLogSafeJson(secrets.redactJson(json), 2)}\n`
}

/** Returns null if the report is not JSON. */
function parseJsonReport(report: string): Json {
  if (!jsonStartPattern.test(report)) return null
  return parseJson(report) ?? null
}
