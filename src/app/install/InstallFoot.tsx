import { scriptText } from '../../core/exchange/targets/targets.ts'
import { Button } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { useReadiness } from '../base/state/readiness.ts'
import { useWizard } from '../base/state/store.ts'
import { saveMain } from '../export/save-main.ts'
import { mainStep } from './InstallSteps.tsx'
import { messages } from './messages.ts'
import { useSecrets } from '../export/use-secrets.ts'
import { useGuide } from './use-guide.ts'

/** The action of the last step, at the foot of the page: copy the install command, or save what it needs. */
export default function InstallFoot(): React.JSX.Element {
  const isRunning = useWizard((state) => state.config.cluster.previous !== null)
  const secrets = useSecrets()
  const guide = useGuide(secrets)
  const save = (): void => saveMain(isRunning ? undefined : secrets.choice)
  const variant = useReadiness().isInstallable ? 'primary' : 'plain'
  if (isRunning || typeof guide === 'string')
    return (
      <Button icon="download" onClick={save}>
        {messages.downloadFiles()}
      </Button>
    )
  const { steps, files, inFile } = guide
  const step = mainStep(guide)
  const [file, ...more] = files
  // The files of these tools contain the values; their commands mean nothing without them.
  if (steps.some(({ id, readsFiles }) => id !== 'see' && readsFiles) && inFile === null)
    return (
      <Button variant={variant} icon="download" onClick={save}>
        {file && more.length === 0 ? messages.download(file.name) : messages.downloadFiles()}
      </Button>
    )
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
