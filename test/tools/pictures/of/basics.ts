import {createFirstRecordPathResolver, type ScreenshotSpecsByName} from '../picture.ts'

const as = 'hr-head'

export const pictures: ScreenshotSpecsByName = {
  today: {as, path: '/', mark: '.queue > li:first-child'},
  search: {as, path: '/search?q=2570', mark: 'main form'},
  form: {
    as,
    path: '/settings/holidays/new',
    prepare: (page) => page.locator('[name=day]').fill('16/4/2570'),
    mark: '[name=day]',
  },
  report: {as, path: '/reports/ready/roster.reports.byLevel', mark: '#filters'},
  export: {as, path: '/personnel/officials', mark: '.list-tools a[href*="export.xlsx"]'},
  wording: {
    as,
    path: createFirstRecordPathResolver('/documents/order/:id/wording', ({db}) =>
      db.selectFrom('personnelOrder').select('id').where('state', '=', 'draft').where('origin', '=', 'own'),
    ),
    mark: '[name=wording]',
  },
  original: {
    as: 'chief-auditor',
    path: createFirstRecordPathResolver('/documents/annual-audit-plan/:id/originals/1', ({db}) =>
      db.selectFrom('issuedPaper').select('subjectId as id').where('kind', '=', 'annual-audit-plan'),
    ),
    mark: '[name=paperNumber]',
  },
  trail: {as, path: '/trail?subject=Official', mark: '#filters'},
  account: {as, path: '/account', mark: 'a[href="/account/password"]'},
  comparisons: {as, path: '/recorded-later/comparisons'},
  alerts: {as: 'chief-auditor', path: '/alerts'},
  'in-my-name': {as: 'governor', path: '/recorded-later/mine'},
  'new-year': {as: 'chief-auditor', path: '/new-year'},
  handover: {
    as: 'chief-auditor',
    path: createFirstRecordPathResolver('/personnel/officials/:id/handover', ({db}) =>
      db
        .selectFrom('official')
        .innerJoin('account', 'account.officialId', 'official.id')
        .select('official.id')
        .where('accountName', '=', 'auditor'),
    ),
    mark: '[name=successor]',
  },
}
