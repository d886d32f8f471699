/** The day on which every test starts, because advice depends on the date. Tests of ageing set their own. */
export const testDate = '2026-12-29'

/**
 * Returns a script for Node or a browser that moves the clock to 09:00 UTC of a day, from where it runs on.
 * All processes and pages that get the same script agree on the time. Of several scripts, the last one wins.
 */
export function buildClockScript(isoDate: string): string {
  // Unlike `Date`, `performance` has the real time even if the clock has been moved before.
  const offsetMs = Date.parse(`${isoDate}T09:00Z`) - performance.timeOrigin - performance.now()
  return `{
    const startMs = performance.timeOrigin + ${offsetMs}
    const getElapsedMs = performance.now.bind(performance)
    const now = (Date.now = () => Math.floor(startMs + getElapsedMs()))
    globalThis.Date = Date.prototype.constructor = new Proxy(Date, {
      construct: (target, args, type) => Reflect.construct(target, args.length > 0 ? args : [now()], type),
    })
  }\n`
}

/** Returns the variable that moves the clock of a Node process, and of those that it starts. */
export function buildClockEnv(isoDate = testDate): { readonly NODE_OPTIONS: string } {
  const option = `--import=data:text/javascript;base64,${btoa(buildClockScript(isoDate))}`
  return { NODE_OPTIONS: `${process.env['NODE_OPTIONS'] ?? ''} ${option}`.trim() }
}
