import { t } from '../../../../i18n/index.ts'
import type { JsonObject } from '../../../text/json.ts'
import { formatInlineCommand } from '../../../text/shell/command.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import { toYamlFileName } from '../../../tool-names.ts'
import { chartSource } from '../shared/commands.ts'
import {
  buildNamespaceObject,
  type DownloadInput,
  type DownloadResult,
  formatYamlDocuments,
} from '../shared/target.ts'
import { buildDownloadValues, ensureNonEmptyValues } from '../shared/download-values.ts'
import { listInstallWarnings } from '../shared/install-warnings.ts'

// Writes the objects with which Cluster API installs a virtual cluster.

const kind = 'VCluster'
const apiVersion = 'infrastructure.cluster.x-k8s.io/v1alpha1'

/**
 * Returns a Cluster that uses the VCluster of the same name and namespace as control plane and
 * infrastructure.
 */
function buildCluster(name: string, namespace: string): JsonObject {
  return {
    apiVersion: 'cluster.x-k8s.io/v1beta1',
    kind: 'Cluster',
    metadata: { name, namespace },
    spec: { controlPlaneRef: { apiVersion, kind, name }, infrastructureRef: { apiVersion, kind, name } },
  }
}

/**
 * Writes the resources of the Cluster API provider for vCluster (loft-sh/cluster-api-provider-vcluster). Its
 * controller installs the chart as a release with the name and namespace of the VCluster; since provider
 * 0.2.0, it supports chart 0.20 and later. Values are text, which preserves nulls.
 */
export function buildClusterApiFiles(input: DownloadInput): DownloadResult {
  const { config, catalog, view } = input
  const { name, namespace } = config.release
  const { allValues } = buildDownloadValues(input)
  const vcluster: JsonObject = {
    apiVersion,
    kind,
    metadata: { name, namespace },
    spec: {
      helmRelease: {
        chart: {
          name: chartSource.chart,
          repo: chartSource.repository,
          version: catalog.chartVersion,
        },
        values: dumpYaml(ensureNonEmptyValues(allValues)),
      },
    },
  }
  const objects = [buildNamespaceObject(config.release), buildCluster(name, namespace), vcluster]
  const hasPrivateNodes = getAtPath(view.minimalOverrides, ['privateNodes', 'enabled']) === true
  return {
    ok: true,
    files: [
      { name: toYamlFileName(input.config.release), text: formatYamlDocuments(objects), language: 'yaml' },
    ],
    notes: [
      ...listInstallWarnings(input),
      t`Requires version 0.2.0 or later of the provider: ${formatInlineCommand('clusterctl init', ['--infrastructure', 'vcluster'])}. It installs into the cluster in which it runs.`,
      t`kubectl warns that cluster.x-k8s.io/v1beta1 is deprecated, but provider 0.2 supports no other version. Cluster API may remove it in 2027: check for a new provider release before you upgrade Cluster API.`,
      ...(hasPrivateNodes
        ? [
            t`This VCluster includes no machines: join private nodes as without Cluster API. Machines require provider 0.3, a pre-release with its own kinds.`,
          ]
        : []),
    ],
  }
}
