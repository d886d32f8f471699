import { formatPath, type Path } from '../../../core/index.ts'
import { t, translate } from '../../../i18n/index.ts'
import { steps } from '../../../wizard/steps/index.ts'
import { fieldsOf, pages } from '../../../wizard/steps/pages.ts'
import { stores } from '../../../wizard/steps/backing-store/stores.ts'

const etcd = 'controlPlane.backingStore.etcd.deploy.'

/** Names for fields whose titles are ambiguous outside their table. */
const names: Readonly<Record<string, () => string>> = {
  [`${etcd}statefulSet.persistence.volumeClaim.size`]: () => t`etcd volumes`,
  'controlPlane.statefulSet.persistence.volumeClaim.size': () => t`Volumes`,
}

/** Returns the title of a setting's field, or its path if no step has one. */
export function settingName(path: Path): string {
  const dotted = path.join('.')
  if (dotted === 'controlPlane.backingStore' || stores.some(({ enabled }) => enabled === dotted))
    return translate(steps.find(({ id }) => id === 'backing-store')?.title ?? '')
  const name = Object.hasOwn(names, dotted) ? names[dotted] : undefined
  if (name) return name()
  const field = pages.flatMap(fieldsOf).find((one) => one.path === dotted)
  if (!field) return formatPath(path)
  const title = translate(field.title)
  return dotted.startsWith(etcd) && !title.includes('etcd') ? t`etcd: ${title}` : title
}
