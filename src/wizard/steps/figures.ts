import { componentsOfView, dataVolumesOf, deploymentModeOf, type Edit } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { homes, replicasPath } from '../form/components.ts'
import { editAt, valueAt } from '../form/conditions.ts'
import type { ChoiceInput } from '../form/step.ts'

function replicaCounts({ config, view }: ChoiceInput) {
  const components = componentsOfView(config.chart, view)
  const titles = { controlPlane: t`Control plane`, etcd: 'etcd', coredns: 'CoreDNS' }
  return (['controlPlane', 'etcd', 'coredns'] as const).flatMap((part) => {
    const count = components[part]?.replicas
    return count === undefined ? [] : { title: titles[part], path: replicasPath(part), count }
  })
}

/** `Control plane × 3, etcd × 3, CoreDNS × 2` */
export const replicaWords = (input: ChoiceInput): string =>
  replicaCounts(input)
    .map(({ title, count }) => `${title} × ${count}`)
    .join(', ')

/** Edits for the size and class of the store's volumes, if the summary's Persistence row shows them as written: `20Gi`, not `20480Mi`. */
function volumeEdits({ config, view }: ChoiceInput): readonly Edit[] {
  const components = componentsOfView(config.chart, view)
  const { size, storageClass } = dataVolumesOf(components)
  const claim = `${components.etcd ? homes.etcd : homes.controlPlane}.persistence.volumeClaim`
  return Object.entries({ size: /^[1-9]\d{0,2}Gi$/.test(size) ? size : '', storageClass })
    .filter(([key, text]) => /^[\w.-]+$/.test(text) && valueAt(view.effective, `${claim}.${key}`) === text)
    .map(([key, text]) => editAt(`${claim}.${key}`, text))
}

/** The replica counts and volume settings that the summary shows under High availability and Persistence, as edits. */
export const figureEdits = (input: ChoiceInput): readonly Edit[] =>
  deploymentModeOf(input.config)
    ? []
    : [...replicaCounts(input).map(({ path, count }) => editAt(path, count)), ...volumeEdits(input)]
