import { type Lifetimes, loadLifetimeTree, loadLifetimes } from '../core/chart/catalog/lifetimes.ts'
import { type KnownMessage, loadMessages } from './causes/known-messages.ts'
import type { LifetimeLookup } from './setting.ts'

/** What a diagnosis knows about vCluster, whatever its input is. */
export interface ErrorFacts {
  /** The error messages of vCluster itself. */
  readonly messages: readonly KnownMessage[]
  /** Returns the first and the last chart version that have a setting; null if none has it. */
  readonly lifetimeOf: LifetimeLookup
  /** The same versions as a tree of all settings, for code that walks through them. */
  readonly lifetimes: Lifetimes
}

let cachedData: Promise<ErrorFacts> | undefined

/** Loads the data on the first call, and returns the same promise afterwards. */
export function loadErrorFacts(): Promise<ErrorFacts> {
  cachedData ??= loadAllData()
  return cachedData
}

async function loadAllData(): Promise<ErrorFacts> {
  const [messages, lifetimeOf, lifetimes] = await Promise.all([
    loadMessages(),
    loadLifetimes(),
    loadLifetimeTree(),
  ])
  return { messages, lifetimeOf, lifetimes }
}
