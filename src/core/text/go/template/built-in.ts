import { base64Of, textOfBytes } from '../encodings.ts'
import { quoteMeta, Regex } from '../regex/regex.ts'
import { parseVersion } from '../semver.ts'
import { toYaml } from '../to-yaml.ts'
import type { Release } from '../../../config.ts'
import { define } from './function.ts'
import { GoInt, GoObject, nilList, type GoMap } from './value.ts'
import { baseName } from '../../basics.ts'

/**
 * A matcher for paths: `*` and `?` stay within a folder, `**` does not; also `[a-z]`, `[!a]` and `{one,other}`. Takes time proportional to
 * the path for any pattern.
 */
export function glob(pattern: string): (path: string) => boolean {
  let source = ''
  let braces = 0
  for (let at = 0; at < pattern.length; at++) {
    const character = pattern.charAt(at)
    const set = character === '[' ? /^\[([!^]?)([^\]]+)\]/.exec(pattern.slice(at)) : null
    if (set) {
      source += `[${set[1] && '^'}${set[2]}]`
      at += set[0].length - 1
    } else if (pattern.startsWith('**', at)) {
      source += '(?s:.*)'
      at++
    } else if (character === '*') source += '[^/]*'
    else if (character === '?') source += '[^/]'
    else if (character === '{') {
      source += '(?:'
      braces++
    } else if (braces > 0 && character === '}') {
      source += ')'
      braces--
    } else if (braces > 0 && character === ',') source += '|'
    else if (character === '\\') source += quoteMeta(pattern.charAt(++at))
    else source += quoteMeta(character)
  }
  const regex = new Regex(`^(?:${source})$`, () => undefined)
  return (path) => regex.matches(path)
}

/** The API versions that `helm template` 4.1.4 assumes for every Kubernetes version. */
const apiVersions = Object.entries({
  '': 'v1',
  'admissionregistration.k8s.io': 'v1 v1alpha1 v1beta1',
  'internal.apiserver.k8s.io': 'v1alpha1',
  apps: 'v1 v1beta1 v1beta2',
  'authentication.k8s.io': 'v1 v1alpha1 v1beta1',
  'authorization.k8s.io': 'v1 v1beta1',
  autoscaling: 'v1 v2 v2beta1 v2beta2',
  batch: 'v1 v1beta1',
  'certificates.k8s.io': 'v1 v1beta1 v1alpha1',
  'coordination.k8s.io': 'v1alpha2 v1beta1 v1',
  'discovery.k8s.io': 'v1 v1beta1',
  'events.k8s.io': 'v1 v1beta1',
  extensions: 'v1beta1',
  'flowcontrol.apiserver.k8s.io': 'v1 v1beta1 v1beta2 v1beta3',
  'networking.k8s.io': 'v1 v1beta1',
  'node.k8s.io': 'v1 v1alpha1 v1beta1',
  policy: 'v1 v1beta1',
  'rbac.authorization.k8s.io': 'v1 v1beta1 v1alpha1',
  'resource.k8s.io': 'v1 v1beta2 v1beta1 v1alpha3',
  'scheduling.k8s.io': 'v1alpha1 v1beta1 v1',
  'storage.k8s.io': 'v1beta1 v1 v1alpha1',
  'storagemigration.k8s.io': 'v1beta1',
  'apiextensions.k8s.io': 'v1beta1 v1',
}).flatMap(([group, versions]) =>
  versions.split(' ').map((version) => (group ? `${group}/${version}` : version)),
)

/** `.Capabilities` for a Kubernetes version. */
export function capabilities(kubeVersion: string): GoObject {
  const { major, minor } = parseVersion(kubeVersion)
  const version = kubeVersion.startsWith('v') ? kubeVersion : `v${kubeVersion}`
  const fields = {
    KubeVersion: new GoObject(
      'common.KubeVersion',
      { Version: version, Major: String(major), Minor: String(minor) },
      { GitVersion: define([], () => version), String: define([], () => version) },
      version,
    ),
    APIVersions: new GoObject('common.VersionSet', apiVersions, {
      Has: define(['string'], ([name]) => apiVersions.includes(name)),
    }),
    HelmVersion: { Version: 'v4.1.4', GoVersion: 'go1.25.9', GitCommit: '', GitTreeState: 'clean' },
  }
  return new GoObject('*common.Capabilities', fields, {})
}

/** A file's content: a string in templates, base64 in JSON. */
const bytesObject = (data: Uint8Array): GoObject =>
  new GoObject('[]uint8', base64Of(data), {}, textOfBytes(data))

/** `.Release`. Templates cannot distinguish the first revision from later ones here. */
export const releaseObject = ({ name, namespace, isUpgrade }: Release): GoMap => ({
  Name: name,
  Namespace: namespace,
  IsUpgrade: isUpgrade,
  IsInstall: !isUpgrade,
  Revision: new GoInt(1, 'int'),
  Service: 'Helm',
})

/** A file of a package, by its path in the chart's folder. */
export interface PackedFile {
  readonly name: string
  readonly data: Uint8Array
}

/** `.Files`: the chart's files except templates, values and subcharts. */
export function filesObject(files: readonly PackedFile[]): GoObject {
  const read = (name: string): Uint8Array =>
    files.find((file) => file.name === name)?.data ?? new Uint8Array()
  const asMap = (show: (data: Uint8Array) => string): string =>
    toYaml(Object.fromEntries(files.map(({ name, data }) => [baseName(name), show(data)])))
  const contents: GoMap = {}
  for (const { name, data } of files)
    Object.defineProperty(contents, name, { get: () => bytesObject(data), enumerable: true })
  return new GoObject('engine.files', contents, {
    Get: define(['string'], ([name]) => textOfBytes(read(name))),
    GetBytes: define(['string'], ([name]) => bytesObject(read(name))),
    Glob: define(['string'], ([pattern]) => {
      const matches = glob(pattern)
      return filesObject(files.filter(({ name }) => matches(name)))
    }),
    AsConfig: define([], () => asMap(textOfBytes)),
    AsSecrets: define([], () => asMap(base64Of)),
    Lines: define(['string'], ([name]) =>
      files.some((file) => file.name === name)
        ? textOfBytes(read(name)).replace(/\n$/, '').split('\n')
        : nilList,
    ),
  })
}
