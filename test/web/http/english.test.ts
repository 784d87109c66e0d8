import test from 'ava'
import {createRenderer} from '#web'
import {copyViewsWithExtraTemplates} from './sample.ts'

const level = 'ชำนาญการ'
const render = createRenderer(
  copyViewsWithExtraTemplates({
    'sample/shown': '<td data-label="{{level}}">{{level}} {{count}}</td>{{t "list.remove" label=level}}',
    'sample/kept': `<input value="{{#if level}}{{level}}{{/if}}"><textarea>{{level}}</textarea>
      <p class="quiet as-typed">{{level}}</p>{{> partials/form/help id="level" help=level}}
      {{> partials/paper/facts}}`,
    'sample/import': '<td>{{level}}</td>',
  }),
)
const model = {level, count: 0, rows: [{label: level, value: level}]}

test('stored Thai terms, such as position levels, are translated on an English page and left unchanged on a Thai page', (t) => {
  t.regex(render('sample/shown', model, 'en'), /^<td data-label="Professional">Professional 0<\/td>.*Professional/)
  t.notRegex(render('sample/shown', model, 'th'), /Professional/)
})

test('an English page does not translate form values, user text, field help, documents or imported data', (t) => {
  for (const view of ['sample/kept', 'sample/import']) t.is(render(view, model, 'en'), render(view, model, 'th'))
})

test('markup next to a translated term is still escaped', (t) => {
  t.true(render('sample/shown', {...model, level: `<b>${level}`}, 'en').includes('>&lt;b&gt;Professional'))
})
