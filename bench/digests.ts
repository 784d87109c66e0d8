// Sends a digest to each of 5,000 people of the example province through a real mail server, while somebody opens pages.
// `node bench/digests.ts 200` is smaller.

import {setTimeout as pause} from 'node:timers/promises'
import {scheduleJob, startJobs} from '#services/jobs'
import {mail} from '#services/mail'
import {digestJob} from '#services/notifications/planning.ts'
import {depsWithDatabase, serve} from '../test/support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../test/support/example.ts'
import {createTestPerson, signedInClient} from '../test/support/people.ts'
import {testEmailAddress} from '../test/support/services/notices.ts'
import {setConfirmedEmail} from '../test/support/services/smtp.ts'
import {taskSourceForAllUsers} from '../test/support/services/tasks.ts'
import {startBenchMailServer} from './mail-server.ts'
import {measureMedianTimes, reportBenchmark} from './ratio.ts'

const people = Number(process.argv[2] ?? 5000)
const teardowns: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => teardowns.push(close)} as unknown as Parameters<typeof serve>[0]

const task = {label: {key: 'appraisal.tile.self'}, about: {key: 'home.title'}, href: '/', dueOn: '2027-02-01'}
const {db, keys, modules} = await createSeededTestDeps(t, exampleProvince)
const deps = depsWithDatabase(db, {
  keys,
  modules: [...modules, {name: 'everybody', tasks: taskSourceForAllUsers(async () => [task])}],
})
const officials = await deps.db.selectFrom('official').select(['id', 'unitId']).limit(people).execute()
const officialsWithAccount = new Set(
  (await deps.db.selectFrom('account').select('officialId').execute()).map((it) => it.officialId),
)
for (let at = 0; at < people; at++) {
  const {id = null, unitId = null} = officials[at % officials.length] ?? {}
  // Make every tenth user the head of a unit. The others have no role.
  await createTestPerson(deps, {
    officialId: officialsWithAccount.has(id) ? null : id,
    unitId,
    roles: at % 10 === 0 ? ['unit-head'] : [],
  })
  officialsWithAccount.add(id)
}
const server = await startBenchMailServer(t)
deps.config.mail = server
for (const {id} of await deps.db.selectFrom('account').select('id').execute())
  await setConfirmedEmail(deps, id, testEmailAddress(id))
const client = await signedInClient(deps, await serve(t, deps), 'hr-officer')

/**
 * Opens pages while `goesOn` returns true, and returns the mean response time. The mean is used because users notice
 * the occasional page that waits behind the digests.
 */
async function meanPageMsWhile(goesOn: (opened: number) => boolean | Promise<boolean>): Promise<number> {
  let opened = 0
  let sum = 0
  for (; await goesOn(opened); opened++) {
    const start = performance.now()
    await client.get(opened % 2 ? '/' : '/personnel/officials')
    sum += performance.now() - start
    await pause(50)
  }
  return sum / opened
}

const sent = deps.db
  .selectFrom('mail')
  .select(({fn}) => fn.countAll<number>().as('count'))
  .where('state', '=', 'sent')
const countSentMails = async () => Number((await sent.executeTakeFirstOrThrow()).count)

const jobs = startJobs(deps)
await mail.start?.(deps)
await meanPageMsWhile((opened) => opened < 100)
const before = await meanPageMsWhile((opened) => opened < 100)
const start = performance.now()
await scheduleJob(deps.db, {kind: digestJob, slot: digestJob})
const busy = await meanPageMsWhile(async () => (await countSentMails()) < people && performance.now() - start < 900_000)
const seconds = (performance.now() - start) / 1000
await pause(3000)
const quiet = (before + (await meanPageMsWhile((opened) => opened < 100))) / 2
await Promise.all([jobs.stop(), mail.stop?.(deps)])

const detail = `${await countSentMails()} digests in ${seconds.toFixed(0)} s`
reportBenchmark({
  name: 'seconds for 5,000 digests',
  ratio: (seconds * 5000) / people,
  limit: 300,
  atLeast: false,
  detail,
})
const pages = `${busy.toFixed(1)} and ${quiet.toFixed(1)} ms`
reportBenchmark({
  name: 'a page during the digests / without',
  ratio: busy / quiet,
  limit: 1.2,
  atLeast: false,
  detail: pages,
})

const secretary = await signedInClient(deps, client, 'secretary')
const {committeeId} = await deps.db.selectFrom('meeting').select('committeeId').executeTakeFirstOrThrow()
const saving = (config: typeof server | null) => async () => {
  deps.config.mail = config
  const {status} = await secretary.post('/meetings', {
    committeeId,
    heldOn: '1/3/2570',
    startsAt: '09:30',
    place: 'ห้อง 1',
  })
  if (status !== 303) throw new Error(`saving answered ${status}`)
}
const [on = Number.NaN, off = Number.NaN] = await measureMedianTimes(saving(server), saving(null))
const saved = `${on.toFixed(2)} and ${off.toFixed(2)} ms`
reportBenchmark({name: 'saving with notices / without', ratio: on / off, limit: 1.1, atLeast: false, detail: saved})
for (const close of teardowns.reverse()) await close()
