import { encodeBase64Bytes, bytesToGoString } from '../encodings.ts'
import { compileGlob } from '../glob.ts'
import { parseVersion } from '../semver.ts'
import { toYaml } from '../to-yaml.ts'
import type { Release } from '../../../config.ts'
import { defineGoFunction } from './function.ts'
import { GoInt, GoObject, nilList, type GoMap } from './value.ts'
import { getBaseName } from '../../basics.ts'

// Builds the objects that Helm passes to every template: `.Capabilities`, `.Release` and `.Files`.

/** The API versions that `helm template` 4.1.4 assumes for every Kubernetes version. */
const versionsByApiGroup = {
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
}

/** The same API versions as a list, such as `v1` and `apps/v1`. */
const apiVersions = Object.entries(versionsByApiGroup).flatMap(([group, versions]) =>
  versions.split(' ').map((version) => (group ? `${group}/${version}` : version)),
)

/** Builds `.Capabilities` for a Kubernetes version. */
export function buildCapabilitiesObject(kubeVersion: string): GoObject {
  const { major, minor } = parseVersion(kubeVersion)
  const version = kubeVersion.startsWith('v') ? kubeVersion : `v${kubeVersion}`
  const fields = {
    KubeVersion: new GoObject({
      type: 'common.KubeVersion',
      data: { Version: version, Major: String(major), Minor: String(minor) },
      methods: {
        GitVersion: defineGoFunction([], () => version),
        String: defineGoFunction([], () => version),
      },
      printedText: version,
    }),
    APIVersions: new GoObject({
      type: 'common.VersionSet',
      data: apiVersions,
      methods: {
        Has: defineGoFunction(['string'], ([name]) => apiVersions.includes(name)),
      },
    }),
    HelmVersion: { Version: 'v4.1.4', GoVersion: 'go1.25.9', GitCommit: '', GitTreeState: 'clean' },
  }
  return new GoObject({ type: '*common.Capabilities', data: fields, methods: {} })
}

/** Wraps a file's content, which is printed as a string in templates, and as base64 in JSON. */
const buildBytesObject = (data: Uint8Array): GoObject =>
  new GoObject({
    type: '[]uint8',
    data: encodeBase64Bytes(data),
    methods: {},
    printedText: bytesToGoString(data),
  })

/** Builds `.Release`. Its revision is always 1, also in an upgrade. */
export const buildHelmReleaseObject = ({ name, namespace, isUpgrade }: Release): GoMap => ({
  Name: name,
  Namespace: namespace,
  IsUpgrade: isUpgrade,
  IsInstall: !isUpgrade,
  Revision: new GoInt(1, 'int'),
  Service: 'Helm',
})

/** A file of a chart. `name` is its path in the chart's folder. */
export interface ChartPackageFile {
  readonly name: string
  readonly data: Uint8Array
}

/** Builds `.Files` from the chart's files, except templates, values and subcharts. */
export function buildFilesObject(files: readonly ChartPackageFile[]): GoObject {
  const readFile = (name: string): Uint8Array =>
    files.find((file) => file.name === name)?.data ?? new Uint8Array()
  const formatAsYamlMap = (encode: (data: Uint8Array) => string): string =>
    toYaml(Object.fromEntries(files.map(({ name, data }) => [getBaseName(name), encode(data)])))
  const contents: GoMap = {}
  for (const { name, data } of files) {
    // A getter encodes a file only if a template reads it.
    Object.defineProperty(contents, name, { get: () => buildBytesObject(data), enumerable: true })
  }
  return new GoObject({
    type: 'engine.files',
    data: contents,
    methods: {
      Get: defineGoFunction(['string'], ([name]) => bytesToGoString(readFile(name))),
      GetBytes: defineGoFunction(['string'], ([name]) => buildBytesObject(readFile(name))),
      Glob: defineGoFunction(['string'], ([pattern]) => {
        const matchesGlob = compileGlob(pattern, 'gobwas')
        return buildFilesObject(files.filter(({ name }) => matchesGlob(name)))
      }),
      AsConfig: defineGoFunction([], () => formatAsYamlMap(bytesToGoString)),
      AsSecrets: defineGoFunction([], () => formatAsYamlMap(encodeBase64Bytes)),
      // For a missing file, Helm returns Go's nil list, which is empty but becomes null in JSON.
      Lines: defineGoFunction(['string'], ([name]) =>
        files.some((file) => file.name === name)
          ? bytesToGoString(readFile(name)).replace(/\n$/, '').split('\n')
          : nilList,
      ),
    },
  })
}
