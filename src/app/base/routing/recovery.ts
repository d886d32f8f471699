import { create } from 'zustand'
import { parseStoredObject, readSessionStorage, writeSessionStorage } from '../state/storage.ts'
import { navigate } from './route.ts'
import { pickStatedReleaseFields } from '../../../core/index.ts'
import { getWizardState } from '../state/store.ts'

// The answers of the view "The namespace is gone". They belong to the tab, and not to the configuration,
// because the user opens or enters that later. Each is empty until it is given.

const noAnswers = {
  name: '',
  namespace: '',
  /** The hash of the configuration that the user has confirmed. */
  confirmedHash: '',
  /** A `StoreOutcome`. */
  outcome: '',
  /** The kind of a `BackupLocation`, and the fields of a bucket. */
  location: '',
  bucket: '',
  endpoint: '',
  region: '',
  /** `file` if opening values returns to the view, and `form` if the user has left it for the form. */
  awaits: '',
}
export type RecoveryAnswers = typeof noAnswers
export type LostCluster = Pick<RecoveryAnswers, 'name' | 'namespace'>

const storageKey = 'vcluster-wizard.recovery'

export const useRecovery = create<RecoveryAnswers>()(() => {
  const stored = Object.entries(parseStoredObject(readSessionStorage(storageKey)) ?? {})
  return { ...noAnswers, ...Object.fromEntries(stored.filter(([, value]) => typeof value === 'string')) }
})

export function updateRecovery(answers: Partial<RecoveryAnswers>): void {
  useRecovery.setState(answers)
  writeSessionStorage(storageKey, JSON.stringify(useRecovery.getState()))
}

export const setLostCluster = (names: Partial<LostCluster>): void =>
  updateRecovery({ ...names, outcome: '', location: '' })

/** Checks whether each of the names is empty, or that of the cluster. */
const fitsCluster = ({ name, namespace }: LostCluster, cluster: Partial<LostCluster>): boolean =>
  ['', cluster.name].includes(name) && ['', cluster.namespace].includes(namespace)

/** Keeps the earlier answers, unless the names contradict them. */
export function openRecovery({ name = '', namespace = '' }: Partial<LostCluster> = {}): void {
  if (!fitsCluster({ name, namespace }, useRecovery.getState())) setLostCluster({ name, namespace })
  navigate('recovery')
}

export const useIsOpeningForRecovery = (): boolean => useRecovery(({ awaits }) => awaits === 'file')

/** Leads to the view for which the user has opened values. They fill in the names that a recovery lacks. */
export function showOpenedValues(): void {
  const { awaits, name, namespace } = useRecovery.getState()
  if (awaits !== 'file') return navigate('start')
  const stated = pickStatedReleaseFields(getWizardState().config)
  setLostCluster(fitsCluster({ name, namespace }, stated) ? stated : {})
  navigate('recovery')
}
