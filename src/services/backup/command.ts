// Re-exports the backup and restore errors that the command line handles.

export {DatabaseNotEmptyError} from '#core'
export {DamagedBackup, WrongBackupKeyError} from './sealed-file.ts'
