import { formatCommandText } from '../../../core/index.ts'

/** Helm's record of a release is deleted with its namespace, but the chart's ClusterRole is not. */
export const listChartRolesCommand = formatCommandText(
  'kubectl get',
  'clusterroles',
  ['--selector', 'app=vcluster'],
  ['--output', 'custom-columns=NAME:.metadata.name,CHART:.metadata.labels.chart'],
)
