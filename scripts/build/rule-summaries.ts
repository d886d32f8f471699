import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import type { Plugin } from 'vite'

const printer = join(import.meta.dirname, 'print-rule-summaries.ts')

/**
 * Replaces the module that runs the examples of the rules with its results, so that the command line needs no
 * examples.
 */
export const ruleSummaries: Plugin = {
  name: 'rule-summaries',
  enforce: 'pre',
  load: {
    filter: { id: /\/src\/cli\/explain\/summarise-rule\.ts$/ },
    handler() {
      const json = execFileSync(process.execPath, ['--import', 'tsx', printer], { encoding: 'utf8' })
      return `const all = JSON.parse(${JSON.stringify(json)})
export const summariseRule = async ({ id }) => all.find((one) => one.id === id)`
    },
  },
}
