import { createContext } from 'react'
import { createPortal } from 'react-dom'
import { type LicenceTier, tierNames } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { Tag } from '../../../ui/Text.tsx'
import styles from './LicenceTag.module.css'
import { useTagTooltip } from './use-tag-tooltip.ts'

// The tag that marks features which need a licence from vCluster Platform.

/** Hides the tags of the fields inside it, for example because the section around them already shows one. */
export const HideLicenceTagsContext = createContext(false)

/** Returns a sentence for the help text of a feature, which names the tier that it needs. */
export const describeTier = (tier: LicenceTier): string => t`Platform tier: ${tierNames[tier]} or higher.`

/** The tag, with a tooltip that explains vCluster Platform. */
export function LicenceTag({ isFree }: { readonly isFree: boolean }): React.JSX.Element {
  const { tooltipPosition, tagProps } = useTagTooltip()
  return (
    <span {...tagProps}>
      <Tag tone="pro">{isFree ? t`Platform, free` : t`Platform, paid`}</Tag>
      {tooltipPosition &&
        createPortal(
          <p
            role="tooltip"
            className={styles['tip']}
            style={{ '--x': `${tooltipPosition.left}px`, top: tooltipPosition.top } as React.CSSProperties}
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
