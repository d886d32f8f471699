import { cpSync, existsSync, mkdirSync, rmSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import type { Lab } from '../drills/kubeconfig.ts'
import type { LabClient } from '../drills/simulator/client.ts'
import { createInterrupter, type Interrupter } from './ctrl-c/interrupter.ts'
import { createJudge, type Judge } from './judge.ts'
import { createShim, type Shim } from './kubectl/shim.ts'
import { type Kubelet, startKubelet } from './kubelet/kubelet.ts'
import { createNetwork } from './kubelet/network.ts'
import { printedByPlan, type Procedures } from './printed.ts'
import { findProgram, messageOf, waitFor } from './programs.ts'
import { createRelease, type Release, removeNamespace } from './release.ts'
import { loadCertificates } from './stores/certificates.ts'
import { account, type Store, type StoreKind } from './stores/store.ts'
import { openTerminal, type Shell, type Terminal } from './terminal.ts'

export interface Settings {
  readonly lab: Lab
  readonly client: LabClient
  readonly cli: string
  readonly shell: Shell
  /** At how many calls of kubectl a procedure is interrupted. */
  readonly interruptions: number
  /** Rejects when the user stops the rehearsal, which then cleans up. */
  readonly stopped: Promise<never>
}

/** A running virtual cluster, and a user's terminal. */
export interface Stage<Kind extends Store = Store> {
  readonly settings: Settings
  readonly release: Release
  readonly store: Kind
  readonly kubelet: Kubelet
  readonly shim: Shim
  readonly interrupter: Interrupter
  readonly terminal: Terminal
  /** Opens another one in the same directory. */
  readonly openTerminal: () => Promise<Terminal>
  /** The terminal's current directory. */
  readonly directory: string
  /** The folder of the backups in the user's home, whose name has a space and a comma. */
  readonly backups: string
  readonly judge: Judge
  readonly printed: Procedures
  /** The chart version of the release. */
  readonly chart: string
  /** Upgrades the release, by default to the store's current values. */
  readonly upgrade: (values?: object) => Promise<void>
}

export interface Scenario<Kind extends Store = Store> {
  readonly id: string
  /** Installed instead of the store's chart. Not for scenarios that use the commands of the plan. */
  readonly chart?: string | undefined
  /** Used instead of the shell of the settings. */
  readonly shell?: Shell
  /** The path of the Helm that is used instead of the one on the `PATH`. */
  readonly helm?: string
  /** Starts the installer that is used instead of Helm. */
  readonly openInstaller?: (release: Release) => Promise<Installer>
  /** Runs before the installation. */
  readonly prepare?: (store: Kind) => void
  /** @throws with the reason if the printed commands fail it */
  readonly play: (stage: Stage<Kind>) => Promise<void>
}

export interface Installer extends Pick<Release, 'apply' | 'env'> {
  readonly close: () => Promise<void>
}

type Cleanup = () => unknown

/**
 * Plays a scenario on a stage of its own. A failed one keeps its folder, with the transcript and all logs.
 */
export async function rehearse<Kind extends Store>(
  settings: Settings,
  kind: StoreKind<Kind>,
  scenario: Scenario<Kind>,
): Promise<void> {
  const { lab, client, cli } = settings
  const { shell = settings.shell, helm = findProgram('helm') } = scenario
  for (const program of ['kubectl', 'script', 'sha256sum', 'openssl', shell, ...kind.programs])
    findProgram(program)
  const release = await createRelease(lab, client, cli, helm)
  const cleanups: Cleanup[] = [() => removeNamespace(client, release.namespace)]
  try {
    const stage = await setStage(settings, release, kind, scenario, cleanups)
    await Promise.race([scenario.play(stage), settings.stopped]).finally(() => {
      if (stage.kubelet.errors.length > 0) throw new Error(`the kubelet failed: ${stage.kubelet.errors[0]}`)
    })
    cleanups.unshift(() => rmSync(release.folder, { recursive: true, maxRetries: 3 }))
  } catch (error) {
    throw new Error(`${messageOf(error)} (see ${release.folder})`, { cause: error })
  } finally {
    for (const cleanup of cleanups.toReversed()) await cleanup()
  }
}

function keepOnlyLogs(kubeletFolder: string, destination: string): void {
  const pods = join(kubeletFolder, 'pods')
  const large = /\/(?:root|volumes)$/
  if (existsSync(pods)) cpSync(pods, destination, { recursive: true, filter: (path) => !large.test(path) })
  rmSync(kubeletFolder, { recursive: true, maxRetries: 3 })
}

async function setStage<Kind extends Store>(
  settings: Settings,
  release: Release,
  { open, charts, etcdFolder }: StoreKind<Kind>,
  scenario: Scenario<Kind>,
  cleanups: Cleanup[],
): Promise<Stage<Kind>> {
  const { lab, client } = settings
  const { namespace, folder } = release
  const [kubeletFolder, directory, temporary] = [
    join(folder, 'kubelet'),
    join(folder, 'user'),
    join(folder, 'tmp'),
  ]
  const home = join(folder, 'home of Doe, J')
  const backups = join(home, 'vcluster-backups')
  for (const text of [kubeletFolder, directory, temporary, backups]) mkdirSync(text, { recursive: true })
  cleanups.push(() => keepOnlyLogs(kubeletFolder, join(folder, 'pods')))

  const network = createNetwork(client, namespace)
  const store = await open(release, network)
  cleanups.push(store.close)
  scenario.prepare?.(store)
  const judge = createJudge(release, store)
  const startControlPlane = async () => (await loadCertificates(client, release)) && judge.startControlPlane()
  const kubelet = startKubelet({
    client,
    namespace,
    folder: kubeletFolder,
    network,
    etcdFolder,
    startControlPlane,
  })
  cleanups.push(kubelet.stop)

  const installer = await scenario.openInstaller?.(release)
  if (installer) cleanups.push(installer.close)
  const { apply, env } = installer ?? release
  const chart = scenario.chart ?? charts[0]
  async function upgrade(values = store.values): Promise<void> {
    await apply(values, chart)
    await waitFor('the pods of the release', release.isRunning)
    judge.takeStarts()
  }
  await upgrade()
  const printed = await printedByPlan(release, charts)

  const shim = createShim(join(folder, 'shim'), { lab, kubeletFolder })
  const interrupter = createInterrupter(join(folder, 'ctrl-c'))
  const terminalOptions = {
    shell: scenario.shell ?? settings.shell,
    cwd: directory,
    transcript: join(folder, 'transcript.txt'),
    env: {
      ...env,
      ...store.env,
      ...shim.env,
      ...interrupter.env,
      PATH: [interrupter.folder, shim.folder, etcdFolder, store.env?.['PATH'], env['PATH']]
        .filter(Boolean)
        .join(delimiter),
      HOME: home,
      TMPDIR: temporary,
      // A command without a host must not reach a server of this machine.
      PGHOST: temporary,
      MYSQL_UNIX_PORT: join(temporary, 'socket'),
    },
  }
  async function addTerminal(): Promise<Terminal> {
    const terminal = await openTerminal(terminalOptions)
    cleanups.push(terminal.close)
    terminal.password = account.password
    return terminal
  }
  return {
    settings,
    release,
    store,
    kubelet,
    shim,
    interrupter,
    terminal: await addTerminal(),
    openTerminal: addTerminal,
    directory,
    backups,
    judge,
    printed,
    chart: chart.split('.', 2).join('.'),
    upgrade,
  }
}
