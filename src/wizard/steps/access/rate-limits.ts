import { t } from '../../../i18n/index.ts'
import { isK8sDistroSelected, getDottedValue } from '../../form/conditions.ts'
import { buildNumberFlagLens } from './number-flag.ts'
import type { FieldEntry, FormRow } from '../../form/step.ts'
import { toTextOrFallback } from '../../form/words.ts'

// The section "API server rate limits" of the Access step. Each field edits one flag in the API server's
// `extraArgs`.

const defineLimitField = (name: string, defaultValue: number, title: string, help: string): FieldEntry => ({
  path: 'controlPlane.distro.k8s.apiServer.extraArgs',
  title,
  help,
  format: 'natural',
  lens: buildNumberFlagLens(name, defaultValue),
})

const limitFields: readonly FieldEntry[] = [
  defineLimitField(
    '--max-requests-inflight',
    400,
    'Max requests in flight',
    'Concurrent reads. A higher limit needs more memory.',
  ),
  defineLimitField(
    '--max-mutating-requests-inflight',
    200,
    'Max mutating requests in flight',
    'Concurrent writes. A higher limit adds load on the store.',
  ),
]

export const rateLimitsFold: FormRow = {
  title: 'API server rate limits',
  when: isK8sDistroSelected,
  summarise: (_, { effective }) => {
    const [reads = '', writes = ''] = limitFields.map(({ path, lens }) =>
      toTextOrFallback(lens?.read(getDottedValue(effective, path)) ?? lens?.defaultValue, ''),
    )
    return t`${reads} reads, ${writes} writes`
  },
  entries: limitFields,
}
