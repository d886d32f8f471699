import { translate } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { specialPresets } from '../../wizard/steps/start/presets.ts'
import { openField } from '../base/routing/open-field.ts'
import { useWizard } from '../base/state/store.ts'
import { EditedMark, isPresetUnavailable, PresetNeeds, PresetRadio, useStartingPoint } from './Presets.tsx'
import { messages } from './messages.ts'
import styles from './Options.module.css'

/**
 * The list "More starting points" on the first step: ready-made configurations for special purposes. The
 * chosen one may link to a field that the user must fill in.
 */
export default function MoreStarts(): React.JSX.Element {
  const chart = useWizard((state) => state.config.chart)
  const { chosen, isEdited } = useStartingPoint()
  const chosenPreset = specialPresets.find(({ id }) => id === chosen)
  const fieldToFill = chosenPreset?.valueToFillIn
  return (
    <div role="radiogroup" aria-label={messages.moreStartingPoints()} className={styles['options']}>
      {/* `from` is the first chart version that supports a starting point. */}
      {specialPresets.map((preset) => (
        <label key={preset.id}>
          <PresetRadio {...{ point: preset, chosen, chart }} />
          <span>
            {translate(preset.title)}{' '}
            <small>
              {isPresetUnavailable(preset, chart)
                ? messages.needsChartVersion(preset.minChartMinor ?? '')
                : translate(preset.summary)}
            </small>
          </span>
          {isEdited && preset === chosenPreset ? (
            <EditedMark />
          ) : (
            <PresetNeeds of={preset.requiredResources} />
          )}
        </label>
      ))}
      {fieldToFill && (
        <Button variant="link" onClick={() => openField(fieldToFill.path.split('.'))}>
          {translate(fieldToFill.title)}
        </Button>
      )}
    </div>
  )
}
