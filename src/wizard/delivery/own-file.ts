import { secretPlaceholder } from '../../core/exchange/share/index.ts'
import { type TargetFile, targetOf } from '../../core/exchange/installers/index.ts'
import { t } from '../../i18n/index.ts'
import type { Delivery } from './deliver.ts'
import type { BoundChart, DeliveryRequest } from './request.ts'
import { secretSentences } from './file-notes.ts'

/** The user's HelmRelease, Application or Terraform file, with the present version and values. */
export interface OwnFiles {
  readonly files: readonly TargetFile[]
  /** What remains to be done by hand. */
  readonly todo: readonly string[]
}

/** Whether the user opened the file from which the tool installs. Helm and the vCluster CLI need the values alone. */
export const hasOwnFile = ({ config, catalog, parcel, target }: DeliveryRequest): boolean =>
  parcel === 'tool' &&
  config.cluster.previous?.file !== undefined &&
  !catalog.own &&
  !targetOf(target).pastedValues

/** Puts the user's own file in place of the generated ones. It is not part of `deliver`, because its readers load on demand. */
export async function ownFiles(
  request: DeliveryRequest,
  delivery: Delivery,
  chart: BoundChart,
): Promise<OwnFiles> {
  const generated = { files: delivery.files, todo: [] }
  const config = delivery.choice === 'included' ? request.config : delivery.found.redacted
  const [file, main] = [config.cluster.previous?.file, delivery.files[0]]
  if (!hasOwnFile(request) || file === undefined || !main) return generated
  const [values, version] = [chart.derive(config).valuesYaml, request.catalog.chartVersion]
  const { rewriteFile } = await import('../../core/exchange/import/rewrite.ts')
  const rewritten = await rewriteFile(file, { release: config.release.name, values, version })
  if (!rewritten) return generated
  const { text, open } = rewritten
  const valuesFile: TargetFile = { name: 'values.yaml', text: values, language: 'yaml' }
  const files = [{ ...main, text }, ...(open.includes('values') ? [valuesFile] : [])]
  const todo = [
    open.includes('values') &&
      t`Your file reads its values from another source. Copy those of values.yaml there.`,
    open.includes('version') && t`Set version ${version} in the chart source that your file refers to.`,
    files.some((saved) => saved.text.includes(secretPlaceholder)) && secretSentences.hidden(),
  ]
  return { files, todo: todo.filter((sentence) => sentence !== false) }
}
