import { t } from '../../../i18n/index.ts'
import { Button } from '../../../ui/Button.tsx'
import { Icon } from '../../../ui/Icon.tsx'
import { describeZoneGap, findZoneGap, zoneSwitch } from '../../../wizard/steps/high-availability/zones.ts'
import { runKeepingFocus } from '../../base/components/keep-focus.ts'
import { dispatchAnswer } from '../../base/state/dispatch.ts'
import { useDeepEqualSelector } from '../../base/state/store.ts'
import styles from './NodesRow.module.css'

/** Says below the zone switch what keeps the values from surviving a zone, and offers the missing rules. */
export function ZoneGap(): React.JSX.Element | null {
  const gap = useDeepEqualSelector((state) => (state.areOutputsReady ? findZoneGap(state) : null))
  if (!gap) return null
  const isOnlyDns = gap.kind === 'dns-rule'
  return (
    <div className={styles['gap']}>
      <div className={styles['below']}>
        {!isOnlyDns && <Icon name="warning" />}
        <output>{describeZoneGap(gap)}</output>
        {gap.kind !== 'obstacle' && (
          <Button size="small" onClick={() => runKeepingFocus(() => dispatchAnswer(zoneSwitch, 'on'))}>
            {isOnlyDns ? t`Add the rule for CoreDNS` : t`Add the missing rules`}
          </Button>
        )}
      </div>
    </div>
  )
}
