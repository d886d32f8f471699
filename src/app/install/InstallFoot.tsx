import { scriptText } from '../../core/exchange/installers/index.ts'
import { Button } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { useReadiness } from '../base/state/readiness.ts'
import { useDelivery } from '../export/delivery.ts'
import { messages as exportMessages } from '../export/messages.ts'
import { save } from '../export/save.ts'
import { mainStep } from './InstallSteps.tsx'
import { messages } from './messages.ts'

/** The action of the last step, at the foot of the page: copy the install command, or save what it needs. */
export default function InstallFoot(): React.JSX.Element {
  const delivery = useDelivery('tool')
  const { steps, files, own, problem, request } = delivery
  const isRunning = request.config.cluster.previous !== null
  const variant = useReadiness().isInstallable && !isRunning ? 'primary' : 'plain'
  // Commands that read files mean nothing without them.
  if (isRunning || problem !== null || steps.some(({ readsFiles }) => readsFiles))
    return (
      <Button
        variant={variant}
        icon="download"
        disabled={problem !== null}
        onClick={() => void save('tool', { isChoiceShown: true })}
      >
        {own || problem !== null ? messages.downloadFiles() : exportMessages.download(files)}
      </Button>
    )
  const step = mainStep(delivery)
  return (
    <CopyButton
      text={() => (step ? scriptText(step.script) : '')}
      variant={variant}
      label={messages.copyCommand()}
      disabled={!step}
      size="medium"
    />
  )
}
