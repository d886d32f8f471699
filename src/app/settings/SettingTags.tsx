import type { ChartSetting } from '../../core/index.ts'
import { Tag } from '../../ui/Text.tsx'
import { settingTagMessages } from './messages.ts'

type SettingTagsProps = Partial<Pick<ChartSetting, 'needsLicence' | 'isDeprecated' | 'isRejectedByChart'>>

/**
 * Shows small tags beside the name of a setting that needs a licence, is deprecated, or makes the chart fail
 * to render. A rejected setting is not also tagged as deprecated.
 */
export function SettingTags({
  needsLicence,
  isDeprecated,
  isRejectedByChart,
}: SettingTagsProps): React.JSX.Element {
  return (
    <>
      {needsLicence && (
        <Tag tone="pro" title={settingTagMessages.needsPlatformTooltip()}>
          {settingTagMessages.needsPlatform()}
        </Tag>
      )}
      {isRejectedByChart && (
        <Tag tone="error" title={settingTagMessages.rejectedTooltip()}>
          {settingTagMessages.rejected()}
        </Tag>
      )}
      {isDeprecated && !isRejectedByChart && <Tag tone="deprecated">{settingTagMessages.deprecated()}</Tag>}
    </>
  )
}
