export const Untrusted = (): null => null
