// Re-exports the backup and restore errors that the command line handles.

export {NotEmpty} from '#core'
export {DamagedBackup, ForeignBackup} from './sealed-file.ts'
