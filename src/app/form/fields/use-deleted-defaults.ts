import { useRef, useState } from 'react'
import { getAtPath, isObject, type Json, type JsonObject, setAtPath } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { deferDuringClick } from '../../base/loading/defer-during-click.ts'
import type { ControlCodec } from '../codecs/codecs.ts'
import { listDefaultPaths, losesDefaultKey, plainMapCodec } from '../codecs/merged-map.ts'
import type { TextAreaInput } from './TextAreaField.tsx'
import type { SettingInput } from './use-setting.ts'

// A default can be missing from a YAML box for two reasons. If the user deleted its line, it must become
// null. If they pasted or typed over it, or emptied the box, it must return: they may never have noticed
// `allowPrivilegeEscalation: false`. Only the kind of input event tells these apart.

interface Deletion {
  readonly valueBefore: Json | undefined
  /** If the box has another text, Undo or the editor has replaced it. */
  readonly latestText: string
}

const parseMap = (text: string): Json | undefined => plainMapCodec.contentParser.safeParse(text).data

export function useDeletedDefaults(
  input: SettingInput<string>,
  codec: ControlCodec<string>,
  defaults: JsonObject,
): TextAreaInput {
  const deletionRef = useRef<Deletion | null>(null)
  // A click on Download needs the null at once, but the box must not grow until that click has ended.
  const [textDuringClick, setTextDuringClick] = useState<string | null>(null)
  const text = textDuringClick ?? input.content
  const getValueBefore = (): Json | undefined =>
    deletionRef.current?.latestText === text ? deletionRef.current.valueBefore : undefined

  function onChange(newText: string, inputType = ''): void {
    const isDeleting = inputType.startsWith('delete')
    const startsOver = isDeleting ? !newText.includes(':') : losesDefaultKey(defaults, text, newText)
    const valueBefore = getValueBefore() ?? (isDeleting ? parseMap(text) : undefined)
    deletionRef.current = startsOver ? null : { valueBefore, latestText: newText }
    input.onChange(newText)
  }

  function onBlur({ target }: React.FocusEvent): void {
    input.onBlur()
    const typedMap = parseMap(text)
    const hasOnlyLeftWindow = document.activeElement === target
    if (hasOnlyLeftWindow || !isObject(typedMap)) return
    const valueBefore = getValueBefore() ?? null
    deletionRef.current = null
    const missingPaths = listDefaultPaths(defaults, typedMap, undefined)
    if (missingPaths.length === 0) return
    const deletedPaths = missingPaths.filter((path) => (getAtPath(valueBefore, path) ?? null) !== null)
    setTextDuringClick(text)
    input.onChange(codec.toContent(deletedPaths.reduce((map, path) => setAtPath(map, path, null), typedMap)))
    deferDuringClick(() => setTextDuringClick(null))
  }

  return { ...input, content: text, onChange, onBlur, note: describeNulls(defaults, text) }
}

function describeNulls(defaults: JsonObject, text: string): string {
  const keys = listDefaultPaths(defaults, parseMap(text), null).map((path) => path.join('.'))
  if (keys.length === 0) return ''
  return t`The null removes the default of ${keys.join(', ')}, but Helm 4.2 ignores it in a wrapper chart's own values.yaml.`
}
