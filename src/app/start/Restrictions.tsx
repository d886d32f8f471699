import { useState } from 'react'
import { formats } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import checkStyles from '../../ui/CheckList.module.css'
import { editAt, valueAt } from '../../wizard/form/conditions.ts'
import { imageRegistry } from '../../wizard/form/images.ts'
import type { TextEntry } from '../../wizard/form/step.ts'
import { textWords } from '../../wizard/form/words.ts'
import { presetOptions } from '../../wizard/steps/start/presets.ts'
import { ChoiceNote } from '../base/components/ChoiceNote.tsx'
import { DraftField } from '../base/components/DraftField.tsx'
import { choosePresetOption } from '../base/state/starting-point.ts'
import { useWizard } from '../base/state/store.ts'
import { bindText } from '../base/state/use-draft.ts'
import { HttpProxy } from './HttpProxy.tsx'
import { messages } from './messages.ts'
import styles from './Options.module.css'

/** Without it, nothing can be pulled offline. */
const registry: TextEntry = {
  path: () => imageRegistry,
  example: 'registry.example.com',
  read: ({ view }) => textWords(valueAt(view.effective, imageRegistry), ''),
  parse: formats['image-registry'],
  write: (_, text) => [editAt(imageRegistry, text)],
}

/** Requirements that can be combined with any starting point. */
export default function Restrictions(): React.JSX.Element {
  const config = useWizard((state) => state.config)
  // The step Isolation replaces this checkbox. Links and drafts that have it can still clear it.
  const [hadUntrusted] = useState(config.start.presetOptions.includes('untrusted'))
  const offered = presetOptions.filter(({ id }) => id !== 'untrusted' || hadUntrusted)
  return (
    <>
      <div className={styles['options']}>
        {offered.map(({ id, title }) => (
          <label key={id} data-path={`option.${id}`}>
            <input
              type="checkbox"
              className={checkStyles['box']}
              checked={config.start.presetOptions.includes(id)}
              onChange={(event) => choosePresetOption(id, event.target.checked)}
            />
            <span>
              {translate(title)} <small>{messages.effects[id]()}</small>
            </span>
          </label>
        ))}
        {offered.map(({ id }) => (
          <ChoiceNote key={id} control={`option.${id}`} step="start" />
        ))}
      </div>
      {config.start.presetOptions.includes('offline') && (
        <DraftField
          id="start-registry"
          title={messages.registry()}
          help={messages.registryHelp()}
          placeholder={registry.example}
          isRequired
          {...bindText(registry, imageRegistry)}
        />
      )}
      <div data-path="option.proxy">
        <HttpProxy />
      </div>
    </>
  )
}
