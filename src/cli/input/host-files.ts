import {
  type HostFacts,
  parseKubectlOutput,
  mergeHostFacts,
  explainMissingFacts,
} from '../../core/cluster/host/index.ts'
import { type PathOrText, type ReadingIo } from '../command.ts'
import { UsageError } from '../usage-error.ts'
import { summarizeFacts } from '../cluster/describe-facts.ts'
import { readPathOrText, getInputName } from './read-input.ts'
import { toPrintableLine } from '../safe-text.ts'

// Reads the files of `--cluster`. They contain output of kubectl about the host cluster, such as its nodes
// and storage classes.

/**
 * Loads the host facts from the files of `--cluster`. It also takes the values files of the same command, to
 * check that the facts and the values do not both come from standard input (`-`).
 */
export type HostFactsLoader = (
  factFiles: readonly PathOrText[] | undefined,
  valuesFiles?: readonly PathOrText[],
) => Promise<HostFacts | null>

/** What to do if kubectl was connected to a virtual cluster. */
export const virtualClusterAdvice =
  'These are the nodes of a virtual cluster, not those of its host. Run "vcluster disconnect", then read the facts again.'

/**
 * Reads the facts for `--cluster`, and prints a summary on standard error. Returns null without the option,
 * or if the facts are those of a virtual cluster.
 * @throws UsageError if a file cannot be read or has no facts
 */
export async function loadHostFactsAndPrintSummary(
  io: ReadingIo,
  factFiles: readonly PathOrText[] | undefined,
  valuesFiles: readonly PathOrText[] = [],
): Promise<HostFacts | null> {
  if (!factFiles) return null
  const isStandardInputUsedTwice = factFiles.includes('-') && valuesFiles.includes('-')
  if (isStandardInputUsedTwice) {
    throw new UsageError('standard input can be the facts or the values file, not both')
  }
  const { facts, cause } = await readHostFactFiles(io, factFiles)
  const fileNames = factFiles.map(getInputName).join(', ')
  if (!hasFacts(facts)) {
    if (cause !== null) throw new UsageError(cause)
    throw new UsageError(
      `no output of kubectl in ${fileNames}; "vcluster-wizard cluster" prints the commands to run`,
    )
  }
  if (cause !== null) io.err(`${cause}\n`)
  const summary = facts.isVirtual ? `${virtualClusterAdvice} The facts are not used.` : summarizeFacts(facts)
  if (summary !== '') io.err(`${fileNames}: ${summary}\n`)
  return facts.isVirtual ? null : facts
}

/**
 * Adds a cache to `loadHostFactsAndPrintSummary`, so that files that several configurations share are read
 * and summarised only once. The values files are checked only when the facts are first read.
 */
export function createHostFactsLoader(io: ReadingIo): HostFactsLoader {
  const cache = new Map<string, Promise<HostFacts | null>>()
  return (factFiles, valuesFiles) => {
    const key = JSON.stringify(factFiles)
    const facts = cache.get(key) ?? loadHostFactsAndPrintSummary(io, factFiles, valuesFiles)
    cache.set(key, facts)
    return facts
  }
}

/**
 * Reads the facts from several files. If two show the same fact, the later one wins. `cause` says
 * why the first file without facts has none, if it shows that.
 * @throws UsageError if a file cannot be read
 */
export async function readHostFactFiles(
  io: ReadingIo,
  files: readonly PathOrText[],
): Promise<{ readonly facts: HostFacts; readonly cause: string | null }> {
  let facts: HostFacts | null = null
  let cause: string | null = null
  for (const file of files) {
    const { name, text, encoding } = await readPathOrText(io, file)
    if (encoding === null) throw new UsageError(`${name} is not a text file`)
    const fileFacts = parseHostFacts({ sourceName: name, text })
    const reason = hasFacts(fileFacts) ? null : explainMissingFacts(text)
    if (reason !== null) cause ??= `${name}: ${toPrintableLine(reason)}`
    facts = facts ? mergeHostFacts(facts, fileFacts) : fileFacts
  }
  return { facts: facts ?? createEmptyFacts(), cause }
}

/**
 * Parses the output of kubectl.
 * @throws UsageError, which starts with `sourceName`, if the text is too long
 */
export function parseHostFacts({
  sourceName,
  text,
}: {
  readonly sourceName: string
  readonly text: string
}): HostFacts {
  const parseResult = parseKubectlOutput(text)
  if (!parseResult.ok) throw new UsageError(`${sourceName}: ${parseResult.message}`)
  return parseResult.facts
}

/** Checks whether any kind of fact was found. */
export function hasFacts(facts: HostFacts): boolean {
  return Object.values(facts).some((fact) => fact !== null)
}

/** Returns facts in which every field is null, which is what the parser finds in an empty text. */
function createEmptyFacts(): HostFacts {
  return parseHostFacts({ sourceName: '', text: '' })
}
