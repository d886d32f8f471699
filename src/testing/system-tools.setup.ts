// oxlint-disable-next-line no-restricted-imports
import { spawnSync } from 'node:child_process'

// Decides which tests this system cannot run. Linux runs them all, so a missing tool is a failure there.

const probesByTool = {
  /** A POSIX shell, and files with its permissions and links. */
  posix: ':',
  /** What scripts for Linux containers use. */
  gnu: 'PATH=/usr/bin:/bin; stat -c %s . && find . -maxdepth 0 -printf "" && sha256sum /dev/null',
}

type SystemTool = keyof typeof probesByTool

const probeResults = new Map<SystemTool, boolean>()

function hasTool(tool: SystemTool): boolean {
  if (process.platform === 'linux') return true
  if (!probeResults.has(tool))
    probeResults.set(tool, spawnSync('/bin/sh', ['-c', probesByTool[tool]]).status === 0)
  return probeResults.get(tool) === true
}

/** The part of Vitest's context that is needed here. Browser tests cannot import Vitest. */
interface RunningTest {
  readonly task: { readonly meta: object }
  readonly skip: (reason: string) => void
}

let runningTest: RunningTest | null = null

export function setRunningTest(test: RunningTest | null): void {
  runningTest = test
}

/** Skips the running test, and marks it for the last line of `npm test`. */
export function skipWithout(tool: SystemTool): void {
  if (!runningTest || hasTool(tool)) return
  Object.assign(runningTest.task.meta, { missingTool: tool })
  runningTest.skip(`needs ${tool} tools`)
}
