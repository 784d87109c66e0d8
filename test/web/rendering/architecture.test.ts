// Keeps templates readable and built from the shared parts: see docs/developing/views.md.
import {join} from 'node:path'
import test from 'ava'
import {readText} from '#lib'
import {readViews, viewsFolder} from '#web/rendering/read-views.ts'

const views = [...readViews(viewsFolder)]
const files = views.map(([path]) => ({path, text: readText(join(viewsFolder, `${path}.hbs`))}))

const viewsWith = (pattern: RegExp) =>
  views.flatMap(([path, source]) => (!path.startsWith('parts/') && pattern.test(source) ? path : [])).sort()

test('no view hand-codes a card header, a fact list, a form’s actions or a tab panel instead of using the shared template component', (t) => {
  t.deepEqual(viewsWith(/<div class="card-header|class="card folded/), [])
  t.deepEqual(viewsWith(/class="(facts|form-actions|tab-panels?)[ "]/), [])
})

test('a template writes its own HTML for a card, form wrapper or notice only if it needs an attribute that the shared component lacks', (t) => {
  const plain = (start: string) => new RegExp(`<(?![^>]* (data-|aria-live|aria-labelledby|tabindex))${start}[ "{]`)
  t.deepEqual(viewsWith(plain('section[^>]* class="card')), ['partials/overview'])
  t.deepEqual(viewsWith(plain('form[^>]* class="form card')), [])
  t.deepEqual(viewsWith(plain('[^>]* class="notice')), [])
})

test('a table is hand-coded only in the listed views, whose rows cannot be defined by columns', (t) => {
  const matrices = [
    'audit/analysis/ranking',
    'audit/ledger/_rows',
    'audit/long-term-plan/_matrix',
    'audit/sampling/sheet',
    'audit/universe/show',
    'committee/statistics/show',
    'compliance/overview/_table',
    'compliance/rule/index',
    'integrity/statistics/show',
    'performance/calibration/progress',

    'quality/assessment/comparison',
  ]
  const withUnlikeRows = [
    'audit/analysis/_hits',
    'audit/plan/show',
    'compliance/result/show',
    'performance/cascade/coverage',
    'personnel/position/establishment',
    'salary/pool',
  ]
  const barCharts = ['quality/assessment/_overview', 'quality/readiness/index']
  t.deepEqual(viewsWith(/<table class="list/), [...matrices, ...withUnlikeRows, ...barCharts].sort())
})

test('templates show a record’s history with the shared partial, except those that need a custom heading or control', (t) => {
  t.deepEqual(viewsWith(/"layout\.history"\)\}\}\{\{> partials\/timeline/), [
    'partials/history',
    'partials/record/history',
    'personnel/unit/show',
  ])
})

test('no line of a template is longer than 140 characters', (t) => {
  const long = files.flatMap(({path, text}) =>
    text.split('\n').flatMap((line, index) => (line.length > 140 ? `${path}:${index + 1}` : [])),
  )
  t.deepEqual(long, [])
})

const token = /\{\{!--[\s\S]*?--\}\}|\{\{[^}]*\}\}|<\/?[a-z](?:\{\{[^}]*\}\}|[^>])*>|\n *(?=\S)/g
const opensNothing = /^<(html|input|br|hr|img|meta|link|col|source|wbr)\b|\/>$/

/**
 * Returns the number of a template's first wrongly indented line, or null. A line needs two spaces for each enclosing
 * HTML element and Handlebars block.
 */
function misindentedLine(text: string): number | null {
  const open: string[] = []
  for (const {0: found, index} of text.matchAll(token)) {
    const [, slash, element] = /^<(\/?)(\w+)/.exec(found) ?? []
    if (found.startsWith('\n')) {
      const next = text.slice(index + found.length)
      const closesElement = next.startsWith(`</${open.at(-1)}>`)
      const depth = /^\{\{(\/|else\b)/.test(next) ? open.lastIndexOf('#') : open.length - Number(closesElement)
      if (found.length - 1 !== 2 * depth) return text.slice(0, index + 1).split('\n').length
    } else if (found.startsWith('{{#')) open.push('#')
    // At the end of a Handlebars block, forget any HTML elements still open inside it. An element that opens in one
    // `{{#if}}` and closes in another therefore does not indent the lines between the two blocks.
    else if (found.startsWith('{{/')) open.length = open.lastIndexOf('#')
    else if (slash && open.at(-1) === element) open.pop()
    else if (element && !slash && !opensNothing.test(found)) open.push(element)
  }
  return null
}

test('the indentation of a template follows its nesting', (t) => {
  t.is(misindentedLine('{{#if a}}\n  <p>\n  text\n  </p>\n{{/if}}'), 3)
  t.deepEqual(
    files.filter(({text}) => misindentedLine(text)).map(({path, text}) => `${path}:${misindentedLine(text)}`),
    [],
  )
})
