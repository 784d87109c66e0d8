// Exports lists as Excel or CSV files: at once when they are short, by a job when they are long.
import type {Module} from '#core'
import {pluckIds} from '#lib'
import {exportFileRecordKind} from './export-job.ts'

declare module '#core' {
  interface Permissions {
    /**
     * The `rely` permission is checked before an exported file is downloaded. The user must still hold the role
     * assignment (`grantId`) under which the file was created.
     */
    Export: 'read' | 'rely'
  }
}

export {exportRoutes, listExportRoutes} from './export.routes.ts'
export {createExportJob, createListExportJob, storeExportFile} from './export-job.ts'

/** The exports service. Each module must allow `read` on `Export` to the users for whom its jobs write files. */
export const exports: Module = {
  name: 'exports',
  abilities: ({actor, allow}) => allow('rely', 'Export', {grantId: {$in: pluckIds(actor.grants)}}),
  records: {Export: exportFileRecordKind},
}
