import { filterByGlobs, listPaths } from '../runner/paths.ts'

/** Code that does the main job, or can lose data or leak a secret. Paths are patterns, relative to `src`. */
interface Area {
  /** Whole folders where possible, so that a file stays in its area when it is split. */
  readonly sources: readonly string[]
  /** The quickest first, because the first failure ends the run of a mutant. */
  readonly tests: readonly string[]
}

export function listSourcesToMutate(sources: Area['sources']): readonly string[] {
  const globs = sources.map((glob) => `src/${glob}`)
  return filterByGlobs(listPaths('src'), globs).filter(
    (path) => path.endsWith('.ts') && !/\.(?:test|fixture|arbitrary|setup|d)\.ts$/.test(path),
  )
}

const within = (folder: string, names: string): readonly string[] =>
  names.split(/\s+/).map((name) => `${folder}/${name}`)

const modules = (folder: string, names: string): readonly string[] =>
  within(folder, names).map((path) => `${path}.ts`)

/** The rules of Distro, Backing store, High availability, Scheduling and Persistence. */
export const stepRules = `distro/kubernetes-version distro/kubernetes-tag backing-store/store-choice backing-store/database
  backing-store/external-database backing-store/external-etcd backing-store/etcd-deployment
  high-availability/ha high-availability/ha-lease high-availability/etcd-replicas
  high-availability/no-replicas high-availability/coredns-replicas high-availability/budget
  high-availability/budget-quorum high-availability/sqlite-replicas persistence/claim-templates
  high-availability/budget-values scheduling/antiaffinity scheduling/affinity
  scheduling/affinity-shape scheduling/spread scheduling/spread-shape scheduling/spread-volumes
  scheduling/affinity-selector scheduling/pod-management scheduling/priority-classes scheduling/tolerations
  scheduling/labels-and-env scheduling/keep-apart scheduling/node-shortage-fixes
  scheduling/worst-placement persistence/persistence
  persistence/claims persistence/data-volume persistence/retention persistence/storage-class`

export const areas: Readonly<Record<string, Area>> = {
  backups: {
    sources: [
      ...modules('operate/runbook', 'back-up stores/backup-job stores/procedure stores/etcd-access'),
      ...modules('core/cluster', 'needs/backup-job topology/backup-method'),
      ...modules('core/chart/generators', 'backup-job backup-scripts backup-settings'),
    ],
    tests: [
      'core/chart/generators/backup-*',
      'core/cluster/needs/backup-job',
      'operate/runbook/back-up',
      'operate/runbook/stores/*',
      'wizard/steps/persistence/etcd-backups',
    ],
  },
  restores: {
    sources: modules('operate/runbook/stores', 'etcd etcd-members *database snapshot* *volumes helper-pod'),
    tests: within('operate/runbook/stores', 'snapshots etcd volumes *.contract backup-job'),
  },
  plans: {
    sources: ['operate/plan/**'],
    tests: [
      ...within(
        'operate/plan',
        `upgrades automation steps/effect-steps steps/preparations recovery/recovery-steps **/*
        steps/image-steps scenarios.contract promises.contract steps/upgrade-steps plan`,
      ),
      ...within('cli', 'operations/plan plan/packages plan/plan'),
      ...within('operate/plan', 'table wrong-cluster.contract plan-states.contract plan-runs'),
    ],
  },
  fleets: {
    sources: [
      'core/exchange/installers/fleet/**',
      ...modules(
        'core/exchange/installers',
        'argo-cd/application-set argo-cd/named-fleet argo-cd/pull-requests flux/fleet terraform/fleet',
      ),
    ],
    tests: ['core/exchange/installers/fleet/*', 'wizard/actions/fleet*', 'wizard/delivery/deliver.contract'],
  },
  redaction: {
    sources: ['core/cluster/secrets/**'],
    tests: [
      ...within('core/cluster/secrets', 'names parts in-text **/*'),
      ...within('core/exchange/share', 'not-secret address'),
      'wizard/actions/no-password.contract',
      ...within('wizard', 'summary/keep-secrets delivery/secrets steps/start/address.contract'),
      ...within('cli', 'secrets/* lint/secrets'),
    ],
  },
  rules: {
    sources: modules('core/checks/rules', stepRules),
    tests: ['core/checks/rules/outcomes/*', 'core/checks/rules/rules.contract'],
  },
  form: {
    sources: [
      'wizard/actions/**',
      ...modules(
        'wizard/steps',
        `start/purpose distro/distribution distro/version backing-store/choice backing-store/with-store
      backing-store/prepare-fix high-availability/node-failures-question high-availability/scale-replicas
      high-availability/budgets high-availability/zones scheduling/anti-affinity scheduling/which-nodes
      scheduling/node-pool scheduling/spot-nodes high-availability/component-preset
      scheduling/spread-answers scheduling/nodes-answer`,
      ),
    ],
    tests: [
      ...within('wizard/steps', 'scheduling/* backing-store/* distro/version start/purpose'),
      ...within('wizard/steps/high-availability', 'budgets zones node-failures-question'),
      ...within(
        'wizard/actions',
        `perform change-answer typed-wins.contract old-work.contract
        rebase.contract take-back.contract wander.contract`,
      ),
    ],
  },
  downloads: {
    sources: [
      'wizard/delivery/**',
      ...modules('core/exchange/installers', 'argo-cd/files flux/files terraform/files'),
      ...modules('core/text/values/comments', 'file-header legacy-file-header'),
    ],
    tests: [
      'core/text/values/comments/file-header',
      ...within('core/exchange/installers', 'argo-cd/files flux/files terraform/files'),
      ...within('wizard/delivery', 'file-notes secret-references secrets deliver'),
      ...within('core/exchange/installers/shared', 'targets schemas.contract'),
      'wizard/delivery/deliver.contract',
    ],
  },
  summary: {
    sources: [
      'wizard/summary/**',
      ...modules('wizard/steps', 'summaries summarised-settings placement-summary'),
    ],
    tests: [
      ...within('wizard/summary', 'settings differences installation-rows markdown keep-secrets'),
      ...within('wizard/steps', 'summarised-settings summaries'),
      'wizard/summary/*',
    ],
  },
  links: {
    sources: ['core/exchange/share/**'],
    tests: ['core/exchange/share/*'],
  },
  templates: {
    sources: ['core/chart/render/**'],
    tests: [
      'core/chart/render/templates/*',
      ...within('core/chart', 'render/context services.contract policies.contract corpus/corpus'),
    ],
  },
  'write-back': {
    sources: ['repositories/edit/**'],
    tests: [
      ...within('repositories/edit', 'find-source relatives choose-edits **/* write-back file-change'),
      'repositories/assess/*',
      'repositories/import/import-clusters',
      ...within('cli', 'plan/repositories plan/assessment plan/fleet lint/folder lint/secrets'),
      ...within('repositories/edit', 'steps/merge-steps deployment.contract'),
      ...within('cli', 'lint/old-backup-job secrets/values-from-secrets'),
      'wizard/delivery/second-change.contract',
    ],
  },
  origins: {
    sources: ['core/chart/origins/**'],
    tests: ['core/chart/origins/*'],
  },
}
