import type { EffectGroup } from '../../../core/cluster/changes/index.ts'
import { t } from '../../../i18n/index.ts'

/** Messages of the first view of a link. */
export const messages = {
  shared: (name: string) => t`Shared with you: ${name}`,
  fromAddress: (name: string) => t`Opened from a URL: ${name}`,
  showDrafts: () => t`Show your drafts`,
  highlyAvailable: () => t`Highly available`,
  replicas: (count: number) => (count === 1 ? t`One replica` : t`${count} replicas`),
  onPlatform: (kind: string, platform: string) => t`${kind} on ${platform}`,
  /** Titles of the access methods that are not names, for the middle of a line. */
  accessMethods: { 'load-balancer': () => t`load balancer`, 'node-port': () => t`node port` } as Readonly<
    Partial<Record<string, () => string>>
  >,
  same: {
    running: () => t`It changes nothing in the running cluster.`,
    yours: () => t`It is the same as your draft.`,
    start: () => t`It is the unchanged starting point.`,
    defaults: () => t`It has only the chart defaults.`,
  },

  stopsApi: (lasts: string) => t`With these settings, a node failure stops the API ${lasts}.`,
  losesData: () => t`With these settings, all data is lost if a node fails.`,
  effects: { restarts: () => t`one restart`, 'at-once': () => t`at once` } as Readonly<
    Partial<Record<EffectGroup, () => string>>
  >,
  on: () => t`on`,
  off: () => t`off`,

  comments: () => t`Comments in the values file`,
  changes: () => t`Changes`,
  setting: () => t`Setting`,
  before: {
    running: () => t`Running now`,
    yours: () => t`Your draft`,
    start: () => t`Starting point`,
    defaults: () => t`Default`,
  },
  proposed: () => t`Proposed`,
  effect: () => t`Effect`,
  itself: () => 'vCluster',
  first: (count: number) => t`Show the first ${count}`,
  all: (count: number) => t`Show all ${count}`,
  loading: () => t`Comparing the configurations`,
  editable: () => t`You can change anything here. Your first change creates your own copy.`,
  yourCopy: () => t`This is your copy now. Your other work is in the drafts.`,
}
