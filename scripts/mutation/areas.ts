/** Code that can lose data or leak a secret. Paths are patterns, relative to `src/core`. */
interface Area {
  readonly sources: readonly string[]
  /** The quickest first, because the first failure ends the run of a mutant. */
  readonly tests: readonly string[]
}

const modules = (folder: string, names: string): readonly string[] =>
  names.split(/\s+/).map((name) => `${folder}/${name}.ts`)

/** The rules of Distro, Backing store, High availability, Scheduling and Persistence, one step in each line. */
export const stepRules = `kubernetes-version kubernetes-tag
  store-choice database external-database external-etcd etcd-deployment
  ha ha-lease etcd-replicas no-replicas coredns-replicas budget budget-values
  antiaffinity affinity affinity-shape spread spread-shape spread-volumes scheduling keep-apart worst-placement
  persistence claims data-volume retention storage-class`

export const areas: Readonly<Record<string, Area>> = {
  backups: {
    sources: [
      ...modules('operate/runbook', 'back-up stores/backup-job stores/procedure stores/etcd-access'),
      ...modules('cluster', 'needs/backup-job topology/backup-method'),
      ...modules('chart/generators', 'backup-job backup-scripts backup-settings'),
    ],
    tests: [
      'chart/generators/backup-job',
      'cluster/needs/backup-job',
      'operate/runbook/stores/*',
      '../wizard/steps/persistence/etcd-backups',
    ],
  },
  restores: {
    sources: modules('operate/runbook/stores', 'etcd etcd-members database snapshots volumes'),
    tests: ['operate/runbook/stores/*'],
  },
  plans: {
    sources: modules(
      'operate/plan',
      'plan preparations backups automation upgrades upgrade-steps effect-steps way-back without-host',
    ),
    tests: ['scenarios.contract', 'upgrade-steps', 'plan'].map((name) => `operate/plan/${name}`),
  },
  fleets: {
    sources: [
      ...modules('exchange/fleet', 'cluster-files index loop pull-request-workflow split steps writer'),
      ...modules(
        'exchange/installers',
        'argo-cd/several argo-cd/pull-requests flux/several terraform/several',
      ),
    ],
    tests: ['exchange/fleet/*', '../wizard/actions/fleet*', '../wizard/delivery/deliver.contract'],
  },
  redaction: {
    sources: modules(
      'cluster/secrets',
      'redact by-place in-text read-structure walk names patterns addresses logins parameters arguments quoted spans',
    ),
    tests: ['cluster/secrets/in-text', 'cluster/secrets/*', '../wizard/actions/no-password.contract'],
  },
  rules: {
    sources: modules('checks/rules', stepRules),
    tests: ['checks/rules/outcomes/*', 'checks/rules/rules.contract'],
  },
}
