import { create } from 'zustand'
import { buildFleetMemberValues, madeUpRelease } from '../../../core/exchange/installers/fleet/split.ts'
import { addVclusterPrefix, getFleetIfSupported, type Config } from '../../../core/index.ts'
import { computeConfigAfterAction } from './dispatch.ts'
import { getWizardState, useWizard, deriveConfigView, type WizardState } from './store.ts'

// A configuration can be the template for several virtual clusters (a "fleet"). This file tracks which member
// of the fleet the page shows, and derives its state.

/**
 * What a pane shows until the user selects a member: the values that all members share, or the first member.
 * Manifests and runbook need a name, so they start with the first member.
 */
export type DefaultFleetView = 'shared-values' | 'first-member'

/** Stands in for the name of a member when none is selected or shown. */
const noMember = ''

/** The name of the member that the user selected. It is not part of the config. */
const useSelectedName = create<string>()(() => noMember)

/**
 * The member state that was built last, and the config that it was built from. The state is reused while the
 * config stays the same. When the config changes, the view of this state becomes `viewBeforeEdit` of the next
 * one.
 */
let cache: { readonly fleetConfig: Config; readonly memberState: WizardState } | undefined

export const showFleetMember = (memberName: string): void => useSelectedName.setState(memberName, true)

/** Like `useWizard`, but selects from the state of the member that is shown. */
export function useShownMemberState<Selected>(
  defaultView: DefaultFleetView,
  select: (state: WizardState) => Selected,
): Selected {
  const memberName = useShownMemberName(defaultView)
  return useWizard((state) => select(buildMemberState(state, memberName)))
}

/** The name of the member that is shown; empty if the page shows the config itself. */
export function useShownMemberName(defaultView: DefaultFleetView): string {
  const selectedName = useSelectedName()
  return useWizard((state) => resolveShownName(state, selectedName, defaultView))
}

export function getShownMemberState(defaultView: DefaultFleetView): WizardState {
  const state = getWizardState()
  const memberName = resolveShownName(state, useSelectedName.getState(), defaultView)
  return buildMemberState(state, memberName)
}

/**
 * The names of the members of a fleet; empty for a single virtual cluster. Pull requests are represented by
 * the example `pr-1`.
 */
export function listFleetNames(config: Config): readonly string[] {
  const fleet = getFleetIfSupported(config.cluster)
  if (fleet?.kind === 'pull-requests') return ['pr-1']
  return fleet?.names ?? []
}

/**
 * Builds the state of one member, with the values that the generated files give it. An empty name means no
 * member, and returns `state` itself.
 */
export function buildMemberState(state: WizardState, memberName: string): WizardState {
  if (memberName === noMember) return state
  const lastStateOfMember = cache?.memberState.config.release.name === memberName ? cache.memberState : null
  const isFleetConfigUnchanged = cache?.fleetConfig === state.config
  if (lastStateOfMember && isFleetConfigUnchanged) return lastStateOfMember

  // The config keeps its `fleet`, because commands need the object names that the fleet's files use. The view
  // is derived without it, because rules check a single virtual cluster.
  const config = buildMemberConfig(state.config, memberName)
  const view = deriveConfigView(removeFleet(config))
  // Changed lines are marked against the previous view of the same member.
  const viewBeforeEdit = lastStateOfMember?.view ?? null
  const memberState: WizardState = { ...state, config, view, viewBeforeEdit }
  cache = { fleetConfig: state.config, memberState }
  return memberState
}

function buildMemberConfig(fleetConfig: Config, memberName: string): Config {
  // Some values depend on the name of the release. Renaming the release to a placeholder puts that
  // placeholder into these values, and `buildFleetMemberValues` then replaces it with the member's name.
  const placeholderConfig = computeConfigAfterAction(
    { type: 'edit', patch: { release: madeUpRelease } },
    fleetConfig,
  )
  return {
    ...fleetConfig,
    cluster: placeholderConfig.cluster,
    release: { ...placeholderConfig.release, name: memberName, namespace: addVclusterPrefix(memberName) },
    invalidText: null,
    overrides: buildFleetMemberValues(placeholderConfig.overrides, memberName),
  }
}

function removeFleet(config: Config): Config {
  const { fleet: _, ...clusterWithoutFleet } = config.cluster
  return { ...config, cluster: clusterWithoutFleet }
}

function resolveShownName(
  { config, areOutputsReady }: WizardState,
  selectedName: string,
  defaultView: DefaultFleetView,
): string {
  const memberNames = areOutputsReady ? listFleetNames(config) : []
  if (memberNames.includes(selectedName)) return selectedName
  if (defaultView === 'first-member') return memberNames[0] ?? noMember
  return noMember
}
