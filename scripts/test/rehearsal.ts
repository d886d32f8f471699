import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { readLab } from './drills/kubeconfig.ts'
import { connectToLab } from './drills/simulator/client.ts'
import { findProgram, messageOf, outputOf } from './rehearsal/programs.ts'
import { exitUnrehearsed, type RehearsalEntry, rehearseEntries, stopRequested } from './rehearsal/runner.ts'
import { scenariosOfDatabases } from './rehearsal/scenarios/database.ts'
import { deployedRestore, deployedVolumeRestore } from './rehearsal/scenarios/deployment.ts'
import { diskScenarios } from './rehearsal/scenarios/disks.ts'
import { scenariosOfEtcd } from './rehearsal/scenarios/etcd.ts'
import { firstRestore, scenariosOfEveryStore } from './rehearsal/scenarios/every-store.ts'
import { listLostNamespaceScenarios } from './rehearsal/scenarios/lost-namespace.ts'
import { listArgoRebuildScenarios } from './rehearsal/scenarios/rebuild/argo-cd.ts'
import { scenariosOfRebuild } from './rehearsal/scenarios/rebuild/scenarios.ts'
import { scheduledSqliteScenarios } from './rehearsal/scenarios/scheduled-sqlite.ts'
import { scheduledScenarios } from './rehearsal/scenarios/scheduled.ts'
import { stoppedEtcdRestore, stoppedSqliteRestores } from './rehearsal/scenarios/stopped-restore.ts'
import { rehearse, type Scenario, type Settings } from './rehearsal/stage.ts'
import { databaseOf } from './rehearsal/stores/database.ts'
import { mariadb, postgresql } from './rehearsal/stores/dialects.ts'
import { type Etcd, etcdIn } from './rehearsal/stores/etcd.ts'
import { sqlite } from './rehearsal/stores/sqlite.ts'
import type { Store, StoreKind } from './rehearsal/stores/store.ts'
import { type Shell, shells } from './rehearsal/terminal.ts'

/**
 * `npm run test:rehearsal -- --kubeconfig FILE --etcd FOLDER`: runs the backups, restores, repairs and
 * rebuilds that the command line prints against real etcd, PostgreSQL and MariaDB, and compares the data. For
 * SQLite, the vCluster CLI is a stand-in.
 *
 *   --kubeconfig FILE  the file that `scripts/test/drills/lab.sh start` wrote
 *   --etcd FOLDER      contains etcd, etcdctl and etcdutl (`scripts/test/rehearsal/get-etcd.sh`); repeat it
 *                      for each version
 *   --helm FILE        the Helm that installs and rebuilds in the scenarios of rebuild (helm on the PATH);
 *                      repeat it for each major version
 *   --argo FOLDER      contains argocd, redis-server and Helm 3, and adds the rebuild under Argo CD. The lab
 *                      and this script must then run in a network namespace with only loopback
 *   --chart VERSION    the chart of the scheduled backups, whose image decides which programs of etcd the job
 *                      has
 *   --cli FILE         the built command line (release/vcluster-wizard.js)
 *   --only ID          a store, a scenario or both, such as mariadb, ctrl-c or etcd-3.5/cut-file; can be
 *                      repeated
 *   --shell NAME       bash, dash or zsh (bash); the scenarios of ctrl-c always run in bash and zsh
 *   --interruptions N  at how many calls of kubectl a procedure fails (4); Ctrl-C is pressed after every
 *                      change, but in a rebuild only after some
 *
 * Needs Linux with user namespaces, and on the PATH: kubectl, helm, zsh, openssl, busybox, rclone, minio, and
 * the servers and clients of both databases. BusyBox must not be a build whose shell finds applets without
 * the PATH, such as Debian's busybox-static. Exit code: 0 if all scenarios pass, 1 if not, 2 if nothing was
 * run.
 */

