import { Fragment } from 'react'
import { getAtPath, groupItems, asList, listHostPermissions } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { useKeptScroll } from '../../../ui/keep-scroll.ts'
import { useWizard } from '../../base/state/store.ts'
import { describePermissions } from '../../base/text/permission-words.ts'
import { FindingTitle, formatOriginTitle } from './OriginPanel.tsx'
import type { ExplainedLine, ManifestExplanation, FindingAtLine } from './explain-lines.ts'
import { findKindLineNumber, type DisplayedManifest } from './manifest-objects.ts'
import { sortAndAddGroupTitles, describeObjectPurpose } from './object-descriptions.ts'
import { AssumedKubeVersion, useRenderingWarning } from './RenderingNotes.tsx'
import styles from './Outline.module.css'

// The outline of the manifests, which the Manifests tab offers under the label "Objects". It lists the
// rendered objects, what each is for, and what the last edit did to it.

interface OutlineProps {
  readonly objects: readonly DisplayedManifest[]
  /** This is empty until the first edit. */
  readonly objectsBeforeEdit: readonly DisplayedManifest[]
  /** Says which settings each line comes from; null while that is being computed. */
  readonly explanation: ManifestExplanation | null
  readonly findings: readonly FindingAtLine[]
  readonly onGoToLine: (lineNumber: number) => void
}

/** What the last edit did to the objects. */
interface EditEffects {
  readonly addedIds: readonly string[]
  readonly changedIds: readonly string[]
  readonly removedObjects: readonly DisplayedManifest[]
}

const noEditEffects: EditEffects = { addedIds: [], changedIds: [], removedObjects: [] }

export function ObjectOutline(props: OutlineProps): React.JSX.Element {
  const { objects, objectsBeforeEdit } = props
  const warning = useRenderingWarning()
  const keepScroll = useKeptScroll('outline')
  const hasBeenEdited = objectsBeforeEdit.length > 0
  const editEffects = hasBeenEdited ? compareObjects(objectsBeforeEdit, objects) : noEditEffects
  const sortedObjects = sortAndAddGroupTitles(objects)
  const objectsByGroupTitle = groupItems(sortedObjects, (object) => object.groupTitle)
  return (
    <div ref={keepScroll} className={styles['outline']}>
      {warning && <p>{warning}</p>}
      {hasBeenEdited && <EditSummary {...editEffects} />}
      {[...objectsByGroupTitle].map(([groupTitle, objectsInGroup]) => (
        <Fragment key={groupTitle}>
          <h2>{groupTitle}</h2>
          <ul>
            {objectsInGroup.map((object) => (
              <ObjectItem key={object.id} {...props} object={object} editEffects={editEffects} />
            ))}
          </ul>
        </Fragment>
      ))}
      <p>{t`The CoreDNS pods are not listed, because vCluster creates them after it starts.`}</p>
      <AssumedKubeVersion />
    </div>
  )
}

function compareObjects(
  oldObjects: readonly DisplayedManifest[],
  newObjects: readonly DisplayedManifest[],
): EditEffects {
  const addedIds: string[] = []
  const changedIds: string[] = []
  const oldTextsById = new Map(oldObjects.map(({ id, text }) => [id, text]))
  for (const { id, text } of newObjects) {
    if (!oldTextsById.has(id)) addedIds.push(id)
    else if (oldTextsById.get(id) !== text) changedIds.push(id)
  }
  const removedObjects = oldObjects.filter(({ id }) => !newObjects.some((object) => object.id === id))
  return { addedIds, changedIds, removedObjects }
}

function EditSummary({ addedIds, changedIds, removedObjects }: EditEffects): React.JSX.Element {
  const removedNames = removedObjects.map(({ kind, name }) => `${kind} ${name}`).join(', ')
  return (
    <>
      <p>{t`After your last edit: ${changedIds.length} changed, ${addedIds.length} new, ${removedObjects.length} removed.`}</p>
      {removedObjects.length > 0 && <p>{t`Removed: ${removedNames}`}</p>}
    </>
  )
}

interface ObjectItemProps extends OutlineProps {
  readonly object: DisplayedManifest
  readonly editEffects: EditEffects
}

/** A click on the item jumps to the object's first finding, or else to its `kind:` line. */
function ObjectItem(props: ObjectItemProps): React.JSX.Element {
  const { object, editEffects, explanation, findings, onGoToLine } = props
  const isAtThisObject = ({ line: lineNumber }: FindingAtLine): boolean =>
    explanation?.lines[lineNumber - 1]?.object.id === object.id
  const objectFindings = findings.filter(isAtThisObject)
  return (
    <li>
      <button type="button" onClick={() => onGoToLine(objectFindings[0]?.line ?? findKindLineNumber(object))}>
        <span>{`${object.kind} ${object.name}`}</span>{' '}
        {editEffects.addedIds.includes(object.id) && <mark>{t`new`}</mark>}
        {editEffects.changedIds.includes(object.id) && <mark>{t`changed`}</mark>}{' '}
        <small>{describeObjectPurpose(object)}</small>
        {objectFindings.map(({ finding }) => (
          <small key={finding.message}>
            <FindingTitle finding={finding} />
          </small>
        ))}
      </button>
      {object.kind === 'ClusterRole' && <ClusterRoleRules {...props} />}
    </li>
  )
}

/** Lists what each rule of a ClusterRole allows, with the settings that cause the rule. */
function ClusterRoleRules(props: ObjectItemProps): React.JSX.Element {
  const { object: clusterRole, explanation, onGoToLine } = props
  const catalog = useWizard((state) => state.catalog)
  const { source, kind, object: roleJson } = clusterRole
  const roleLines = explanation?.lines.filter((line) => line.object.id === clusterRole.id) ?? []
  const rules = asList(getAtPath(roleJson, ['rules'])).map((rule, ruleIndex) => {
    const roleWithOnlyThisRule = { source, object: { kind, rules: [rule] } }
    return {
      ruleIndex,
      description: describePermissions(listHostPermissions([roleWithOnlyThisRule]), catalog),
      firstLine: roleLines.find((line) => isLineOfRule(line, ruleIndex)),
    }
  })
  const describedRules = rules.filter(({ description }) => description !== '')
  return (
    <>
      {describedRules.map(({ ruleIndex, description, firstLine }) => (
        <button
          key={ruleIndex}
          type="button"
          className={styles['rule']}
          onClick={() => onGoToLine(firstLine?.number ?? findKindLineNumber(clusterRole))}
        >
          <span>{description}</span> <small>{describeCause(firstLine, explanation)}</small>
        </button>
      ))}
    </>
  )
}

function isLineOfRule(line: ExplainedLine, ruleIndex: number): boolean {
  // The path of a line starts with the position of its object among all objects, as in `['4', 'rules', '0']`.
  const [_objectIndex, topLevelField, listIndex] = line.path
  return topLevelField === 'rules' && listIndex === String(ruleIndex)
}

/** Names the settings that cause a line. */
function describeCause(line: ExplainedLine | undefined, explanation: ManifestExplanation | null): string {
  const settingTitles = line?.traces.map(({ settingPath }) => formatOriginTitle(settingPath)) ?? []
  if (settingTitles.length > 0) return t`Because of: ${settingTitles.join('; ')}`
  // The search for causes covers the user's values first, and the chart defaults later.
  const isSearchFinished = explanation?.areDefaultsTraced
  return isSearchFinished ? t`From the chart` : '…'
}
