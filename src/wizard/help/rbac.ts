import type { HelpTable } from '../form/step.ts'
import { nestHelp } from './help-builders.ts'

// The help texts for the section `rbac` of the values. Each table maps the dotted path of a setting to its
// title and help. The key `''` stands for the section itself. `nestHelp(path, table)` puts a table below a
// path.

const buildRoleRulesHelp = (roleKind: 'Role' | 'ClusterRole'): HelpTable => ({
  extraRules: { help: `Rules added to those that the chart creates in the ${roleKind}.` },
  overwriteRules: {
    title: 'Custom rules',
    help: `Replaces all rules of the ${roleKind}, including extra rules. Features then lack any permission that you do not list.`,
  },
})

/** Permissions of the control plane in the host cluster. */
export const rbacHelp: HelpTable = nestHelp('rbac', {
  '': { title: 'RBAC', help: 'Permissions of the control plane in the host cluster.' },
  role: { title: 'Role', help: 'Permissions in the host namespace of the virtual cluster.' },
  'role.enabled': {
    help: 'Creates the Role and its binding. If off, you must grant these permissions yourself.',
  },
  ...nestHelp('role', buildRoleRulesHelp('Role')),
  clusterRole: { title: 'ClusterRole', help: 'Permissions in the whole host cluster.' },
  'clusterRole.enabled': {
    help: 'With auto, it is created if a feature needs it. If off, such features fail unless you grant the permissions.',
  },
  ...nestHelp('clusterRole', buildRoleRulesHelp('ClusterRole')),
  enableVolumeSnapshotRules: {
    title: 'Rules for volume snapshots',
    help: 'Permissions that volume snapshots need.',
  },
  'enableVolumeSnapshotRules.enabled': {
    help: 'Adds permissions for volume snapshots. With auto, they are omitted for private nodes. Not in 0.36.0 and 0.36.1.',
  },
})
