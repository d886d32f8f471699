import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

export interface HelmShim {
  /** Goes on the `PATH`, before any real Helm. */
  readonly folder: string
  readonly env: Readonly<Record<string, string>>
  /** The folder in which the shim expects the chart for the current content of a values file. */
  readonly locateChart: (version: string, valuesFile: string) => string
}

/** Creates a `helm` that takes the chart from a local folder, and passes the command to `program`. */
export function createHelmShim(folder: string, program: string): HelmShim {
  const charts = join(folder, 'charts')
  mkdirSync(charts, { recursive: true })
  symlinkSync(fileURLToPath(new URL('helm.sh', import.meta.url)), join(folder, 'helm'))
  return {
    folder,
    env: { SHIM_HELM: program, SHIM_CHARTS: charts },
    locateChart: (version, valuesFile) =>
      join(charts, `${version}-${createHash('sha256').update(readFileSync(valuesFile)).digest('hex')}`),
  }
}
