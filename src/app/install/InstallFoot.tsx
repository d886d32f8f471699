import { joinScriptParts } from '../../core/exchange/installers/index.ts'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/ExportButtons.tsx'
import { useReadiness } from '../base/state/readiness.ts'
import { useWizard } from '../base/state/store.ts'
import { useDelivery } from '../export/delivery.ts'
import { messages as exportMessages } from '../export/messages.ts'
import { downloadParcel } from '../export/save.ts'
import { findMainInstallStep } from './InstallSteps.tsx'
import { messages } from './messages.ts'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'

const ApplyFoot = createLazyComponent(() => import('../changes/ApplyFoot.tsx'), { fallback: null })

/**
 * The footer button of the last step, which is "Install" for a new virtual cluster and "Apply" for a running
 * one.
 */
export default function InstallFoot(): React.JSX.Element {
  const isRunning = useWizard(({ config }) => config.cluster.previous !== null)
  return isRunning ? <ApplyFoot /> : <InstallAction />
}

/** Copies the install command or, if the commands read files, downloads those files. */
function InstallAction(): React.JSX.Element {
  const delivery = useDelivery('tool')
  const { steps, files, problem } = delivery
  const variant = useReadiness().isInstallable ? 'primary' : 'plain'
  if (problem !== null || steps.some(({ readsFiles }) => readsFiles))
    return (
      <Button
        variant={variant}
        icon="download"
        disabled={problem !== null}
        onClick={() => void downloadParcel('tool', { isChoiceShown: true })}
      >
        {problem !== null ? messages.downloadFiles() : exportMessages.download(files)}
      </Button>
    )
  const step = findMainInstallStep(delivery)
  const preparation = steps.find(({ id }) => id === 'prepare')
  // Copy the preparation together with the main step only if it uses the same shell and has no note, which
  // the user would have to read first.
  const canCopyTogether =
    !preparation || (preparation.note === '' && preparation.script.shell === step?.script.shell)
  const stepsToCopy = canCopyTogether ? [preparation, step] : [step]
  const scriptsToCopy = stepsToCopy
    .filter((part) => part !== undefined)
    .map((part) => joinScriptParts(part.script))
  return (
    <CopyButton
      getText={() => scriptsToCopy.join('\n')}
      variant={variant}
      label={canCopyTogether || !step ? messages.copyCommand() : t`Copy step ${steps.indexOf(step) + 1}`}
      disabled={!step}
      size="medium"
    />
  )
}
