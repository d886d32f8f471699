import { t } from '../../../i18n/index.ts'
import { SelectInput } from '../../../ui/Field.tsx'
import { listFleetNames, showCluster, type DefaultFleetView, useShownName } from '../state/shown-cluster.ts'
import { useDeepSelector } from '../state/store.ts'

const messages = {
  title: () => t`Virtual cluster shown`,
  all: () => t`Template for all`,
}

/**
 * A drop-down that selects which of several virtual clusters is shown. `until` says what is shown until the
 * user selects one: the `first` cluster, or the template that `all` share. In the second case, the template
 * is also an option, with the empty name as its value.
 */
export function ClusterChoice({ until }: { readonly until: DefaultFleetView }): React.JSX.Element | null {
  const names = useDeepSelector(({ config }) => listFleetNames(config))
  const shownName = useShownName(until)
  if (names.length === 0) return null
  const allOption = until === 'shared-values' ? [{ value: '', label: messages.all() }] : []
  return (
    <SelectInput
      aria-label={messages.title()}
      options={[...allOption, ...names.map((name) => ({ value: name, label: name }))]}
      value={shownName}
      onChange={({ target }) => showCluster(target.value)}
    />
  )
}
