import { deploymentModeOf, type Edit, topologyOf } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { homes, replicasPath } from '../form/components.ts'
import { editAt, valueAt } from '../form/conditions.ts'
import type { ChoiceInput } from '../form/step.ts'
import { textWords } from '../form/words.ts'
import { runsDnsPods } from '../steps/high-availability/step.ts'
import { summaryOf } from '../steps/summaries.ts'

function replicaCounts({ config, view }: ChoiceInput) {
  const { effective } = view
  return [
    { title: t`Control plane`, path: replicasPath('controlPlane') },
    ...(topologyOf(effective, config.chart).etcd ? [{ title: 'etcd', path: replicasPath('etcd') }] : []),
    ...(runsDnsPods(config, view) ? [{ title: 'CoreDNS', path: replicasPath('coredns') }] : []),
  ].flatMap((component) => {
    const count = valueAt(effective, component.path)
    return typeof count === 'number' ? { ...component, count } : []
  })
}

/** `Control plane × 3, etcd × 3, CoreDNS × 2` */
export const replicaWords = (input: ChoiceInput): string =>
  replicaCounts(input)
    .map(({ title, count }) => `${title} × ${count}`)
    .join(', ')

/** Size and class of the store's volumes, if the row of Persistence has them letter for letter: `20Gi`, but not `20480Mi`. */
function volumeEdits({ config, view }: ChoiceInput): readonly Edit[] {
  const claim = `${topologyOf(view.effective, config.chart).etcd ? homes.etcd : homes.controlPlane}.persistence.volumeClaim`
  const line = ` ${summaryOf('persistence', view, config)},`
  return [`${claim}.size`, `${claim}.storageClass`].flatMap((path) => {
    const text = textWords(valueAt(view.effective, path), '')
    return /^[\w.-]+$/.test(text) && line.includes(` ${text.replace(/Gi$/, ' Gi')},`)
      ? editAt(path, text)
      : []
  })
}

/** The typed figures that the rows of High availability and Persistence state. */
export const figureEdits = (input: ChoiceInput): readonly Edit[] =>
  deploymentModeOf(input.config)
    ? []
    : [...replicaCounts(input).map(({ path, count }) => editAt(path, count)), ...volumeEdits(input)]
