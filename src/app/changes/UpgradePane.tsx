import { useEffect, useId, useMemo } from 'react'
import { useForm } from 'react-hook-form'
import * as z from 'zod/mini'
import { type ChangeAnalysis, findUpgradeWorkaround } from '../../core/cluster/changes/index.ts'
import { parseKubeVersion } from '../../core/index.ts'
import { type Plan, buildPlan } from '../../core/operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'
import { planManualUpgrade } from '../../repositories/edit/describe-edits.ts'
import type { FileChangePlan } from '../../repositories/edit/file-change.ts'
import { Button } from '../../ui/Button.tsx'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { CopyButton } from '../../ui/ExportButtons.tsx'
import { TextInput } from '../../ui/Field.tsx'
import { createSchemaResolver } from '../base/form/schema-resolver.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { openOutputTab, getOutputTab } from '../base/state/output-view.ts'
import { useWizard } from '../base/state/store.ts'
import { UseSecret } from '../export/UseSecret.tsx'
import { AskForFiles } from './AskForFiles.tsx'
import { ChangeScope } from './ChangeScope.tsx'
import { describePlan } from './describe-plan.ts'
import { PlanSteps } from './PlanSteps.tsx'
import { InstallerEffects } from './InstallerFields.tsx'
import { messages } from './messages.ts'
import { NotInPlace } from './NotInPlace.tsx'
import { RequiredFixes } from './RequiredFixes.tsx'
import { UnknownEffect } from './UnknownEffect.tsx'
import { buildPullRequestText, downloadUpgradeValues } from './upgrade-files.ts'
import { buildPagePlanInput, readsValuesFile, useFileChange } from './use-file-change.ts'
import { useInstallerReport } from './use-installer-report.ts'
import styles from './UpgradePane.module.css'
import type { Config } from '../../core/config.ts'

// The content of the Apply step: the steps that take a running virtual cluster to the current configuration.
// `changes` compares the two configurations; `change` is the edit of the user's own files, if they are open.

interface UpgradePaneProps {
  /**
   * The controls and steps for secrets. Shown only if the commands read the values file that the page
   * generates.
   */
  readonly secrets: React.ReactNode
}

/** Shows corrections first, then commands with the real names. */
export default function UpgradePane({ secrets }: UpgradePaneProps): React.JSX.Element {
  const changes = useWizard(({ view }) => view.runningChanges)
  const config = useWizard((state) => state.config)
  const change = useFileChange()
  const report = useInstallerReport()
  useYourFilesTab(Boolean(change))
  const { previous } = config.cluster
  // A virtual cluster that was opened from files (it has a `label`) gets no steps until they are open again.
  const hasSteps = change !== undefined && (change !== null || previous?.label === undefined)
  const plan = useMemo(
    () =>
      changes && !changes.hasMissingValues && hasSteps ? planUpgradeSteps(changes, config, change) : null,
    [changes, config, change, hasSteps],
  )
  // `change` is undefined while it is computed, and null if no files are open.
  if (!changes || !previous || change === undefined)
    return <p aria-busy="true">{messages.calculatingChanges()}</p>
  if (changes.hasMissingValues) return <UnknownEffect />
  return (
    <div className={styles['pane']}>
      {plan && !isPlanBlocked(changes, plan) && <PlanSummary plan={plan} change={change} />}
      <InstallerEffects report={report} />
      {!change && (readsValuesFile(config) ? secrets : <AskForFiles previous={previous} />)}
      {change?.instructions.length !== 0 && <UseSecret />}
      <ChangeScope change={change} />
      {plan && <UpgradePath changes={changes} config={config} change={change} plan={plan} />}
    </div>
  )
}

/** Switches the output from the values to the tab "Your files" while the Apply step is open. */
function useYourFilesTab(hasFiles: boolean): void {
  useEffect(() => {
    if (!hasFiles || getOutputTab() !== 'values') return undefined
    openOutputTab('tool')
    return () => {
      if (getOutputTab() === 'tool') openOutputTab('values')
    }
  }, [hasFiles])
}

interface UpgradePathProps {
  readonly changes: ChangeAnalysis
  readonly config: Config
  readonly change: FileChangePlan | null
  readonly plan: Plan
}

/**
 * Uses the plan for the user's files if they are open. `members` are the virtual clusters that the edit
 * affects, the selected one first.
 */
function planUpgradeSteps(changes: ChangeAnalysis, config: Config, change: FileChangePlan | null): Plan {
  const [firstMember] = change?.clusterPlans ?? []
  if (change && firstMember) return { ...firstMember.plan, stepsForDisplay: change.steps }
  const input = buildPagePlanInput(changes, config)
  return readsValuesFile(config) ? buildPlan(input) : planManualUpgrade(input)
}

/** Whether the change needs a new cluster, and the plan has no upgrade or asks to edit settings first. */
const isPlanBlocked = ({ effects }: ChangeAnalysis, plan: Plan): boolean =>
  effects.some((effect) => findUpgradeWorkaround(effect) === 'new-cluster') &&
  (plan.upgrades.length === 0 || plan.steps.some(({ edits }) => edits))

