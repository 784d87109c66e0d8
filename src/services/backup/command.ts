// What the command line needs.

export {NotEmpty} from './restore.ts'
export {DamagedBackup, ForeignBackup} from './sealed-file.ts'
