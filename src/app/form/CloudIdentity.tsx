import { Fragment } from 'react'
import { useController } from 'react-hook-form'
import * as z from 'zod/mini'
import { create } from 'zustand'
import { t } from '../../i18n/index.ts'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { CommandBlock } from '../../ui/Commands.tsx'
import { CopyButton } from '../../ui/ExportButtons.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import {
  findHostServiceAccount,
  identityMethods,
  parseServiceAccount,
  type ServiceAccount,
} from '../../core/operate/runbook/cloud-identity.ts'
import { LabelledText } from '../base/components/LabelledInput.tsx'
import { buildValidationRules } from '../base/form/field.ts'
import { pageForm } from '../base/form/form.ts'
import { useDeepEqualSelector, useWizard } from '../base/state/store.ts'
import styles from './CloudIdentity.module.css'

// Helps to give a service account of the virtual cluster a cloud identity. The user enters its name, and gets
// the name that it has on the host cluster, with the steps to bind that at the cloud provider.

const messages = {
  account: () => t`Service account`,
  accountHelp: () => t`In the virtual cluster, as NAMESPACE/NAME. Not part of the values.`,
  invalid: () => t`Enter a namespace and a name in lowercase, such as shop/uploader.`,
  unmapped: () => t`No namespace mapping fits, so this service account is not synced.`,
  onHost: () => t`On the host cluster`,
  inNamespace: (namespace: string) => t`In the namespace ${namespace}.`,
  hostName: () => t`the name on the host cluster`,
  method: () => t`Cloud binding`,
}

const fieldId = 'cloud-identity-account'
const rules = buildValidationRules(
  z.string().check(z.refine((text) => !text || parseServiceAccount(text), { error: messages.invalid })),
)

/** The choice survives a change of step, but is not stored in any file, link or draft. */
const useChosenMethod = create(() => ({ method: '' }))

interface BindingProps {
  /** The synced service account on the host cluster. */
  readonly onHost: ServiceAccount
  /** The original in the virtual cluster. */
  readonly inside: ServiceAccount
}

/**
 * Shows how to bind the identity at the cloud provider. If the provider is unknown, all methods are offered.
 */
function Binding({ onHost, inside }: BindingProps): React.JSX.Element {
  const platform = useWizard(({ config }) => config.cluster.platform)
  const chosenTitle = useChosenMethod(({ method }) => method)
  const platformMethods = identityMethods.filter((candidate) => candidate.platform === platform)
  const methods = platformMethods.length > 0 ? platformMethods : identityMethods
  const method = methods.find(({ title }) => title === chosenTitle) ?? methods[0]
  const steps = (
    <div className={styles['steps']}>
      {method?.steps(onHost, inside).map(({ instruction, textToCopy }) => (
        <Fragment key={instruction}>
          <p>{instruction}</p>
          <CommandBlock text={textToCopy} />
        </Fragment>
      ))}
    </div>
  )
  return (
    <>
      <LabelledRow title={messages.onHost()} note={messages.inNamespace(onHost.namespace)}>
        <span className={styles['name']}>
          <code>{onHost.name}</code>
          <CopyButton getText={() => onHost.name} contentName={messages.hostName()} />
        </span>
      </LabelledRow>
      <LabelledRow title={messages.method()} below={steps}>
        {methods.length > 1 && (
          <SegmentedControl
            name="cloud-identity-method"
            label={messages.method()}
            options={methods.map(({ title }) => ({ value: title, label: title }))}
            value={method?.title ?? null}
            onChange={(title) => useChosenMethod.setState({ method: title })}
          />
        )}
      </LabelledRow>
    </>
  )
}

export default function CloudIdentity(): React.JSX.Element {
  const { field, fieldState } = useController({
    control: pageForm.control,
    name: fieldId,
    defaultValue: '',
    rules,
  })
  const text = field.value as string
  const virtualAccount = parseServiceAccount(text)
  const hostAccount = useDeepEqualSelector(
    ({ config, view }) =>
      virtualAccount && findHostServiceAccount(virtualAccount, view.effective, config.release),
  )
  const problem = fieldState.error?.message ?? (virtualAccount && !hostAccount ? messages.unmapped() : null)
  const error = fieldState.isTouched ? problem : null
  return (
    <>
      <LabelledText
        id={fieldId}
        title={messages.account()}
        help={messages.accountHelp()}
        placeholder="shop/uploader"
        input={{ content: text, error, change: field.onChange, onBlur: field.onBlur }}
      />
      {virtualAccount && hostAccount && <Binding onHost={hostAccount} inside={virtualAccount} />}
    </>
  )
}
