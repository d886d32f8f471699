/**
 * A problem that the user can correct by calling the command differently: an invalid option, or an argument
 * that names an unreadable file. The command line prints its message without a stack trace, and exits with
 * code 2.
 */
export class UsageError extends Error {}

export const getErrorMessage = (error: unknown): string =>
  error instanceof Error ? error.message : String(error)
