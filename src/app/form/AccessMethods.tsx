import { useMemo, useState } from 'react'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { buildFieldIds, TextInput } from '../../ui/Field.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { Panel } from '../../ui/Panel.tsx'
import { ToFillIn } from '../../ui/ToFillIn.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import { accessMethods, accessQuestion, type AccessMethod } from '../../wizard/steps/access/methods.ts'
import { hasQuota } from '../../wizard/steps/isolation/policies.ts'
import type { FieldGroup, MultiSettingTextInput } from '../../wizard/form/step.ts'
import {
  addressInput,
  fixedIpInput,
  gatewayInput,
  sourceRangesInput,
} from '../../wizard/steps/access/set-up.ts'
import { AlsoChangedSettingsNote } from '../base/components/AlsoChangedSettingsNote.tsx'
import { buildInputProps } from '../base/components/LabelledInput.tsx'
import { findTextField, type TextFieldName } from '../base/form/text-fields.ts'
import { useTextField } from '../base/form/use-field.ts'
import { dispatchAnswer, useQueuedAnswer } from '../base/state/dispatch.ts'
import { setLastFocusedField } from '../base/state/last-focused-field.ts'
import { useDeepEqualSelector, useWizard } from '../base/state/store.ts'
import styles from './AccessMethods.module.css'
import { Entries } from './Entries.tsx'
import { FieldFindings } from './FieldFindings.tsx'
import { FieldFrame } from './FieldFrame.tsx'
import { LoadBalancerScheme } from './LoadBalancerScheme.tsx'
import { formMessages } from './messages.ts'
import { RadioRows } from './RadioRows.tsx'

// The main question of the Access step: how clients reach the API of the virtual cluster, such as through a
// load balancer or an Ingress.

const messages = {
  label: () => t`How clients reach the API`,
  internal: () => t`Internal only`,
  internalHelp: () => t`From inside the host cluster, or with vcluster connect`,
  used: () => t`Also used in the certificate and the kubeconfig.`,
  gatewayHelp: () => t`Enter the namespace and name of the Gateway, such as infra/public.`,
  networksHelp: () => t`Allowed networks, such as 10.0.0.0/8. Empty allows all.`,
  fixedIpHelp: () => t`Some load balancers need an annotation instead.`,
  quota: () => t`Quota`,
  quotaNote: () => t`The API takes one of the load balancers that the quota allows.`,
  passthrough: () => t`Your Ingress controller needs TLS passthrough. The host check cannot verify this.`,
  showHow: () => t`Show how`,
  how: () =>
    t`ingress-nginx needs the flag --enable-ssl-passthrough. With its Helm chart, set controller.extraArgs.enable-ssl-passthrough to "true". Without it, clients see the certificate of the controller.`,
}

/**
 * Matches the settings that `MethodFields` renders as a `ConditionalTextField`, and therefore leaves out of
 * the generic fields.
 */
const customFieldPattern = /\.(?:server|host|parentRefs|loadBalancerSourceRanges|loadBalancerIP)$/

const chooseMethod = (id: string): void => {
  setLastFocusedField(accessQuestion.paths[0]?.split('.') ?? null, accessQuestion.questionId)
  dispatchAnswer(accessQuestion, id)
}

/**
 * The ways to reach the API, each with its fields. The address is one field, although several settings need
 * it.
 */
export function AccessMethods({ group }: { readonly group: FieldGroup }): React.JSX.Element {
  const chosenId = useWizard((state) => accessQuestion.read(state))
  const pendingId = useQueuedAnswer(accessQuestion)
  const offeredIds = useDeepEqualSelector((state) => accessQuestion.answers(state).map(({ value }) => value))
  const methods = accessMethods.filter(({ id }) => offeredIds.includes(id))
  const method = methods.find(({ id }) => id === chosenId)
  return (
    <RadioRows
      label={messages.label()}
      anchor={accessQuestion.questionId}
      rows={[
        { id: 'host', title: messages.internal(), help: messages.internalHelp() },
        ...methods.map(({ id, title, help }) => ({ id, title: title(), help: help() })),
      ]}
      chosen={pendingId ?? chosenId}
      onChoose={chooseMethod}
    >
      <AlsoChangedSettingsNote controlId={accessQuestion.questionId} stepId="access" />
      {method && <MethodFields method={method} group={group} />}
    </RadioRows>
  )
}

