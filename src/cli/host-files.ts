import { type HostFacts, readHost, mergeHostFacts } from '../core/cluster/host/index.ts'
import { type ReadingIo } from './command.ts'
import { UsageError } from './usage-error.ts'
import { summarizeFacts } from './cluster/describe-facts.ts'
import type { PathOrText } from './read-input.ts'
import { readPathOrText, getInputName } from './read-input.ts'

// Reads the files of `--cluster`. They contain output of kubectl about the host cluster, such as its nodes
// and storage classes.

/** What to do if kubectl was connected to a virtual cluster. */
export const virtualClusterAdvice =
  'These are the nodes of a virtual cluster, not those of its host. Run "vcluster disconnect", then read the facts again.'

/** Checks whether any kind of fact was found. */
export const hasFacts = (facts: HostFacts): boolean => Object.values(facts).some((fact) => fact !== null)

/** Parses the output of kubectl. @throws UsageError if it is too long */
export function parseHostFacts(name: string, text: string): HostFacts {
  const result = readHost(text)
  if (!result.ok) throw new UsageError(`${name}: ${result.message}`)
  return result.facts
}

/**
 * Reads the facts from several files. If two list the same kind of object, the later one wins. @throws
 * UsageError if a file cannot be read
 */
export async function readHostFactFiles(io: ReadingIo, files: readonly PathOrText[]): Promise<HostFacts> {
  let facts: HostFacts | null = null
  for (const file of files) {
    const { name, text, encoding } = await readPathOrText(io, file)
    if (encoding === null) throw new UsageError(`${name} is not a text file`)
    const fileFacts = parseHostFacts(name, text)
    facts = facts ? mergeHostFacts(facts, fileFacts) : fileFacts
  }
  // Without files, parsing an empty text gives facts in which nothing is known.
  return facts ?? parseHostFacts('', '')
}

/**
 * Returns a cached `openHostFacts`, so that files that several configurations share are read and summarised
 * only once.
 */
export function createHostFactsLoader(
  io: ReadingIo,
): (
  files: readonly PathOrText[] | undefined,
  valuesFiles?: readonly PathOrText[],
) => Promise<HostFacts | null> {
  const cache = new Map<string, Promise<HostFacts | null>>()
  return (files, valuesFiles) => {
    const key = JSON.stringify(files)
    const facts = cache.get(key) ?? openHostFacts(io, files, valuesFiles)
    cache.set(key, facts)
    return facts
  }
}

/**
 * Reads the facts for `--cluster`, and prints a summary on standard error. Returns null without the option,
 * or if the facts are those of a virtual cluster.
 * @throws UsageError if a file cannot be read or has no facts
 */
export async function openHostFacts(
  io: ReadingIo,
  files: readonly PathOrText[] | undefined,
  valuesFiles: readonly PathOrText[] = [],
): Promise<HostFacts | null> {
  if (!files) return null
  if (files.includes('-') && valuesFiles.includes('-'))
    throw new UsageError('standard input can be the facts or the values file, not both')
  const facts = await readHostFactFiles(io, files)
  if (!hasFacts(facts))
    throw new UsageError(
      `no output of kubectl in ${files.map(getInputName).join(', ')}; "vcluster-wizard cluster" prints the commands to run`,
    )
  const summary = facts.isVirtual ? `${virtualClusterAdvice} The facts are not used.` : summarizeFacts(facts)
  if (summary !== '') io.err(`${files.map(getInputName).join(', ')}: ${summary}\n`)
  return facts.isVirtual ? null : facts
}
