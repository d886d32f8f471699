import { t } from '../../../i18n/index.ts'
import { planMachines } from '../../cluster/assumptions/machines.ts'
import { buildAlertSections } from './alerts.ts'
import { writeBackupSection, writeDamagedDatabaseSection, writeRestoreSection } from './back-up.ts'
import { addHostGuardsToBlocks } from './host-guard.ts'
import { writeCertificatesSection } from './certificates.ts'
import { writeConnectSection, writeDnsSection, writeJoinNodesSection } from './connect.ts'
import { writeFailuresSection } from './failures.ts'
import { writeInstallSection } from './install.ts'
import { writeFailoverSection } from './fail-over.ts'
import { writeImmutableSettingsSection } from './operate.ts'
import { writePrerequisitesSection } from './prerequisites.ts'
import { writeRemoveSection } from './remove.ts'
import { writeScaleSection } from './scale.ts'
import { type RunbookContext, collectRunbookContext, type RunbookInput } from './runbook-context.ts'
import { writeFirstPodSection, writeUpgradeSection } from './use.ts'
import { writeVerifySection } from './verify.ts'
import { buildHostlessRunbookSections } from './without-host.ts'
import { type Runbook, type RunbookSection, type SectionWriter, runbookBlock } from './write.ts'
export { type RunbookBlock, type Runbook, type RunbookSection } from './write.ts'
export { type RunbookInput } from './runbook-context.ts'
export { escapeMarkdownText, formatRunbookMarkdown, formatMarkdownTableRow } from './markdown.ts'

// A runbook has the commands to install, back up, upgrade and repair one virtual cluster. This file puts its
// sections together.

/**
 * Builds the sections of a virtual cluster on a host cluster, in order. Each function returns one section, or
 * null if it does not apply. Only the alerts have several sections.
 */
const sectionBuilders: readonly (SectionWriter | typeof buildAlertSections)[] = [
  writePrerequisitesSection,
  writeInstallSection,
  writeVerifySection,
  writeDnsSection,
  writeConnectSection,
  writeJoinNodesSection,
  writeFirstPodSection,
  writeBackupSection,
  writeRestoreSection,
  writeDamagedDatabaseSection,
  writeUpgradeSection,
  writeCertificatesSection,
  writeFailuresSection,
  buildAlertSections,
  writeFailoverSection,
  writeScaleSection,
  writeImmutableSettingsSection,
  writeRemoveSection,
]

/**
 * Creates the runbook of a configuration, from checks before the installation to its removal. Names in
 * commands come from the rendered manifests or follow the control plane's own rules. Passwords and addresses
 * that only the user knows are capitals or shell variables.
 */
export function buildRunbook(input: RunbookInput): Runbook {
  const { name, namespace } = input.config.release
  const { chartVersion } = input.catalog
  const context = collectRunbookContext(input)
  // Only Standalone and the Docker driver, which run without a host cluster, have machines.
  const machines = planMachines(input.config)
  const title = t`Runbook: ${name} in ${namespace}, vCluster ${chartVersion}`

  const hasControlPlane = context !== null
  if (!hasControlPlane) return { title, sections: [buildNoRunbookSection(input)] }
  if (!machines) return { title, sections: buildHostedSections(context) }
  return {
    title: t`Runbook: ${name}, vCluster ${chartVersion}`,
    sections: buildHostlessRunbookSections({ ...input, machines }),
  }
}

function buildHostedSections(context: RunbookContext): readonly RunbookSection[] {
  const sections = sectionBuilders.flatMap((buildSection) => buildSection(context) ?? [])
  return sections.map((section) => ({ ...section, blocks: addHostGuardsToBlocks(context, section.blocks) }))
}

/** Builds the single section that says why the chart renders no control plane. */
function buildNoRunbookSection({ view }: RunbookInput): RunbookSection {
  const [rejection] = view.helmRejections
  const reason = rejection
    ? t`The chart rejects this configuration: ${rejection.message}`
    : t`The chart renders no control plane for this configuration.`
  return { id: 'missing', title: t`No runbook yet`, blocks: [runbookBlock.warning(reason)] }
}