const { values: options } = parseArgs({
  options: {
    kubeconfig: { type: 'string' },
    etcd: { type: 'string', multiple: true },
    helm: { type: 'string', multiple: true },
    argo: { type: 'string' },
    chart: { type: 'string' },
    cli: {
      type: 'string',
      default: fileURLToPath(new URL('../../release/vcluster-wizard.js', import.meta.url)),
    },
    only: { type: 'string', multiple: true },
    shell: { type: 'string', default: 'bash' },
    interruptions: { type: 'string', default: '4' },
  },
})
const opened = readLab(options.kubeconfig)
if (!opened.ok) exitUnrehearsed(opened.reason)
if (!existsSync(options.cli)) exitUnrehearsed(`${options.cli} does not exist.`)
if (!Object.hasOwn(shells, options.shell))
  exitUnrehearsed(`--shell must be one of ${Object.keys(shells).join(', ')}.`)
if (!/^\d+$/.test(options.interruptions)) exitUnrehearsed('--interruptions must be a number.')
const settings: Settings = {
  lab: opened.lab,
  client: connectToLab(opened.lab),
  cli: resolve(options.cli),
  shell: options.shell as Shell,
  interruptions: Number(options.interruptions),
  stopped: stopRequested,
}

const entriesOf = <Kind extends Store>(
  kind: StoreKind<Kind>,
  scenarios: readonly Scenario<Kind>[],
): RehearsalEntry[] =>
  scenarios.map((scenario) => ({
    id: `${kind.id}/${scenario.id}`,
    run: () => rehearse(settings, kind, scenario),
  }))

async function listScenariosOfHelm(file?: string): Promise<Scenario<Etcd>[]> {
  const helm = file === undefined ? findProgram('helm') : resolve(file)
  const major = /^v(\d+)\./.exec(await outputOf([helm, 'version', '--short']))?.[1]
  if (!major) throw new Error('it prints no version')
  return scenariosOfRebuild.map((scenario) => ({
    ...scenario,
    id: `rebuild/helm-${major}/${scenario.id}`,
    helm,
  }))
}

const rebuildScenarios = options.argo === undefined ? [] : listArgoRebuildScenarios(options.argo)
for (const file of options.helm ?? [undefined]) {
  const scenarios = await listScenariosOfHelm(file).catch(messageOf)
  if (typeof scenarios === 'string') exitUnrehearsed(`Cannot use ${file ?? 'Helm'}: ${scenarios}`)
  rebuildScenarios.push(...scenarios)
}

const etcdScenarios = [
  ...scenariosOfEveryStore,
  ...scenariosOfEtcd,
  ...diskScenarios,
  ...listLostNamespaceScenarios('deployed-etcd'),
  stoppedEtcdRestore,
  ...rebuildScenarios,
  ...scheduledScenarios.map((scenario) => ({ ...scenario, chart: options.chart })),
]
const failingEtcd = (reason: string): RehearsalEntry[] =>
  etcdScenarios.map(({ id }) => ({
    id: `etcd/${id}`,
    run: () => Promise.reject(new Error(reason)),
  }))

const entries = options.etcd
  ? []
  : failingEtcd('pass --etcd with a folder that contains etcd, etcdctl and etcdutl')
for (const folder of options.etcd ?? []) {
  const kind = await etcdIn(folder).catch(messageOf)
  entries.push(...(typeof kind === 'string' ? failingEtcd(kind) : entriesOf(kind, etcdScenarios)))
}
for (const dialect of [postgresql, mariadb])
  entries.push(...entriesOf(databaseOf(dialect), [...scenariosOfEveryStore, ...scenariosOfDatabases]))
entries.push(
  ...entriesOf(sqlite, [
    firstRestore,
    deployedRestore,
    deployedVolumeRestore,
    ...listLostNamespaceScenarios('sqlite'),
    ...scheduledSqliteScenarios,
    ...stoppedSqliteRestores,
  ]),
)

await rehearseEntries(settings.client, entries, options.only)
