// Finds the name and the namespace of the Kubernetes object that an error message mentions.

export interface MentionedObjectName {
  readonly name: string | undefined
  readonly namespace: string | undefined
}

/** Match messages that name an object together with its namespace. */
const qualifiedNamePatterns: readonly RegExp[] = [
  /for release (?<namespace>[a-z0-9-]+)\/(?<name>[a-z0-9-]+)/,
  /system:serviceaccount:(?<namespace>[a-z0-9-]+):vc-(?:workload-)?(?<name>[a-z0-9-]+)/,
  /\bpod(?:[= ]|: ")(?<name>[a-z0-9-]+)_(?<namespace>[a-z0-9-]+)\(/,
  /assigned (?<namespace>[a-z0-9-]+)\/(?<name>[a-z0-9.-]+) to/,
]

/** The ways in which messages name a pod or workload. The only group of each is the name. */
const workloadNameForms: readonly RegExp[] = [
  /\bpods? "([a-z0-9.-]+)"/, // pod "web"
  /\bpod\/([a-z0-9.-]+)/, // pod/web
  /create Pod (\S+) in StatefulSet/,
  /StatefulSet\.apps "([^"]+)"/,
  /(?:statefulset|deployment|replicaset)\/([a-z0-9.-]+)/, // deployment/web
  /pods?\/"([a-z0-9.-]+)"/, // pods/"web"
  /(?:\b[Pp]od|\b[Ll]og) (?:\w+ )?"?([a-z0-9][a-z0-9-]*-\d+)\b/, // Pod web-0, log of web-0
]

/** All forms are joined, so that the name that comes first in the message wins. */
const workloadNamePattern = new RegExp(workloadNameForms.map(({ source }) => source).join('|'))

const namespacePatterns: readonly RegExp[] = [
  /-n "(?<namespace>[a-z0-9-]+)"/,
  /namespaces? "?(?<namespace>[a-z0-9-]+)"?(?: because| exists| not found|$|;)/,
]

/** Returns the name `web-0` and the namespace `shop` for "Successfully assigned shop/web-0 to node-1". */
export function findMentionedObjectName(message: string): MentionedObjectName {
  const qualifiedName = matchFirstPattern(qualifiedNamePatterns, message)
  if (qualifiedName) return { name: qualifiedName['name'], namespace: qualifiedName['namespace'] }
  return {
    name: findWorkloadName(message),
    namespace: matchFirstPattern(namespacePatterns, message)?.['namespace'],
  }
}

function findWorkloadName(message: string): string | undefined {
  // Only the form that has matched fills its group. The other groups are undefined.
  const [, ...groups] = workloadNamePattern.exec(message) ?? []
  const name = groups.find(Boolean)
  // A pod that was never created lacks the last part of its name, as in `web-5d9c-`.
  return name?.replace(/-$/, '')
}

/** Returns the named groups of the first pattern that matches. */
function matchFirstPattern(patterns: readonly RegExp[], message: string): Record<string, string> | undefined {
  for (const pattern of patterns) {
    const match = pattern.exec(message)
    if (match) return match.groups
  }
  return undefined
}