interface MethodFieldsProps {
  readonly method: AccessMethod
  readonly group: FieldGroup
}

/** The fields of the chosen access method, and its findings. */
function MethodFields({ method, group }: MethodFieldsProps): React.JSX.Element {
  const isUnderQuota = useWizard(({ config, view }) => hasQuota(config, view))
  // The additional fields (`more`) of the group's rows, without those that are rendered by hand below.
  const genericEntries = useMemo(
    () =>
      (group.rows ?? [])
        .flatMap(({ followUpEntries = [] }) => followUpEntries)
        .filter((entry) => 'path' in entry && !customFieldPattern.test(entry.path)),
    [group],
  )
  return (
    <>
      <FieldFindings anchors={[accessQuestion.questionId]} />
      <Panel>
        {method.id === 'load-balancer' && <LoadBalancerScheme />}
        <ConditionalTextField
          entry={addressInput}
          name="access-address"
          help={(value) => (value === '' ? method.addressHelp() : messages.used())}
          below={method.id === 'ingress' && <PassthroughNote />}
        />
        <ConditionalTextField entry={gatewayInput} name="access-gateway" help={messages.gatewayHelp} />
        <ConditionalTextField entry={sourceRangesInput} name="access-networks" help={messages.networksHelp} />
        <ConditionalTextField entry={fixedIpInput} name="access-ip" help={messages.fixedIpHelp} />
        {method.id === 'load-balancer' && isUnderQuota && (
          <LabelledRow title={messages.quota()} note={messages.quotaNote()} />
        )}
        <Entries entries={genericEntries} />
      </Panel>
    </>
  )
}

interface TextEntryFieldProps {
  readonly entry: MultiSettingTextInput
  readonly name: TextFieldName
  readonly help: (value: string) => string
  readonly below?: React.ReactNode
}

/**
 * The field for a `MultiSettingTextInput`, such as the address of the API. Hidden while the entry's condition
 * does not hold.
 */
function ConditionalTextField(props: TextEntryFieldProps): React.ReactNode {
  const isShown = useWizard(({ config, view }) => props.entry.when?.(config, view) !== false)
  return isShown && <TextEntryField {...props} />
}

function TextEntryField({ entry, name: id, help, below }: TextEntryFieldProps): React.JSX.Element {
  const ids = buildFieldIds(id)
  const path = useWizard(entry.path)
  const value = useWizard(entry.read) ?? ''
  // `openValues` are the required values that the user has yet to fill in.
  const isRequired = useWizard(({ view }) =>
    view.valuesToFill.some((openValue) => openValue.path.join('.') === path),
  )
  const input = useTextField(findTextField(id))
  const { content, error } = input
  const tagId = `${id}-open`
  const mustBeFilledIn = isRequired && content === ''
  return (
    <FieldFrame
      id={id}
      title={findTextField(id).title()}
      anchors={[path]}
      path={path.split('.')}
      help={help(value)}
      was={null}
      inUse={null}
      error={error}
      below={below}
    >
      <ToFillIn id={tagId} label={mustBeFilledIn ? formMessages.toFillIn() : null}>
        <TextInput
          {...buildInputProps(id, input)}
          mono
          aria-describedby={[
            ids.describedBy({ hasError: error !== null }),
            ...(mustBeFilledIn ? [tagId] : []),
          ].join(' ')}
        />
      </ToFillIn>
    </FieldFrame>
  )
}

/** ingress-nginx passes TLS through only with a flag that no object of the cluster shows. */
function PassthroughNote(): React.JSX.Element | null {
  const isNeeded = useWizard(({ view }) =>
    view.findings.some(({ rule }) => rule === 'ingress-passthrough-flag'),
  )
  const [isShown, setShown] = useState(false)
  if (!isNeeded) return null
  return (
    <div className={styles['note']}>
      <Icon name="info" size={14} />
      <span>{messages.passthrough()}</span>
      <Button size="small" aria-expanded={isShown} onClick={() => setShown(!isShown)}>
        {messages.showHow()}
      </Button>
      {isShown && <p>{messages.how()}</p>}
    </div>
  )
}
