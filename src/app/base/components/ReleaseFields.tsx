import { installerOf, installWith, toolIds, toolNames } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { fieldIds, SelectInput } from '../../../ui/Field.tsx'
import { LabelledInput } from './LabelledInput.tsx'
import { NameField } from './NameField.tsx'
import { Purpose } from './Purpose.tsx'
import { useWizard } from '../state/store.ts'
import { useDeploymentMode } from '../state/deployment-mode.ts'
import { dispatchEdit } from '../state/dispatch.ts'

const messages = {
  tool: () => t`Installed with`,
  toolHelp: () => t`Decides which commands you get.`,
}

function Tool(): React.JSX.Element {
  const id = 'release-tool'
  return (
    <LabelledInput id={id} title={messages.tool()} help={messages.toolHelp()}>
      <SelectInput
        id={id}
        aria-describedby={fieldIds(id).help}
        value={useWizard(({ config }) => installerOf(config).tool)}
        options={toolIds.map((value) => ({ value, label: toolNames[value].title }))}
        onChange={({ target }) => {
          const tool = toolIds.find((one) => one === target.value)
          if (tool) dispatchEdit((config) => installWith(config, tool))
        }}
      />
    </LabelledInput>
  )
}

/** Fields for facts that a values file lacks: name, namespace, purpose and tool. For a new release, the Install step asks for the tool. */
export function ReleaseFields(): React.JSX.Element {
  const isRunning = useWizard(({ config }) => config.cluster.previous !== null)
  const hasHost = useDeploymentMode() === null
  return (
    <>
      <NameField of="name" />
      {hasHost && <NameField of="namespace" />}
      <Purpose />
      {isRunning && <Tool />}
    </>
  )
}
