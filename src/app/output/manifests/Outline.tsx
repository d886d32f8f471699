import { Fragment } from 'react'
import { getAtPath, groupItems, asList, listHostPermissions } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { VerdictLine } from '../../../ui/Panel.tsx'
import { useWizard } from '../../base/state/store.ts'
import { describePermissions } from '../../base/text/permission-words.ts'
import { formatOriginTitle } from './OriginPanel.tsx'
import type { ManifestExplanation, FindingAtLine } from './explain-lines.ts'
import { findKindLine, type ListedObject } from './manifest-objects.ts'
import { groupObjects, describeObjectPurpose } from './object-words.ts'
import styles from './Outline.module.css'

// The view "Objects" of the Manifests tab. It lists the rendered objects, what each is for, and what the last
// edit did to it.

interface OutlineProps {
  readonly objects: readonly ListedObject[]
  /** The objects before the last edit; empty if there was none. */
  readonly before: readonly ListedObject[]
  readonly explanation: ManifestExplanation | null
  readonly findings: readonly FindingAtLine[]
  readonly onLine: (line: number) => void
}

const isClusterRole = ({ kind }: ListedObject): boolean => kind === 'ClusterRole'

export function Outline({ objects, before, explanation, findings, onLine }: OutlineProps): React.JSX.Element {
  const oldTexts = new Map(before.map(({ id, text }) => [id, text]))
  const addedIds = before.length > 0 ? objects.filter(({ id }) => !oldTexts.has(id)).map(({ id }) => id) : []
  const changedIds = objects.filter(({ id, text }) => (oldTexts.get(id) ?? text) !== text).map(({ id }) => id)
  const removed = before.filter(({ id }) => !objects.some((object) => object.id === id))
  const listObjectFindings = ({ id }: ListedObject) =>
    findings.filter(({ line }) => explanation?.lines[line - 1]?.object.id === id)
  return (
    <div className={styles['outline']}>
      {before.length > 0 && (
        <p>{t`After your last edit: ${changedIds.length} changed, ${addedIds.length} new, ${removed.length} removed.`}</p>
      )}
      {removed.length > 0 && (
        <p>{t`Removed: ${removed.map(({ kind, name }) => `${kind} ${name}`).join(', ')}`}</p>
      )}
      {[...groupItems(groupObjects(objects), ({ group }) => group)].map(([group, members]) => (
        <Fragment key={group}>
          <h2>{group}</h2>
          <ul>
            {members.map((object) => (
              <li key={object.id}>
                <button
                  type="button"
                  onClick={() => onLine(listObjectFindings(object)[0]?.line ?? findKindLine(object))}
                >
                  <span>{`${object.kind} ${object.name}`}</span>{' '}
                  {addedIds.includes(object.id) && <mark>{t`new`}</mark>}
                  {changedIds.includes(object.id) && <mark>{t`changed`}</mark>}{' '}
                  <small>{describeObjectPurpose(object)}</small>
                  {listObjectFindings(object).map(({ finding }) => (
                    <small key={finding.message}>
                      <VerdictLine tone={finding.severity === 'error' ? 'error' : 'warning'}>
                        {finding.title}
                      </VerdictLine>
                    </small>
                  ))}
                </button>
                {isClusterRole(object) && (
                  <ClusterRules object={object} explanation={explanation} onLine={onLine} />
                )}
              </li>
            ))}
          </ul>
        </Fragment>
      ))}
      <p>{t`The CoreDNS pods are not listed, because vCluster creates them after it starts.`}</p>
    </div>
  )
}

/** Lists what each rule of a ClusterRole allows, with the settings that cause the rule. */
function ClusterRules({
  object,
  explanation,
  onLine,
}: Pick<OutlineProps, 'explanation' | 'onLine'> & { readonly object: ListedObject }): React.JSX.Element {
  const catalog = useWizard((state) => state.catalog)
  // The path of a line in a rule is the object's index, `rules`, and the rule's index.
  const lines = explanation?.lines.filter((line) => line.object.id === object.id && line.path[1] === 'rules')
  const rules = asList(getAtPath(object.object, ['rules'])).map((rule, index) => {
    const permissions = listHostPermissions([
      { source: object.source, object: { kind: object.kind, rules: [rule] } },
    ])
    return {
      index,
      text: describePermissions(permissions, catalog),
      line: lines?.find(({ path }) => path[2] === String(index)),
    }
  })
  function describeCause(line: ManifestExplanation['lines'][number] | undefined): string {
    if (line?.origins.length)
      return t`Because of: ${line.origins.map(({ settingPath }) => formatOriginTitle(settingPath)).join('; ')}`
    return explanation?.areDefaultsTraced ? t`From the chart` : '…'
  }
  return (
    <>
      {rules
        .filter(({ text }) => text !== '')
        .map(({ index, text, line }) => (
          <button
            key={index}
            type="button"
            className={styles['rule']}
            onClick={() => onLine(line?.number ?? findKindLine(object))}
          >
            <span>{text}</span> <small>{describeCause(line)}</small>
          </button>
        ))}
    </>
  )
}
