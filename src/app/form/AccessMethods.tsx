import { useId, useMemo, useState } from 'react'
import type { Edit, Parsed } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { fieldIds, TextInput } from '../../ui/Field.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { ToFillIn } from '../../ui/ToFillIn.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import {
  accessMethods,
  addressIn,
  apiAccess,
  changeAddress,
  changeFixedIp,
  changeGateway,
  changeNetworks,
  fixedIpIn,
  gatewayIn,
  networksIn,
  offersFixedIp,
  parseGateway,
  parseIp,
  parseNetworks,
  type AccessMethod,
} from '../../wizard/steps/access/methods.ts'
import { parseAddress } from '../../wizard/steps/access/address.ts'
import { entryChoice } from '../../wizard/actions/choices.ts'
import { hasQuota } from '../../wizard/steps/isolation/policies.ts'
import type { FieldGroup } from '../../wizard/form/step.ts'
import { ChoiceNote } from '../base/components/ChoiceNote.tsx'
import { makeChoice } from '../base/state/make-choice.ts'
import { markInUse } from '../base/state/field-in-use.ts'
import { applyPatch, current, useWizard } from '../base/state/store.ts'
import { useDraft } from '../base/state/use-draft.ts'
import styles from './AccessMethods.module.css'
import { Entries } from './Entries.tsx'
import { FieldFindings } from './FieldFindings.tsx'
import { FieldFrame } from './FieldFrame.tsx'
import { LoadBalancerScheme } from './LoadBalancerScheme.tsx'
import { formMessages } from './messages.ts'
import { RadioRows } from './RadioRows.tsx'

const messages = {
  label: () => t`How clients reach the API`,
  internal: () => t`Internal only`,
  internalHelp: () => t`From inside the host cluster, or with vcluster connect`,
  address: () => t`Address of the API`,
  used: () => t`Also used in the certificate and the kubeconfig.`,
  gateway: () => t`Gateway`,
  gatewayHelp: () => t`Enter the namespace and name of the Gateway, such as infra/public.`,
  networks: () => t`Source ranges`,
  networksHelp: () => t`Allowed networks, such as 10.0.0.0/8. Empty allows all.`,
  fixedIp: () => t`Fixed IP address`,
  fixedIpHelp: () => t`Some load balancers need an annotation instead.`,
  quota: () => t`Quota`,
  quotaNote: () => t`The API takes one of the load balancers that the quota allows.`,
  passthrough: () => t`Your Ingress controller needs TLS passthrough. The host check cannot verify this.`,
  showHow: () => t`Show how`,
  how: () =>
    t`ingress-nginx needs the flag --enable-ssl-passthrough. With its Helm chart, set controller.extraArgs.enable-ssl-passthrough to "true". Without it, clients see the certificate of the controller.`,
}

const server = 'exportKubeConfig.server'
const parents = 'controlPlane.tlsRoute.parentRefs'
const networks = 'controlPlane.service.spec.loadBalancerSourceRanges'
const fixedIp = 'controlPlane.service.spec.loadBalancerIP'

/** Settings with a field of their own here. */
const ownFields = new Set([
  server,
  parents,
  networks,
  fixedIp,
  ...accessMethods.map(({ host = server }) => host),
])

const choose = (id: string): void => {
  markInUse(apiAccess.paths[0]?.split('.') ?? null, apiAccess.choice)
  makeChoice(entryChoice(apiAccess), id)
}

