import type { PackageSource } from './package-client.ts'

// Keeps the chart packages that the user has opened in IndexedDB, so that saved work which uses one can be
// opened on a later visit. Packages are too large for local storage. Storing may fail without an error; the
// user then has to open the package again.

const databaseName = 'vcluster-wizard.charts'
const databaseVersion = 1
const objectStoreName = 'sources'
const maxStoredPackages = 5

/** Stores a package. If the store is full, the package whose ID sorts first is deleted. */
export async function storePackageSource(packageId: string, source: PackageSource): Promise<void> {
  const storedIds = (await runStoreRequest('readonly', (store) => store.getAllKeys())) ?? []
  const needsSpace = !storedIds.includes(packageId) && storedIds.length >= maxStoredPackages
  if (needsSpace) {
    const [firstId = ''] = storedIds
    await runStoreRequest('readwrite', (store) => store.delete(firstId))
  }
  await runStoreRequest('readwrite', (store) => store.put(source, packageId))
}

/** Returns null if the package is not stored, or if the database cannot be read. */
export async function readStoredPackageSource(packageId: string): Promise<PackageSource | null> {
  const source = await runStoreRequest(
    'readonly',
    (store) => store.get(packageId) as IDBRequest<PackageSource | undefined>,
  )
  return source ?? null
}

/** Runs one request in a transaction of its own. Returns null if it fails. */
async function runStoreRequest<Result>(
  mode: IDBTransactionMode,
  createRequest: (store: IDBObjectStore) => IDBRequest<Result>,
): Promise<Result | null> {
  const database = await openDatabase()
  if (!database) return null
  return new Promise((resolve) => {
    const store = database.transaction(objectStoreName, mode).objectStore(objectStoreName)
    const request = createRequest(store)
    request.addEventListener('success', () => resolve(request.result))
    request.addEventListener('error', () => resolve(null))
  })
}

/** Returns null if the browser allows no storage. */
function openDatabase(): Promise<IDBDatabase | null> {
  return new Promise((resolve) => {
    const request = requestDatabase()
    if (!request) return resolve(null)
    request.addEventListener('upgradeneeded', () => request.result.createObjectStore(objectStoreName))
    request.addEventListener('success', () => resolve(request.result))
    request.addEventListener('error', () => resolve(null))
  })
}

/**
 * Returns null if the browser has no IndexedDB or blocks the data of sites. Then even reading `indexedDB` can
 * throw.
 */
function requestDatabase(): IDBOpenDBRequest | null {
  try {
    return 'indexedDB' in globalThis ? indexedDB.open(databaseName, databaseVersion) : null
  } catch {
    return null
  }
}
