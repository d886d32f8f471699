import { type Definition, hasEmptyDefault } from './terraform-definitions.ts'

// Terraform reads a "var file", such as `prod.tfvars`, only if the user passes it with `-var-file`. We do not
// know which var file the user passes, so we usually evaluate a release without the values in var files. This
// file finds the values that we have ignored in this way.
//
// A `Definition` is one place that gives a name a value. For example, the name `var.size` can have one
// definition in a `variable` block, and another one in `prod.tfvars`.

interface VariableIndex {
  readonly definitionsByName: ReadonlyMap<string, readonly Definition[]>
  readonly tfvarsPathsByFolder: ReadonlyMap<string, readonly string[]>
}

/**
 * Matches the path of a var file. It does not match `terraform.tfvars` or `prod.auto.tfvars`, which Terraform
 * always reads.
 */
const varFilePattern = /(?<!\bterraform|\.auto)\.tfvars$/

/**
 * Lists the definitions in var files that could change a release, but that our evaluation has ignored.
 * @param usedNames all names that the release refers to, such as `var.size`
 * @param folder the folder in which the release was evaluated
 */
export function listIgnoredVarFileDefinitions(
  index: VariableIndex,
  usedNames: readonly string[],
  folder: string,
): readonly Definition[] {
  return usedNames
    .flatMap((name) => index.definitionsByName.get(name) ?? [])
    .filter((definition) => varFilePattern.test(definition.path))
    .filter((definition) => hasAlternative(index, definition, folder))
}

/**
 * Checks whether the variable could get its value from somewhere else than this definition in a var file. Our
 * evaluation then ignores the definition. Without an alternative, the evaluation uses the definition, because
 * the user must pass this var file.
 */
function hasAlternative(index: VariableIndex, { path, name }: Definition, folder: string): boolean {
  const tfvarsPaths = index.tfvarsPathsByFolder.get(folder) ?? []
  const isOnlyTfvarsFile = tfvarsPaths.length === 1 && tfvarsPaths[0] === path
  if (!isOnlyTfvarsFile) return true

  // A `variable` block is no alternative if its default is missing or empty.
  const otherDefinitions = (index.definitionsByName.get(name) ?? []).filter((other) => other.path !== path)
  return !otherDefinitions.every(hasEmptyDefault)
}
