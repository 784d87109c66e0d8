// The page of reports: the ready questions of all lists, and the views that people have saved.
import {hasOfficeRole, type Module} from '#core'
import {reportsPath, savedViews} from '#services/lists'
import {listSearchableReports} from './reports.ts'

export {saveView} from './saved-view.actions.ts'

export const reports: Module = {
  name: 'reports',
  pages: {under: ['reports'], read: async () => (await import('./report.routes.ts')).reportRoutes},
  records: savedViews.record,
  nav: [
    {label: 'reports.many', href: reportsPath, group: 'work', order: 2.5, shows: (_, actor) => hasOfficeRole(actor)},
  ],
  searchPages: listSearchableReports,
}
