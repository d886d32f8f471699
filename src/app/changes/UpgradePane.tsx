import { useId, useMemo } from 'react'
import { useForm } from 'react-hook-form'
import * as z from 'zod/mini'
import { type Changes, wayForward } from '../../core/cluster/changes/index.ts'
import { type Config, type Installer, parseKubeVersion } from '../../core/index.ts'
import { type Plan, planOf, type PlanStep } from '../../core/operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { Segments } from '../../ui/Choices.tsx'
import { CommandSteps, type CommandStep } from '../../ui/Commands.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { TextInput } from '../../ui/Field.tsx'
import { schemaResolver } from '../base/form/schema-resolver.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import { settingName } from '../base/text/setting-name.ts'
import { messages } from './messages.ts'
import { NotInPlace } from './NotInPlace.tsx'
import { UnknownEffect } from './UnknownEffect.tsx'
import { requestText, saveSteps } from './upgrade-files.ts'
import styles from './UpgradePane.module.css'

/** Steps from the running configuration to the current one: corrections first, then commands with the real names. */
export default function UpgradePane(): React.JSX.Element {
  const changes = useWizard(({ view }) => view.changes)
  const config = useWizard((state) => state.config)
  return (
    <div className={styles['pane']}>
      {changes?.isUnknown ? (
        <UnknownEffect />
      ) : changes ? (
        <UpgradePath changes={changes} config={config} />
      ) : (
        <p aria-busy="true">{messages.loading()}</p>
      )}
    </div>
  )
}

interface UpgradePathProps {
  readonly changes: Changes
  readonly config: Config
}

function UpgradePath({ changes, config }: UpgradePathProps): React.JSX.Element {
  const plan = useMemo(() => planFor(changes, config), [changes, config])
  const isOpen = changes.effects.some(({ effect }) => effect === 'store-perhaps-unchecked')
  const optional = plan.shownSteps.filter(({ isOptional }) => isOptional)
  const isBlocked =
    changes.effects.some((effect) => wayForward(effect) === 'new-cluster') &&
    (plan.upgrades.length === 0 || plan.steps.some(({ edits }) => edits))
  return (
    <>
      {isOpen && <Created config={config} />}
      {plan.hangsOnHost && <HostVersion />}
      {!isBlocked && plan.intermediate.length > 0 && <Stops changes={changes} plan={plan} />}
      {isBlocked ? (
        <NotInPlace changes={changes} plan={plan} />
      ) : plan.steps.length === 0 ? (
        <p className={styles['none']}>{messages.nothingToDo()}</p>
      ) : (
        <>
          <p className={styles['copy']}>
            <CopyButton
              variant="plain"
              label={messages.copyRequest()}
              text={() => requestText(changes, plan)}
            />
          </p>
          <CommandSteps steps={plan.shownSteps.filter(({ isOptional }) => !isOptional).map(shown)} />
          {optional.length > 0 && (
            <details className={styles['optional']}>
              <summary>{t`Optional, afterwards`}</summary>
              <CommandSteps steps={optional.map(shown)} />
            </details>
          )}
        </>
      )}
    </>
  )
}

const installerOf = ({ cluster, release }: Config): Installer =>
  cluster.previous?.installer ?? { tool: 'helm', name: release.name, namespace: release.namespace }

const planFor = ({ from, to, chart }: Changes, config: Config): Plan =>
  planOf({
    config,
    from,
    to,
    chart,
    hasOwnFile: config.cluster.previous?.file !== undefined,
    saveFiles: (files) => [
      { kind: 'text', text: messages.saveFiles(files.map(({ name }) => name).join(', ')) },
    ],
    installer: installerOf(config),
    unknown: config.cluster.confirmed?.includes('name') ? [] : ['name', 'namespace'],
  })

/** Converts a plan step for display. Corrections that edit settings get a button. */
function shown({ title, blocks, edits }: PlanStep): CommandStep {
  const parts = blocks.flatMap((block): CommandStep['parts'] => {
    if (block.kind === 'text') return [block.text]
    if (block.kind === 'warning') return [{ warning: block.text }]
    if (block.kind === 'command' || block.kind === 'table') return [block]
    return block.kind === 'list' && !edits ? block.items : []
  })
  const [first] = edits ?? []
  return {
    title: first ? `${title}: ${settingName(first.path)}` : title,
    parts: edits ? [...parts, messages.onTheLeft()] : parts,
  }
}

interface StopsProps {
  readonly changes: Changes
  readonly plan: Plan
}

/** The upgrade path on one line, with the files that the commands use. */
function Stops({ changes, plan }: StopsProps): React.JSX.Element {
  const line = [
    changes.from.catalog.chartVersion,
    ...plan.upgrades.filter(({ isOptional }) => !isOptional).map(({ name }) => name),
  ].filter(Boolean)
  return (
    <section className={styles['stops']} aria-label={messages.stops()}>
      <div>
        <b>{line.join(' → ')}</b>
        {plan.files.length > 0 && (
          <Button size="small" icon="download" onClick={() => void saveSteps(plan)}>
            {messages.theirValues()}
          </Button>
        )}
      </div>
    </section>
  )
}

const hostSchema = z.object({
  kubeVersion: z.string().check(
    z.trim(),
    z.refine((text) => parseKubeVersion(text)),
  ),
})

/** Asks for the host version, which the virtual cluster follows on part of the path. */
function HostVersion(): React.JSX.Element {
  const id = useId()
  // Leaving the field submits it, so an error must not take the focus back.
  const { register, handleSubmit } = useForm({
    resolver: schemaResolver(hostSchema),
    shouldFocusError: false,
  })
  const submit = handleSubmit((cluster) => dispatchEdit({ cluster }))
  return (
    <div className={styles['question']}>
      <label htmlFor={id}>{messages.whichHost()}</label>
      <p>{messages.whyHost()}</p>
      <TextInput
        id={id}
        mono
        placeholder="1.35"
        {...register('kubeVersion', { onBlur: () => void submit() })}
        onKeyDown={(event) => event.key === 'Enter' && void submit()}
      />
    </div>
  )
}

/** Asks when the cluster was installed: it determines whether a different store is rejected or starts empty. */
function Created({ config }: { readonly config: Config }): React.JSX.Element | null {
  const id = useId()
  const { previous } = config.cluster
  if (!previous) return null
  const setCreated = (created: string): void =>
    dispatchEdit({
      cluster: { previous: { ...previous, created: created === 'yes' ? '0.32' : previous.chart } },
    })
  return (
    <div className={styles['question']}>
      <b id={id}>{messages.installedBefore()}</b>
      <p>{messages.whyInstalled()}</p>
      <Segments
        name="created"
        labelledBy={id}
        options={[
          { value: 'yes', label: messages.yes() },
          { value: 'no', label: messages.no() },
        ]}
        value={null}
        onChange={setCreated}
      />
    </div>
  )
}
