import { useMemo, useState } from 'react'
import { defaultKubeVersion, isAtLeast, type View } from '../../core/index.ts'
import { Button, IconButton } from '../../ui/Button.tsx'
import { Combobox } from '../../ui/Combobox.tsx'
import { RichText } from '../../ui/Text.tsx'
import { openDialog } from '../base/state/open-dialog.ts'
import { useWizard } from '../base/state/store.ts'
import { useOffer } from './FileActions.tsx'
import {
  groupObjects,
  isControlPlane,
  type ListedObject,
  listObjects,
  type ManifestChange,
  manifestChanges,
} from './manifest-objects.ts'
import styles from './ManifestsPane.module.css'
import { messages } from './messages.ts'
import { TextPane } from './TextPane.tsx'
import { useShownCluster } from '../base/state/shown-cluster.ts'
import { ClusterChoice } from '../base/components/ClusterChoice.tsx'

const marks = {
  link: (words: string) => (
    <Button variant="link" size="small" onClick={() => openDialog({ name: 'host' })}>
      {words}
    </Button>
  ),
}

/** Where the user went since the last edit: to one of its changes, or to an object. */
interface Visit {
  readonly since: readonly ManifestChange[]
  readonly change: number
  readonly object?: ListedObject | undefined
}

/** The objects that Helm would create, as YAML. It opens at the control plane, and follows the form to the lines that changed. */
export default function ManifestsPane(): React.JSX.Element {
  const { manifests, rejections } = useShownCluster('first', (state) => state.view)
  const before = useShownCluster('first', (state) => state.before?.manifests)
  const objects = useMemo(() => listObjects(manifests), [manifests])
  const text = useMemo(() => objects.map((object) => object.text).join(''), [objects])
  const changes = useMemo(
    () => (before?.length ? manifestChanges(listObjects(before), objects) : []),
    [before, objects],
  )
  const [last, setVisit] = useState<Visit | null>(null)
  const visit = last?.since === changes ? last : null
  const index = visit?.change ?? 0
  const change = changes[index]
  const controlPlane = useMemo(() => objects.find(isControlPlane), [objects])
  const target = visit?.object ?? (change ? undefined : controlPlane)
  const shown = target ?? objects.find(({ id }) => id === change?.object)
  const line = target?.line ?? change?.lines[0] ?? change?.gap
  const reveal = useMemo(
    () => (line === undefined ? null : { line, place: target ? ('top' as const) : ('middle' as const) }),
    [line, target],
  )
  const changed = useMemo(
    () => (visit?.object ? [] : changes.flatMap(({ lines }) => lines)),
    [changes, visit],
  )
  const move = (step: number): void =>
    setVisit({ since: changes, change: (index + step + changes.length) % changes.length })
  useOffer(useMemo(() => (text === '' ? null : () => text), [text]))
  if (rejections.length > 0) return <RejectionNotice rejections={rejections} />
  return (
    <>
      <div className={styles['bar']}>
        <ClusterChoice until="first" />
        <ObjectList
          objects={objects}
          shown={shown}
          changes={changes}
          onSelect={(object) => setVisit({ since: changes, change: index, object })}
        />
        <output className={styles['change']} title={change?.words}>
          {change?.words}
        </output>
        {changes.length > 1 && (
          <>
            <IconButton icon="arrow-left" label={messages.previousChange()} onClick={() => move(-1)} />
            <small>{`${index + 1}/${changes.length}`}</small>
            <IconButton icon="arrow-right" label={messages.nextChange()} onClick={() => move(1)} />
          </>
        )}
      </div>
      <div className={styles['body']}>
        <TextPane label={messages.manifests()} text={text} markedLines={changed} reveal={reveal} />
        <KubeVersion />
      </div>
    </>
  )
}

interface ObjectListProps {
  readonly objects: readonly ListedObject[]
  readonly shown: ListedObject | undefined
  readonly changes: readonly ManifestChange[]
  readonly onSelect: (object: ListedObject | undefined) => void
}

const titleOf = ({ kind, name }: ListedObject): string => `${kind} ${name}`

/** Names the object that the pane went to, and leads to the others. */
function ObjectList({ objects, shown, changes, onSelect }: ObjectListProps): React.JSX.Element {
  const [typed, setTyped] = useState('')
  const words = typed.toLowerCase().split(' ')
  const changed = new Set(changes.map(({ object }) => object))
  const options = groupObjects(objects)
    .filter((object) => words.every((word) => titleOf(object).toLowerCase().includes(word)))
    .map(({ id, kind, name, group }) => ({
      id,
      group,
      isSelected: id === shown?.id,
      content: (
        <>
          <span>{kind}</span> <span className={styles['name']}>{name}</span>{' '}
          {changed.has(id) && <mark className={styles['changed']}>{messages.changed()}</mark>}
        </>
      ),
    }))
  return (
    <div className={styles['chooser']}>
      <Combobox
        aria-label={messages.goToObject()}
        listLabel={messages.objects(objects.length)}
        placeholder={shown ? titleOf(shown) : messages.objects(objects.length)}
        value={typed}
        options={options}
        isClosed
        onChange={setTyped}
        onBlur={() => setTyped('')}
        onSelect={(id) => {
          setTyped('')
          onSelect(objects.find((object) => object.id === id))
        }}
      />
    </div>
  )
}

/** Whether the chart derives image tags from the host version, which Helm 4 no longer completes (`1.35` to `1.35.0`). */
const isHelmApart = (chart: string, version: string): boolean =>
  isAtLeast(chart, '0.21') && !isAtLeast(chart, '0.25') && /^v?\d+\.\d+$/.test(version)

/** Shows for which host version the objects were rendered. Renders nothing if the user specified an exact one. */
function KubeVersion(): React.JSX.Element | null {
  const named = useWizard((state) => state.config.cluster.kubeVersion)
  const isApart = useWizard(({ catalog }) => isHelmApart(catalog.minor, named ?? defaultKubeVersion))
  if (named && !isApart) return null
  return (
    <p className={styles['assumed']}>
      {!named && <RichText text={messages.assumedKubeVersion(defaultKubeVersion)} marks={marks} />}{' '}
      {isApart && messages.twoParts(named ?? defaultKubeVersion)}
    </p>
  )
}

function RejectionNotice({ rejections }: Pick<View, 'rejections'>): React.JSX.Element {
  return (
    <section className={styles['refused']} aria-label={messages.whyNoManifests()}>
      <h2>{messages.helmRejects()}</h2>
      <p>{messages.nothingToShow()}</p>
      <ul>
        {rejections.map(({ kind, message, path }) => (
          <li key={`${kind} ${path?.join('.')} ${message}`}>
            {path && path.length > 0 && <code>{path.join('.')}</code>} {message}
          </li>
        ))}
      </ul>
    </section>
  )
}
