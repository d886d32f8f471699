import { create } from 'zustand'
import { buildFleetMemberValues, probe } from '../../../core/exchange/installers/fleet/split.ts'
import { toFleetNamespace, getActiveFleet } from '../../../core/index.ts'
import { tryAction } from './dispatch.ts'
import { getWizardState, useWizard, deriveConfigView, type WizardState } from './store.ts'
import type { Config } from '../../../core/config.ts'

// A configuration can be the template for several virtual clusters (a "fleet"). This file tracks which member
// of the fleet the page shows, and derives its state.

/** The selection is not part of the config. */
const useSelectedName = create<string>()(() => '')

export const showCluster = (name: string): void => useSelectedName.setState(name, true)

/**
 * The names of the virtual clusters in a fleet; empty for a single one. Pull requests are represented by the
 * example `pr-1`.
 */
export function listFleetNames({ cluster }: Config): readonly string[] {
  const fleet = getActiveFleet(cluster)
  return fleet?.kind === 'pull-requests' ? ['pr-1'] : (fleet?.names ?? [])
}

/**
 * Decides what a view shows until the user selects a virtual cluster (hence the parameter name `until`): the
 * values shared by `all`, or the `first` one. Manifests and runbook need a name, so they use `first`.
 */
export type DefaultFleetView = 'all' | 'first'

function resolveShownName(
  { config, ready }: WizardState,
  selectedName: string,
  until: DefaultFleetView,
): string {
  const names = ready ? listFleetNames(config) : []
  if (names.includes(selectedName)) return selectedName
  return until === 'first' ? (names[0] ?? '') : ''
}

/** The member state that was built last, and the config that it was built from. */
let cache: { readonly from: Config; readonly member: WizardState } | undefined

/**
 * The state of the fleet member `name`, with the values that the generated files give it. An empty name
 * returns `state` itself.
 */
export function buildMemberState(state: WizardState, name: string): WizardState {
  if (name === '') return state
  if (cache?.from === state.config && cache.member.config.release.name === name) return cache.member
  // `probe` is a placeholder release. Values that contain its names are then rewritten for the member.
  const configWithProbeName = tryAction({ type: 'edit', patch: { release: probe } }, state.config)
  const { fleet: _, ...cluster } = configWithProbeName.cluster
  const release = { ...configWithProbeName.release, name, namespace: toFleetNamespace(name) }
  const config = {
    ...state.config,
    cluster,
    release,
    invalidText: null,
    overrides: buildFleetMemberValues(configWithProbeName.overrides, name),
  }
  // The member's previous view, against which changed lines are marked.
  const before = cache?.member.config.release.name === name ? cache.member.view : null
  // The view is derived without `fleet`, because rules check a single virtual cluster. The config keeps it,
  // because commands need the object names that the fleet's files use.
  cache = {
    from: state.config,
    member: {
      ...state,
      config: { ...config, cluster: configWithProbeName.cluster },
      view: deriveConfigView(config),
      before,
    },
  }
  return cache.member
}

export const getShownClusterState = (until: DefaultFleetView): WizardState =>
  buildMemberState(getWizardState(), resolveShownName(getWizardState(), useSelectedName.getState(), until))

/** The name of the fleet member that is shown; empty if the page shows the config itself. */
export function useShownName(until: DefaultFleetView): string {
  const selectedName = useSelectedName()
  return useWizard((state) => resolveShownName(state, selectedName, until))
}

/** Like `useWizard`, for the virtual cluster that is shown. */
export function useShownCluster<Part>(until: DefaultFleetView, select: (state: WizardState) => Part): Part {
  const name = useShownName(until)
  return useWizard((state) => select(buildMemberState(state, name)))
}
