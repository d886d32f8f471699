import { useId } from 'react'
import { buildInstallerPatch, isInstallerId } from '../../core/index.ts'
import {
  findFleetSupport,
  findHostlessInstaller,
  type DownloadFormatId,
  downloadFormatIds,
  getDownloadFormat,
} from '../../core/exchange/installers/index.ts'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { SelectInput } from '../../ui/Field.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { toLegacyInstallerId } from '../base/state/initial-config.ts'
import { getWizardState } from '../base/state/store.ts'
import { setExportOptions } from '../export/export-options.ts'
import { messages } from './messages.ts'

// The question "Install with" on the Install step. It selects the target for which files and commands are
// generated. A target is an installer, such as Helm or Flux, or a plain format, such as rendered manifests.

interface TargetChoiceProps {
  readonly targetId: DownloadFormatId
  /** Whether the configuration installs several virtual clusters. */
  readonly isFleet: boolean
}

/**
 * The targets that can install several virtual clusters are also the most common ones, so each has its own
 * button.
 */
const buttonTargetIds = downloadFormatIds.filter((id) => findFleetSupport(id))

/** These targets are in a list that the button "More" reveals. */
const moreTargetIds = downloadFormatIds.filter(
  (id) => !buttonTargetIds.includes(id) && installsOnHostCluster(id),
)

const moreButtonValue = 'more'
const initialMoreTargetId = 'manifests'

export function TargetChoice({ targetId, isFleet }: TargetChoiceProps): React.JSX.Element {
  const selectId = useId()
  const isMoreSelected = moreTargetIds.includes(targetId)
  const buttonOptions = buttonTargetIds.map(toOption)
  if (!isFleet) buttonOptions.push({ value: moreButtonValue, label: messages.more() })
  return (
    <>
      <LabelledRow title={messages.installWith()} data-tools>
        <SegmentedControl
          name="tool"
          label={messages.installWith()}
          options={buttonOptions}
          value={isMoreSelected ? moreButtonValue : targetId}
          onChange={(value) => selectTarget(value === moreButtonValue ? initialMoreTargetId : value)}
        />
      </LabelledRow>
      {isMoreSelected && (
        <LabelledRow title={messages.moreTools()} htmlFor={selectId}>
          <SelectInput
            id={selectId}
            options={moreTargetIds.map(toOption)}
            value={targetId}
            onChange={(event) => selectTarget(event.target.value)}
          />
        </LabelledRow>
      )}
    </>
  )
}

/**
 * The plain values file installs nothing. Standalone and Docker have no host cluster, and are selected on the
 * Start step.
 */
function installsOnHostCluster(targetId: DownloadFormatId): boolean {
  return targetId !== 'values' && !findHostlessInstaller(getDownloadFormat(targetId))
}

function toOption(targetId: DownloadFormatId): { readonly value: string; readonly label: string } {
  return { value: targetId, label: getDownloadFormat(targetId).title }
}

/** Saves the target in the export options. The config records it only if it is an installer. */
function selectTarget(targetId: string): void {
  if (isInstallerId(targetId)) dispatchEdit(buildInstallerPatch(getWizardState().config, targetId))
  else dispatchEdit({ cluster: { tool: undefined } })
  // Saved export options use an older spelling, such as `argocd` for `argo-cd`.
  setExportOptions({ target: toLegacyInstallerId(targetId) })
}
