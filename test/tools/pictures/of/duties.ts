import {createFirstRecordPathResolver, type ScreenshotSpecsByName} from '../picture.ts'

const year = (kind: 'ethics' | 'openness' | 'pmqa') =>
  createFirstRecordPathResolver('/duties/years/:id', ({db}) =>
    db.selectFrom('duty').select('id').where('kind', '=', kind).orderBy('fiscalYear', 'desc'),
  )

export const pictures: ScreenshotSpecsByName = {
  year: {as: 'hr-head', path: '/duties?year=2571', mark: 'a[href*="/years/new"]'},
  ethics: {as: 'hr-head', path: year('ethics'), mark: 'a[href$="/activity"]'},
  ita: {as: 'hr-head', path: year('openness'), mark: 'a[href$="/publication"]'},
  pmqa: {as: 'hr-head', path: year('pmqa'), mark: 'a[href$="/pmqa/profile"]'},
  development: {as: 'hr-head', path: '/duties/development', mark: '.page-actions'},
  decorations: {as: 'hr-head', path: '/duties/decorations', mark: 'main form[method=post] button[type=submit]'},
  control: {as: 'control-secretary', path: '/duties/control', mark: 'a[href$="/reports/new"]'},
  risk: {as: 'control-secretary', path: '/duties/control', mark: 'a[href$="/plans/new"]'},
  request: {as: 'privacy-officer', path: '/duties/privacy/requests', mark: '.page-actions'},
  breach: {as: 'privacy-officer', path: '/duties/privacy/breaches/new'},
  retention: {as: 'privacy-officer', path: '/duties/privacy/retention', mark: 'a[href$="/list"]'},
}
