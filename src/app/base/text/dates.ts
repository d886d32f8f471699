/** The current UTC date: `2026-12-17`. */
export const getTodayIsoDate = (): string => new Date().toISOString().slice(0, 10)
