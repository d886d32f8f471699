import { t } from '../../../i18n/index.ts'
import { SelectInput } from '../../../ui/Field.tsx'
import {
  listFleetNames,
  showFleetMember,
  type DefaultFleetView,
  useShownMemberName,
} from '../state/shown-cluster.ts'
import { useDeepEqualSelector } from '../state/store.ts'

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
  const names = useDeepEqualSelector(({ config }) => listFleetNames(config))
  const shownName = useShownMemberName(until)
  if (names.length === 0) return null
  const allOption = until === 'shared-values' ? [{ value: '', label: messages.all() }] : []
  return (
    <SelectInput
      aria-label={messages.title()}
      options={[...allOption, ...names.map((name) => ({ value: name, label: name }))]}
      value={shownName}
      onChange={({ target }) => showFleetMember(target.value)}
    />
  )
}
