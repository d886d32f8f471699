import { commandAfterDoubleDash, type ShellOption, type ShellWord } from '../../text/shell/command.ts'

// Records which programs each container image has, so that our jobs and `kubectl exec` commands call only
// programs that exist.

/** The BusyBox applets that our commands use. Alpine has them too. */
const busyboxPrograms = [
  'base64',
  'busybox',
  'cat',
  'chmod',
  'cmp',
  'cp',
  'date',
  'df',
  'grep',
  'gzip',
  'head',
  'httpd',
  'ls',
  'mkdir',
  'mktemp',
  'mv',
  'od',
  'rm',
  'sed',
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
 * The programs in each image that our jobs and commands use, as read from its build files. An image has the
 * programs of the first entry whose `namePattern` matches. The patterns look only at the end of the name, so
 * a mirror has the programs of the original.
 * @checked 2026-12-28
 */
const knownImages = {
  // docker-library/busybox Dockerfile-builder.template: the default configuration.
  busybox: { namePattern: /(?:^|\/)busybox:/, programs: busyboxPrograms },
  // rclone/rclone Dockerfile: Alpine.
  rclone: { namePattern: /(?:^|\/)rclone\/rclone:/, programs: [...busyboxPrograms, 'rclone'] },
  // loft-sh/vcluster Dockerfile.release: Alpine. The build files of vcluster-pro are not public; it is
  // assumed to have the same base.
  vcluster: { namePattern: /(?:^|\/)loft-sh\/vcluster(?:-oss|-pro)?:/, programs: busyboxPrograms },
  // loft-sh/vcluster Dockerfile.cli.release: Alpine.
  vclusterCli: { namePattern: /(?:^|\/)loft-sh\/vcluster-cli:/, programs: [...busyboxPrograms, 'kubectl'] },
  // There are two builds of etcd. This one is from kubernetes/kubernetes cluster/images/etcd. The pattern
  // matches tags such as `3.5.21-0`: all of 3.4, 3.5.0 to 3.5.21, and 3.6.0 to 3.6.4.
  etcdOfKubernetes: {
    namePattern: /(?:^|\/)etcd:3\.(?:4\.\d+|5\.(?:1?\d|2[01])|6\.[0-4])-\d+(?:@|$)/,
    programs: ['etcd', 'etcdctl', 'sh', 'cp'],
  },
  // The other build is from the Dockerfile of etcd-io/etcd. registry.k8s.io publishes it since 3.6.5
  // (kubernetes/kubernetes pull request 134251). The pattern matches tags such as `3.6.5-0` and `v3.5.21`.
  etcdUpstream: {
    namePattern: /(?:^|\/)etcd:(?:3\.[67]\.\d+-\d+|v3\.[5-7]\.\d+)(?:@|$)/,
    programs: ['etcd', 'etcdctl', 'etcdutl'],
  },
  // A later tag of 3.5, such as `3.5.22-0`, can be either build, so this lists the programs that both have.
  etcd: { namePattern: /(?:^|\/)etcd:3\.5\.\d+-\d+(?:@|$)/, programs: ['etcd', 'etcdctl'] },
} as const

/** Lists the programs in an image, or returns null for an image that we do not know. */
export const listImagePrograms = (image: string): readonly string[] | null =>
  Object.values(knownImages).find(({ namePattern }) => namePattern.test(image))?.programs ?? null

/**
 * Builds the part of a `kubectl exec` command that runs inside the container, such as `-- ls /data`. The
 * image is named only for the compiler, which rejects a program that the image lacks.
 */
export const buildExecCommandForImage = <Image extends keyof typeof knownImages>(
  _image: Image,
  program: (typeof knownImages)[Image]['programs'][number],
  ...programArguments: readonly (ShellWord | ShellOption)[]
) => commandAfterDoubleDash(program, ...programArguments)
