import test, {type ExecutionContext} from 'ava'
import {modules} from '#app/modules.ts'
import {type Module, translator} from '#core'
import {field, formGroup} from '#web'
import {serve, testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {openRenderedForm, thaiText} from '../../support/pages/long-form.ts'
import {createTestPerson} from '../../support/people.ts'

const once = onceOf(test)
const path = '/trial/texts'
const tooLarge = (megabytes: number) => translator('th')('refusal.textTooLarge', {megabytes})
const label = 'control.field.rows'

/** Serves a form of `count` rows, each with a text area that shows `initial`. `saved` receives the submitted texts. */
async function serveForm(t: ExecutionContext, count: number, initial = '') {
  const saved: (string | null)[][] = []
  const keys = Array.from({length: count}, (_, at) => String(at))
  const text = field.textarea(100_000, {label, optional: true})
  const trial: Module = {
    name: 'trial',
    pages: {
      under: ['trial'],
      read: async () => (router, deps) =>
        void formGroup(router, deps, {messages: 'control', keyOf: () => 'control.step.addRow'})('add', {
          path,
          fields: {rows: field.rows({keys, fieldsOf: () => ({text})})},
          suggest: () => ({'text-0': initial}),
          handle: async (_, {rows}) => saved.push(rows.map((row) => row.text)),
          redirect: () => '/account',
        }),
    },
  }
  const deps = await testDeps(t, {modules: [...modules, trial]})
  const nobody = await serve(t, deps)
  const client = nobody.as((await createTestPerson(deps)).cookie)
  const bodyOf = (value: string) => Object.fromEntries(keys.map((key) => [`text-${key}`, value]))
  const senders = [
    (body: Record<string, string | string[]>) => client.post(path, body),
    (body: Record<string, string | string[]>) => client.upload(path, body, []),
    (body: Record<string, string | string[]>) => client.postJson(path, body),
  ]
  return {saved, nobody, client, bodyOf, senders}
}

once('every kind of body takes 30 MB of Thai text, and refuses 33 MB as too much text', async (t) => {
  const {saved, bodyOf, senders} = await serveForm(t, 120)
  for (const send of senders) {
    const text = thaiText(88_000)
    t.true((await send(bodyOf(text))).status < 400)
    t.is(saved.pop()?.filter((each) => each === text).length, 120)
    const refused = await send(bodyOf(thaiText(97_000)))
    t.deepEqual([refused.status, refused.text.includes(tooLarge(32)), saved], [413, true, []])
    if (refused.headers.get('content-type')?.includes('html')) t.true(refused.text.includes(thaiText(97_000)))
  }
})

once('every kind of body takes 5,000 fields, and refuses more values than any form has', async (t) => {
  const {saved, client, bodyOf, senders} = await serveForm(t, 5000)
  for (const send of senders) {
    const text = 'ก & ข = "ค\\", [ง]'
    await send(bodyOf(text))
    t.deepEqual(saved.pop(), Array(5000).fill(text))
  }
  t.is((await client.post(path, {a: Array(250_001).fill('')})).status, 413)
  t.is((await client.postJson(path, {a: [Array(250_001).fill({})]})).status, 413)
  t.deepEqual(saved, [])
})

once('a request without a session keeps the small limits, and a long form leads to signing in', async (t) => {
  const {nobody} = await serveForm(t, 1)
  t.is((await nobody.post('/sign-in', {accountName: thaiText(100_000)})).status, 422)
  for (const accountName of [thaiText(120_000), Array(501).fill('a')]) {
    const refused = await nobody.post('/sign-in', {accountName})
    t.deepEqual([refused.status, refused.text.includes(tooLarge(1))], [413, true])
  }
  t.is((await nobody.post(path, {'text-0': thaiText(120_000)})).location, '/sign-in')
})

once(
  'a text area accepts the longer text that it shows, with additions, while other rows keep their limit',
  async (t) => {
    const initial = thaiText(150_000)
    const {saved, client} = await serveForm(t, 2, initial)
    const form = await openRenderedForm(client, path)
    t.deepEqual(
      form.fields.flatMap(({max}) => max ?? []),
      [250_000, 100_000],
    )
    t.is(await form.submit(), 'saved')
    t.true(saved.pop()?.[0] === initial)
    t.is(await form.submitAtFullLength(), 'saved')
    t.regex(await form.submit({'text-0': thaiText(250_001)}), /^422.*250,000/)
    for (const length of [100_001, 1_500_000]) t.regex(await form.submit({'text-1': thaiText(length)}), /^422.*100,000/)
  },
)
