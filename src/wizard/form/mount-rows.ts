import { t } from '../../i18n/index.ts'
import type { RowShape } from './row-shape.ts'

/**
 * Describes how the form edits a list of volume mounts as a table, with one row for each mount. Rare
 * properties, such as `mountPropagation`, can only be edited as YAML.
 */
export const mountRowShape: RowShape = {
  type: 'array',
  pathPattern: /\.(addVolumeMounts|volumeMounts)$/,
  rowNoun: () => t`mount`,
  columns: [
    { title: () => t`volume`, property: 'name' },
    { title: () => t`mount path`, property: 'mountPath', isRequired: true, isWide: true },
    { title: () => t`subpath`, property: 'subPath' },
    {
      title: () => t`access`,
      property: 'readOnly',
      options: ['true'],
      optionLabels: { true: () => t`Read-only` },
      emptyOptionLabel: () => t`Writable`,
    },
  ],
  // Converts between a mount and its row. If `read` returns undefined, the list is edited as YAML.
  itemConverter: {
    // `readOnly: false` is the default, so it is shown like a missing value.
    read: ({ readOnly, ...rest }) => {
      if (readOnly === undefined || readOnly === false) return rest
      return readOnly === true ? { ...rest, readOnly } : undefined
    },
    write: (properties) => {
      // "Writable" leaves the property out. "Read-only" gives the text "true", but Kubernetes needs a
      // boolean.
      const isReadOnly = 'readOnly' in properties
      return isReadOnly ? { ...properties, readOnly: true } : properties
    },
  },
}
