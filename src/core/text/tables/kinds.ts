// Works out which kind of Kubernetes object a row of a pasted table, such as the output of `kubectl get`,
// describes.

/** The short names that kubectl and Flux accept for kinds. */
const kindsByShortName: Readonly<Record<string, string>> = {
  po: 'pod',
  no: 'node',
  pvc: 'persistentvolumeclaim',
  pv: 'persistentvolume',
  ns: 'namespace',
  svc: 'service',
  sts: 'statefulset',
  deploy: 'deployment',
  rs: 'replicaset',
  ds: 'daemonset',
  cm: 'configmap',
  sc: 'storageclass',
  pc: 'priorityclass',
  ing: 'ingress',
  quota: 'resourcequota',
  limits: 'limitrange',
  hr: 'helmrelease',
  // Without this entry, `endpoints` would lose its final s. But the kind itself is called Endpoints.
  endpoints: 'endpoints',
}

/** The columns that identify each kind. The first match wins, so the order matters. */
const identifyingColumns: readonly { readonly kind: string; readonly columns: readonly string[] }[] = [
  { kind: 'helmrelease', columns: ['READY', 'MESSAGE'] },
  { kind: 'release', columns: ['REVISION', 'CHART'] },
  { kind: 'vcluster', columns: ['CONNECTED'] },
  { kind: 'application', columns: ['SYNC STATUS'] },
  { kind: 'pod', columns: ['READY', 'STATUS', 'RESTARTS'] },
  { kind: 'node', columns: ['ROLES'] },
  { kind: 'service', columns: ['CLUSTER-IP'] },
  { kind: 'persistentvolume', columns: ['CLAIM'] },
  { kind: 'persistentvolumeclaim', columns: ['VOLUME', 'CAPACITY'] },
  { kind: 'persistentvolumeclaim', columns: ['ACCESS MODES'] },
  { kind: 'persistentvolumeclaim', columns: ['STORAGECLASS'] },
  { kind: 'storageclass', columns: ['PROVISIONER'] },
  { kind: 'csidriver', columns: ['ATTACHREQUIRED'] },
  { kind: 'priorityclass', columns: ['GLOBAL-DEFAULT'] },
  { kind: 'ingressclass', columns: ['CONTROLLER'] },
  { kind: 'runtimeclass', columns: ['HANDLER'] },
  { kind: 'resourcequota', columns: ['REQUEST', 'LIMIT'] },
  { kind: 'daemonset', columns: ['DESIRED', 'UP-TO-DATE'] },
  { kind: 'deployment', columns: ['UP-TO-DATE'] },
  { kind: 'replicaset', columns: ['DESIRED'] },
  { kind: 'job', columns: ['COMPLETIONS'] },
  { kind: 'endpointslice', columns: ['ADDRESSTYPE'] },
]

/** Matches `deployment.apps/web`, or only the name `web`. */
const nameCellPattern = /^(?:(?<kindPrefix>[a-z][a-z0-9.-]*)\/)?(?<name>.*)$/s
const statefulSetColumnsPattern = /NAME READY AGE\b/
/** Matches the `.apps` in `deployment.apps`. */
const apiGroupPattern = /\..*/s

/**
 * Returns the kind and name of the object in a row. The kind comes from `kind/name`, else from the columns,
 * else from `statedKind`. It is empty if none of these shows it.
 * @param statedKind the kind that a command or heading above the table names
 */
export function identifyTableRow(
  nameCell: string,
  columns: readonly string[],
  statedKind = '',
): { readonly kind: string; readonly name: string } {
  const { kindPrefix, name = '' } = nameCellPattern.exec(nameCell)?.groups ?? {}
  const kind =
    kindPrefix === undefined ? inferTableKind(columns, statedKind) : normalizeObjectKind(kindPrefix)
  return { kind, name }
}

function inferTableKind(tableColumns: readonly string[], statedKind: string): string {
  const match = identifyingColumns.find(({ columns }) =>
    columns.every((column) => tableColumns.includes(column)),
  )
  if (match) return match.kind
  // NAME, READY and AGE suggest a StatefulSet, but custom resources have these columns too, so a stated kind
  // comes first.
  if (statedKind !== '') return statedKind
  return statefulSetColumnsPattern.test(tableColumns.join(' ')) ? 'statefulset' : ''
}

/**
 * Returns a kind in the singular, in lower case and without its API group: `pods`, `po` and `Pod` all become
 * `pod`.
 */
export function normalizeObjectKind(kind: string): string {
  const lowercaseKind = kind.toLowerCase().replace(apiGroupPattern, '')
  const fullName = Object.hasOwn(kindsByShortName, lowercaseKind)
    ? kindsByShortName[lowercaseKind]
    : undefined
  return fullName ?? removePluralEnding(lowercaseKind)
}

/**
 * `policies` becomes `policy`, `ingresses` becomes `ingress`, and `pods` becomes `pod`. `ingress` stays as it
 * is.
 */
function removePluralEnding(word: string): string {
  if (word.endsWith('ies')) return word.replace(/ies$/, 'y')
  if (word.endsWith('sses')) return word.replace(/es$/, '')
  return word.endsWith('ss') ? word : word.replace(/s$/, '')
}