/** Says what changes and what restarts. */
function PlanSummary({ plan, change }: Pick<UpgradePathProps, 'plan' | 'change'>): React.JSX.Element | null {
  const otherPlans = change?.clusterPlans.slice(1).map((member) => member.plan)
  const summary = describePlan(plan, otherPlans)
  if (summary === '') return null
  return (
    <p className={styles['summary']}>
      {summary} <ReleaseNotes plan={plan} />
    </p>
  )
}

function UpgradePath({ changes, config, change, plan }: UpgradePathProps): React.JSX.Element {
  const needsInstallVersion = changes.effects.some(({ name }) => name === 'store-perhaps-unchecked')
  const isBlocked = isPlanBlocked(changes, plan)
  function renderSteps(): React.JSX.Element {
    if (isBlocked) return <NotInPlace changes={changes} plan={plan} />
    if (plan.steps.length === 0) return <p className={styles['none']}>{messages.nothingToDo()}</p>
    return (
      <>
        {/* The fixes stand next to the steps that ask for them, which come first in a long plan. */}
        {plan.upgrades.length > 0 && <RequiredFixes plan={plan} />}
        <PlanSteps steps={plan.stepsForDisplay} />
        {plan.upgrades.length === 0 && <RequiredFixes plan={plan} />}
        <div>
          <CopyButton
            variant="plain"
            label={messages.copyForPullRequest()}
            getText={() => buildPullRequestText(changes, plan, change)}
          />
        </div>
      </>
    )
  }
  return (
    <>
      {needsInstallVersion && <InstallVersionQuestion config={config} />}
      {plan.dependsOnHostVersion && <HostVersionQuestion />}
      {!isBlocked && plan.intermediateUpgrades.length > 0 && <UpgradeStops changes={changes} plan={plan} />}
      {renderSteps()}
    </>
  )
}

/**
 * Links to the release notes of each version on the upgrade path. A new minor version also gets those of its
 * `.0` release.
 */
function ReleaseNotes({ plan }: { readonly plan: Plan }): React.JSX.Element | null {
  const versions = plan.upgrades.flatMap(({ from: { catalog: from }, to: { catalog: to } }) => {
    // A chart that the user supplied (`own`) has no release notes on GitHub.
    if (to.userChart || from.chartVersion === to.chartVersion) return []
    return from.minor === to.minor ? [to.chartVersion] : [`${to.minor}.0`, to.chartVersion]
  })
  if (versions.length === 0) return null
  return (
    <span>
      {t`Release notes:`}
      {[...new Set(versions)].map((version) => (
        <a
          key={version}
          href={`https://github.com/loft-sh/vcluster/releases/tag/v${encodeURIComponent(version)}`}
          target="_blank"
          rel="noreferrer"
        >
          {version}
        </a>
      ))}
    </span>
  )
}

interface StopsProps {
  readonly changes: ChangeAnalysis
  readonly plan: Plan
}

/** The upgrade path on one line, with the files that the commands use. */
function UpgradeStops({ changes, plan }: StopsProps): React.JSX.Element {
  const versionNames = [
    changes.runningRelease.catalog.chartVersion,
    ...plan.upgrades
      .filter(({ isOptional }) => !isOptional)
      .map(({ targetVersionLabel }) => targetVersionLabel),
  ].filter(Boolean)
  return (
    <section className={styles['stops']} aria-label={messages.intermediateVersions()}>
      <div>
        <b>{versionNames.join(' → ')}</b>
        {plan.files.length > 0 && (
          <Button size="small" icon="download" onClick={() => void downloadUpgradeValues(plan)}>
            {messages.downloadChangedValues()}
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
function HostVersionQuestion(): React.JSX.Element {
  const id = useId()
  // Leaving the field submits it, so an error must not take the focus back.
  const { register, handleSubmit } = useForm({
    resolver: createSchemaResolver(hostSchema),
    shouldFocusError: false,
  })
  const submit = handleSubmit((cluster) => dispatchEdit({ cluster }))
  return (
    <div className={styles['question']}>
      <label htmlFor={id}>{messages.hostVersionQuestion()}</label>
      <p>{messages.hostVersionHelp()}</p>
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

/**
 * Asks when the cluster was installed: it determines whether a different store is rejected or starts empty.
 */
function InstallVersionQuestion({ config }: { readonly config: Config }): React.JSX.Element | null {
  const id = useId()
  const { previous } = config.cluster
  if (!previous) return null
  // The exact version is not asked for: 0.32 stands for any installation that is old enough.
  const setCreated = (created: string): void =>
    dispatchEdit({
      cluster: { previous: { ...previous, created: created === 'yes' ? '0.32' : previous.chart } },
    })
  return (
    <div className={styles['question']}>
      <b id={id}>{messages.installedBeforeQuestion()}</b>
      <p>{messages.installedBeforeHelp()}</p>
      <SegmentedControl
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
