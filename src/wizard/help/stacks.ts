import type { HelpTable } from '../form/step.ts'
import { nestHelp } from './help-builders.ts'

// The help texts for stacks: groups of applications that vCluster Platform deploys together. Each table maps
// the dotted path of a setting to its title and help. `[]` stands for a list item, and the key `''` for the
// section itself. `nestHelp(path, table)` puts a table below a path.

const parametersHelp: HelpTable = {
  '': { title: 'Parameters', help: 'What the tasks can use as {{ .Values.variable }}.' },
  '[]': { title: 'Parameter', help: 'One parameter, and how users enter it.' },
  '[].variable': { title: 'Variable', help: 'Name of the parameter; dots create nested values.' },
  '[].label': { title: 'Label', help: 'Title of the field.' },
  '[].description': { title: 'Description', help: 'Text below the field.' },
  '[].type': { title: 'Type', help: 'One of string, multiline, boolean, number and password.' },
  '[].options': { title: 'Options', help: 'The values to choose from.' },
  '[].min': { title: 'Minimum', help: 'The lowest number allowed.' },
  '[].max': { title: 'Maximum', help: 'The highest number allowed.' },
  '[].required': { title: 'Required', help: 'Whether a value must be entered.' },
  '[].defaultValue': { title: 'Default', help: 'Used if nothing is entered.' },
  '[].placeholder': { title: 'Placeholder', help: 'Shown in the empty field.' },
  '[].invalidation': {
    title: 'Forbidden pattern',
    help: 'Rejects values that match this regular expression.',
  },
  '[].validation': {
    title: 'Required pattern',
    help: 'Rejects values that do not match this regular expression.',
  },
  '[].section': { title: 'Section', help: 'Groups fields under this title.' },
}

/**
 * Builds the help for the application that a task deploys: a full definition, or a named template with
 * values.
 */
const buildTaskApplicationHelp = (title: string, help: string): HelpTable => ({
  '': { title, help },
  template: { title: 'Definition', help: 'The full definition, instead of a reference.' },
  templateRef: { title: 'Reference', help: 'An existing definition, by name.' },
  'templateRef.name': { title: 'Name', help: 'Name of the existing definition.' },
  parameters: { title: 'Values', help: 'Values for the parameters of the referenced definition.' },
})

const taskOutputsHelp: HelpTable = {
  '': { title: 'Outputs', help: 'Values from deployed objects that later tasks can use.' },
  '[]': { title: 'Output', help: 'One value, from a Secret or from another object.' },
  '[].name': { title: 'Name', help: 'Letters and digits; unique within the task.' },
  ...nestHelp('[].fromSecret', {
    '': { title: 'From a Secret', help: 'Reads one key of a Secret.' },
    namespace: { title: 'Namespace', help: 'One of the namespaces that the stack deploys to.' },
    name: { title: 'Name', help: 'Name of the Secret.' },
    key: { title: 'Key', help: 'The key in the data of the Secret.' },
  }),
  ...nestHelp('[].fromResource', {
    '': { title: 'From an object', help: 'Reads one field of an object.' },
    apiVersion: { title: 'API version', help: 'Of the object, such as apps/v1.' },
    kind: { title: 'Kind', help: 'Of the object, such as Service.' },
    namespace: { title: 'Namespace', help: 'One of the namespaces that the stack deploys to.' },
    name: { title: 'Name', help: 'Name of the object.' },
    jsonPath: { title: 'Field', help: 'JSONPath of a single value, such as {.spec.clusterIP}.' },
  }),
}

const tasksHelp: HelpTable = {
  '': { title: 'Tasks', help: 'What is deployed, and in which order.' },
  '[]': { title: 'Task', help: 'Deploys one application.' },
  '[].name': { title: 'Name', help: 'Unique within the stack.' },
  '[].dependsOn': { title: 'Depends on', help: 'Tasks that must be healthy before this one starts.' },
  '[].timeout': { title: 'Timeout', help: 'How long the task may take to become healthy, such as 10m.' },
  ...nestHelp(
    '[].argoCDApplication',
    buildTaskApplicationHelp('Argo CD Application', 'Deploys an Application of Argo CD.'),
  ),
  ...nestHelp('[].app', {
    ...buildTaskApplicationHelp('Platform app', 'Deploys an app of vCluster Platform.'),
    'templateRef.version': { title: 'Version', help: 'Version of the app; the latest if not set.' },
  }),
  ...nestHelp('[].outputs', taskOutputsHelp),
}

/** Applications that vCluster Platform deploys together, in the order of their dependencies. */
export const stacksHelp: HelpTable = {
  '': {
    title: 'Stacks',
    help: 'Applications that are deployed together, in the order of their dependencies.',
  },
  '[]': { title: 'Stack', help: 'One stack, defined here or by a template.' },
  '[].name': { title: 'Name', help: 'Identifies the stack.' },
  '[].displayName': { title: 'Display name', help: 'Name shown to users.' },
  '[].description': { title: 'Description', help: 'Text shown to users.' },
  '[].template': { title: 'Definition', help: 'Parameters and tasks of the stack, instead of a template.' },
  ...nestHelp('[].template.parameters', parametersHelp),
  ...nestHelp('[].template.tasks', tasksHelp),
  ...nestHelp('[].template.publishedOutputs', {
    '': { title: 'Published outputs', help: 'Outputs of tasks that users of the stack can read.' },
    '[]': { title: 'Published output', help: 'One output under a public name.' },
    '[].name': { title: 'Name', help: 'The public name; unique within the stack.' },
    '[].fromTask': { title: 'Source', help: 'The task and its output.' },
    '[].fromTask.task': { title: 'Task', help: 'Name of the task.' },
    '[].fromTask.output': { title: 'Output', help: 'Name of the output in that task.' },
  }),
  '[].templateRef': { title: 'Template', help: 'A StackTemplate, instead of a definition here.' },
  '[].templateRef.name': { title: 'Name', help: 'Name of the StackTemplate.' },
  '[].parameters': { title: 'Values', help: 'Values for the parameters of the stack.' },
  '[].defaults': { title: 'Defaults', help: 'Settings for all tasks.' },
  '[].defaults.taskTimeout': {
    title: 'Task timeout',
    help: 'How long each task may take to become healthy, such as 10m.',
  },
  '[].prunePolicy': {
    title: 'Removed tasks',
    help: 'What happens to an application whose task is removed: Retain (default) or Prune.',
  },
}
