import test from 'ava'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'
import {disablePermissionReplay} from '../../support/permissions/replay.ts'
import {createCalendarLink, fetchCalendarFeed} from '../../support/services/calendars.ts'

test('every calendar feed in the example province links only to records that its owner may read, and contains no personal names or secrets', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  disablePermissionReplay(deps)
  const {db} = deps
  const nobody = await serve(t, deps)
  const accounts = await db.selectFrom('account').selectAll().where('closedAt', 'is', null).execute()
  const unannounced = db.selectFrom('engagement').select(['id', 'title']).where('notifiedOn', 'is', null)
  const secrets = [
    ...(await db.selectFrom('official').selectAll().execute()).map((it) => `${it.firstName} ${it.surname}`),
    ...(await db.selectFrom('docket').select(['id', 'reference']).execute()).flatMap(Object.values),
    ...(await unannounced.execute()).flatMap(Object.values),
    ...(await db.selectFrom('agendaItem').select('title').where('secrecy', '<>', 'open').execute()).map(
      (it) => it.title,
    ),
    '/integrity',
  ]
  const meetings = await db.selectFrom('meeting').select('id').where('heldOn', '>=', '2026-11-01').execute()
  const wrong = [] as string[]
  const kinds = new Set<string>()
  for (const {accountName} of accounts) {
    const own = await signedInClient(deps, nobody, accountName)
    const {entries, text} = await fetchCalendarFeed(t, own, await createCalendarLink(own))
    const opens = async (path: string) => [200, 303].includes((await own.getJson(path)).status)
    const found = secrets.filter((secret) => text.includes(secret))
    for (const url of new Set(entries.map((entry) => entry.url)))
      if (!(await opens(url.slice(own.url.length)))) found.push(url)
    for (const {id} of meetings) if (text.includes(id) !== (await opens(`/meetings/${id}`))) found.push(`meeting ${id}`)
    wrong.push(...found.map((what) => `${accountName}: ${what}`))
    t.is(new Set(entries.map(({uid}) => uid)).size, entries.length)
    for (const {uid} of entries) kinds.add(uid.split('-')[0] ?? '')
  }
  t.deepEqual(wrong, [])
  t.deepEqual(
    ['meeting', 'slot', 'task', 'law', 'appraisal'].filter((kind) => !kinds.has(kind)),
    [],
    'there was something to compare',
  )
})
