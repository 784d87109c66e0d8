// Re-exports the backup and restore errors that the command line handles.

export {DatabaseNotEmptyError} from '#core'
export {DamagedBackupError, WrongBackupKeyError} from './sealed-file.ts'
