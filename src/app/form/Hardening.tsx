import { useId } from 'react'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import { Panel } from '../../ui/Panel.tsx'
import { isHardened } from '../../wizard/steps/isolation/hardening.ts'
import { AlsoChangedSettingsNote } from '../base/components/AlsoChangedSettingsNote.tsx'
import { dispatchAnswer } from '../base/state/dispatch.ts'
import { useWizard, waitForState } from '../base/state/store.ts'
import styles from './StepPage.module.css'
import { RichText } from '../../ui/Text.tsx'
import { openField } from '../base/routing/open-field.ts'

// The button on the Isolation step that turns all limits for tenants on shared nodes on, or off again.

const messages = {
  title: () => t`Harden shared nodes`,
  help: () => t`Sets the limits below, and stops syncing what bypasses them.`,
  boundary: () =>
    t`Pods on shared nodes still share a kernel. Give untrusted tenants <nodes>private nodes</nodes>, or at least a <sandbox>sandboxed runtime</sandbox>.`,
  guide: () =>
    t`Unlike vCluster’s hardening guide, this adds no admission control and does not turn off real nodes.`,
  apply: () => t`Turn on all`,
  takeBack: () => t`Turn off again`,
}

const controlId = 'hardening'

const createFieldLink = (path: string) => (words: string) => (
  <Button variant="link" onClick={() => openField(path.split('.'))}>
    {words}
  </Button>
)
const marks = {
  nodes: createFieldLink('privateNodes.enabled'),
  sandbox: createFieldLink('sync.toHost.pods.runtimeClassName'),
}

export function Hardening(): React.JSX.Element {
  const id = useId()
  const isApplied = useWizard(({ config, view }) => isHardened(config, view))
  return (
    <Panel>
      <LabelledRow
        title={messages.title()}
        titleId={id}
        note={messages.help()}
        noteId={`${id}-help`}
        below={
          <>
            <p className={styles['remark']}>
              <RichText text={messages.boundary()} marks={marks} /> {messages.guide()}
            </p>
            <AlsoChangedSettingsNote controlId={controlId} stepId="isolation" />
          </>
        }
      >
        {/* The size of the quota depends on the rendered pods. */}
        <Button
          aria-describedby={`${id} ${id}-help`}
          onClick={() =>
            void waitForState(({ areRulesLoaded }) => areRulesLoaded).then(() =>
              dispatchAnswer(controlId, isApplied ? 'off' : 'on'),
            )
          }
        >
          {isApplied ? messages.takeBack() : messages.apply()}
        </Button>
      </LabelledRow>
    </Panel>
  )
}
