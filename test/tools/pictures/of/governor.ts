import type {Page} from 'playwright-core'
import type {ScreenshotSpecsByName} from '../picture.ts'

const openFirst = async (page: Page, below = '') =>
  page.goto(`${await page.locator('.row-link').first().getAttribute('href')}${below}`)

export const pictures: ScreenshotSpecsByName = {
  overview: {as: 'governor', path: '/overview', mark: '.page-actions .btn'},
  approve: {as: 'governor', path: '/decisions', prepare: (page) => openFirst(page), mark: '#sign [type=submit]'},
  paper: {as: 'front-office', path: '/decisions/paper', prepare: (page) => openFirst(page, '/paper')},
  delegate: {as: 'front-office', path: '/mandates/new'},
  confirm: {
    as: 'governor',
    path: '/accounts/confirmations',
    // The example has no role awaiting confirmation, so one assignment is made pending until its page has loaded.
    async prepare(page, {db}) {
      const {id, ...before} = await db
        .selectFrom('roleGrant')
        .select(['id', 'awaitsSecond', 'waived', 'confirmedBy', 'confirmedAt'])
        .where('role', '=', 'hr-officer')
        .executeTakeFirstOrThrow()
      const grant = db.updateTable('roleGrant').where('id', '=', id)
      await grant.set({awaitsSecond: 1, waived: null, confirmedBy: null, confirmedAt: null}).execute()
      try {
        await page.reload()
        await openFirst(page)
      } finally {
        await grant.set(before).execute()
      }
    },
    mark: '.btn-primary',
  },
  seals: {as: 'governor', path: '/seals', mark: 'a[download]'},
}
