import { useMemo, use, useEffect, useRef } from 'react'
import {
  type Config,
  type View,
  footprint,
  formatPath,
  manifestYaml,
  type Manifest,
  purposeOf,
  deploymentModeOf,
} from '../../../core/index.ts'
import { translate } from '../../../i18n/index.ts'
import { Button, ButtonLink } from '../../../ui/Button.tsx'
import { Tag } from '../../../ui/Text.tsx'
import { intents, licences } from '../../../wizard/form/conditions.ts'
import { readableManifest } from '../../compare/sides.ts'
import { describeCluster } from '../../base/text/describe-config.ts'
import { countFindings, describeCounts } from '../../base/components/FindingCard.tsx'
import { FootprintFigures, figuresOf } from '../../diagram/figures.tsx'
import { describeNodes, FootprintClaims } from '../../diagram/FootprintDialog.tsx'
import { manifestKind, manifestName } from '../../output/manifest-objects.ts'
import { messages as shareMessages } from '../messages.ts'
import {
  messages,
  ReviewPart,
  countKinds,
  loadReview,
  type Review,
  ReviewDifferences,
  ReviewFindings,
  ReviewText,
} from './ReviewFindings.tsx'
import styles from './ReviewView.module.css'

interface ReviewContextProps {
  readonly config: Config
  readonly view: View
  readonly chartVersion: string
}

type Fact = readonly [name: string, value: string]

/** Title of the option with this id; null if none is selected. */
function titleIn(
  choices: readonly { readonly id: string; readonly title: string }[],
  wanted: string | null,
): string | null {
  const title = choices.find(({ id }) => id === wanted)?.title
  return title === undefined ? null : translate(title)
}

function factsOf({ config, view, chartVersion }: ReviewContextProps): readonly Fact[] {
  const { release, cluster } = config
  const { licence, previous } = cluster
  const all: readonly (readonly [name: string, value: string | null])[] = [
    [messages.chart(), chartVersion],
    [messages.namespace(), release.namespace],
    [messages.helm(), release.isUpgrade ? messages.upgrade() : messages.installation()],
    [messages.runsNow(), previous && messages.runningChart(previous.chart)],
    [messages.purpose(), titleIn(intents, purposeOf(config))],
    [messages.hostCluster(), describeCluster(cluster)],
    [messages.licence(), titleIn(licences, licence)],
    [messages.findings(), describeCounts(countFindings(view.findings))],
  ]
  return all.flatMap(([name, value]): readonly Fact[] => (value ? [[name, value]] : []))
}

/** Purpose, chart, release, host cluster and status. Unspecified items are omitted. */
function ReviewContext(props: ReviewContextProps): React.JSX.Element {
  return (
    <dl className={styles['facts']}>
      {factsOf(props).map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            <bdi>{value}</bdi>
          </dd>
        </div>
      ))}
    </dl>
  )
}

/** Resources needed from the host cluster. Renders nothing if no objects would be created. */
function ReviewFootprint({ view }: { readonly view: View }): React.JSX.Element | null {
  const total = useMemo(() => footprint(view.manifests, view.effective), [view])
  if (view.manifests.length === 0) return null
  return (
    <ReviewPart title={messages.footprint()}>
      <FootprintFigures label={messages.footprint()} figures={figuresOf(total)} />
      {describeNodes(total).map((sentence) => (
        <p key={sentence} className={styles['sentence']}>
          {sentence}
        </p>
      ))}
      <FootprintClaims footprint={total} />
    </ReviewPart>
  )
}

