/** A virtual cluster in the table of `helm list`. */
export interface ListedRelease {
  readonly name: string
  readonly namespace: string
}

/** Name, namespace and revision. Only names that Helm accepts, because they become part of commands. */
const rowStart = /^([a-z\d][a-z\d.-]*)\s+([a-z\d][a-z\d-]*)\s+\d+\s/
const ourChart = /\svcluster(?:-pro)?(?:-(?:k8s|k0s|eks))?-v?\d+\.\d+\.\d/
const values = /^(?:[A-Z-]+ VALUES|[a-z]\w*):(?:\s|$)/m

/** The virtual clusters in the output of `helm list`. Empty if the text also has values, which can be opened. */
export function listedReleases(text: string): readonly ListedRelease[] {
  if (values.test(text)) return []
  return text.split('\n').flatMap((line) => {
    const [, name, namespace] = rowStart.exec(line.trim()) ?? []
    return name && namespace && ourChart.test(line) ? [{ name, namespace }] : []
  })
}
