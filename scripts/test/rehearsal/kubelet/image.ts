import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { listImagePrograms } from '../../../../src/core/chart/facts/image-programs.ts'
import { findProgram, outputOf } from '../programs.ts'
import type { Mount } from './container.ts'

/** Not on the `PATH`, so that an image with a shell does not get the other applets. */
const hiddenBusyBox = '/.busybox'

const readOnly = (source: string, target = source): Mount => ({ source, target, readOnly: true })

export const locateStandIn = (name: string): string =>
  fileURLToPath(new URL(`../vcluster/${name}`, import.meta.url))

/**
 * Creates the files of an image, with only the programs that it is known to have. BusyBox stands in for those
 * that it has an applet for.
 * @throws if the image is unknown
 */
export async function unpackImage(image: string, root: string, etcdFolder?: string): Promise<Mount[]> {
  const programs = listImagePrograms(image)
  if (!programs) throw new Error(`the programs of the image ${image} are not known`)
  for (const folder of ['bin', 'etc', 'tmp']) mkdirSync(join(root, folder), { recursive: true })
  // Unknown names must not reach a name server.
  writeFileSync(join(root, 'etc/nsswitch.conf'), 'hosts: files\n')

  const busybox = findProgram('busybox')
  const applets = new Set((await outputOf([busybox, '--list'])).split('\n'))
  const mounts = [
    ...['/lib', '/lib64'].filter(existsSync).map((path) => readOnly(path)),
    ...['/proc', '/dev/null', '/dev/zero', '/dev/urandom'].map((path) => ({ source: path, target: path })),
    readOnly(busybox, hiddenBusyBox),
  ]
  for (const name of programs) {
    if (applets.has(name)) symlinkSync(hiddenBusyBox, join(root, 'bin', name))
    else if (name === 'kubectl')
      mounts.push(
        readOnly(locateStandIn('job-kubectl.sh'), '/bin/kubectl'),
        readOnly(locateStandIn('control-plane.sh'), '/vcluster'),
      )
    else if (etcdFolder && name.startsWith('etcd'))
      mounts.push(readOnly(join(etcdFolder, name), `/usr/local/bin/${name}`))
    else mounts.push(readOnly(findProgram(name), `/bin/${name}`))
  }
  return mounts
}
