import type { HelpTable } from '../form/step.ts'
import { nestHelp } from './help-builders.ts'

// The help texts for `experimental.genericSync`, with which older charts sync any kind of object by rules.
// Each table maps the dotted path of a setting to its title and help. `[]` stands for a list item, and the
// key `''` for the section itself. `nestHelp(path, table)` puts a table below a path.

const patchConditionsHelp: HelpTable = {
  '': { title: 'Conditions', help: 'Conditions that an object must meet for the patch to apply.' },
  '[]': { title: 'Condition', help: 'One check of a field of the object.' },
  '[].path': { title: 'Field', help: 'The field to check.' },
  '[].subPath': { title: 'Sub-field', help: 'The part of the field to check.' },
  '[].equal': { title: 'Equal', help: 'The value that the field must have.' },
  '[].notEqual': { title: 'Not equal', help: 'A value that the field must not have.' },
  '[].empty': { title: 'Empty', help: 'Whether the field must be empty or missing.' },
}

const patchHelp: HelpTable = {
  op: {
    title: 'Patch operation',
    help: 'What happens to the field, such as add, replace, remove or rewriteName.',
  },
  path: { title: 'Field', help: 'The field to change.' },
  fromPath: { title: 'Source', help: 'Field of the other object that the value is copied from.' },
  value: { title: 'Value', help: 'New value of the field.' },
  regex: {
    title: 'Pattern',
    help: 'Regular expression that matches the name or namespace in the text.',
  },
  namePath: { title: 'Name path', help: 'Where the field contains the name of a child object.' },
  namespacePath: {
    title: 'Namespace path',
    help: 'Where the field contains the namespace of a child object.',
  },
  ignore: {
    title: 'Ignore',
    help: 'Leaves the field alone when patches are applied in the opposite direction.',
  },
  sync: { title: 'Also sync', help: 'Also syncs the objects that the field refers to.' },
  'sync.secret': { title: 'Secret', help: 'Also syncs the Secret that the field refers to.' },
  'sync.configmap': { title: 'ConfigMap', help: 'Also syncs the ConfigMap that the field refers to.' },
  ...nestHelp('conditions', patchConditionsHelp),
}

const buildPatchListHelp = (key: string, title: string, help: string): HelpTable => ({
  [key]: { title, help },
  [`${key}[]`]: { title: 'Patch', help: 'One change to a field.' },
  ...nestHelp(`${key}[]`, patchHelp),
})

const objectKindHelp: HelpTable = {
  apiVersion: { title: 'API version', help: 'API version of the objects.' },
  kind: { title: 'Kind', help: 'Kind of the objects.' },
}

const syncRuleHelp: HelpTable = {
  ...objectKindHelp,
  optional: { title: 'Optional', help: 'Does not fail if the host cluster lacks this kind.' },
  replaceOnConflict: { title: 'Replace', help: 'Recreates the object if it cannot be updated.' },
  ...buildPatchListHelp('patches', 'Patches', 'Changes to the copy.'),
  ...buildPatchListHelp(
    'reversePatches',
    'Reverse patches',
    'Changes to the original, based on changes to the copy.',
  ),
}

const hookHelp: HelpTable = {
  ...objectKindHelp,
  verbs: { title: 'Verbs', help: 'Operations that trigger the patches.' },
  ...buildPatchListHelp('patches', 'Patches', 'Changes to the object before it is synced.'),
}

/** The generic sync of charts up to 0.27; custom resources under `sync` replace it. */
export const genericSyncHelp: HelpTable = nestHelp('experimental.genericSync', {
  '': {
    title: 'Generic sync',
    help: 'Rule-based sync of any kind of object, up to 0.27. Replaced by the custom resources under sync.',
  },
  version: { title: 'Version', help: 'Version of the rule format.' },
  export: { title: 'Exports', help: 'Kinds that are synced from the virtual cluster to the host cluster.' },
  'export[]': { title: 'Export', help: 'One kind that is synced to the host cluster.' },
  ...nestHelp('export[]', syncRuleHelp),
  'export[].selector': { title: 'Selector', help: 'Which objects are synced. Empty means all of them.' },
  'export[].selector.labelSelector': { title: 'Labels', help: 'Syncs only objects with these labels.' },
  import: { title: 'Imports', help: 'Kinds that are synced from the host cluster to the virtual cluster.' },
  'import[]': { title: 'Import', help: 'One kind that is synced to the virtual cluster.' },
  ...nestHelp('import[]', syncRuleHelp),
  hooks: { title: 'Hooks', help: 'Changes to objects that are already synced.' },
  'hooks.hostToVirtual': {
    title: 'From the host',
    help: 'Changes to objects that are synced to the virtual cluster.',
  },
  'hooks.hostToVirtual[]': {
    title: 'Hook',
    help: 'Changes to one kind that is synced to the virtual cluster.',
  },
  ...nestHelp('hooks.hostToVirtual[]', hookHelp),
  'hooks.virtualToHost': {
    title: 'To the host',
    help: 'Changes to objects that are synced to the host cluster.',
  },
  'hooks.virtualToHost[]': { title: 'Hook', help: 'Changes to one kind that is synced to the host cluster.' },
  ...nestHelp('hooks.virtualToHost[]', hookHelp),
  role: { title: 'Role', help: 'Permissions in the host namespace for these rules.' },
  'role.extraRules': { title: 'Extra rules', help: 'Rules added to the Role of the control plane.' },
  clusterRole: { title: 'ClusterRole', help: 'Permissions in the whole host cluster for these rules.' },
  'clusterRole.extraRules': {
    title: 'Extra rules',
    help: 'Rules added to the ClusterRole of the control plane.',
  },
})
