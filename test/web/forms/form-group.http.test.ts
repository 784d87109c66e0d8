import {hash} from 'node:crypto'
import test, {type ExecutionContext} from 'ava'
import {modules} from '#app/modules.ts'
import type {Module} from '#core'
import {conflict, forbidden, newId} from '#lib'
import {flattenRowValues, repeatFieldsPerRecord} from '#modules/audit/fieldwork/stage/stage-form.ts'
import {field, formGroup} from '#web'
import {buildFieldError, optionalText} from '#web/fields'
import {serve, testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createTestPerson} from '../../support/people.ts'

const once = onceOf(test)

const fields = {
  process: field.text(10),
  progress: field.radios(['done', 'not-begun'], 'control.progress', {optional: true}),
  dueOn: field.date({optional: true}),
  copy: field.checkbox(),
  kind: field.checkboxes(['financial', 'strategic'], 'control.kind'),
  files: field.files({label: 'control.field.rows'}),
}

const uncertain = 'รายการ\tรับ\tจ่าย\nยืม\t\t1,000\nซื้อ\t\t\t400'

/**
 * Serves test forms for the records `plain`, `followed` (which also has a progress field) and `closed`. `runs` collects
 * the input of each call to `run`.
 */
async function office(t: ExecutionContext) {
  const runs: {input: object; version: number}[] = []
  const trial: Module = {
    name: 'trial',
    pages: {
      under: ['trial'],
      read: async () => (router, deps) => {
        const above = () => [{label: 'บน', href: '/account'}]
        formGroup(router, deps, {messages: 'control', keyOf: () => 'control.step.addRow', above})('add', {
          path: '/trial/:id/new',
          postTo: '/trial/:id',
          async load({params}) {
            if (params.id === 'closed') throw forbidden()
            return {isFollowed: params.id === 'followed'}
          },
          fields,
          adapt: ({isFollowed}) => (isFollowed ? {} : {progress: null}),
          values: () => ({process: 'เดิม', dueOn: '2027-01-05', copy: true}),
          version: () => 3,
          check: ({copy, dueOn}) => (copy && dueOn === null ? [buildFieldError('dueOn', 'form.required')] : []),
          run: async (_tx, _record, input, {version}) => void runs.push({input, version}),
        })
        formGroup(router, deps, {messages: 'control', keyOf: () => 'control.step.addRow', above})('strict', {
          path: '/trial/:id/strict',
          load({params}) {
            if (params.id === 'over') throw conflict('engagement.problem.over')
          },
          fields: {
            process: field.text(40),
            kind: field.reference(),
            secret: field.custom({kind: 'password', label: 'identity.password.one'}, optionalText(9)),
          },
          requireVersion: true,
          run: async (_tx, _record, input, {version}) => void runs.push({input, version}),
        })
        formGroup(router, deps, {messages: 'control', keyOf: () => 'control.step.addRow', above})('own', {
          path: '/trial/:id/own-page',
          fields: {dueOn: field.actDay()},
          model: async (_, {form, page}) => ({...(await page()), hidden: [], refused: null, form}),
          run: async (_tx, _record, input, {version}) => void runs.push({input, version}),
        })
        formGroup(router, deps, {messages: 'control', keyOf: () => 'control.step.addRow', above})('prose', {
          path: '/trial/:id/prose',
          fields: {
            process: field.prose(200),
            replies: repeatFieldsPerRecord({reply: field.prose(200, {label: 'answer.reply', optional: true})}, [
              {id: 'a', number: 7},
            ]),
          },
          values: () => ({process: uncertain}),
          run: async (_tx, _record, input, {version}) => void runs.push({input, version}),
        })
      },
    },
  }
  const deps = await testDeps(t, {modules: [...modules, trial]})
  return {deps, runs, client: (await serve(t, deps)).as((await createTestPerson(deps)).cookie)}
}

once('a date far from today needs confirmation, even on a custom page that renders only the form', async (t) => {
  const {client} = await office(t)
  const path = '/trial/plain/own-page'
  const send = ({text}: {text: string}) =>
    client.post(path, {dueOn: '5/1/2569', confirmed: /name="confirmed" value="(\w+)"/.exec(text)?.[1] ?? ''})
  const asked = await send(await client.get(path))
  t.is(asked.status, 409)
  t.regex(asked.text, /375 วัน/)
  t.is((await send(asked)).status, 303)
})

