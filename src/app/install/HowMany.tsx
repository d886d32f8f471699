import { useId } from 'react'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import { buildFleetPatch } from '../base/form/text-fields.ts'
import { TextRow } from '../base/form/TextRow.tsx'
import { dispatchAnswer, dispatchEdit } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import { formatTotalFootprint } from '../summary/totals.ts'
import styles from './Install.module.css'
import type { Fleet } from '../../core/config.ts'

// The question "How many?" on the Install step. One configuration can install one virtual cluster, several,
// or one for each pull request; the config calls this the "fleet".

const messages = {
  howMany: () => t`How many?`,
  kinds: () => [
    { value: 'one', label: t`One` },
    { value: 'several', label: t`Several` },
    { value: 'pull-requests', label: t`One for each pull request` },
  ],
  namesHelp: () => t`Separate them with commas. Each gets the namespace vcluster-NAME.`,
  together: (figures: string) => t`Together: ${figures}`,
  repositoryHelp: () => t`Where Argo CD finds these files.`,
  noRepository: () => t`If you leave this empty, replace OWNER and REPOSITORY in applicationset.yaml.`,
  throwAway: () => t`These virtual clusters exist only for days, so a smaller starting point is enough.`,
  chooseThrowAway: () => t`Use Throw-away`,
}

const exampleNames = ['payments', 'search', 'mobile']

const singleClusterFleet: Fleet = { kind: 'one', names: [], repository: '' }

const updateFleet = (changes: Partial<Fleet>): void => dispatchEdit(buildFleetPatch(changes))

/** Shows the resources that all virtual clusters need together. */
function TotalResources({ count }: { readonly count: number }): React.JSX.Element | null {
  const view = useWizard((state) => state.view)
  const figures = formatTotalFootprint(view, count)
  if (figures.length === 0) return null
  return <p className={styles['sum']}>{messages.together(figures.join(' · '))}</p>
}

export function HowMany(): React.JSX.Element {
  const id = useId()
  const { kind, names } = useWizard(({ config }) => config.cluster.fleet ?? singleClusterFleet)
  // Every starting point except "Throw-away" is meant to last.
  const isLasting = useWizard(({ config }) => config.start.presetId !== 'throw-away')
  const suggestion = kind === 'pull-requests' && isLasting && (
    <p className={styles['sum']}>
      {messages.throwAway()}{' '}
      <Button variant="link" onClick={() => dispatchAnswer('preset', 'throw-away')}>
        {messages.chooseThrowAway()}
      </Button>
    </p>
  )
  return (
    <>
      <LabelledRow title={messages.howMany()} titleId={id} below={suggestion}>
        <SegmentedControl
          name="fleet"
          labelledBy={id}
          options={messages.kinds()}
          value={kind}
          onChange={(value) => updateFleet({ kind: value as Fleet['kind'] })}
        />
      </LabelledRow>
      {kind === 'several' && (
        <TextRow
          name="fleet-names"
          wide
          help={messages.namesHelp()}
          placeholder={exampleNames.join(', ')}
          below={<TotalResources count={names.length} />}
        />
      )}
    </>
  )
}

/** Asks for the Git repository that will contain the generated files. */
export function FleetRepository(): React.JSX.Element {
  const repository = useWizard(({ config }) => config.cluster.fleet?.repository ?? '')
  return (
    <TextRow
      name="fleet-repository"
      wide
      help={messages.repositoryHelp()}
      placeholder="https://github.com/OWNER/REPOSITORY.git"
      below={repository === '' && <p className={styles['sum']}>{messages.noRepository()}</p>}
    />
  )
}
