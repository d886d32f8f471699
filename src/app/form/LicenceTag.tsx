import { type Tier, tierNames } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { Tag } from '../../ui/Text.tsx'

/** Marks features that need a licence, with their tier if all have the same. */
export function LicenceTag({ tiers }: { readonly tiers: readonly [Tier, ...Tier[]] }): React.JSX.Element {
  const [tier] = tiers
  return (
    <Tag tone="pro">{tiers.every((one) => one === tier) ? t`${tierNames[tier]} licence` : t`Licence`}</Tag>
  )
}
