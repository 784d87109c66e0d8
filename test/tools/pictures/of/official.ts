import type {ScreenshotSpecsByName} from '../picture.ts'

const as = 'official'

export const pictures: ScreenshotSpecsByName = {
  record: {as, path: '/personnel/officials/own', mark: 'a[href$="/owner"]'},
  certificate: {
    as,
    path: '/personnel/officials/own',
    prepare: (page) => page.goto(`${new URL(page.url()).pathname}/certificates/new`),
  },
  leave: {as, path: '/personnel/leave/new'},
  appraisal: {
    as,
    path: '/appraisal',
    prepare: (page) => page.locator('a.row-link[href^="/appraisals/"]').first().click(),
    mark: 'a[href$="/self-assessment"]',
  },
  gift: {as, path: '/integrity/gifts/new'},
  notices: {as, path: '/integrity/own', mark: 'a[href^="/integrity/own/"]'},
}
