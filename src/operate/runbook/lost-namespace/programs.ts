import { t } from '../../../i18n/index.ts'
import { getConfiguredInstaller, installerSupportById } from '../../../core/exchange/installers/tools.ts'
import type { RunbookContext } from '../runbook-context.ts'
import { findDeployedEtcdMinor } from '../stores/etcd.ts'
import { listProgramCalls, type RunbookBlock, runbookBlock } from '../write.ts'
import { listLocationChoices, readBackupLocation } from './backup-location.ts'

// Names the programs of a recovery before its first step, so that none is found missing halfway.

/** Every system with bash has these. */
const basicPrograms = new Set('awk cat chmod find grep mkdir mv printf sed'.split(' '))

export function buildProgramsBlock(context: RunbookContext, blocks: readonly RunbookBlock[]): RunbookBlock {
  // The commands of the installation are ready-made text, whose calls have no program.
  const { installProgram = '' } = installerSupportById[getConfiguredInstaller(context.config).tool]
  const calledPrograms = listProgramCalls(blocks).map(({ program }) => program)
  const programs = [...new Set(['kubectl', installProgram, ...calledPrograms])]
    .filter((program) => program !== '' && !basicPrograms.has(program))
    .map((program) => addVersion(context, program))
  const sentences = [t`Your computer needs these programs: ${programs.join(', ')}.`]
  if (listLocationChoices(context).includes('bucket'))
    sentences.push(t`Backups in a bucket also need rclone.`)
  if (context.topology.store === 'sqlite' && !readBackupLocation(context))
    sentences.push(t`A snapshot in a registry needs oras.`)
  return runbookBlock.text(sentences.join(' '))
}

function addVersion(context: RunbookContext, program: string): string {
  if (program === 'vcluster') return `${program} ${context.catalog.minor}`
  const etcdMinor = ['etcdctl', 'etcdutl'].includes(program) && findDeployedEtcdMinor(context)
  return etcdMinor ? `${program} 3.${etcdMinor}` : program
}
