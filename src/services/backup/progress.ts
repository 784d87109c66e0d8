// Progress reporting for backups and restores.
import type {Message} from '#lib'

/**
 * The progress of a backup or restore. `step` is the current phase, such as writing or verifying, and `fraction` runs
 * from 0 to 1 within that phase.
 */
export type BackupProgress = {step: keyof typeof stepMessages; fraction: number}
export type BackupProgressListener = (progress: BackupProgress) => void

const stepMessages = {
  writing: 'backup.progress.writing',
  verifying: 'backup.progress.verifying',
  creatingTables: 'backup.progress.creatingTables',
  restoring: 'backup.progress.restoring',
  upgrading: 'backup.progress.upgrading',
}

export const backupStepMessage = ({step}: BackupProgress): Message => ({key: stepMessages[step]})

/** Returns the step and its percentage as one line of text. */
export const formatBackupProgress = (progress: BackupProgress, translate: (key: string) => string): string =>
  `${translate(stepMessages[progress.step])}: ${Math.floor(progress.fraction * 100)}%`
