// The workloads that simulated users run over HTTP during a soak test. Each user's requests alternate between the two
// Mukda processes.
import {setTimeout as pause} from 'node:timers/promises'
import {type Deps, type Role, transact} from '#core'
import {newId} from '#lib'
import {officialLeavePath} from '#modules/personnel/leave/leave.ts'
import {hashPassword} from '#services/accounts/password/password.ts'
import type {Client, TestResponse} from '../../support/client.ts'
import {consoleCaller} from '../../support/console.ts'
import {insertTestCommittee, insertTestMember} from '../../support/modules/committee/committees.ts'
import {agendaItemInput, extractErrorText} from '../../support/modules/committee/meetings.ts'
import {type Fields, newOfficialInput} from '../../support/modules/personnel/official-form.ts'
import {seedTestUnits} from '../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../support/people.ts'
import {sampleFileBytes} from '../../support/services/files.ts'
import type {SoakTally} from './tally.ts'

const idIn = (path: string) => path.match(/[0-9A-Z]{26}/g)?.at(-1) ?? ''
const wrong = (path: string, {status, text}: TestResponse) =>
  new Error(`${path} answered ${status}: ${(extractErrorText(text) || text).slice(0, 400)}`)

function browser(books: SoakTally, programs: Client[], cookie: string | null, turn = 0) {
  /** Sends a request. It is retried unchanged only if the process died, and never because of its response. */
  async function ask(path: string, request: (client: Client) => Promise<TestResponse>) {
    const begun = performance.now()
    for (let isRepeated = false; ; await pause(20)) {
      try {
        const answer = await request(programs[turn++ % 2]!.as(cookie))
        books.time(path, performance.now() - begun)
        return Object.assign(answer, {isRepeated})
      } catch (error) {
        if (performance.now() - begun > 60_000) throw error
        if ((error as {code?: string}).code === 'ECONNREFUSED') continue
        isRepeated = true
        books.count('requests cut off by a killed program')
      }
    }
  }
  function post(path: string, fields: Fields, file?: Parameters<Client['upload']>[2]) {
    const form = {...fields, submission: newId()}
    return ask(path, (client) => (file ? client.upload(path, form, file) : client.post(path, form)))
  }
  /**
   * Whether a form submission counts as saved. A 409 response to a retry counts too, because the first attempt may have
   * succeeded. The database check at the end of the run verifies that.
   */
  const isSaved = ({status, isRepeated}: Awaited<ReturnType<typeof ask>>) =>
    status === 303 || (isRepeated && status === 409)
  return {
    post,
    async save(path: string, fields: Fields = {}, file?: Parameters<Client['upload']>[2]) {
      const answer = await post(path, fields, file)
      if (!isSaved(answer) || answer.location?.startsWith('/sign-in')) throw wrong(path, answer)
      return answer.location?.split(/[?#]/)[0] ?? ''
    },
    async read(path: string, words = '') {
      const answer = await ask(path, (client) => client.getJson(path))
      if (answer.status !== 200 || !answer.text.includes(words)) throw wrong(`${path}, asked for '${words}',`, answer)
    },
    /** Sends a form to both processes at once. Exactly one of the two requests must be accepted. */
    async race(path: string, fields: Fields) {
      const answers = await Promise.all([post(path, fields), post(path, fields)])
      const [won, lost] = answers.sort((a, b) => a.status - b.status)
      if (!answers.some(isSaved)) throw wrong(path, won)
      if (![409, 422].includes(lost.status)) throw wrong(`the second ${path}`, lost)
    },
  }
}

/** Sets up an office and returns its workloads. Each workload throws on an unexpected response. */
export async function createSoakWorkloads(
  deps: Deps,
  books: SoakTally,
  programs: Client[],
  mails: Map<string, string[]>,
) {
  const {db, clock} = deps
  const {named} = await seedTestUnits(deps)
  const unitId = named('จังหวัดมุกดาหาร').id
  const treasury = named('สำนักงานคลังจังหวัดมุกดาหาร').id
  const passwordHash = await hashPassword('แม่น้ำโขง ยามเช้า 2570')
  const caller = await consoleCaller(deps)
  const daysAgo = (days: number) => new Date(Date.parse(clock.today()) - days * 86_400_000).toISOString().slice(0, 10)
  /**
   * Runs `write` in a transaction to insert test data. `write` should call `made` for each new record, which logs the
   * audit event that the `trail verify` command expects.
   */
  const arrange = <T>(write: (deps: Deps, made: (subject: string, id: string) => void) => Promise<T>) =>
    transact(deps, caller, (tx) =>
      write({...deps, db: tx.db}, (subject, subjectId) => tx.record({type: 'test.row.made', subject, subjectId})),
    )
  const account = (...roles: Role[]) =>
    arrange(async (within, made) => {
      const {accountId, cookie} = await createTestPerson(within, {roles, unitId})
      await within.db.updateTable('account').set({passwordHash}).where('id', '=', accountId).execute()
      made('Account', accountId)
      for (const {id} of await within.db
        .selectFrom('roleGrant')
        .select('id')
        .where('accountId', '=', accountId)
        .execute())
        made('RoleGrant', id)
      return {accountName: accountId.toLowerCase(), cookie}
    })
  const as = async (role: Role) => browser(books, programs, (await account(role)).cookie)
  const [clerk, hr, exporter] = [await as('hr-head'), await as('hr-head'), await as('hr-head')]
  const [governor, secretary] = [await as('governor'), await as('committee-secretary')]

  let register = ''
  async function numbers() {
    if (!register) await clerk.post('/registers', {})
    register ||= await clerk.save('/registers/kinds', {nameTh: 'สัญญา', nameEn: 'Contracts'})
    const labels = [newId(), newId()]
    await Promise.all(
      labels.map(async (label) => {
        await clerk.save(`${register}/entries`, {label, takenOn: daysAgo(0)})
        books.once('numbers', label, db.selectFrom('registerNumber').select('id').where('label', '=', label))
        await clerk.read(register, label)
      }),
    )
  }

  let officials = 0
  async function personnel() {
    officials += 1
    const surname = `ใจดี${String(officials).replace(/\d/g, (digit) => 'กขคงจชดตนบ'.charAt(Number(digit)))}`
    const file = await hr.save('/personnel/officials', newOfficialInput(officials, treasury, {surname}))
    books.once('officials', surname, db.selectFrom('official').select('id').where('surname', '=', surname))
    if (!file) return
    await hr.read(file, surname)
    const officialId = idIn(file)

    const name = `${newId()}.pdf`
    await hr.save(`${file}/documents`, {}, {field: 'document', name, bytes: sampleFileBytes.pdf})
    const stored = db.selectFrom('file').select('id').where('subjectId', '=', officialId)
    books.once('uploads', name, stored)
    await hr.read(`/files/${(await stored.executeTakeFirstOrThrow()).id}`, '%%EOF')

    // Only the lock on the official's row prevents the second, concurrent leave entry.
    const leave = {kind: 'sick', from: daysAgo(12), to: daysAgo(3), reason: 'ไข้', signedAs: 'head'}
    await hr.race(`${officialLeavePath(officialId)}/paper`, {
      ...leave,
      decidedOn: daysAgo(0),
      decidedByName: 'นางคลัง จังหวัด',
    })
    books.once('leave', file, db.selectFrom('officialLeave').select('id').where('officialId', '=', officialId))

    const order = await hr.save('/personnel/orders', {kind: 'salary', subject: surname, effectiveOn: daysAgo(-20)})
    books.once('orders', surname, db.selectFrom('personnelOrder').select('id').where('subject', '=', surname))
    if (!order) return
    await hr.save(`${order}/lines`, {officialId, toSalary: '26,000'})
    const paper = await hr.save(`${order}/proposal`, {route: 'governor'})
    if (!paper.startsWith('/decisions')) return
    await governor.race(`${paper}/signature`, {outcome: 'approve', version: '1'})
    const steps = db.selectFrom('decisionStep').select('id').where('decisionId', '=', idIn(paper))
    books.once('approvals', paper, steps.where('outcome', '=', 'approve'))
  }

  async function votes() {
    const {committeeId, members} = await arrange(async (within, made) => {
      const committeeId = await insertTestCommittee(within, unitId, {name: newId()})
      made('Committee', committeeId)
      const seat = (capacity: string, at: number) =>
        insertTestMember(within, committeeId, {capacity, name: `กรรมการ คนที่${at + 1}`, toDay: daysAgo(-100)})
      return {committeeId, members: await Array.fromAsync(['chair', 'elected', 'elected'], seat)}
    })
    const meeting = await secretary.save('/meetings', {
      committeeId,
      heldOn: daysAgo(0),
      startsAt: '00:00',
      place: newId(),
    })
    books.once('meetings', meeting, db.selectFrom('meeting').select('id').where('committeeId', '=', committeeId))
    const item = meeting && (await secretary.save(`${meeting}/items`, agendaItemInput()))
    if (!item) return
    await secretary.save(`${meeting}/notice`, {letter: 'มห 0017/ว 12', sentOn: daysAgo(10), version: '1'})
    await Promise.all(members.map((memberId) => secretary.save(`${meeting}/arrivals`, {memberId})))
    await secretary.save(`${meeting}/opening`)
    await secretary.save(`${item}/opening`)
    const text = newId()
    await secretary.race(`${item}/resolution`, {way: 'show', for: '2', against: '1', text})
    books.once('votes', item, db.selectFrom('resolution').select('id').where('itemId', '=', idIn(item)))
    await secretary.read(item, text)
  }

  async function jobs() {
    const job = await exporter.save('/personnel/officials/workbook/export', {form: 'csv'})
    if (!job) return
    await exporter.read(job)
    const events = db.selectFrom('event').select('id').where('requestId', '=', idIn(job))
    books.once('jobs', job, events.where('type', 'like', '%exported'))
    await pause(1000)
  }

  let signIns = 0
  async function mail() {
    const {accountName} = await account()
    const form = {accountName, password: 'แม่น้ำโขง ยามเช้า 2570'}
    const answer = await browser(books, programs, null, signIns++).post('/sign-in', form)
    if (answer.status !== 303) throw wrong('/sign-in', answer)
    const cookies = answer.headers.getSetCookie().map((each) => each.split(';')[0])
    const owner = browser(books, programs, cookies.join('; '), signIns)
    await owner.read('/account')
    const email = `${accountName}@example.go.th`
    await owner.save('/account/mail', {email})
    books.once('mails after signing in', email, {execute: async () => [...new Set(mails.get(email))]})
    await pause(1500)
  }

  return [numbers, personnel, votes, jobs, mail]
}
