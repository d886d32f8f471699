import { type Config, wayOf } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import checkStyles from '../../ui/CheckList.module.css'
import { type Blank, boxes, others, type Card as Point } from '../../wizard/presets/cards.ts'
import { ReleaseFields } from '../base/ReleaseFields.tsx'
import { openField } from '../base/open-field.ts'
import { chooseBox, useQuestion } from '../base/starting-point.ts'
import { useWizard } from '../base/store.ts'
import { type ChoiceProps, isMissing, Needs, Radio, usePendingChoice } from './Cards.tsx'
import cardsStyles from './Cards.module.css'
import { messages } from './messages.ts'
import OwnRegistry from './OwnRegistry.tsx'
import styles from './StartStep.module.css'

function Pill(props: ChoiceProps): React.JSX.Element {
  const { point, chart } = props
  return (
    <label className={cardsStyles['pill']}>
      <Radio {...props} />
      <span>
        {translate(point.title)}
        {isMissing(point, chart) && <small> {messages.from(point.from ?? '')}</small>}
      </span>
    </label>
  )
}

/** Link to a field that only the user can fill in. */
function Fill({ blank }: { readonly blank: Blank | undefined }): React.JSX.Element | null {
  if (!blank) return null
  return (
    <Button variant="link" onClick={() => openField(blank.path.split('.'))}>
      {translate(blank.title)}
    </Button>
  )
}

/** Starting points for special purposes. */
function OtherStarts({ config }: { readonly config: Config }): React.JSX.Element {
  const { chart, chosen } = usePendingChoice(config)
  const rareOne = others.find(({ id }) => id === chosen)
  const pills = (points: readonly Point[]): React.ReactNode =>
    points.map((point) => <Pill key={point.id} {...{ point, chosen, chart }} />)
  return (
    <fieldset>
      <legend>{messages.others()}</legend>
      <div className={cardsStyles['pills']}>
        {pills(others)}
      </div>
      {rareOne && (
        <p className={cardsStyles['rare']}>
          {translate(rareOne.summary)} <Fill blank={rareOne.blank} />
          <Needs of={rareOne.needs} />
        </p>
      )}
    </fieldset>
  )
}

/** Requirements that can be combined with any starting point. */
function Boxes({ config }: { readonly config: Config }): React.JSX.Element {
  const asked = useQuestion(config)?.box
  return (
    <div className={styles['boxes']}>
      {boxes.map(({ id, title }) => (
        <label key={id}>
          <input
            type="checkbox"
            className={checkStyles['box']}
            checked={config.start.boxes.includes(id) || id === asked}
            onChange={(event) => chooseBox(id, event.target.checked)}
          />
          {translate(title)}
        </label>
      ))}
    </div>
  )
}

/** What few people need to answer: names, conditions, and starting points for special purposes. */
export default function MoreStarts(): React.JSX.Element {
  const config = useWizard((state) => state.config)
  return (
    <div className={styles['more']}>
      <ReleaseFields />
      {wayOf(config) === null && (
        <>
          <Boxes config={config} />
          {config.start.boxes.includes('offline') && <OwnRegistry />}
          <OtherStarts config={config} />
        </>
      )}
    </div>
  )
}