/** The ways to reach the API, each with its fields. The address is one field, although several settings need it. */
export function AccessMethods({ group }: { readonly group: FieldGroup }): React.JSX.Element {
  const chosen = useWizard((state) => apiAccess.read(state))
  const offered = useWizard((state) =>
    apiAccess
      .answers(state)
      .map(({ value }) => value)
      .join(' '),
  ).split(' ')
  const methods = accessMethods.filter(({ id }) => offered.includes(id))
  const method = methods.find(({ id }) => id === chosen)
  return (
    <RadioRows
      label={messages.label()}
      anchor={apiAccess.choice}
      rows={[
        { id: 'host', title: messages.internal(), help: messages.internalHelp() },
        ...methods.map(({ id, title, help }) => ({ id, title: title(), help: help() })),
      ]}
      chosen={chosen}
      onChoose={choose}
    >
      <ChoiceNote control={apiAccess.choice} step="access" />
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
  const hasFixedIp = useWizard(({ config, view }) => offersFixedIp(config, view))
  const isUnderQuota = useWizard(({ config, view }) => hasQuota(config, view))
  const hostPath = method.host ?? server
  const others = useMemo(
    () =>
      (group.decisions ?? [])
        .flatMap(({ more = [] }) => more)
        .filter((entry) => 'path' in entry && !ownFields.has(entry.path)),
    [group],
  )
  return (
    <>
      <FieldFindings anchors={[apiAccess.choice]} />
      <div className={styles['rows']}>
        {method.id === 'load-balancer' && <LoadBalancerScheme />}
        <AskedField
          path={hostPath}
          title={messages.address()}
          help={(value) => (value === '' ? method.addressHelp() : messages.used())}
          below={method.id === 'ingress' && <PassthroughNote />}
          select={addressIn}
          parse={(text) => parseAddress(text, method.host !== undefined)}
          change={changeAddress}
        />
        {method.id === 'gateway' && (
          <AskedField
            path={parents}
            title={messages.gateway()}
            help={messages.gatewayHelp}
            select={gatewayIn}
            parse={parseGateway}
            change={changeGateway}
          />
        )}
        {method.id === 'load-balancer' && (
          <>
            <AskedField
              path={networks}
              title={messages.networks()}
              help={messages.networksHelp}
              select={networksIn}
              parse={parseNetworks}
              change={changeNetworks}
            />
            {hasFixedIp && (
              <AskedField
                path={fixedIp}
                title={messages.fixedIp()}
                help={messages.fixedIpHelp}
                select={fixedIpIn}
                parse={parseIp}
                change={changeFixedIp}
              />
            )}
            {isUnderQuota && (
              <LabelledRow title={messages.quota()} note={messages.quotaNote()}>
                {null}
              </LabelledRow>
            )}
          </>
        )}
        <Entries entries={others} />
      </div>
    </>
  )
}

type Effective = ReturnType<typeof current>['view']['effective']

interface AskedFieldProps {
  readonly path: string
  readonly title: string
  readonly help: (value: string) => string
  readonly below?: React.ReactNode
  readonly select: (effective: Effective) => string
  readonly parse: (text: string) => Parsed<string>
  readonly change: (view: { readonly effective: Effective }, value: string) => readonly Edit[]
}

/** A value that only the user knows, and that several settings may need. */
function AskedField({ path, title, help, below, select, parse, change }: AskedFieldProps): React.JSX.Element {
  const id = useId()
  const ids = fieldIds(id)
  const value = useWizard(({ view }) => select(view.effective))
  const isOpen = useWizard(({ view }) => view.openValues.some((one) => one.path.join('.') === path))
  const { text, error, onChange, onBlur } = useDraft({
    name: `asked ${path}`,
    value,
    parse,
    write: (next) => applyPatch({ edits: change(current().view, next) }, { undoGroup: path }),
    field: { title, select: ({ view }) => select(view.effective) },
  })
  const tag = `${id}-open`
  const isAsked = isOpen && text === ''
  return (
    <FieldFrame
      {...{ id, title }}
      anchors={[path]}
      path={path.split('.')}
      help={help(value)}
      was={null}
      inUse={null}
      below={
        <>
          {error !== null && (
            <p id={ids.error} role="alert" className={styles['error']}>
              <Icon name="error" size={14} />
              <span>{error}</span>
            </p>
          )}
          {below}
        </>
      }
    >
      <ToFillIn id={tag} label={isAsked ? formMessages.toFillIn() : null}>
        <TextInput
          id={id}
          value={text}
          mono
          invalid={error !== null}
          aria-describedby={[ids.describedBy(error !== null), ...(isAsked ? [tag] : [])].join(' ')}
          onChange={(event) => onChange(event.target.value)}
          onBlur={onBlur}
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
