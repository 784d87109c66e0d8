// Exports lists as Excel or CSV files: at once when they are short, by a job when they are long.
import type {Module} from '#core'
import {idsOf} from '#lib'
import {exportRecord} from './export-job.ts'

declare module '#core' {
  interface Permissions {
    /** `rely`: the role grant `grantId`, with which a file was written, is still his. */
    Export: 'read' | 'rely'
  }
}

export {exportRoutes} from './export.routes.ts'
export {exportJob} from './export-job.ts'

/** Each module allows `read` of `Export` to the people for whom its jobs write files. */
export const exports: Module = {
  name: 'exports',
  abilities: ({actor, allow}) => allow('rely', 'Export', {grantId: {$in: idsOf(actor.grants)}}),
  records: {Export: exportRecord},
}
