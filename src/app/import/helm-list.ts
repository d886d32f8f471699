// Finds the virtual clusters in the pasted output of `helm list`.

/** A virtual cluster in the table of `helm list`. */
export interface ListedRelease {
  readonly name: string
  readonly namespace: string
}

/**
 * Matches the name, namespace and revision at the start of a row, such as `team-a  vcluster-team-a  3 `. It
 * allows only names that Helm accepts, because they become part of commands.
 */
const rowStartPattern = /^(?<name>[a-z\d][a-z\d.-]*)\s+(?<namespace>[a-z\d][a-z\d-]*)\s+\d+\s/
/** Matches the CHART column, such as `vcluster-0.36.1` or `vcluster-k8s-0.19.7`. */
const vclusterChartPattern = /\svcluster(?:-pro)?(?:-(?:k8s|k0s|eks))?-v?\d+\.\d+\.\d/
/** Matches a line that begins values, such as `USER-SUPPLIED VALUES:` or `controlPlane:`. */
const valuesPattern = /^(?:[A-Z-]+ VALUES|[a-z]\w*):(?:\s|$)/m

/**
 * Lists the releases of a vCluster chart in the table. Returns an empty list if the text also contains Helm
 * values, because the import then opens those values instead.
 */
export function parseHelmList(text: string): readonly ListedRelease[] {
  if (valuesPattern.test(text)) return []
  const releases: ListedRelease[] = []
  for (const line of text.split('\n')) {
    const { name, namespace } = rowStartPattern.exec(line.trim())?.groups ?? {}
    if (!name || !namespace) continue
    if (vclusterChartPattern.test(line)) releases.push({ name, namespace })
  }
  return releases
}
