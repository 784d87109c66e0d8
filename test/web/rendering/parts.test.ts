import test from 'ava'
import Handlebars from 'handlebars'
import type {Lang} from '#thai'
import {fact, factOrDash} from '#web'
import {addTermTranslationToTemplate} from '#web/rendering/english-view.ts'
import {createPageBlockHelpers} from '#web/rendering/parts.ts'
import {joinTemplateLines, readViews, viewsFolder} from '#web/rendering/read-views.ts'
import {createTemplateHelpers} from '#web/rendering/view-labels.ts'

const views = readViews(viewsFolder)

function render(template: string, model: object = {}, lang: Lang = 'th'): string {
  const handlebars = Handlebars.create()
  const fill = (source = '', values = model) => handlebars.compile(source, {strict: true})(values)
  handlebars.registerPartial(Object.fromEntries(views))
  handlebars.registerHelper({
    ...createTemplateHelpers(lang),
    ...createPageBlockHelpers((path, values) => fill(views.get(path), values)),
  })
  const source = joinTemplateLines(template)
  return fill(lang === 'en' ? addTermTranslationToTemplate('sample', source) : source)
}

const bodyOf = (table: string) => table.slice(table.indexOf('<tbody>') + 7, table.lastIndexOf('</tbody>'))

test('template line breaks and indentation are removed, but become a space between attributes and between arguments', (t) => {
  t.is(joinTemplateLines('<p>\n  เรียน\n  {{name}}\n</p>\n'), '<p>เรียน{{name}}</p>')
  t.is(
    joinTemplateLines('<a{{> aria}}\n    id="a"\n    {{#if b}}hidden{{/if}}>'),
    '<a{{> aria}} id="a" {{#if b}}hidden{{/if}}>',
  )
  t.is(render('<input\n  {{#if a}}required{{/if}}>', {a: true}), '<input required>')
  t.is(render('<input\n  {{~#if a}} required{{/if}}>', {a: false}), '<input>')
  t.is(joinTemplateLines('{{#card\n    (t "a")\n    id="b"}}'), '{{#card (t "a") id="b"}}')
  t.is(joinTemplateLines('one{{space}}\n  two{{lineEnd}}\n  three  four'), 'one two\nthree  four')
})

test('user text keeps its line breaks and spaces inside a shared template component', (t) => {
  const text = 'one\n  two {{space}}'
  t.true(render('{{#card}}\n  <textarea>{{text}}</textarea>\n{{/card}}', {text}).includes(`>${text}<`))
})

test('a template component’s options do not shadow page values of the same name', (t) => {
  t.is(
    render('{{#card "Card" id="card"}}{{title}} {{id}}{{/card}}', {title: 'Page', id: 7}),
    '<section class="card" id="card"><div class="card-header"><h2 class="card-title">Card</h2></div><div class="card-body">Page 7</div></section>',
  )
})

test('every template component HTML-escapes its arguments and content exactly once', (t) => {
  const x = '"><x>'
  for (const template of [
    '{{#card x id=x class=x bodyClass=x label=x refresh=x}}{{x}}{{/card}}',
    '{{#foldedCard x id=x}}{{#cardHeader x}}{{x}}{{/cardHeader}}{{/foldedCard}}',
    '{{#facts x}}{{#fact x}}{{x}}{{/fact}}{{/facts}}',
    '{{#notice id=x role=x}}{{x}}{{/notice}}',
    '{{#form x class=x}}{{#actions}}{{x}}{{/actions}}{{/form}}',
    '{{#recordTabs}}{{#recordTab x id=x}}{{x}}{{/recordTab}}{{/recordTabs}}',
    '{{#table rows class=x}}{{#column x class=x}}{{x}}{{/column}}{{#column x from="cells"}}{{as}}{{/column}}{{/table}}',
    '{{#table rows}}{{#rowAttributes}}id="{{x}}"{{/rowAttributes}}{{#column x hidden=true}}{{/column}}{{/table}}',
  ]) {
    const html = render(template, {x, rows: [{x, cells: [{as: x}]}]})
    t.true(html.includes('&quot;&gt;&lt;x&gt;'), template)
    t.notRegex(html, /<x>|&amp;/, template)
  }
})

test('rendering throws on a misspelt option, a missing value or a misplaced block', (t) => {
  for (const [template, message] of [
    ['{{#card flsuh=true}}{{/card}}', '{{#card}} takes no flsuh'],
    ['{{#card titel}}{{/card}}', '{{#card title}} was given undefined'],
    ['{{card}}', '{{card}} is a block; a value of that name is {{this.card}}'],
    ['{{#table rwos}}{{/table}}', '{{#table}} was given undefined'],
    ['{{#table rows}}<tr></tr>{{/table}}', '{{#table}} has content outside its blocks'],
    ['{{#table rows}}{{#column "A" from="cels"}}{{/column}}{{/table}}', '{{#column from="cels"}} was given undefined'],
    ['{{#table rows}}{{#column "A" clas="b"}}{{/column}}{{/table}}', '{{#column}} takes no clas'],
    ['{{#column "A"}}{{/column}}', '{{#column}} stands outside {{#table}}'],
    ['{{#recordTab "A" id="a"}}{{/recordTab}}', '{{#recordTab}} stands outside {{#recordTabs}}'],
  ] as const)
    t.throws(() => render(template, {rows: [{}]}), {message})
})

