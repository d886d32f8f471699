import { createContext } from 'react'
import { createPortal } from 'react-dom'
import { type Tier, tierNames } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { Tag } from '../../ui/Text.tsx'
import styles from './LicenceTag.module.css'
import { useTip } from './use-tip.ts'

/** Whether the fold around a field already has its tag. */
export const HasLicenceTag = createContext(false)

/** The tier that a feature needs, for its help. */
export const tierText = (tier: Tier): string => t`Platform tier: ${tierNames[tier]} or higher.`

/** Marks features that need vCluster Platform, and explains what that is. */
export function LicenceTag({ isFree }: { readonly isFree: boolean }): React.JSX.Element {
  const { box, props } = useTip()
  return (
    <span {...props}>
      <Tag tone="pro">{isFree ? t`Platform, free` : t`Platform, paid`}</Tag>
      {box &&
        createPortal(
          <p
            role="tooltip"
            className={styles['tip']}
            style={{ '--x': `${box.left}px`, top: box.top } as React.CSSProperties}
          >
            {isFree
              ? t`Needs a licence from vCluster Platform, the vendor’s management server. The free tier is enough.`
              : t`Needs a paid licence from vCluster Platform, the vendor’s management server.`}
          </p>,
          document.body,
        )}
    </span>
  )
}
