import type {Page} from 'playwright-core'
import type {Deps} from '#core'
import {createFirstRecordPathResolver, type ScreenshotSpecsByName} from '../picture.ts'

const as = 'hr-head'
const mark = '.page-actions'

const follow = (link: string) => async (page: Page) =>
  page.goto((await page.locator(`main ${link}`).first().getAttribute('href')) ?? '')

const salaryRound = (comparison: '=' | '!=') =>
  createFirstRecordPathResolver('/personnel/salary-rounds/:id', ({db}) =>
    db.selectFrom('salaryRound').select('id').where('state', comparison, 'open'),
  )

/**
 * Raises one official's salary from before the last salary round, so that the increase calculated from that salary
 * needs an amendment. Pass `sign` 1 to raise the salary and -1 to undo the change. Returns the path of the amendments
 * page.
 */
async function lateRise({db}: Deps, sign: 1 | -1): Promise<string> {
  const ordered = db.selectFrom('salaryLine').selectAll().where('state', '=', 'ordered').where('raised', '>', 0)
  const {id, officialId, salary} = await ordered.orderBy('salary').orderBy('id').executeTakeFirstOrThrow()
  await db
    .updateTable('officialSalary')
    .set(({eb}) => ({salary: eb('salary', '+', sign * 20_000)}))
    .where('officialId', '=', officialId)
    .where('salary', '<=', (salary ?? 0) + 20_000)
    .execute()
  await db
    .updateTable('salaryLine')
    .set({toAmend: sign === 1 ? 1 : null})
    .where('id', '=', id)
    .execute()
  return '/personnel/salary-rounds/amendments'
}

const chiefAuditorFile = createFirstRecordPathResolver('/personnel/officials/:id', ({db}) =>
  db
    .selectFrom('official')
    .innerJoin('account', 'account.officialId', 'official.id')
    .select('official.id')
    .where('accountName', '=', 'chief-auditor'),
)

const openFirstRow = follow('tbody a')
const openMenu = (page: Page) => page.locator('.page-actions .menu summary').last().click()

export const pictures: ScreenshotSpecsByName = {
  import: {as, path: '/personnel/imports', mark: 'form[enctype] button[type=submit]'},
  file: {as, path: chiefAuditorFile, mark},
  merge: {as, path: '/personnel/officials/duplicates', prepare: follow('a[href*="/merger/"]')},
  retirements: {as, path: '/personnel/officials/retirements', mark},
  certificate: {as, path: '/personnel/certificates', prepare: follow('a[href*="/issue"]')},
  positions: {as, path: '/personnel/positions', mark},
  newcomer: {as, path: '/personnel/orders/newcomer/new'},
  order: {as, path: '/personnel/orders?state=draft', prepare: openFirstRow, mark},
  leave: {as, path: '/personnel/leave', prepare: follow('a[href*="/totals/"]'), mark},
  liaison: {as, path: '/personnel/liaison/comparisons', mark},
  agreement: {as, path: '/agreements', mark: 'a[href^="/agreements/new"]'},
  appraisal: {
    as,
    path: createFirstRecordPathResolver('/appraisal/rounds/:id', ({db}) =>
      db.selectFrom('appraisalRound').select('id').where('state', '=', 'draft'),
    ),
    mark,
  },
  'salary-round': {as, path: salaryRound('='), prepare: openMenu, mark: 'a[href$="/conditions"]'},
  'salary-pool': {as, path: salaryRound('='), prepare: follow('a[href*="/pools/"]'), mark: 'form .btn-primary'},
  'salary-orders': {as, path: salaryRound('!='), prepare: openMenu, mark: 'a[href$="/letters/print"]'},
  'salary-amendments': {
    as,
    path: (deps) => lateRise(deps, 1),
    prepare: (_, deps) => lateRise(deps, -1),
    mark: 'form .btn-primary',
  },
  complaint: {as, path: '/integrity/complaints/new'},
  case: {as, path: '/integrity/cases', prepare: follow('a[href*="/dockets/"]'), mark: '#next'},
  statistics: {as, path: '/integrity/statistics', mark},
  breach: {
    as,
    path: '/compliance/results?outcome=breached&missed=no',
    prepare: openFirstRow,
    mark: 'a[href*="/correction"]',
  },
  rule: {as, path: '/compliance/rules/civil-service/pay-rise-limit', mark},
}
