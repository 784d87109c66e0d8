import type {Page} from 'playwright-core'
import type {ScreenshotSpecsByName} from '../picture.ts'

/**
 * Returns a `prepare` function that navigates to the page for a screenshot. For each URL fragment in `parts`, the
 * function follows the first link that contains the fragment. The first link is enough because an agency sees only its
 * own records. A fragment ending in `/0` matches a link to a record, because record ids begin with 0.
 */
const follow =
  (...parts: string[]) =>
  async (page: Page) => {
    const {search} = new URL(page.url())
    for (const part of parts) {
      const href = await page.locator(`main a[href*="${part}"]`).first().getAttribute('href')
      await page.goto(`${href}${search}`)
    }
  }

const mark = '.page-actions'

export const pictures: ScreenshotSpecsByName = {
  documents: {as: 'unit-contact', path: '/audits', prepare: follow('/requests/'), mark: 'main form .btn-primary'},
  response: {
    as: 'unit-head',
    path: '/audits',
    prepare: follow('/responses'),
    mark: 'fieldset:has([type=radio]):not(:has(fieldset))',
  },
  progress: {as: 'disaster-head', path: '/audits', prepare: follow('/findings/'), mark},
  results: {as: 'unit-head', path: '/agreements', prepare: follow('/agreements/0', '/reports/6'), mark},
  referral: {
    as: 'district-contact',
    path: '/damrongtham/links',
    prepare: follow('/links/'),
    mark: ':has(> a[href$="/answer"])',
  },
  task: {as: 'unit-head', path: '/assignments', prepare: follow('/tasks/'), mark},
  leave: {as: 'unit-head', path: '/personnel/leave', prepare: follow('/leave/0'), mark},
  appraisal: {as: 'unit-head', path: '/appraisals/to-assess', prepare: follow('/shares/', '/scores')},
  control: {as: 'unit-head', path: '/duties/control', prepare: follow('/assessments/'), mark: 'a[href$="/components"]'},
}