/** The objects that Helm would create, with decoded Secrets, or the reason why the chart rejects the values. */
function ReviewObjects({ view }: { readonly view: View }): React.JSX.Element {
  const { manifests, rejections } = view
  const count = manifests.length
  return (
    <ReviewPart title={messages.objects()} aside={rejections.length === 0 && messages.countedObjects(count)}>
      {rejections.length > 0 ? (
        <RejectionNotice rejections={rejections} />
      ) : (
        <>
          <ul className={styles['kinds']} aria-label={messages.objectsByKind()}>
            {countKinds(manifests).map(([kind, times]) => (
              <li key={kind}>
                {kind} <b>{times}</b>
              </li>
            ))}
          </ul>
          <div className={styles['list']}>
            {manifests.map((manifest) => (
              <Entry key={describeManifest(manifest)} manifest={manifest} />
            ))}
          </div>
        </>
      )}
    </ReviewPart>
  )
}

/** `StatefulSet my-vcluster (statefulset.yaml)` */
const describeManifest = (manifest: Manifest): string =>
  `${manifestKind(manifest)} ${manifestName(manifest)} (${manifest.source.replace('templates/', '')})`

function Entry({ manifest }: { readonly manifest: Manifest }): React.JSX.Element {
  return (
    <details>
      <summary>{describeManifest(manifest)}</summary>
      <pre>{manifestYaml(readableManifest(manifest))}</pre>
    </details>
  )
}

function RejectionNotice({ rejections }: Pick<View, 'rejections'>): React.JSX.Element {
  return (
    <div className={styles['refused']}>
      <p>{messages.nothingCreated()}</p>
      <ul>
        {rejections.map(({ kind, message, path }) => (
          <li key={`${kind} ${path?.join('.')} ${message}`}>
            {path && path.length > 0 && <code>{formatPath(path)}</code>} {message}
          </li>
        ))}
      </ul>
    </div>
  )
}

/** Read-only, printable view of a link: differences, findings and objects. It does not affect the user's own work. */
export default function ReviewView({ fragment }: { readonly fragment: string }): React.JSX.Element {
  const loaded = use(loadReview(fragment))
  const title = loaded.ok
    ? shareMessages.reviewOf(loaded.review.config.release.name)
    : shareMessages.noReview()
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    document.title = shareMessages.pageTitle(title)
    heading.current?.focus()
  }, [title])
  const actions = loaded.ok && (
    <>
      <Button onClick={() => window.print()}>{shareMessages.print()}</Button>
      <ButtonLink variant="primary" href={`#${fragment}`}>
        {shareMessages.openInWizard()}
      </ButtonLink>
    </>
  )
  return (
    <div className={styles['main']}>
      <div className={styles['actions']}>
        <Tag>{shareMessages.readOnly()}</Tag>
        {actions}
      </div>
      <div>
        <h1 ref={heading} tabIndex={-1}>
          {loaded.ok ? <bdi>{loaded.review.config.release.name}</bdi> : shareMessages.cannotBeShown()}
        </h1>
        <p className={styles['lead']}>{loaded.ok ? shareMessages.shared() : shareMessages.ownWorkStays()}</p>
      </div>
      {loaded.ok ? <Parts {...loaded.review} /> : <NotOpened message={loaded.message} />}
    </div>
  )
}

function Parts({ config, catalog, view, notes, note: own }: Review): React.JSX.Element {
  return (
    <>
      {notes.map((note) => (
        <p key={note} className={styles['note']}>
          {note}
        </p>
      ))}
      {own !== '' && (
        <ReviewPart title={shareMessages.fromSender()}>
          <p dir="auto" className={styles['own']}>
            {own}
          </p>
        </ReviewPart>
      )}
      <ReviewContext config={config} view={view} chartVersion={catalog.chartVersion} />
      <ReviewDifferences minimal={view.minimal} />
      <ReviewFindings view={view} mutes={config.mutes} />
      {deploymentModeOf(config) === null && (
        <>
          <ReviewObjects view={view} />
          <ReviewFootprint view={view} />
        </>
      )}
      <ReviewText text={view.valuesYaml} />
    </>
  )
}

function NotOpened({ message }: { readonly message: string }): React.JSX.Element {
  return (
    <>
      <p className={styles['problem']} role="alert">
        {message}
      </p>
      <p>
        <a href="#start">{shareMessages.openWizard()}</a>
      </p>
    </>
  )
}
