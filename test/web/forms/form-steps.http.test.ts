import test, {type ExecutionContext} from 'ava'
import {modules} from '#app/modules.ts'
import type {Module} from '#core'
import {Refusal} from '#lib'
import {field, formGroup} from '#web'
import {requiredText} from '#web/fields'
import {serve, testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {allRoutes} from '../../support/pages/all-routes.ts'
import {createTestPerson} from '../../support/people.ts'

const once = onceOf(test)

const over = () => new Refusal('conflict', {key: 'form.required'})
const label = 'control.field.process'
const marks = (keys: string[]) =>
  field.rows({keys, fieldsOf: () => ({mark: field.integer(0, 5, {label})}), nameOf: (part, key) => `${part}-${key}`})

/**
 * Serves test forms for the records `open`, `over` (which rejects changes) and `moved` (which redirects). `runs`
 * collects the submitted input.
 */
async function office(t: ExecutionContext) {
  const runs: object[] = []
  const run = async (_tx: unknown, {id}: {id: string}, input: object) => {
    if (id === 'over') throw over()
    runs.push(input)
  }
  const trial: Module = {
    name: 'trial',
    pages: {
      under: ['trial'],
      read: async () => (router, deps) => {
        const form = formGroup(router, deps, {
          messages: 'control',
          keyOf: () => 'control.step.addRow',
          load: ({params}) => ({id: String(params.id)}),
          back: () => '/account',
        })
        form('text', {
          path: '/trial/:id/text',
          elsewhere: ({id}) => (id === 'moved' ? '/search' : null),
          requireOpen({id}) {
            if (id === 'over') throw over()
          },
          fields: {process: field.text(10), password: field.custom({kind: 'password', label}, requiredText(40))},
          run,
        })
        form('rows', {
          path: '/trial/:id/rows',
          fields: {marks: marks([])},
          adapt: () => ({marks: marks(['a', 'b'])}),
          run,
        })
        const fields = {place: field.hidden(requiredText(5))}
        form('carried', {path: '/trial/:id/carried', fields, values: () => ({place: 0}), run})
        form('pressed', {postTo: '/trial/:id/pressed', fields, run})
        form('absent', {path: '/trial/:id/absent', fields: {place: field.text(5)}, widgets: () => ({place: null}), run})
        form('button', {postTo: '/trial/:id/button', run})
      },
    },
  }
  const deps = await testDeps(t, {modules: [...modules, trial]})
  return {runs, client: (await serve(t, deps)).as((await createTestPerson(deps)).cookie)}
}

once(
  'a hidden field keeps the value 0, and an error in an invisible field asks the user to reload the page',
  async (t) => {
    const {client} = await office(t)
    t.regex((await client.get('/trial/open/carried')).text, /type="hidden" name="place" value="0"/)
    for (const name of ['carried', 'pressed', 'absent']) {
      const path = `/trial/open/${name}`
      t.regex((await client.post(path)).text, /เปิดหน้านี้ใหม่/, name)
      t.deepEqual((await client.postJson(path)).json().error.fields, {place: 'โปรดกรอกข้อมูลในช่องนี้'}, name)
    }
    t.notRegex((await client.post('/trial/open/text')).text, /เปิดหน้านี้ใหม่/)
    t.regex((await client.post('/trial/open/carried?lang=en')).text, /reload the page and try again/)
  },
)

once(
  'a form does not open for a record that rejects changes, and a form opened earlier keeps its entered text when it is rejected',
  async (t) => {
    const {client} = await office(t)
    t.is((await client.get('/trial/over/text')).status, 409)
    const late = await client.post('/trial/over/text', {process: 'พิมพ์ไว้', password: 'x'})
    t.is(late.status, 409)
    t.true(late.text.includes('พิมพ์ไว้'))
  },
)

once('a form redirects to the page that its `elsewhere` option returns', async (t) => {
  const {client} = await office(t)
  t.like(await client.get('/trial/moved/text'), {status: 303, location: '/search'})
  t.is((await client.get('/trial/open/text')).status, 200)
})

once('a form redisplayed after a validation error does not contain the entered password', async (t) => {
  const {client} = await office(t)
  const page = await client.post('/trial/open/text', {process: '', password: 'long-secret-words'})
  t.is(page.status, 422)
  t.false(page.text.includes('long-secret-words'))
})

once('repeated rows report errors at their own fields, and valid rows are passed to `run` as a list', async (t) => {
  const {client, runs} = await office(t)
  const {error} = (await client.postJson('/trial/open/rows', {'mark-a': '6', 'mark-b': ''})).json()
  t.deepEqual(Object.keys(error.fields), ['mark-a', 'mark-b'])
  await client.post('/trial/open/rows', {'mark-a': '5', 'mark-b': '0', 'mark-c': '1'})
  const rows = [
    {key: 'a', mark: 5},
    {key: 'b', mark: 0},
  ]
  t.deepEqual(runs, [{marks: rows}])
})

once('a button-only form has no page, and redirects back after it is submitted', async (t) => {
  const {client, runs} = await office(t)
  t.not((await client.get('/trial/open/button')).status, 200)
  t.like(await client.post('/trial/open/button', {}), {status: 303, location: '/account'})
  t.is((await client.post('/trial/over/button', {})).status, 409)
  t.deepEqual(runs, [{}])
})

once(
  'every POST route declares its form fields, except those for signing in and for tracking a case by receipt code',
  async (t) => {
    const posts = (await allRoutes(await testDeps(t))).filter(({method}) => method === 'POST')
    const undeclared = posts.filter(({form}) => !form?.fields).map(({path}) => path)
    t.true(posts.length > 600)
    t.deepEqual(
      undeclared.filter((path) => !/^\/(sign-in|sign-on|(report|tell)\/follow)/.test(path)),
      [],
    )
  },
)
