// Serves the actions on a list's ticked rows: the form, its preview, and the job that writes a large selection.
import type {Module} from '#core'
import {applyBulkActionJob, bulkActionJob} from './bulk-action.actions.ts'

export {serveBulkAction} from './bulk-action.routes.ts'

export const bulkActions: Module = {name: 'bulk-actions', jobs: {[bulkActionJob]: applyBulkActionJob}}
