import test, {type ExecutionContext} from 'ava'
import {type Client, serve, testDeps} from '../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {listHtmlValidationErrors} from '../support/pages/html.ts'
import {createTestPerson, signedInClient} from '../support/people.ts'

type Card = {account: string; start: string; steps: string[]}

const bar = /<aside class="tour".*?<\/aside>/s

async function demo(t: ExecutionContext) {
  t.timeout(240_000)
  const deps = await createSeededTestDeps(t, exampleProvince, {demo: true})
  const nobody = await serve(t, deps)
  return {deps, nobody, as: (account: string) => signedInClient(deps, nobody, account)}
}

/**
 * Opens a tour step as a browser does. Returns the redirect path, the cookie that was set, and the page at that path.
 */
async function open(client: Client, step: string) {
  const answer = await client.get(step)
  const cookie = answer.headers.getSetCookie()[0]?.split(';')[0] ?? ''
  const path = answer.location ?? ''
  const touring = client.as(`${client.cookie}; ${cookie}; mukda_lang=en`)
  return {path, cookie, page: await touring.get(path.replace(/#.*/, ''))}
}

test('the demo sign-in page lists the four tour accounts first, and every demo account exactly once', async (t) => {
  const {nobody} = await demo(t)
  const {text} = await nobody.get('/sign-in')
  const offered = [...text.matchAll(/name="account" value="([\w-]+)"/g)].map(([, account]) => account)
  const everybody = (await nobody.getJson('/demo/people')).json().map(({account}: Card) => account)
  t.deepEqual(offered.slice(0, 4), ['governor', 'chief-auditor', 'hr-head', 'member'])
  t.deepEqual(offered.toSorted(), everybody.toSorted())
  t.deepEqual(await listHtmlValidationErrors(text), [])
})

test('every step of a tour opens a page that the tour’s account may read, and 14 steps open a specific record', async (t) => {
  const {nobody, as} = await demo(t)
  const records = []
  for (const {account, start, steps} of (await nobody.getJson('/sign-in?lang=en')).json().tours as Card[]) {
    const client = await as(account)
    let next: string | undefined = start
    for (const [at, title] of steps.entries()) {
      const {path, page} = await open(client, next ?? '')
      t.is(page.status, 200, `${account} ${path}`)
      const shown = bar.exec(page.text)?.[0] ?? ''
      t.true(shown.includes(`Step ${at + 1} of ${steps.length}`) && shown.includes(title), `${account} ${path}`)
      if (/[0-9A-Z]{26}/.test(path)) records.push(path)
      next = /class="btn" href="([^"]+)"/.exec(shown)?.[1]
    }
    t.is(next, undefined)
  }
  t.is(records.length, 14)
})

test('a tour step whose record is no longer available redirects to the list', async (t) => {
  const {deps, as} = await demo(t)
  await deps.db.updateTable('decision').set({state: 'approved'}).execute()
  t.like(await open(await as('governor'), '/demo/tours/governor/3'), {path: '/decisions', page: {status: 200}})
})

test('a tour ends on request, or when the visitor switches to another account', async (t) => {
  const {nobody, as} = await demo(t)
  const member = await as('member')
  const {cookie, page} = await open(member, '/demo/tours/member/1')
  t.regex(page.text, bar)
  t.notRegex((await nobody.as(`${(await as('official')).cookie}; ${cookie}`).get('/')).text, bar)
  t.like(await open(member, '/demo/tours/end'), {path: '/', cookie: 'mukda_tour='})
  for (const step of ['member/0', 'member/7', 'member/x', 'admin/1'])
    t.is((await member.get(`/demo/tours/${step}`)).status, 404, step)
})

test('outside the demo there is no tour', async (t) => {
  const deps = await testDeps(t)
  const {cookie} = await createTestPerson(deps)
  const {id} = await deps.db.selectFrom('session').select('id').executeTakeFirstOrThrow()
  const client = (await serve(t, deps)).as(`${cookie}; mukda_tour=${id}.member.1`)
  t.is((await client.get('/demo/tours/member/1')).status, 404)
  t.notRegex((await client.get('/')).text, bar)
})

test('the example data has three months of compliance results, a disposal list, and no agenda change dated before the meeting notice', async (t) => {
  const {deps, as} = await demo(t)
  t.like(await deps.db.selectFrom('checkState').selectAll().execute(), [{firstOn: '2026-10-16', asOf: '2027-01-15'}])
  const ended = await deps.db.selectFrom('ruleResultPast').select('endedOn').distinct().execute()
  t.is(ended.length, 13)
  t.regex((await (await as('centre-head')).get('/duties/privacy/disposals')).text, /1\/2570/)
  const early = deps.db
    .selectFrom('agendaChange')
    .innerJoin('meeting', 'meeting.id', 'agendaChange.meetingId')
    .select('agendaChange.id')
    .whereRef('agendaChange.recordedAt', '<', 'meeting.noticeSentOn')
  t.deepEqual(await early.execute(), [])
})
