import type { FormatName, Json, JsonArray, JsonObject, Parsed } from '../../core/index.ts'

// Types that describe how the form edits a map or list as a table of rows, such as one row for each label or
// toleration. A value that does not fit into the rows is edited as YAML instead.

/**
 * One column: a text input, or a select if it has options. The first column must be filled in, unless it is a
 * select.
 */
export interface RowColumn {
  /** Returns the name of the input, which is also its placeholder if there is no example. */
  readonly title: () => string
  /** In a list of objects, the property that the column edits. */
  readonly property?: string
  /**
   * The character shown between the previous column and this one. If the user types `pool=infra` into an
   * earlier column, and this column has the separator `=`, then `infra` moves to this column.
   */
  readonly separator?: '=' | ':'
  /** The options of the select. It also has an empty option, which leaves the property out. */
  readonly options?: readonly string[]
  /** Returns the label of the empty option. */
  readonly emptyOptionLabel?: () => string
  /** Labels of the options, if they are not the values. */
  readonly optionLabels?: Readonly<Record<string, () => string>>
  /** Returns a word to show in front of the column, such as "as". */
  readonly prefixWord?: () => string
  /** Set if the texts are usually longer than those of the other columns. */
  readonly isWide?: true
  /** An example value, which is shown in the placeholder. */
  readonly example?: string
  /** Set if the column must be filled in. Spaces around its text are dropped. */
  readonly isRequired?: true
  /** Set if `""` stands for the empty string. A blank row cannot, because it is dropped. */
  readonly acceptsEmptyString?: true
  readonly format?: FormatName
  /** Whole numbers are written as numbers. */
  readonly isNumeric?: true
  /**
   * Validates the text of a cell, and returns it in the form that is written to the values. `cells` is the
   * whole row.
   */
  readonly parse?: (text: string, cells: readonly string[]) => Parsed<string>
  /** Returns a placeholder that depends on the other cells of the row, or undefined for the usual one. */
  readonly getRowPlaceholder?: (cells: readonly string[]) => string | undefined
}

/**
 * How a map or list is edited as rows. A map has two columns, key and value. A list of strings has one
 * column, and a list of objects has one for each property.
 */
export interface RowShape {
  readonly type: 'object' | 'array'
  /** Selects the settings that are edited in this shape, by the end of their dotted path. */
  readonly pathPattern?: RegExp
  /**
   * Selects the settings that are edited in this shape, by their schema: maps or lists that contain only
   * strings.
   */
  readonly itemType?: 'string'
  /** Returns the noun for one row, such as "label" in "Add label". */
  readonly rowNoun: () => string
  readonly columns: readonly RowColumn[]
  /**
   * Properties that follow from the columns, such as the `operator` of a toleration. `add` adds them to an
   * edited item. An item with any other property is edited as YAML.
   */
  readonly derivedProperties?: {
    readonly properties: readonly string[]
    readonly add: (item: JsonObject) => JsonObject
  }
  /**
   * Converts an item to the flat properties that the columns edit, and back. For example, a volume mount has
   * the boolean `readOnly`, which its column edits as text.
   */
  readonly itemConverter?: {
    /** Returns undefined if the item has more than a row can show. */
    readonly read: (item: JsonObject) => JsonObject | undefined
    readonly write: (properties: JsonObject) => JsonObject
  }
  /** Sorts the items before they are written. The rows on the screen stay where they are. */
  readonly sortItems?: (items: JsonArray) => JsonArray
  /**
   * Converts a whole section of the values to the map or list that the rows edit, and back. For example,
   * `{ enabled: true, mappings: { byName } }` is edited as just the map `byName`.
   */
  readonly sectionConverter?: {
    /** Returns undefined if the section has more than rows can show. */
    readonly read: (section: JsonObject) => Json | undefined
    readonly write: (rows: Json) => JsonObject
  }
}
