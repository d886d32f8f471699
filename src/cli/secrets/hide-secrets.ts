import { type Json, parseJson } from '../../core/index.ts'
import type { Io } from '../command.ts'
import { toLogSafeJson } from '../safe-text.ts'
import { KnownSecrets } from './known-secrets.ts'

/**
 * Wraps the input and output of one command, so that the secrets of everything it reads are removed from
 * everything it prints. Only `outUnredacted` keeps them.
 */
export function createRedactingIo(io: Io, args: readonly string[]): Io {
  const secrets = new KnownSecrets()
  // An argument such as `--set password=…` may contain a secret, too.
  for (const arg of args) if (arg.includes('=')) secrets.add(arg)
  // The release name and the namespace must stay readable, even if a password is the same word.
  for (const [, name = ''] of args.join(' ').matchAll(/(?:--name|--namespace| -n)[ =](\S+)/g))
    secrets.addName(name)
  return {
    ...io,
    secrets,
    out: (text) => io.out(typeof text === 'string' ? hideInReport(text, secrets) : text),
    outUnredacted: (text) => io.out(text),
    err: (text) => io.err(secrets.hide(text)),
  }
}

function hideInReport(text: string, secrets: KnownSecrets): string {
  // The text is passed because the files that it names are searched for secrets only now.
  if (secrets.isEmpty(text)) return text
  const json = parseReport(text)
  return json === null ? secrets.hide(text) : `${toLogSafeJson(secrets.hideInJson(json), 2)}\n`
}

/** Null if the report is not JSON. */
function parseReport(text: string): Json {
  return /^[[{]/.test(text) ? (parseJson(text) ?? null) : null
}
