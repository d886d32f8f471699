import { shallow } from 'zustand/shallow'
import {
  deployIntoStep,
  giveValues,
  installSteps,
  type InstallStep,
  type TargetFile,
  targets,
  targetValues,
} from '../../core/exchange/targets/targets.ts'
import { fleetSteps } from '../../core/exchange/fleet/index.ts'
import { type Fleet, fleetOf } from '../../core/index.ts'
import { setUps } from '../../wizard/set-ups/index.ts'
import { useWizard, type WizardState } from '../base/state/store.ts'
import { useChoices } from '../export/choices.ts'
import { fleetFiles } from '../export/fleet-files.ts'
import { withLink } from '../export/file-notes.ts'
import { exportInput, shareLink } from '../export/pack.ts'
import type { HandledSecrets } from '../export/use-secrets.ts'
import { messages } from './messages.ts'

/** How to install the configuration with the selected tool. */
export interface InstallGuide {
  readonly steps: readonly InstallStep[]
  /** The files that the steps need. */
  readonly files: readonly TargetFile[]
  readonly notes: readonly string[]
  /** Why the command does not contain the values. */
  readonly inFile: 'secret' | 'unsuitable' | null
}

type GuideInput = Pick<WizardState, 'config' | 'catalog' | 'view'> &
  Pick<ReturnType<typeof useChoices>, 'target' | 'shell' | 'ociChart' | 'isLinked'> &
  Pick<HandledSecrets, 'choice'> & { readonly hasSecrets: boolean }

/** The step and its foot show the same guide. */
let last: { readonly input: GuideInput; readonly guide: InstallGuide | string } | undefined

function rememberedGuide(input: GuideInput): InstallGuide | string {
  if (!last || !shallow(last.input, input)) {
    const fleet = fleetOf(input.config.cluster)
    last = { input, guide: fleet ? fleetGuide(fleet, input) : singleGuide(input) }
  }
  return last.guide
}

/** The guide, or the reason why there is none. */
export function useGuide({ found, choice }: Pick<HandledSecrets, 'found' | 'choice'>): InstallGuide | string {
  const config = useWizard((state) => state.config)
  const catalog = useWizard((state) => state.catalog)
  const view = useWizard((state) => state.view)
  const { target, shell, ociChart, isLinked } = useChoices()
  const hasSecrets = found.length > 0
  return rememberedGuide({ config, catalog, view, target, shell, ociChart, isLinked, choice, hasSecrets })
}

function fleetGuide(fleet: Fleet, input: GuideInput): InstallGuide | string {
  const { catalog, target, shell, choice, hasSecrets } = input
  const { output, single } = fleetFiles(input, fleet, target, choice)
  if (typeof output === 'string') return output
  const wanted = {
    ...single.view,
    config: single.config,
    chart: catalog,
    files: ['values.yaml'],
    hasSecrets,
    setUps,
    // Terraform rejects a name that is in use.
    isOneOfSeveral: fleet.kind === 'several' && target !== 'terraform',
  }
  // The steps around the installation are the same for all tools, except for the last.
  const around = [...installSteps('helm', wanted, shell), ...deployIntoStep(target, wanted, shell)]
  const steps = fleetSteps(fleet, output, around, shell)
  return { steps, files: output.files, notes: output.notes, inFile: null }
}

function singleGuide(wanted: GuideInput): InstallGuide | string {
  const { config, catalog, view, target, shell, ociChart, isLinked, choice, hasSecrets } = wanted
  const input = exportInput({ config, catalog, view }, choice, ociChart || null)
  const result = targets.find(({ id }) => id === target)?.files(input)
  if (result?.ok !== true) return result?.message ?? messages.noSuchTarget()
  const link = isLinked ? shareLink(config) : null
  const files = result.files.filter(({ language }) => language !== 'shell')
  const reader = target === 'standalone' ? 'helm' : target === 'helm' || target === 'vcluster' ? target : null
  const delivery = reader && giveValues(reader, targetValues(input), hasSecrets)
  const steps = installSteps(
    target,
    {
      ...view,
      config,
      chart: catalog,
      files: files.map(({ name }) => name),
      hasSecrets,
      setUps,
      ...(delivery && { delivery }),
    },
    shell,
  )
  return {
    steps,
    files: files.map((file) => withLink(file, link)),
    notes: result.notes,
    inFile: delivery?.inFile ?? null,
  }
}
