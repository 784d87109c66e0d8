import {globSync} from 'node:fs'
import test from 'ava'
import {readText} from '#lib'

/** The live regions that need no class for status lines, by reason. */
const exceptions = {
  'does not change after the page has loaded': [
    'accounts/sign-in/demo.hbs',
    'home.hbs',
    'layouts/page.hbs',
    'layouts/plain.hbs',
    'layouts/sheet.hbs',
    'partials/clock-leap.hbs',
    'partials/flash.hbs',
    'partials/form/errors.hbs',
    'personnel/official/_difference.hbs',
  ],
  'is the progress of a job, on a page without a form': [
    'audit/ledger/show.hbs',
    'committee/pack/show.hbs',
    'jobs/job/show.hbs',
    'personnel/import/show.hbs',
    'personnel/position/import.hbs',
  ],
  'is content that is refreshed, such as totals or search results': [
    'committee/meeting/_now.hbs',
    'damrongtham/entry/form.hbs',
    'damrongtham/entry/outbox.hbs',
    'partials/topbar.hbs',
    'salary/pool.hbs',
  ],
  'floats, or has its room reserved, in the stylesheet of its page': [
    'audit/risk/grid.hbs',
    'audit/schedule/_editor.hbs',
    'lists/_ticks.hbs',
  ],
}

const liveTags = /(?:<\w|\{\{#notice)[^<>]*?(?:role="(?:status|alert)"|aria-live)[^<>]*/g

test('every status line floats or has its room reserved, so that it moves no control', (t) => {
  const unreserved = globSync('**/*.hbs', {cwd: 'views'}).filter((view) =>
    readText(`views/${view}`)
      .match(liveTags)
      // The lead of a list is replaced together with the list.
      ?.some((tag) => !/status-(line|float)|class="lead"/.test(tag)),
  )
  t.deepEqual(unreserved.map((view) => view.replaceAll('\\', '/')).sort(), Object.values(exceptions).flat().sort())
})
