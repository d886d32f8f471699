import { setImmediate } from 'node:timers/promises'

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** Runs a short task to its end. A signal such as Ctrl-C takes effect afterwards. */
export async function deferSignals(task: () => Promise<void>): Promise<void> {
  let firstSignal: NodeJS.Signals | undefined
  const rememberSignal = (signal: NodeJS.Signals): void => {
    firstSignal ??= signal
  }
  for (const signal of signals) process.on(signal, rememberSignal)
  try {
    await task()
  } finally {
    // One turn of the event loop lets the handler receive a signal that has just been sent.
    await setImmediate()
    for (const signal of signals) process.off(signal, rememberSignal)
    if (firstSignal) process.kill(process.pid, firstSignal)
  }
}
