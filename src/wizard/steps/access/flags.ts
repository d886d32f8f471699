import { apiServerMountedFiles, type JsonObject, asList, parseFlagList } from '../../../core/index.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { Lens } from '../../form/step.ts'
import { splitSettingIntoItems, withKeyedItem } from '../../set-ups/items.ts'

// Reads and sets flags of the Kubernetes API server, for features such as OIDC and the audit log.

export const apiServerArgsPath = 'controlPlane.distro.k8s.apiServer.extraArgs'

/**
 * The API server reads some files from volumes. The values list these volumes in a fixed order, so that it
 * does not matter which feature the user enables first.
 */
export const apiServerVolumeOrder = [
  apiServerMountedFiles.auditPolicy.configMapName,
  apiServerMountedFiles.issuerCa.configMapName,
]

/** Flags are written in this order, whichever was set first. */
const flagOrder = [
  apiServerMountedFiles.auditPolicy.flagName,
  '--audit-log-path',
  '--audit-log-maxsize',
  '--oidc-issuer-url',
  '--oidc-client-id',
  '--oidc-username-claim',
  '--oidc-groups-claim',
  '--oidc-groups-prefix',
  apiServerMountedFiles.issuerCa.flagName,
]

/** Sets a flag of the API server, such as `--oidc-client-id`. An empty value removes it. */
export function withApiServerFlag(values: JsonObject, flagName: string, flagValue: string): JsonObject {
  const args = flagValue === '' ? [] : [`${flagName}=${flagValue}`]
  return withKeyedItem(values, apiServerArgsPath, { key: flagName, elements: args }, flagOrder)
}

/** Lets a text field read and write one flag in the API server's list of arguments. */
export function buildTextFlagLens(flagName: string): Lens {
  return {
    partName: flagName,
    type: 'string',
    read: (args) => parseFlagList(asList(args)).findLast(({ name }) => name === flagName)?.value,
    write: (args, typedText) => {
      const flagValue = typeof typedText === 'string' ? typedText.trim() : ''
      // `withApiServerFlag` expects complete Helm values, so the list is wrapped in values that set nothing
      // else.
      const oldValues = withDottedValue({}, apiServerArgsPath, args)
      const newValues = withApiServerFlag(oldValues, flagName, flagValue)
      return getDottedValue(newValues, apiServerArgsPath)
    },
  }
}

/** Checks whether the API server has a flag whose name begins with `prefix`. */
export function hasFlagWithPrefix(values: JsonObject, prefix: string): boolean {
  const flags = splitSettingIntoItems(apiServerArgsPath, getDottedValue(values, apiServerArgsPath))
  return flags.some(({ key: flagName }) => flagName.startsWith(prefix))
}
