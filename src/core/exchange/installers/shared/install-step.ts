import { type Script, buildShellScript, type Shell } from '../../../text/shell/script.ts'

// The types of the instructions that the wizard shows for installing a virtual cluster.

/** How to add something that the host cluster lacks. */
export interface Remedy {
  readonly title: string
  /** The scripts to choose from. If there are several, the note of each script says when it applies. */
  readonly alternatives: readonly RemedyScript[]
}

interface RemedyScript {
  readonly note: string
  readonly script: Script
  /** For a script that creates an object from a manifest: what stays visible while it is folded. */
  readonly fold?: { readonly title: string; readonly mutatingCommands: readonly string[] }
}

/** One thing that the host cluster must have. */
export interface ChecklistRow {
  /** The id of the host check, if there is one. */
  readonly id: string
  readonly title: string
  /** The commands that check the requirement. They change nothing. */
  readonly script: Script
  readonly expectedOutput: string
  readonly remedies: readonly Remedy[]
  /** Whether each virtual cluster of a fleet needs its own object. */
  readonly isPerCluster?: boolean
}

/** One step of a manual installation. */
export interface InstallStep {
  /** `check`, `prepare`, `install` and so on. */
  readonly id: string
  readonly title: string
  readonly script: Script
  /** What the user should see afterwards, such as "you should see 3 nodes, all Ready". */
  readonly result: string
  /** Further advice for the user. */
  readonly note: string
  /** Whether the commands read the downloaded files, so that the user must save the files first. */
  readonly readsFiles: boolean
  /** The script, split into one row for each requirement. Unset if the step is shown as a single script. */
  readonly checklist?: readonly ChecklistRow[]
}

/** Creates a step from commands. Fields that are not given are empty. */
export const createInstallStep = (
  step: Pick<InstallStep, 'id' | 'title'> & Partial<Pick<InstallStep, 'result' | 'note' | 'checklist'>>,
  commands: readonly string[],
  shell: Shell,
): InstallStep => ({
  result: '',
  note: '',
  readsFiles: false,
  ...step,
  script: buildShellScript(commands.join('\n'), shell),
})
