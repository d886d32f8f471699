export const SyncTable = (): null => null
