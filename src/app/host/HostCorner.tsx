import type { HostFacts } from '../../core/cluster/host/index.ts'
import { describeAge, describeHost, isOld, useAge } from './describe-host.ts'

/** Below the steps: what was read from the host cluster, and when. */
export default function HostCorner({ host }: { readonly host: HostFacts }): React.JSX.Element {
  const age = useAge(host.reading?.at ?? 0)
  return (
    <>
      <small>{describeHost(host)}</small>
      {host.reading && <small data-old={isOld(age)}>{describeAge(age)}</small>}
    </>
  )
}
