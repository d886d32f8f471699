import { randomInt } from 'node:crypto'
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { addVclusterPrefix } from '../../../../src/core/cluster/assumptions/fleet.ts'
import { getFleetRepositoryUrl } from '../../../../src/core/exchange/installers/fleet/writer.ts'
import { publicChartSource } from '../../../../src/core/exchange/installers/shared/commands.ts'
import type { Delivery } from '../../../../src/wizard/delivery/deliver.ts'
import { kubeconfigOfLab, type Lab } from '../../drills/kubeconfig.ts'
import type { LabClient } from '../../drills/simulator/client.ts'
import { messageOf, run } from '../programs.ts'
import { removeNamespace } from '../release.ts'
import { type ChartServer, startChartServer } from './chart-server.ts'
import { exactVersion, newerChart, olderChart, printedCommands } from './form.ts'

/**
 * A temporary stand-in for the user's Git repository, with a shell whose kubeconfig has only the lab cluster.
 */
export interface Checkout {
  readonly client: LabClient
  readonly home: string
  /** The environment of all later scripts. */
  readonly env: Record<string, string>
  readonly publish: ChartServer['publish']
  /** Appends a random number to `word`. The virtual cluster with that name is removed after the scenario. */
  readonly newName: (word: string) => string
  /**
   * Writes files into the repository, with the URLs of the chart repository and the Git repository replaced
   * by local ones.
   */
  readonly write: (files: readonly { readonly name: string; readonly text: string }[]) => void
  readonly read: (file: string) => string
  /** Replaces the older chart version in a file with the newer one. */
  readonly raiseVersion: (file: string) => void
  /** @throws if a command fails */
  readonly sh: (script: string, variables?: Readonly<Record<string, string>>) => Promise<string>
}

export const gitPlaceholder = getFleetRepositoryUrl({ kind: 'several', names: [], repository: '' })

export type InstallerScenarios = Readonly<Record<string, (checkout: Checkout) => Promise<void>>>

async function removeClusters(client: LabClient, names: readonly string[]): Promise<void> {
  const namespaces = names.map(addVclusterPrefix)
  for (const namespace of namespaces) await removeNamespace(client, namespace)
  for (const kind of ['clusterroles', 'clusterrolebindings']) {
    const path = `/apis/rbac.authorization.k8s.io/v1/${kind}`
    for (const { metadata } of await client.list(path))
      if (namespaces.includes(metadata.annotations?.['meta.helm.sh/release-namespace'] ?? ''))
        await client.send('DELETE', `${path}/${metadata.name}`)
  }
}

/**
 * Runs a scenario in a new checkout. After a failure, its folder is kept, with a transcript of all commands.
 */
export async function inCheckout(
  lab: Lab,
  client: LabClient,
  play: InstallerScenarios[string],
): Promise<void> {
  const home = mkdtempSync(join(tmpdir(), 'rehearsal-'))
  const cwd = join(home, 'repository')
  mkdirSync(cwd)
  // A vCluster CLI that does nothing, because the lab runs no control plane to connect to.
  mkdirSync(join(home, 'bin'))
  writeFileSync(join(home, 'bin/vcluster'), '#!/bin/sh\n', { mode: 0o755 })
  const env = {
    PATH: `${home}/bin:${process.env['PATH'] ?? ''}`,
    HOME: home,
    KUBECONFIG: join(home, 'kubeconfig'),
  }
  writeFileSync(env.KUBECONFIG, kubeconfigOfLab(lab), { mode: 0o600 })
  const { url, publish, close } = await startChartServer(join(home, 'charts'))
  const names: string[] = []
  const read = (file: string) => readFileSync(join(cwd, file), 'utf8')
  const checkout: Checkout = {
    client,
    home,
    env,
    publish,
    read,
    newName(word) {
      const name = `${word}-${randomInt(100_000, 1_000_000)}`
      names.push(name)
      return name
    },
    write(files) {
      for (const { name, text } of files) {
        mkdirSync(dirname(join(cwd, name)), { recursive: true })
        writeFileSync(
          join(cwd, name),
          text
            .replaceAll(publicChartSource.repository, url)
            .replaceAll(gitPlaceholder, `file://${home}/origin`),
        )
      }
    },
    raiseVersion: (file) =>
      writeFileSync(join(cwd, file), read(file).replace(exactVersion(olderChart), exactVersion(newerChart))),
    async sh(script, variables) {
      const { status, stdout, stderr } = await run(['bash', '--norc', '-ec', script], {
        cwd,
        env: { ...env, ...variables },
      })
      appendFileSync(join(home, 'transcript'), `$ ${script}\n${stdout}${stderr}\n`)
      if (status !== 0)
        throw new Error(`${script} failed with exit code ${status}: ${(stderr || stdout).slice(-1500)}`)
      return stdout
    },
  }
  try {
    await play(checkout)
    rmSync(home, { recursive: true })
  } catch (error) {
    throw new Error(`${messageOf(error)} (see ${home})`, { cause: error })
  } finally {
    close()
    await removeClusters(client, names)
  }
}

const createRepository = `git init --bare ../origin; git init; git remote add origin ../origin
git config push.default current; git config user.name rehearsal; git config user.email rehearsal@example.com`

/** Makes the files of the checkout the first commit of a new repository. */
export const commitOwnFiles = ({ sh }: Checkout): Promise<string> =>
  sh(`${createRepository}\ngit add --all; git commit --message Start; git push`)

/**
 * Unpacks a download in a new repository, and follows its steps. Then checks that even `git add --all` does
 * not stage the password.
 */
export async function followSteps({ write, sh }: Checkout, delivery: Delivery): Promise<void> {
  write(delivery.files)
  await sh(createRepository)
  await sh(printedCommands(delivery, ['secrets', 'commit', 'install']))
  await sh('git add --all; git grep --cached --quiet controlPlane; ! git grep --cached w0rd')
}