once(
  'text with tabs that cannot be split into clear columns needs the user’s confirmation when entered or changed, but not when saved again',
  async (t) => {
    const {client} = await office(t)
    const path = '/trial/plain/prose'
    const page = await client.get(path)
    t.regex(page.text, /name="confirmed"/)
    const send = (process: string, {text}: {text: string} = page, more: Record<string, string> = {}) =>
      client.post(path, {process, ...more, confirmed: /name="confirmed" value="(\w+)"/.exec(text)?.[1] ?? ''})
    const changed = uncertain.replace('400', '500')
    const asked = await send(changed)
    t.is(asked.status, 409)
    t.regex(asked.text, /“รายการ รับ จ่าย”.*ข้อความธรรมดา/)
    t.is((await send(changed, asked)).status, 303)
    t.is((await send(uncertain.replaceAll('\n', '\r\n'))).status, 303, 'an unchanged text')
    t.is((await send('รายการ\tรับ\tจ่าย\nยืม\t1,000\t-')).status, 303, 'a table')
    t.is((await client.post(path, {process: changed})).status, 303, 'a program')
    const inRow = await send(
      'ก',
      page,
      flattenRowValues([{id: 'a'}], () => ({reply: uncertain})),
    )
    t.regex(inRow.text, />[^<{]*7[^<{]*: ระบบระบุคอลัมน์ไม่ได้/)
  },
)

once('a form’s page has the stored values in input format, the version and the submit path', async (t) => {
  const {client} = await office(t)
  const page = (await client.getJson('/trial/plain/new')).json()
  t.like(page, {action: '/trial/plain', back: '/account', form: {version: 3, multipart: true}})
  t.like(page.form.fields, {process: {value: 'เดิม', max: 10}, dueOn: {value: '5/1/2570'}, copy: {checked: true}})
  t.is(page.form.fields.progress, undefined)
})

once('if a form’s `load` callback throws a refusal, the user can neither open nor submit the form', async (t) => {
  const {client, runs} = await office(t)
  t.is((await client.get('/trial/closed/new')).status, 403)
  t.is((await client.post('/trial/closed', {process: 'ก'})).status, 403)
  t.deepEqual(runs, [])
})

once('field errors and cross-field errors are reported together, and the entered values are kept', async (t) => {
  const {client, runs} = await office(t)
  const sent = {process: 'ยาวเกินสิบตัวอักษร', progress: 'unknown', copy: 'yes'}
  const {error} = (await client.postJson('/trial/followed', sent)).json()
  t.deepEqual(Object.keys(error.fields).sort(), ['dueOn', 'process', 'progress'])
  const page = await client.post('/trial/followed', sent)
  t.is(page.status, 422)
  t.true(page.text.includes(sent.process))
  t.deepEqual(runs, [])
})

once(
  '`run` receives the parsed values, files and version, and null for a field that does not apply to the record',
  async (t) => {
    const {client, runs} = await office(t)
    const bytes = Buffer.from('ข้อความ')
    const typed = {
      process: ' ก ',
      progress: 'done',
      dueOn: '5 ม.ค. 2570',
      kind: 'financial',
      version: '3',
      unitId: 'another',
    }
    const answer = await client.upload('/trial/plain', typed, [
      {field: 'files', name: 'a.txt', bytes},
      {field: 'other', name: 'b.txt', bytes},
    ])
    t.like(answer, {status: 303, location: '/account'})
    await client.post('/trial/followed', {process: 'ข', progress: 'done', files: 'not a file'})
    const files = [{field: 'files', name: 'a.txt', content: {size: bytes.length, sha256: hash('sha256', bytes)}}]
    // The JSON form leaves out the content's function for reading it, which works only during the request.
    t.deepEqual(JSON.parse(JSON.stringify(runs)), [
      {input: {process: 'ก', progress: null, dueOn: '2027-01-05', copy: false, kind: ['financial'], files}, version: 3},
      {input: {process: 'ข', progress: 'done', dueOn: null, copy: false, kind: [], files: []}, version: 0},
    ])
  },
)

once(
  'submitting a form twice runs its action once, and the second submission redirects to the result page',
  async (t) => {
    const {client, runs} = await office(t)
    const submission = newId()
    await client.post('/trial/plain', {process: 'ก', submission})
    t.like(await client.post('/trial/plain', {process: '', submission}), {status: 303, location: '/account'})
    t.is(runs.length, 1)
  },
)

once('a form that requires a version rejects a submission without it as invalid', async (t) => {
  const {client, runs} = await office(t)
  const refused = await client.postJson('/trial/plain/strict', {process: 'ก', kind: 'ข'})
  t.is(refused.status, 422)
  t.deepEqual(Object.keys(refused.json().error.fields), ['version'])
  t.deepEqual(runs, [])
  t.is((await client.post('/trial/plain/strict', {process: 'ก', kind: 'ข', version: '2'})).status, 303)
})

once('the error for an empty select field says to choose an option, not to enter a value', async (t) => {
  const {client} = await office(t)
  const {text} = await client.post('/trial/plain/strict', {process: 'ก', version: '1'})
  t.regex(text, /โปรดเลือกหนึ่งรายการ/)
  t.notRegex(text, /โปรดกรอกข้อมูลในช่องนี้/)
})

once(
  'if a form cannot be shown again after a conflict, the error page shows only the text that the user entered',
  async (t) => {
    const {client} = await office(t)
    const sent = {process: '<b>ที่พิมพ์ไว้', kind: 'ที่เลือก', secret: 'ที่เป็นความลับ', other: 'ที่ไม่รู้จัก'}
    const page = await client.post('/trial/over/strict', sent)
    t.is(page.status, 409)
    t.regex(page.text, /readonly>&lt;b&gt;ที่พิมพ์ไว้<\/textarea>/)
    t.deepEqual(Object.keys((await client.postJson('/trial/over/strict', sent)).json().error), [
      'kind',
      'message',
      'fields',
    ])
  },
)
