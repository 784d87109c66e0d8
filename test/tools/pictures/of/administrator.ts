import {createFirstRecordPathResolver, type ScreenshotSpecsByName} from '../picture.ts'

const as = 'admin'
const account = (pattern: string) =>
  createFirstRecordPathResolver(pattern, ({db}) =>
    db.selectFrom('account').select('id').where('accountName', '=', 'hr-head'),
  )

export const pictures: ScreenshotSpecsByName = {
  start: {as, path: '/start', mark: '[name=letterPrefix]'},
  units: {as, path: '/personnel/units/import', mark: 'main a[href$="example.csv"]'},
  role: {as, path: '/accounts/new'},
  invite: {as, path: '/accounts/from-register'},
  password: {as, path: account('/accounts/:id'), mark: 'details:has(form[action$="/links"])'},
  setting: {as, path: '/settings/office.phone', mark: '[name=value]'},
  holidays: {as, path: '/settings/holidays/years/new', mark: 'textarea'},
  numbers: {
    as: 'hr-head',
    path: '/registers',
    async prepare(page) {
      await page.locator('main tbody a').first().click()
      await page.locator('a[href$="/entries/new"]').waitFor()
    },
    mark: '.page-actions',
  },
  mail: {as, path: '/health/mail', mark: 'main form'},
  health: {as, path: '/health'},
  backup: {as, path: '/health', mark: '.page-actions'},
}
