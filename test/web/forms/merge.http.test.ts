import test, {type ExecutionContext} from 'ava'
import {modules} from '#app/modules.ts'
import type {Module} from '#core'
import {conflict} from '#lib'
import {field, formGroup} from '#web'
import {optionalText} from '#web/fields'
import {type Client, serve, testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {prefilledValues} from '../../support/modules/personnel/official-form.ts'
import {createTestPerson} from '../../support/people.ts'

const once = onceOf(test)

const label = 'control.field.process'
const rowsOf = (keys: string[]) => field.rows({keys, fieldsOf: () => ({step: field.text(40, {label})})})

const fields = {
  process: field.text(40),
  dueOn: field.date({optional: true}),
  copy: field.checkbox({label}),
  remove: field.checkbox({label}),
  remark: field.text(40, {label, optional: true, shownIf: {field: 'copy', is: ['yes']}}),
  edition: field.hidden(optionalText(9)),
  steps: rowsOf([]),
}

type Stored = {version: number; keys: string[]; [name: string]: unknown}

/** One record in memory, with a form that edits it and a form that decides on it. */
async function office(t: ExecutionContext) {
  const record: Stored = {version: 1, keys: ['1', '2'], process: 'เดิม', dueOn: '2027-01-05', copy: true}
  Object.assign(record, {'step-1': 'หนึ่ง', 'step-2': 'สอง'})
  const trial: Module = {
    name: 'trial',
    pages: {
      under: ['trial'],
      read: async () => (router, deps) => {
        for (const name of ['edit', 'decide'])
          formGroup(router, deps, {messages: 'control', keyOf: () => 'control.step.addRow'})(name, {
            path: `/trial/${name}`,
            fields,
            adapt: () => ({steps: rowsOf(record.keys)}),
            values: () => record,
            version: () => record.version,
            merges: name === 'edit',
            async run(_tx, _record, input, {version}) {
              if (version !== record.version) throw conflict('refusal.changed')
              Object.assign(record, input, {version: version + 1})
            },
          })
      },
    },
  }
  const deps = await testDeps(t, {modules: [...modules, trial]})
  const nobody = await serve(t, deps)
  const signIn = async () => nobody.as((await createTestPerson(deps)).cookie)
  const client = await signIn()
  const changeMeanwhile = (changes: object) => Object.assign(record, changes, {version: record.version + 1})
  return {client, signIn, record, changeMeanwhile, opened: await open(client)}
}

async function open(client: Client) {
  const {form} = (await client.getJson('/trial/edit')).json()
  return {...prefilledValues(form), baseline: String(form.baseline)}
}

const inputValue = (html: string, name: string) =>
  new RegExp(`name="${name}"[^>]* value="([^"]*)"`).exec(html)?.[1] ?? ''

const listedValues = (html: string) => [...html.matchAll(/<li>[^<]*: ([^<]*)<\/li>/g)].map(([, value]) => value)

once('concurrent changes to different fields are both saved without a conflict', async (t) => {
  const {client, record, opened, changeMeanwhile} = await office(t)
  changeMeanwhile({dueOn: '2027-02-01', copy: false})
  t.is((await client.post('/trial/edit', {...opened, process: 'ใหม่'})).status, 303)
  t.like(record, {process: 'ใหม่', dueOn: '2027-02-01', copy: false, version: 3})
})

once('a conflict lists only the field that both users changed, and saving again keeps the other changes', async (t) => {
  const {client, record, opened, changeMeanwhile} = await office(t)
  changeMeanwhile({process: 'ของเขา', dueOn: '2027-02-01'})
  const {status, text} = await client.post('/trial/edit', {...opened, process: 'ของฉัน', remark: 'เพิ่ม'})
  t.is(status, 409)
  t.deepEqual(listedValues(text), ['ของเขา'])
  const shown = ['process', 'dueOn', 'remark', 'version', 'baseline'].map((name) => [name, inputValue(text, name)])
  t.is((await client.post('/trial/edit', {...opened, ...Object.fromEntries(shown)})).status, 303)
  t.like(record, {process: 'ของฉัน', dueOn: '2027-02-01', remark: 'เพิ่ม'})
})

once(
  'a form that approves or removes a record returns a conflict after any concurrent change, instead of merging the changes',
  async (t) => {
    const {client, record, opened, changeMeanwhile} = await office(t)
    changeMeanwhile({process: 'ของเขา'})
    const decided = await client.post('/trial/decide', {...opened, remark: 'อนุมัติ'})
    t.is(decided.status, 409)
    t.deepEqual(listedValues(decided.text), ['ของเขา'])
    t.is(inputValue(decided.text, 'process'), 'ของเขา')
    t.is((await client.post('/trial/edit', {...opened, remove: 'yes'})).status, 409)
    t.is(record.version, 2)
    t.is((await client.post('/trial/edit', opened)).status, 303)
  },
)

once('a form that was redisplayed with a field error can still be merged with concurrent changes', async (t) => {
  const {client, record, opened, changeMeanwhile} = await office(t)
  changeMeanwhile({dueOn: '2027-02-01'})
  const {status, text} = await client.post('/trial/edit', {...opened, process: ''})
  t.is(status, 422)
  changeMeanwhile({copy: false})
  const shown = ['dueOn', 'version', 'baseline'].map((name) => [name, inputValue(text, name)])
  t.is((await client.post('/trial/edit', {...opened, ...Object.fromEntries(shown), process: 'ใหม่'})).status, 303)
  t.like(record, {process: 'ใหม่', dueOn: '2027-02-01', copy: false})
})

once(
  'an outdated form returns a version conflict without merging if the hashes of its original values are missing, malformed or from another account',
  async (t) => {
    const {client, signIn, opened, changeMeanwhile} = await office(t)
    const foreign = (await open(await signIn())).baseline
    t.not(foreign, opened.baseline, 'the hashes of the same values differ between accounts')
    changeMeanwhile({dueOn: '2027-02-01'})
    const {baseline, ...withoutBaseline} = opened
    t.is((await client.postJson('/trial/edit', withoutBaseline)).status, 409)
    for (const other of ['', '1.x', 'ก.ข', foreign, baseline.replace(/^1/, '0')])
      t.is((await client.post('/trial/edit', {...opened, baseline: other})).status, 409, other)
    t.is((await client.post('/trial/edit', opened)).status, 303)
  },
)

once(
  'when two users concurrently edit a form’s numbered rows, the second gets a conflict even if they edited different rows',
  async (t) => {
    const {client, opened, changeMeanwhile} = await office(t)
    changeMeanwhile({'step-1': 'แทรก'})
    const {status, text} = await client.post('/trial/edit', {...opened, 'step-2': 'แก้'})
    t.is(status, 409)
    t.deepEqual([inputValue(text, 'step-1'), inputValue(text, 'step-2')], ['หนึ่ง', 'แก้'])
    t.deepEqual(listedValues(text), ['แทรก'])
  },
)

for (const [what, change] of Object.entries({'rows have': {keys: ['1']}, 'hidden value has': {edition: '2'}}))
  once(`a form whose ${what} changed since it was opened gets a conflict instead of being merged`, async (t) => {
    const {client, opened, changeMeanwhile} = await office(t)
    changeMeanwhile(change)
    t.is((await client.post('/trial/edit', {...opened, process: 'ใหม่'})).status, 409)
  })

once('a conditional field and the choice that reveals it are linked by matching data attributes', async (t) => {
  const {text} = await (await office(t)).client.get('/trial/edit')
  t.regex(text, /<input[^>]*name="copy"[^>]*data-meets="1"/)
  t.regex(text, /data-shown-if="1">\s*<label[^>]*for="f-remark"/)
  t.is(text.match(/data-shown-if|data-meets/g)?.length, 2)
})
