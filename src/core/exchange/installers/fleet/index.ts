import { t } from '../../../../i18n/index.ts'
import type { Catalog } from '../../../chart/catalog/catalog.ts'
import type { Config, Fleet } from '../../../config.ts'
import { writeOverridesIntoText } from '../../../revise-text.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { removeFileHeader } from '../../../text/values/file-header.ts'
import { appendPrivateSettingsComment, splitSecrets } from '../../../text/values/split-secrets.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import { addPrivateIgnoreFile } from '../shared/private-files.ts'
import { buildFleetMemberValues, splitFleetValues } from './split.ts'
import type { FleetOutput, FleetSupport } from './writer.ts'

export { placeholderRelease, insertPlaceholderReleaseName } from './split.ts'
export { buildFleetInstallSteps } from './steps.ts'
export type { FleetOutput } from './writer.ts'

// Entry point for fleets. A fleet is a group of virtual clusters with shared values: either a list of names,
// or one for each pull request.

export interface FleetRequest {
  readonly fleet: Fleet
  readonly config: Config
  readonly catalog: Pick<Catalog, 'chartVersion'>
  /** The values file of the form, for its comments. */
  readonly text: string
  /**
   * The values that the form produces for a made-up release name (`probe.name`). Each setting that contains
   * that name differs between the virtual clusters.
   */
  readonly probed: JsonObject
  /** The settings that go into private files. */
  readonly secretPaths?: readonly Path[]
}

/**
 * Returns the files that install a fleet with a tool, or a message that says why there are
 * none.
 */
export function writeFleet(
  support: FleetSupport | null,
  { fleet, config, catalog: { chartVersion }, text, probed, secretPaths = [] }: FleetRequest,
): FleetOutput | string {
  const write = fleet.kind === 'several' ? support?.writeNamedFleet : support?.writePullRequestFleet
  if (!write)
    return t`The wizard has no files for pull requests with this tool. Choose Argo CD, Helm or the vCluster CLI.`
  if (fleet.kind === 'several' && fleet.names.length === 0) return t`Enter at least one name.`
  const { plain: publicValues, secret: secretValues } = splitSecrets(probed, secretPaths)
  const getSecretValues =
    secretPaths.length > 0 ? (name: string) => buildFleetMemberValues(secretValues, name) : null
  const split = splitFleetValues(publicValues)
  // `writeOverridesIntoText` changes the user's text to the shared values, and keeps its comments.
  const sharedYaml =
    Object.keys(split.sharedValues).length > 0
      ? writeOverridesIntoText(text, split.sharedValues)
      : dumpYaml({})
  // The file header is removed, because it names a single release.
  const sharedText = appendPrivateSettingsComment(removeFileHeader(sharedYaml), probed, secretPaths)
  const output = write({
    ...split,
    getSecretValues,
    fleet,
    config,
    chartVersion,
    sharedValuesYaml: sharedText,
  })
  return { ...output, files: addPrivateIgnoreFile(output.files) }
}
