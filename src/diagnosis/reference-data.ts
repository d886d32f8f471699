import {
  type KnownSettingsTree,
  loadKnownSettingsTree,
  loadLifetimeLookup,
} from '../core/chart/catalog/lifetimes.ts'
import { type KnownMessage, loadMessages } from './causes/known-messages.ts'
import type { SettingVersionsLookup } from './setting.ts'

/** What a diagnosis knows about vCluster, whatever its input is. */
export interface DiagnosisReferenceData {
  /** The error messages of vCluster itself. */
  readonly knownMessages: readonly KnownMessage[]
  /** Returns the first and the last chart version that have a setting; null if none has it. */
  readonly findSettingVersions: SettingVersionsLookup
  /** The same versions as a tree of all settings, for code that walks through them. */
  readonly settingVersionTree: KnownSettingsTree
}

let cachedData: Promise<DiagnosisReferenceData> | undefined

/** Loads the data on the first call, and returns the same promise afterwards. */
export function loadDiagnosisReferenceData(): Promise<DiagnosisReferenceData> {
  cachedData ??= loadAllData()
  return cachedData
}

async function loadAllData(): Promise<DiagnosisReferenceData> {
  const [knownMessages, findSettingVersions, settingVersionTree] = await Promise.all([
    loadMessages(),
    loadLifetimeLookup(),
    loadKnownSettingsTree(),
  ])
  return { knownMessages, findSettingVersions, settingVersionTree }
}
