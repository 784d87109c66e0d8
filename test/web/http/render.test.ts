import {readdirSync, readFileSync} from 'node:fs'
import test from 'ava'
import {langs} from '#core'
import {createRenderer, markModelReusable} from '#web'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {allPartialsTemplate, buildSampleLayoutModel, copyViewsWithExtraTemplates, samplePageModel} from './sample.ts'

const render = createRenderer(
  copyViewsWithExtraTemplates({
    'sample/everything': allPartialsTemplate,
    'sample/value': '{{person.name}}',
    'sample/if': '{{#if can.edit}}x{{/if}}',
    'sample/unless': '{{#unless can.edit}}x{{/unless}}',
    'sample/each': '{{#each rows}}{{name}}{{else}}{{none}}{{/each}}',
    'sample/day': '{{day startedOn}} {{longDay startedOn}} {{instant at}} {{baht pay}} {{number count}}',
    'sample/bare-word': '{{number}}',
    'sample/words': '{{t "list.remove" label=label}}',
    'sample/two-words': '{{t "list.remove" label=label day=day}}',
    'sample/partial': '{{> (partial "partials/icon/" icon)}}',
    'sample/given': '{{> sample/two tone="good" label=lable}}',
    'sample/field': '{{> partials/form/text form.fields.firstNmae}}',
    'sample/small-part': '{{#each rows}}{{> sample/two of}} {{/each}}{{> sample/two rest.last}}',
    'sample/two': '<b class="{{tone}}">{{label}}</b>',
    'sample/outside': '{{#each rows}}{{../title}}{{#each words}}{{this}}{{../../title}}{{/each}}{{/each}}',
    'sample/textarea': '{{#each list}}\n  {{> partials/form/textarea}}\n{{/each}}',
    'sample/with': '{{#with a}}{{b}}{{/with}}',
    'sample/block': '{{#person}}x{{/person}}',
  }),
)

test('a page with every partial on it is valid HTML in both languages', async (t) => {
  for (const lang of langs)
    t.deepEqual(await listHtmlValidationErrors(render('sample/everything', samplePageModel(lang), lang)), [])
})

test('a page that fills only the main slot and has no user, banner, flash message or breadcrumbs is valid HTML', async (t) => {
  const bare = {...buildSampleLayoutModel('th'), user: null, banner: null, flash: null, nav: []}
  const only = createRenderer(
    copyViewsWithExtraTemplates({'sample/bare': '{{#*inline "main"}}<p>{{title}}</p>{{/inline}}{{> layouts/page}}'}),
  )
  t.deepEqual(await listHtmlValidationErrors(only('sample/bare', {layout: bare, title: 'ว่าง', crumbs: []}, 'th')), [])
})

test('an error page is valid HTML and shows the request id', async (t) => {
  for (const retry of [true, false]) {
    const page = render(
      'error',
      {
        layout: buildSampleLayoutModel('th'),
        title: 'ขัดข้อง',
        typed: null,
        remedy: null,
        crumbs: [],
        status: 503,
        problems: ['โปรดระบุวันที่'],
        message: 'โปรดรอ',
        requestId: '01K2',
        retry,
      },
      'th',
    )
    t.deepEqual(await listHtmlValidationErrors(page), [])
    t.true(page.includes('01K2'))
    t.is(page.includes('data-retry'), retry)
  }
})

test('the number 0 is displayed and submitted, and only a missing value is omitted', (t) => {
  const fact = (value: unknown) =>
    render('partials/facts', {facts: [{label: 'Score', value, href: null, note: null}]}, 'th')
  t.regex(fact(0), /<dd>0<\/dd>/)
  for (const missing of [null, '']) t.notRegex(fact(missing), /<dd>/)
  const hidden = (version: unknown) =>
    render('partials/form/hidden', {submission: null, confirmed: null, version}, 'th')
  t.deepEqual([0, null].map(hidden), ['<input type="hidden" name="version" value="0">', ''])
  t.throws(() => hidden(undefined), {message: /was given undefined/})
  const gauge = (width: unknown) =>
    render('partials/chart/gauges', {title: '', rows: [{label: '', href: null, value: '', width}]}, 'th')
  t.deepEqual(
    [0, null].map((width) => gauge(width).includes('<svg')),
    [true, false],
  )
})

test('user input is always HTML-escaped', (t) => {
  const page = render('sample/everything', samplePageModel('th'), 'th')
  t.false(page.includes('<script>'))
  t.true(page.includes('&quot;&gt;&lt;script&gt;'))
  t.true(page.includes('สมชาย &lt;ใจดี&gt;'))
})

