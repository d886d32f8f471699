import { t } from '../../../../i18n/index.ts'
import { isUpstreamImage, resolveImageName } from '../../../cluster/topology/images/images.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import type { RawFinding } from '../../engine/rule.ts'

/** For any image but upstream's, lowers the error that a name or tag does not exist to a warning. */
export function limitToUpstreamImage(values: JsonObject, imagePath: Path, finding: RawFinding): RawFinding {
  const imageName = resolveImageName(values, imagePath)
  if (isUpstreamImage(imageName)) return finding
  return {
    ...finding,
    severity: 'warning',
    stops: 'nothing',
    title: t`This image may not exist`,
    message: t`If ${imageName} is a copy of upstream’s image: ${finding.message}`,
  }
}
