import { formatPath, type Path } from '../../../core/index.ts'
import { t, translate } from '../../../i18n/index.ts'
import { steps } from '../../../wizard/steps/index.ts'
import { listStepFields, valueEditingSteps } from '../../../wizard/steps/field-index.ts'
import { backingStores } from '../../../wizard/steps/backing-store/stores.ts'

const etcdPrefix = 'controlPlane.backingStore.etcd.deploy.'

/** Names for fields whose titles are ambiguous outside their table. */
const specialTitles: Readonly<Record<string, () => string>> = {
  [`${etcdPrefix}statefulSet.persistence.volumeClaim.size`]: () => t`etcd volumes`,
  'controlPlane.statefulSet.persistence.volumeClaim.size': () => t`Volumes`,
}

/** Returns the title of a setting's field, or its path if no step has one. */
export function findSettingTitle(path: Path): string {
  const dotted = path.join('.')
  // A store is chosen with the question of a whole step. `enabled` is the path of the store's switch.
  if (dotted === 'controlPlane.backingStore' || backingStores.some(({ enabled }) => enabled === dotted))
    return translate(steps.find(({ id }) => id === 'backing-store')?.title ?? '')
  const specialTitle = Object.hasOwn(specialTitles, dotted) ? specialTitles[dotted] : undefined
  if (specialTitle) return specialTitle()
  const field = valueEditingSteps.flatMap(listStepFields).find((candidate) => candidate.path === dotted)
  if (!field) return formatPath(path)
  const title = translate(field.title)
  return dotted.startsWith(etcdPrefix) && !title.includes('etcd') ? t`etcd: ${title}` : title
}
