import { defaultConfig, measuredMemory } from '../../core/index.ts'
import { backingStores } from '../../wizard/steps/backing-store/stores.ts'
import { toleratedFailuresAnswers } from '../../wizard/steps/high-availability/failures.ts'
import { allPresets, type Preset, type PresetId } from '../../wizard/steps/start/presets.ts'
import type { StartingPoint } from '../api.d.ts'
import {
  chartsOption,
  defineReleaseOptions,
  helmSetOptions,
  hostFactFilesOption,
  hostOptions,
} from '../options/common.ts'
import type { OptionTable, OptionValues } from '../options/table.ts'
import { UsageError } from '../usage-error.ts'

/** Scripts depend on these names, so they are not derived from the titles in the page. */
export const startingPointNameById: Readonly<Record<PresetId, StartingPoint>> = {
  ha: 'highly-available',
  'try-out': 'small',
  'throw-away': 'throw-away',
  'ha-embedded': 'ha-with-fewer-pods',
  large: 'large',
  'own-nodes': 'private-nodes',
  'own-database': 'external-database',
  'own-etcd': 'external-etcd',
  'own-volume': 'existing-volume',
  standalone: 'standalone',
  'standalone-ha': 'standalone-ha',
  docker: 'docker',
  'docker-workers': 'docker-workers',
}

export const startingPointNames = Object.values(startingPointNameById)

/**
 * Also accepts an ID, because the header of a download shows that.
 * @throws UsageError
 */
export function parseStartingPoint(text: string): Preset {
  const preset = allPresets.find(({ id }) => text === id || text === startingPointNameById[id])
  if (preset) return preset
  throw new UsageError(
    `unknown starting point ${JSON.stringify(text)}; available: ${startingPointNames.join(', ')}`,
  )
}

const { name, namespace, chart } = defineReleaseOptions(defaultConfig.release)
const defaultDescription = 'from the starting point'

export const initOptions = {
  platform: hostOptions.platform,
  name: { ...name, defaultDescription: defaultConfig.release.name },
  namespace: { ...namespace, defaultDescription: 'vcluster-NAME' },
  chart: { ...chart, defaultDescription: 'the version that the page starts with' },
  charts: chartsOption,
  cluster: hostFactFilesOption,
  store: {
    type: 'choice',
    argument: 'WORD',
    choices: backingStores.map(({ id }) => id),
    help: 'backing store',
    defaultDescription,
  },
  failures: {
    type: 'choice',
    argument: 'WORD',
    choices: toleratedFailuresAnswers,
    help: 'nodes that may fail',
    defaultDescription,
  },
  pods: {
    type: 'count',
    argument: 'N',
    help: `pods of tenants to estimate the memory for, up to ${measuredMemory.maxPods}`,
    defaultDescription,
  },
  storageClass: {
    type: 'string',
    argument: 'NAME',
    help: 'storage class of the data volumes',
    defaultDescription,
  },
  ...helmSetOptions,
} as const satisfies OptionTable

export type InitInput = OptionValues<typeof initOptions> & { readonly startingPoint: string | undefined }
