import { createContext } from 'react'
import { type Tier, tierNames } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { Tag } from '../../ui/Text.tsx'

/** Whether the fold around a field already has its tag. */
export const HasLicenceTag = createContext(false)

/** The tier that a feature needs, for its help. */
export const tierText = (tier: Tier): string => t`Platform tier: ${tierNames[tier]} or higher.`

/** Marks features that need vCluster Platform. */
export function LicenceTag({ isFree }: { readonly isFree: boolean }): React.JSX.Element {
  return <Tag tone="pro">{isFree ? t`Platform, free` : t`Platform, paid`}</Tag>
}
