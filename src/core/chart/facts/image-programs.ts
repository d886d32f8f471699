import { commandAfterDoubleDash, type ShellOption, type ShellWord } from '../../text/shell/command.ts'

// Records which programs each container image has, so that our jobs and `kubectl exec` commands call only
// programs that exist.

/** The BusyBox applets that our commands use. Alpine has them too. */
const busyboxPrograms = [
  'busybox',
  'cat',
  'chmod',
  'cmp',
  'cp',
  'date',
  'df',
  'grep',
  'head',
  'httpd',
  'ls',
  'mkdir',
  'mv',
  'od',
  'rm',
  'sh',
  'sha256sum',
  'sleep',
  'sort',
  'stat',
  'sync',
  'tail',
  'tar',
  'timeout',
  'tr',
  'wget',
] as const

/**
 * The programs in each image that our jobs and commands use, as read from its build files. The first match
 * counts. An image is known by the end of its name, so a mirror has the programs of the original.
 * @checked 2026-12-28
 */
const images = {
  // docker-library/busybox Dockerfile-builder.template: the default configuration.
  busybox: { name: /(?:^|\/)busybox:/, programs: busyboxPrograms },
  // rclone/rclone Dockerfile: Alpine.
  rclone: { name: /(?:^|\/)rclone\/rclone:/, programs: [...busyboxPrograms, 'rclone'] },
  // loft-sh/vcluster Dockerfile.release: Alpine. The build files of vcluster-pro are not public; it is
  // assumed to have the same base.
  vcluster: { name: /(?:^|\/)loft-sh\/vcluster(?:-oss|-pro)?:/, programs: busyboxPrograms },
  // kubernetes/kubernetes cluster/images/etcd, up to 3.5.21 and 3.6.4.
  etcdOfKubernetes: {
    name: /(?:^|\/)etcd:3\.(?:4\.\d+|5\.(?:1?\d|2[01])|6\.[0-4])-\d+(?:@|$)/,
    programs: ['etcd', 'etcdctl', 'sh', 'cp'],
  },
  // Later tags of 3.5 have one of the two builds. Both have these.
  etcd: { name: /(?:^|\/)etcd:3\.5\.\d+-\d+(?:@|$)/, programs: ['etcd', 'etcdctl'] },
  // etcd-io/etcd Dockerfile. registry.k8s.io publishes it since 3.6.5 (kubernetes/kubernetes pull request
  // 134251).
  etcdUpstream: {
    name: /(?:^|\/)etcd:(?:3\.[67]\.\d+-\d+|v3\.[5-7]\.\d+)(?:@|$)/,
    programs: ['etcd', 'etcdctl', 'etcdutl'],
  },
} as const

/** Lists the programs in an image, or returns null for an image that we do not know. */
export const listImagePrograms = (image: string): readonly string[] | null =>
  Object.values(images).find(({ name }) => name.test(image))?.programs ?? null

/**
 * Builds a command for `kubectl exec`. The first argument is only for the compiler, which rejects a program
 * that the image lacks.
 */
export const buildImageCommand = <Image extends keyof typeof images>(
  _: Image,
  program: (typeof images)[Image]['programs'][number],
  ...parts: readonly (ShellWord | ShellOption)[]
) => commandAfterDoubleDash(program, ...parts)
