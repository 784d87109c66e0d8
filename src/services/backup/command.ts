// What the command line needs.

export {NotEmpty} from '#core'
export {DamagedBackup, ForeignBackup} from './sealed-file.ts'
