import {
  resolveInstaller,
  buildInstallerPatch,
  installerIds,
  installerTraitsById,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { buildFieldIds, SelectInput } from '../../../ui/Field.tsx'
import { LabelledInput } from './LabelledInput.tsx'
import { NameField } from './NameField.tsx'
import { Purpose } from './Purpose.tsx'
import { useWizard } from '../state/store.ts'
import { useDeploymentMode } from '../state/deployment-mode.ts'
import { dispatchEdit } from '../state/dispatch.ts'

// The fields for what a values file does not contain: the name and namespace of the release, its purpose, and
// the tool that installs it.

const messages = {
  tool: () => t`Installed with`,
  toolHelp: () => t`Decides which commands you get.`,
}

function ToolField(): React.JSX.Element {
  const id = 'release-tool'
  return (
    <LabelledInput id={id} title={messages.tool()} help={messages.toolHelp()}>
      <SelectInput
        id={id}
        aria-describedby={buildFieldIds(id).help}
        value={useWizard(({ config }) => resolveInstaller(config).tool)}
        options={installerIds.map((value) => ({ value, label: installerTraitsById[value].title }))}
        onChange={({ target }) => {
          const tool = installerIds.find((toolId) => toolId === target.value)
          if (tool) dispatchEdit((config) => buildInstallerPatch(config, tool))
        }}
      />
    </LabelledInput>
  )
}

/** The tool is shown only for a running release. For a new one, the Install step asks for it. */
export function ReleaseFields(): React.JSX.Element {
  const isRunning = useWizard(({ config }) => config.cluster.previous !== null)
  // The mode is null unless vCluster runs without a host cluster (Standalone or Docker).
  const hasHost = useDeploymentMode() === null
  return (
    <>
      <NameField of="name" />
      {hasHost && <NameField of="namespace" />}
      <Purpose />
      {isRunning && <ToolField />}
    </>
  )
}
