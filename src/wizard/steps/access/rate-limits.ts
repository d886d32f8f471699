import type { JsonObject } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { isK8sDistroSelected, getDottedValue } from '../../form/conditions.ts'
import { buildNumberFlagLens } from './number-flag.ts'
import type { FormRow, Lens } from '../../form/step.ts'
import { toNonEmptyTextOr } from '../../form/format-values.ts'

// The collapsible section "API server rate limits" of the Access step. Each field edits one flag in the API
// server's `extraArgs`, whose value is a whole number from 0.

const extraArgsPath = 'controlPlane.distro.k8s.apiServer.extraArgs'

const defaultMaxReads = 400
const defaultMaxWrites = 200
const maxReadsLens = buildNumberFlagLens('--max-requests-inflight', defaultMaxReads)
const maxWritesLens = buildNumberFlagLens('--max-mutating-requests-inflight', defaultMaxWrites)

export const rateLimitsSection: FormRow = {
  title: 'API server rate limits',
  when: isK8sDistroSelected,
  summarise: (_, { effectiveValues }) => {
    const maxReads = formatLimit(maxReadsLens, effectiveValues)
    const maxWrites = formatLimit(maxWritesLens, effectiveValues)
    return t`${maxReads} + ${maxWrites} requests`
  },
  entries: [
    {
      path: extraArgsPath,
      title: 'Max requests in flight',
      help: 'The sum of both is one limit for reads and writes.',
      format: 'natural',
      lens: maxReadsLens,
    },
    {
      path: extraArgsPath,
      title: 'Max mutating requests in flight',
      help: 'Neither protects the host: the syncer throttles itself.',
      format: 'natural',
      lens: maxWritesLens,
    },
  ],
}

/** Returns the value of a flag as text, or its default if it is not set. */
function formatLimit(flagLens: Lens, values: JsonObject): string {
  const args = getDottedValue(values, extraArgsPath)
  const limit = flagLens.read(args) ?? flagLens.defaultValue
  return toNonEmptyTextOr(limit, '')
}
