// What the command line needs.
export {recordedBackup} from './backup.job.ts'
export {NotEmpty, restoreBackup, whyNot} from './restore.ts'
export {DamagedBackup, ForeignBackup} from './sealed-file.ts'
