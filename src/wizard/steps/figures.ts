import { findViewComponents, describeDataVolumes, resolveDeploymentMode } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { workloadPaths, getReplicasPath } from '../form/components.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../form/conditions.ts'
import type { FormState } from '../form/step.ts'
import type { Edit } from '../../core/config.ts'

// The figures that the summary shows under High availability and Persistence: replica counts, volume size and
// storage class. They are also returned as edits, so that the summary knows which settings it need not list
// again.

function listReplicaCounts({ config, view }: FormState) {
  const components = findViewComponents(config.chart, view)
  const titles = { controlPlane: t`Control plane`, etcd: 'etcd', coredns: 'CoreDNS' }
  return (['controlPlane', 'etcd', 'coredns'] as const).flatMap((component) => {
    const count = components[component]?.replicas
    return count === undefined ? [] : { title: titles[component], path: getReplicasPath(component), count }
  })
}

/** Returns a text such as `Control plane × 3, etcd × 3, CoreDNS × 2`. */
export const describeReplicaCounts = (input: FormState): string =>
  listReplicaCounts(input)
    .map(({ title, count }) => `${title} × ${count}`)
    .join(', ')

/**
 * Returns edits for the size and class of the store's volumes, if the summary shows them exactly as they are
 * written: `20Gi`, but not `20480Mi`.
 */
function listVolumeEdits({ config, view }: FormState): readonly Edit[] {
  const components = findViewComponents(config.chart, view)
  const { size, storageClass } = describeDataVolumes(components)
  const claimPath = `${components.etcd ? workloadPaths.etcd : workloadPaths.controlPlane}.persistence.volumeClaim`
  const isSizeShownAsWritten = /^[1-9]\d{0,2}Gi$/.test(size)
  const figures = isSizeShownAsWritten ? { size, storageClass } : { storageClass }
  const plainWord = /^[\w.-]+$/
  return Object.entries(figures)
    .filter(
      ([key, text]) => plainWord.test(text) && getDottedValue(view.effective, `${claimPath}.${key}`) === text,
    )
    .map(([key, text]) => buildSetOrUnsetEdit(`${claimPath}.${key}`, text))
}

/** Returns all these figures as edits. Standalone and Docker have none. */
export const listFigureEdits = (input: FormState): readonly Edit[] =>
  resolveDeploymentMode(input.config)
    ? []
    : [
        ...listReplicaCounts(input).map(({ path, count }) => buildSetOrUnsetEdit(path, count)),
        ...listVolumeEdits(input),
      ]
