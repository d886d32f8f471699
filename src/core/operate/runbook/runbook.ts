import { t } from '../../../i18n/index.ts'
import { planMachines } from '../../cluster/assumptions/machines.ts'
import { buildAlertSections } from './alerts.ts'
import { writeBackupSection, writeDamagedDatabaseSection, writeRestoreSection } from './back-up.ts'
import { addHostGuardsToBlocks } from './host-guard.ts'
import {
  writeConnectSection,
  writeDnsSection,
  writeInstallSection,
  writeJoinNodesSection,
} from './install.ts'
import { writeFailoverSection } from './fail-over.ts'
import { writeCertificatesSection, writeFailuresSection, writeImmutableSettingsSection } from './operate.ts'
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
 * The writers of the sections for a virtual cluster that has a host cluster, in order. Each returns one
 * section or null, except that of the alerts, which returns several.
 */
const sectionWriters: readonly (SectionWriter | typeof buildAlertSections)[] = [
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

function explainMissingRunbook({ view }: RunbookInput): RunbookSection {
  const [rejection] = view.helmRejections
  return {
    id: 'missing',
    title: t`No runbook yet`,
    blocks: [
      runbookBlock.warning(
        rejection
          ? t`The chart rejects this configuration: ${rejection.message}`
          : t`The chart renders no control plane for this configuration.`,
      ),
    ],
  }
}

/**
 * Creates the runbook of a configuration, from checks before the installation to its removal. Names in
 * commands come from the rendered manifests or follow the control plane's own rules. Passwords and addresses
 * that only the reader knows are capitals or shell variables. If no control plane is rendered, a single
 * section says why.
 */
export function buildRunbook(input: RunbookInput): Runbook {
  const { release } = input.config
  const facts = collectRunbookContext(input)
  // Only Standalone and the Docker driver have machines. They have no host cluster, and so other sections.
  const machines = planMachines(input.config)
  if (facts && machines)
    return {
      title: t`Runbook: ${release.name}, vCluster ${input.catalog.chartVersion}`,
      sections: buildHostlessRunbookSections({ ...input, machines }),
    }
  return {
    title: t`Runbook: ${release.name} in ${release.namespace}, vCluster ${input.catalog.chartVersion}`,
    sections: facts ? buildHostedSections(facts) : [explainMissingRunbook(input)],
  }
}

const buildHostedSections = (facts: RunbookContext): readonly RunbookSection[] =>
  sectionWriters
    .flatMap((writer) => writer(facts) ?? [])
    .map((section) => ({ ...section, blocks: addHostGuardsToBlocks(facts, section.blocks) }))