test('rendering throws if a value or block uses a name that the model lacks', (t) => {
  t.throws(() => render('sample/value', {person: {nmae: 'ก'}}, 'th'), {message: /name/})
  t.throws(() => render('sample/if', {can: {edt: true}}, 'th'), {message: /if/})
  t.throws(() => render('sample/unless', {can: {edt: true}}, 'th'), {message: /unless/})
  t.throws(() => render('sample/each', {rwos: []}, 'th'), {message: /each/})
  t.throws(() => render('sample/each', {rows: null}, 'th'), {message: /each/})
  t.throws(() => render('sample/words', {}, 'th'), {message: /label/})
  t.throws(() => render('sample/partial', {}, 'th'), {message: /partial/})
  t.throws(() => render('sample/partial', {icon: 'no-such-icon'}, 'th'), {message: /no-such-icon/})
  t.throws(() => render('sample/given', {label: 'ก'}, 'th'), {message: /label/})
  t.throws(() => render('sample/two-words', {label: 'ก'}, 'th'), {message: /day/})
  t.throws(() => render('sample/field', samplePageModel('th'), 'th'))
  t.throws(() => render('sample/no-such-view', {}, 'th'), {message: /no-such-view/})
})

test('a partial renders the escaped values of the object passed to it, and throws if they are missing', (t) => {
  const good = {tone: 'good', label: '<ก>'}
  const bad = {tone: 'bad', label: null}
  const whole = {tone: 'mine', label: 'mine', rows: [{of: good}, {of: bad}], rest: {last: good}}
  const shown = '<b class="good">&lt;ก&gt;</b>'
  t.is(render('sample/small-part', whole, 'th'), `${shown} <b class="bad"></b> ${shown}`)
  for (const none of [{tone: 'good'}, null, undefined])
    t.throws(() => render('sample/small-part', {...whole, rows: [{of: none}]}, 'th'), {message: /small-part/})
})

test('a reusable model is rendered once in each language', (t) => {
  let reads = 0
  const of = markModelReusable({
    tone: 'good',
    get label() {
      return ++reads
    },
  })
  const model = {rows: [{of}], rest: {last: of}}
  t.is(render('sample/small-part', model, 'th'), '<b class="good">1</b> <b class="good">1</b>')
  t.is(render('sample/small-part', model, 'en'), '<b class="good">2</b> <b class="good">2</b>')
})

test('formatting helpers render null as empty, and throw on undefined', (t) => {
  const whole = {startedOn: '2012-11-01', at: '2026-11-23T07:05:00.000Z', pay: 2547050, count: 1234}
  t.is(render('sample/day', whole, 'th'), '1 พ.ย. 2555 1 พฤศจิกายน พ.ศ. 2555 23 พ.ย. 2569 14:05 น. 25,470.50 1,234')
  t.is(render('sample/day', whole, 'en'), '1 Nov 2012 1 November 2012 23 Nov 2026 14:05 25,470.50 1,234')
  t.is(render('sample/day', {startedOn: null, at: null, pay: null, count: null}, 'th').trim(), '')
  t.throws(() => render('sample/day', {...whole, pay: undefined}, 'th'), {message: /baht/})
})

test('rendering throws if a template refers to a model field whose name clashes with a formatting helper, such as `number`', (t) => {
  t.throws(() => render('sample/bare-word', {number: 3}, 'th'), {message: /number/})
})

test('`each` renders its else block for an empty list, and `if` treats zero and an empty list as false', (t) => {
  t.is(render('sample/each', {rows: [], none: 'none'}, 'th'), 'none')
  t.is(render('sample/if', {can: {edit: 0}}, 'th'), '')
  t.is(render('sample/if', {can: {edit: []}}, 'th'), '')
  t.is(render('sample/unless', {can: {edit: []}}, 'th'), 'x')
})

test('nested `each` blocks can access the parent context', (t) => {
  t.is(render('sample/outside', {title: 'T', rows: [{words: ['a', 'b']}]}, 'th'), 'TaTbT')
})

test('a textarea preserves the line breaks of its text', (t) => {
  const {form} = samplePageModel('th')
  const page = render('sample/textarea', {list: form.list.filter(({kind}) => kind === 'textarea')}, 'th')
  t.true(page.includes('>\nหนึ่ง\nสอง</textarea>'))
})

test('`with` blocks and blocks named after a model field throw, because they would silently ignore a missing field', (t) => {
  t.throws(() => render('sample/with', {a: {b: 1}}, 'th'))
  t.throws(() => render('sample/block', {person: true}, 'th'))
})

test('no view uses a formatting helper’s name without an argument', (t) => {
  const folder = new URL('../../../views/', import.meta.url)
  const named = readdirSync(folder, {recursive: true, encoding: 'utf8'})
    .filter((file) => file.endsWith('.hbs'))
    .filter((file) => /\{\{(number|day|longDay|instant|baht|t)\}\}/.test(readFileSync(new URL(file, folder), 'utf8')))
  t.deepEqual(named, [])
})

test('a view can extend another view by filling an additional slot', (t) => {
  const both = createRenderer(
    copyViewsWithExtraTemplates({
      'sample/base': '{{#*inline "main"}}<p>{{title}}</p>{{/inline}}{{> layouts/page}}',
      'sample/more': '{{#*inline "aside"}}<p>beside</p>{{/inline}}\n{{> sample/base}}',
    }),
  )
  const page = {layout: buildSampleLayoutModel('th'), title: 'ชื่อ', crumbs: []}
  t.regex(both('sample/more', page, 'th'), /<p>ชื่อ<\/p>[\s\S]*<p>beside<\/p>/)
  t.notRegex(both('sample/base', page, 'th'), /beside/)
})
