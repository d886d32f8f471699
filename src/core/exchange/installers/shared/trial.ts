import type { Release } from '../../../config.ts'
import type { RenderedInstallation } from '../../../cluster/topology/images/images.ts'
import {
  type Script,
  type Shell,
  buildScriptWithInput,
  buildShellScript,
  isPasteable,
} from '../../../text/shell/script.ts'
import { buildTrialManifests } from '../../../cluster/topology/trial/objects.ts'
import { dumpManifests } from '../../../text/values/write-yaml.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { formatEnsureNamespaceCommand } from '../../../text/shell/ensure-namespace.ts'
import { listObjectsOfManifests } from '../../../cluster/topology/workloads.ts'

export interface TrialScripts {
  readonly createNamespace: Script
  /** Contains the objects, and creates nothing. */
  readonly dryRun: Script
}

/** Returns null if the chart is not rendered. */
export function buildTrialScripts(
  installation: RenderedInstallation,
  release: Release,
  shell: Shell,
): TrialScripts | null {
  const manifests = buildTrialManifests(installation, release)
  if (manifests.length === 0) return null
  const yaml = dumpManifests(manifests)
  // A terminal acts on a tab in a block of YAML. JSON escapes it.
  const input = isPasteable(yaml)
    ? yaml
    : `${JSON.stringify({ apiVersion: 'v1', kind: 'List', items: listObjectsOfManifests(manifests) }, null, 2)}\n`
  const readingCommand = formatCommandText('kubectl create', ['--dry-run', 'server'], ['--filename', '-'])
  return {
    createNamespace: buildShellScript(formatEnsureNamespaceCommand(release.namespace), shell),
    dryRun: buildScriptWithInput({ readingCommand, input }, shell),
  }
}
