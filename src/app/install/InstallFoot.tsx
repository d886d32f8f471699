import { scriptText } from '../../core/exchange/targets/targets.ts'
import { Button } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { useStanding } from '../base/readiness.ts'
import { comingConfig, useWizard } from '../base/store.ts'
import { saveMain } from '../export/save-main.ts'
import { mainStep, sayCopied } from './InstallSteps.tsx'
import { messages } from './messages.ts'
import { useSecrets } from '../export/use-secrets.ts'
import { useAsksFirst, useGuide } from './use-guide.ts'

/** The actions of the last step, at the foot of the page: copy the install command, or save what it needs. */
export default function InstallFoot(): React.JSX.Element {
  const isRunning = useWizard((state) => comingConfig(state).cluster.previous !== null)
  const secrets = useSecrets()
  const guide = useGuide(secrets)
  const save = (): void => saveMain(isRunning ? undefined : secrets.choice)
  const asksFirst = useAsksFirst()
  const { isInstallable } = useStanding()
  const isOff = asksFirst || !isInstallable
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
      <>
        {file && more.length === 0 && (
          <CopyButton
            text={() => file.text}
            variant="plain"
            label={messages.copyFile()}
            disabled={isOff}
            onCopied={() => sayCopied(messages.fileCopied())}
          />
        )}
        <Button variant="primary" icon="download" disabled={isOff} onClick={save}>
          {file && more.length === 0 ? messages.download(file.name) : messages.downloadFiles()}
        </Button>
      </>
    )
  return (
    <>
      {!asksFirst && <Button onClick={save}>{messages.download('values.yaml')}</Button>}
      <CopyButton
        text={() => (step ? scriptText(step.script) : '')}
        variant="primary"
        label={messages.copyCommand()}
        disabled={isOff || !step}
        onCopied={() => sayCopied(messages.commandCopied())}
      />
    </>
  )
}
