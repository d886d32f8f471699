import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { locateStandIn } from '../kubelet/image.ts'
import type { Release } from '../release.ts'
import { currentCharts, type Store, type StoreKind } from './store.ts'

export interface Sqlite extends Store {
  /** The path of a file on the current volume of the control plane. */
  readonly locate: (file: string) => Promise<string>
}

/** No SQLite runs: our blocks reach it only through the vCluster CLI, whose stand-in keeps a file of keys. */
export const sqlite: StoreKind<Sqlite> = {
  id: 'sqlite',
  programs: ['unshare', 'mount', 'busybox', 'tar'],
  charts: currentCharts,
  open: (release) => Promise.resolve(openSqlite(release)),
}

/** The CLI starts the control plane even after a failed restore. A block has this long to stop it again. */
const startupMilliseconds = 5000

function openSqlite({ name, folder, kubectl }: Release): Sqlite {
  const [programs, kubeletFolder] = [join(folder, 'bin'), join(folder, 'kubelet')]
  mkdirSync(programs)
  symlinkSync(locateStandIn('vcluster.sh'), join(programs, 'vcluster'))

  async function locate(file: string): Promise<string> {
    const volumeName = await kubectl('get', `pvc/data-${name}-0`, '--output=jsonpath={.spec.volumeName}')
    const volume = join(kubeletFolder, 'disks', volumeName)
    mkdirSync(volume, { recursive: true })
    return join(volume, file)
  }

  async function read(): Promise<Map<string, string>> {
    const file = await locate('keys')
    const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n').filter(Boolean) : []
    const data = new Map(lines.map((line) => line.split(' ') as [string, string]))
    if (data.size !== lines.length) throw new Error('keys were restored twice')
    return data
  }

  return {
    values: {},
    env: {
      PATH: programs,
      BUCKETS: join(folder, 'buckets'),
      KUBELET_FOLDER: kubeletFolder,
      RESTORE_SCRIPT: locateStandIn('restore-pod.sh'),
    },
    locate,
    read,
    async served() {
      await sleep(startupMilliseconds)
      const replicas = await kubectl('get', `statefulset/${name}`, '--output=jsonpath={.spec.replicas}')
      return replicas === '0' ? [] : [await read()]
    },
    async write({ removed, written }) {
      const data = await read()
      for (const key of removed) data.delete(key)
      // Short values, because the snapshot reaches its pod in a Secret.
      for (const [key, value] of written) data.set(key, value.toString('hex', 0, 16))
      writeFileSync(await locate('keys'), [...data].map((entry) => `${entry.join(' ')}\n`).join(''))
    },
    close: () => Promise.resolve(),
  }
}
