import test from 'ava'
import {translator} from '#core'
import {formModel} from '#web'
import {samplePageFields} from './sample.ts'

const th = translator('th')
const form = (values = {}, problems: Parameters<typeof formModel>[2] = []) =>
  formModel({fields: samplePageFields, submission: '01K0', version: 4}, values, problems, th)

test('a redisplayed form contains exactly the values that the user entered', (t) => {
  const {fields} = form({name: ' สมชาย ', day: '1 ตค 69', pay: '25470', unit: 'b', duties: ['a', 'b'], agreed: 'yes'})
  t.is(fields.name?.value, ' สมชาย ')
  t.is(fields.day?.value, '1 ตค 69')
  t.is(fields.pay?.value, '25470')
  t.deepEqual(
    fields.unit?.options.map(({selected}) => selected),
    [false, true],
  )
  t.deepEqual(
    fields.duties?.options.map(({selected}) => selected),
    [true, true],
  )
  t.true(fields.agreed?.checked)
})

test('a name typed beside the last radio button is kept if the field comes back as a text field', (t) => {
  t.is(form({name: ['', 'สมชาย']}).fields.name?.value, 'สมชาย')
})

test('a checkbox is shown as ticked only for the values yes and on', (t) => {
  for (const typed of [undefined, null, '', 'no', []]) t.false(form({agreed: typed}).fields.agreed?.checked)
  for (const typed of ['yes', 'on']) t.true(form({agreed: typed}).fields.agreed?.checked)
})

test('fields without a submitted value are shown empty, and all fields appear in the order in which they were defined', (t) => {
  const {list, fields: byName} = form()
  t.deepEqual(
    list.map(({name}) => name),
    samplePageFields.map(({name}) => name),
  )
  t.true(list.every(({value, error}) => value === '' && error === null))
  t.is(byName.name, list[0])
})

test('an error appears at its field and in the summary, which links to the field', (t) => {
  const {fields, errors, summary} = form({}, [
    {field: 'day', message: {key: 'form.required'}},
    {field: 'kind', message: {key: 'form.choiceRequired'}},
    {field: '', message: {key: 'refusal.changed'}},
  ])
  t.is(fields.day?.error, 'โปรดกรอกข้อมูลในช่องนี้')
  t.is(fields.day?.describedBy, 'f-day-help f-day-error')
  t.deepEqual(
    errors.map(({href}) => href),
    ['#f-day', '#f-kind-0', null],
  )
  t.true(errors[0]?.text.startsWith(fields.day?.label ?? '?'))
  t.is(summary?.items.length, 3)
  t.true(summary?.title.includes('3'))
})

test('a single form-level error becomes the title of the error summary', (t) => {
  const {summary} = form({}, [{field: '', message: {key: 'refusal.changed'}}])
  t.deepEqual(summary, {title: th('refusal.changed'), items: []})
  t.is(form().summary, null)
})

test('an error in a field that the form does not show still appears in the summary', (t) => {
  const {errors, summary} = form({}, [{field: 'hidden', message: {key: 'form.unreadable'}}])
  t.deepEqual(errors, [{href: null, text: th('form.unreadable')}])
  t.is(summary?.title, th('form.unreadable'))
})

test('a form with a file field is multipart, and a form includes its submission id and version', (t) => {
  t.true(form().multipart)
  t.is(form().submission, '01K0')
  t.is(form().version, 4)
  const {multipart, version} = formModel({fields: samplePageFields.slice(0, 1), submission: '01K1'}, {}, [], th)
  t.false(multipart)
  t.is(version, null)
})

test('a select is searchable only if it has at least eight options', (t) => {
  const options = (count: number) => Array.from({length: count}, (_, at) => ({value: `${at}`, label: `${at}`}))
  const searchable = (count: number) =>
    formModel(
      {fields: [{name: 'unit', kind: 'select', label: 'list.all', options: options(count)}], submission: null},
      {},
      [],
      th,
    ).fields.unit?.searchable
  t.false(searchable(7))
  t.true(searchable(8))
})