test('a table’s first column is the row header, and other cells have a data-label for small screens', (t) => {
  const template = `{{#table rows}}
    {{#column "Name"}}{{name}}{{/column}}
    {{#if showsAge}}{{#column "Age"}}{{age}}{{/column}}{{/if}}
    {{#column "Pay" class="number"}}{{pay}} {{../unit}}{{/column}}
    {{#tableFoot}}<tr><td>{{unit}}</td></tr>{{/tableFoot}}
  {{/table}}`
  t.is(
    render(template, {rows: [{name: 'A', pay: 5}], showsAge: false, unit: 'baht'}),
    joinTemplateLines(`<table class="list">
      <thead><tr><th scope="col">Name</th><th scope="col" class="number">Pay</th></tr></thead>
      <tbody><tr><th scope="row">A</th><td class="number" data-label="Pay">5 baht</td></tr></tbody>
      <tfoot><tr><td>baht</td></tr></tfoot>
    </table>`),
  )
})

test('table columns generated in a loop each show the row’s cell at the same index', (t) => {
  const template = `{{#table rows}}
    {{#rowHeading}}{{group}}{{/rowHeading}}
    {{#column "Name"}}{{name}}{{/column}}
    {{#each years}}{{#column this from="cells"}}{{text}}{{/column}}{{/each}}
  {{/table}}`
  const rows = [{group: 'G', name: 'A', cells: [{text: 'a'}, {text: 'b', as: 'nowrap'}]}]
  t.is(
    bodyOf(render(template, {rows, years: [2569, 2570]})),
    joinTemplateLines(`<tr class="part"><th colspan="3" scope="rowgroup">G</th></tr>
      <tr><th scope="row">A</th><td data-label="2569">a</td><td class="nowrap" data-label="2570">b</td></tr>`),
  )
})

test('a nested table’s columns do not leak into the outer table', (t) => {
  const inner = '{{#table items}}{{#column "Inner"}}{{this}}{{/column}}{{/table}}'
  const outer = `{{#table rows}}{{#column "A"}}${inner}{{/column}}{{#column "B" label=null}}b{{/column}}{{/table}}`
  const rows = [{items: ['one']}, {items: ['two']}]
  t.is(
    bodyOf(render(outer, {rows})),
    rows.map((row) => `<tr><th scope="row">${render(inner, row)}</th><td>b</td></tr>`).join(''),
  )
})

test('a tab block renders both its link and its panel', (t) => {
  const html = render('{{#recordTabs}}{{#recordTab "Notes" id="notes" count=2}}text{{/recordTab}}{{/recordTabs}}')
  t.true(html.includes('<a class="tab" href="#tab-notes">Notes <span class="count">2</span></a>'))
  t.true(html.includes('<div class="tab-panel" id="tab-notes">text</div>'))
})

test('a card polls for updates only while it has a refresh URL', (t) => {
  const template = '{{#card id="job" refresh=(onlyIf underWay "/job")}}{{/card}}'
  t.regex(render(template, {underWay: true}), /hx-get="\/job" hx-trigger="every 1s" hx-select="#job" hx-swap/)
  t.notRegex(render(template, {underWay: false}), /hx-/)
})

test('an English page translates a stored Thai term that is used as a template component’s title', (t) => {
  const model = {term: 'จดหมาย', rows: [{}]}
  for (const template of [
    '{{#card term label=term}}{{/card}}',
    '{{#foldedCard term}}{{#cardHeader term}}{{/cardHeader}}{{/foldedCard}}',
    '{{#fact (t "list.remove" label=term)}}{{/fact}}',
    '{{#table rows}}{{#column term head=false}}{{/column}}{{/table}}',
    '{{#recordTabs}}{{#recordTab term id="a"}}{{/recordTab}}{{/recordTabs}}',
  ]) {
    t.regex(render(template, model, 'en'), /Letter/, template)
    t.notRegex(render(template, model, 'en'), /จดหมาย/, template)
    t.regex(render(template, model), /จดหมาย/, template)
  }
})

test('a fact without a value is left out, unless it shows a dash, whose words only a screen reader gets', (t) => {
  const facts = [fact('omitted', null), factOrDash('dashed', null)]
  const html = render('{{> partials/facts facts=facts}}', {facts}, 'en')
  t.notRegex(html, /omitted/)
  t.regex(html, /dashed.*aria-hidden="true">–<\/span><span class="visually-hidden">No data</)
})

test('only a table of changes spells out that a cell has no value', (t) => {
  const spelledOut = [...views].filter(([, source]) =>
    /(else\}\}|"quiet">)\{\{t "layout.none"\}\}(?!<\/p>)/.test(source),
  )
  t.deepEqual(spelledOut.map(([name]) => name).sort(), [
    'performance/agreement/_differences',
    'personnel/official/_difference',
    'personnel/order/show',
  ])
})
