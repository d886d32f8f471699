import { translate } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { type Preset, specialPresets, isChartTooOldForPreset } from '../../wizard/steps/start/presets.ts'
import { goToSettingField } from '../base/routing/open-field.ts'
import { useWizard } from '../base/state/store.ts'
import { EditedLabel, RequiredResourcesLabel, PresetRadio, usePresetSelection } from './PresetCards.tsx'
import { messages } from './messages.ts'
import styles from './Options.module.css'
import { useImpossibleAnswers } from '../base/form/use-impossible-answers.ts'

/**
 * The list "More starting points" on the first step. It offers the starting points for special purposes,
 * which the code calls presets. The chosen preset may link to a field that the user must fill in.
 */
export default function SpecialPresetList(): React.JSX.Element {
  const chartMinor = useWizard((state) => state.config.chart)
  const { chosenId, isEdited } = usePresetSelection()
  const impossibleAnswers = useImpossibleAnswers(
    'preset',
    specialPresets.map(({ id }) => id),
  )
  const fieldToFill = specialPresets.find(({ id }) => id === chosenId)?.valueToFillIn
  return (
    <div role="radiogroup" aria-label={messages.moreStartingPoints()} className={styles['options']}>
      {specialPresets.map((preset) => {
        const isChosen = preset.id === chosenId
        const reason = impossibleAnswers.get(preset.id)
        return (
          <label key={preset.id}>
            <PresetRadio
              preset={preset}
              isChosen={isChosen}
              chartMinor={chartMinor}
              missingSettingReason={reason}
            />
            <span>
              {translate(preset.title)} <small>{reason ?? describePreset(preset, chartMinor)}</small>
            </span>
            {isChosen && isEdited ? (
              <EditedLabel />
            ) : (
              <RequiredResourcesLabel resources={preset.requiredResources} />
            )}
          </label>
        )
      })}
      {fieldToFill && (
        <Button variant="link" onClick={() => goToSettingField(fieldToFill.path.split('.'))}>
          {translate(fieldToFill.title)}
        </Button>
      )}
    </div>
  )
}

function describePreset(preset: Preset, chartMinor: string): string {
  if (isChartTooOldForPreset(preset, chartMinor))
    return messages.needsChartVersion(preset.minChartMinor ?? '')
  return translate(preset.summary)
}
