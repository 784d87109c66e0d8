import test from 'ava'
import * as fc from 'fast-check'
import {newId} from '#lib'
import {runJobs} from '#services/jobs'
import {countQueries} from '../../../../../support/databases/queries.ts'
import {
  extractFormErrors,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../../support/modules/audit/audit-plans.ts'
import {writeFixtureInTransaction} from '../../../../../support/modules/audit/findings.ts'
import {findingResponseInput, setUpAuditedAgency} from '../../../../../support/modules/audit/follow-up.ts'

const seen = {outcome: 'verified', onDay: '15/1/2570', words: 'ตรวจใบสำคัญครบ', returned: ''}
const evidence = {field: 'files', name: 'หลักฐาน.txt', bytes: Buffer.from('ใบสำคัญ')}

test('a finding can be closed only after a response, a progress report, evidence and verification', async (t) => {
  const {auditor, chief, contact, head, issued, answered, rowOf} = await setUpAuditedAgency(t)
  const finding = await issued()
  const agency = `/audits/findings/${finding}`
  const audit = `/audit/findings/${finding}`
  t.is((await contact.client.post(`${agency}/progress`, {words: 'ก', percent: '50'})).status, 409)
  const early = await auditor.client.upload(
    `${audit}/verification`,
    {...seen, version: String((await rowOf(finding)).version)},
    evidence,
  )
  t.is(early.status, 409, 'its agency has time to answer')
  t.regex(early.text, /ยังมีเวลาชี้แจงถึงวันที่ 10 /)
  t.is((await auditor.client.get(`${audit}/verification`)).status, 409)
  t.false((await auditor.client.get(audit)).text.includes(`${audit}/verification`))
  await answered(finding)
  t.is((await auditor.client.post(`${audit}/closure`, {words: 'จบ', version: '4'})).status, 409)
  await postAndAssertAccepted(t, contact, `${agency}/progress`, {words: 'เรียกแล้วครึ่งหนึ่ง', percent: '50'})
  await postAndAssertAccepted(t, head, `${agency}/progress`, {words: 'ครบ', percent: '100'})
  let row = await rowOf(finding)
  t.is(row.state, 'in-progress')
  t.is(row.doneReportedOn, '2027-01-15')
  const version = String(row.version)
  const without = await auditor.client.post(`${audit}/verification`, {...seen, version})
  t.is(without.status, 422)
  t.regex(extractFormErrors(without.text), /หลักฐาน/)
  t.is(
    (await auditor.client.upload(`${audit}/verification`, {...seen, returned: '12,500.50', version}, evidence)).status,
    303,
  )
  t.is((await auditor.client.upload(`${audit}/verification`, {...seen, version}, evidence)).status, 409)
  row = await rowOf(finding)
  t.is(row.verifiedOn, '2027-01-15')
  t.is(row.returned, 1_250_050)
  t.is((await contact.client.post(`${audit}/closure`, {words: 'จบ', version: String(row.version)})).status, 404)
  await postAndAssertAccepted(t, chief, `${audit}/closure`, {words: 'แก้ไขครบ', version: String(row.version)})
  row = await rowOf(finding)
  t.deepEqual([row.state, row.closedOn, row.closureVerified], ['closed', '2027-01-15', 1])
  t.is((await contact.client.post(`${agency}/progress`, {words: 'ก', percent: '50'})).status, 409)
  await postAndAssertAccepted(t, chief, `${audit}/reopening`, {words: 'เกิดซ้ำ', version: String(row.version)})
  row = await rowOf(finding)
  t.deepEqual([row.state, row.closedOn, row.closureVerified, row.verifiedOn], ['in-progress', null, 0, null])
  const told = JSON.stringify(await readPageJson(contact, agency))
  t.true(told.includes('เกิดซ้ำ'))
  t.false(told.includes('ตรวจใบสำคัญครบ'))
  t.false(told.includes('ผู้ตรวจสอบ"'))
})

test('the verification form requires evidence only if the auditee has not uploaded any', async (t) => {
  const {auditor, contact, issued, answered} = await setUpAuditedAgency(t)
  const finding = await issued()
  await answered(finding)
  const field = async () => {
    const {form} = await readPageJson(auditor, `/audit/findings/${finding}/verification`)
    return form.list.find(({name}: {name: string}) => name === 'files')
  }
  t.like(await field(), {optional: false})
  t.regex((await field()).help, /หน่วยรับตรวจยังไม่ได้ส่งหลักฐาน/)
  await contact.client.upload(`/audits/findings/${finding}/progress`, {words: 'ครบ', percent: '100'}, evidence)
  t.like(await field(), {optional: true})
  t.notRegex((await field()).help, /ยังไม่ได้ส่งหลักฐาน/)
})

test('a finding without a response can be verified once the response period has ended', async (t) => {
  const {auditor, chief, issued, rowOf, bring} = await setUpAuditedAgency(t)
  const finding = await issued()
  const audit = `/audit/findings/${finding}`
  const version = async () => String((await rowOf(finding)).version)
  const verify = async () =>
    (await auditor.client.upload(`${audit}/verification`, {...seen, version: await version()}, evidence)).status
  await bring({responseDueOn: '2027-01-15'})
  t.is(await verify(), 409, 'its last day')
  await bring({responseDueOn: '2027-01-14'})
  t.is(await verify(), 303)
  await bring({responseDueOn: '2027-01-16'})
  t.is(
    (await chief.client.post(`${audit}/closure`, {words: 'จบ', unreturnedReason: 'ผ่อนชำระ', version: await version()}))
      .status,
    409,
    'given more time',
  )
  await bring({responseDueOn: '2027-01-14'})
  await postAndAssertAccepted(t, chief, `${audit}/closure`, {
    words: 'จบ',
    unreturnedReason: 'ผ่อนชำระ',
    version: await version(),
  })
  t.is((await rowOf(finding)).state, 'closed')
})

test('the auditee requests an extension with a reason, and only the chief audit executive can decide on it', async (t) => {
  const {auditor, chief, contact, issued, answered, rowOf} = await setUpAuditedAgency(t)
  const finding = await issued()
  await answered(finding)
  const ask = (newDueOn: string) =>
    contact.client.post(`/audits/findings/${finding}/extension`, {newDueOn, words: 'รอใบสำคัญ'})
  t.is((await ask('31/3/2570')).status, 422)
  t.is((await ask('30/6/2570')).status, 303)
  t.is((await ask('30/7/2570')).status, 409)
  const audit = `/audit/findings/${finding}`
  const version = String((await rowOf(finding)).version)
  const granted = {outcome: 'grant', newDueOn: '31/5/2570', words: 'ให้สองเดือน', version}
  t.is((await auditor.client.post(`${audit}/extension`, granted)).status, 403)
  t.is((await chief.client.post(`${audit}/extension`, {...granted, newDueOn: ''})).status, 422)
  await postAndAssertAccepted(t, chief, `${audit}/extension`, granted)
  const row = await rowOf(finding)
  t.deepEqual([row.dueOn, row.extensionAskedOn], ['2027-05-31', null])
  t.is((await chief.client.post(`${audit}/extension`, {...granted, version: String(row.version)})).status, 409)
})

test('a finding cannot be reopened once its engagement is closed', async (t) => {
  const {chief, issued, answered, rowOf, bring, auditor} = await setUpAuditedAgency(t)
  const finding = await issued()
  await answered(finding)
  const audit = `/audit/findings/${finding}`
  const version = async () => String((await rowOf(finding)).version)
  await auditor.client.upload(`${audit}/verification`, {...seen, version: await version()}, evidence)
  await postAndAssertAccepted(t, chief, `${audit}/closure`, {
    words: 'จบ',
    unreturnedReason: 'ผ่อนชำระ',
    version: await version(),
  })
  await bring({state: 'closed', closedOn: '2027-01-15'})
  t.is((await chief.client.post(`${audit}/reopening`, {words: 'เกิดซ้ำ', version: await version()})).status, 409)
})

test('an external body’s finding is registered, answered by the auditee, and followed up in the same list as internal findings', async (t) => {
  const {auditor, contact, head, stranger, governor, agency, rowOf} = await setUpAuditedAgency(t)
  const path = await postAndAssertAccepted(t, auditor, '/audit/findings/others', {
    source: 'state-audit-office',
    sourceLetter: 'ตผ 0053/12',
    issuedOn: '5/1/2570',
    agencyId: agency,
    title: 'จัดซื้อโดยไม่ประกาศราคากลาง',
    conditionFound: 'ไม่ประกาศราคากลางสองโครงการ',
    criteria: '',
    cause: '',
    effect: '',
    recommendation: 'ให้ประกาศทุกโครงการ',
    severity: 'สูง',
    owner: '',
    dueOn: '10/1/2570',
    damage: '',
    toReturn: '',
  })
  const id = path.split('/').at(-1) ?? ''
  const board = await readPageJson(governor, '/audit/findings?what=overdue&origin=others')
  t.is(board.items.length, 1)
  t.is(board.items[0].from, 'สำนักงานการตรวจเงินแผ่นดิน')
  t.is((await auditor.client.get(path)).status, 200)
  t.is((await stranger.client.get(`/audits/findings/${id}`)).status, 404)
  await postAndAssertAccepted(t, contact, `/audits/findings/${id}/response`, findingResponseInput())
  await postAndAssertAccepted(t, head, `/audits/findings/${id}/confirmation`, {version: '1'})
  t.is((await rowOf(id)).state, 'responded')
  t.regex((await governor.client.get('/monday')).text, /สำนักงานคลังจังหวัดมุกดาหาร/, 'the briefing names the late agency')
  const {text} = await governor.client.get('/')
  t.notRegex(text, /ข้อตรวจพบเกินกำหนด|ติดตามข้อตรวจพบ/, 'he only watches, so his queue has no row for it')
  t.is((await governor.client.post('/audit/findings/others', {})).status, 403)
  t.is((await governor.client.get(`/audit/findings/report?from=1/1/2570&to=31/1/2570`)).status, 200)
})

test('an external body’s finding is corrected with a reason, and a concurrent correction gets a conflict', async (t) => {
  const {auditor, chief, contact, head, governor, agency, id, rowOf, issued, deps} = await setUpAuditedAgency(t)
  const typed = {
    source: 'ministry',
    sourceLetter: 'มท 0302/1',
    issuedOn: '5/1/2570',
    agencyId: id('สำนักงานที่ดินจังหวัดมุกดาหาร'),
    title: 'ไม่ประกาศราคากลาง',
    conditionFound: 'สองโครงการ',
    criteria: '',
    cause: '',
    effect: '',
    recommendation: 'ให้ประกาศ',
    severity: 'สูง',
    owner: '',
    dueOn: '10/3/2570',
    damage: '',
    toReturn: '1,000',
  }
  const path = await postAndAssertAccepted(t, auditor, '/audit/findings/others', typed)
  const finding = path.split('/').at(-1) ?? ''
  const place = (await readPageJson(auditor, path)).correct
  t.is(place, `${path}/correction`)
  t.regex((await auditor.client.get(place)).text, /value="มท 0302\/1"/)
  t.is((await auditor.client.post(place, {...typed, agencyId: agency, reason: '', version: '1'})).status, 422)
  t.is((await auditor.client.post(place, {...typed, reason: 'ก', version: '1'})).status, 409, 'nothing differs')
  await postAndAssertAccepted(t, auditor, place, {
    ...typed,
    agencyId: agency,
    toReturn: '2,000',
    reason: 'เลือกหน่วยผิด',
    version: '1',
  })
  t.like(await rowOf(finding), {agencyId: agency, toReturn: 200_000, version: 2})
  const late = await chief.client.post(place, {...typed, title: 'ถ้อยคำของหัวหน้า', reason: 'ก', version: '1'})
  t.is(late.status, 409)
  t.regex(late.text, /id="theirs"/)
  t.regex(late.text, /value="ถ้อยคำของหัวหน้า"/)
  const event = await deps.db.selectFrom('event').select('id').where('type', '=', 'audit.finding.corrected').execute()
  t.is(event.length, 1)
  t.true(JSON.stringify((await readPageJson(governor, path)).history).includes('เลือกหน่วยผิด'))
  await postAndAssertAccepted(t, contact, `/audits/findings/${finding}/response`, findingResponseInput())
  await postAndAssertAccepted(t, head, `/audits/findings/${finding}/confirmation`, {version: '1'})
  const {version} = await rowOf(finding)
  const moved = await auditor.client.post(place, {
    ...typed,
    issuedOn: '16/1/2570',
    reason: 'ก',
    version: String(version),
  })
  t.is(moved.status, 422)
  t.regex(extractFormErrors(moved.text), /เปลี่ยนหน่วยรับตรวจไม่ได้/)
  t.is((await governor.client.get(place)).status, 403)
  t.is((await contact.client.get(place)).status, 404)
  t.is((await auditor.client.get(`/audit/findings/${await issued()}/correction`)).status, 404, 'of an engagement')
})

test('the findings list pages through all rows in every sort order, with as many queries for 200 findings as for one', async (t) => {
  const {auditor, contact, head, issued, rowOf, deps} = await setUpAuditedAgency(t)
  const row = await rowOf(await issued())
  const queries = countQueries(deps)
  await readPageJson(auditor, '/audit/findings')
  queries.reset()
  await readPageJson(auditor, '/audit/findings')
  const one = queries.count()
  const grades = ['ร้ายแรง', 'สูง', 'ปานกลาง', 'ต่ำ', 'คำเดิม']
  await writeFixtureInTransaction(deps, async (db) => {
    for (let at = 0; at < 200; at++)
      await db
        .insertInto('finding')
        .values({
          ...row,
          id: newId(),
          number: at + 2,
          severity: grades[at % 5] ?? '',
          state: (['issued', 'responded', 'in-progress', 'closed'] as const)[at % 4] ?? 'issued',
          dueOn: at % 7 === 0 ? null : `2027-0${(at % 9) + 1}-11`,
          issuedOn: `2026-1${at % 3}-0${(at % 9) + 1}`,
          doneReportedOn: at % 3 === 0 ? '2027-01-02' : null,
        })
        .execute()
  })
  await readPageJson(auditor, '/audit/findings?order=due')
  for (const order of ['due', 'age', 'severity']) {
    const found: string[] = []
    let href: string | null = `/audit/findings?order=${order}`
    while (href) {
      queries.reset()
      const page: {items: {id: string}[]; pager: {next: string | null}} = await readPageJson(auditor, href)
      t.true(queries.count() <= one + 1, `${order}: ${queries.count()}`)
      found.push(...page.items.map(({id}) => id))
      href = page.pager.next
    }
    t.is(found.length, 151, order)
    t.is(new Set(found).size, 151, order)
  }
  const {items} = await readPageJson(auditor, '/audit/findings?what=verification&severity=ต่ำ')
  t.true(items.length > 0)
  t.true(items.every((each: {severity: string; state: string}) => each.severity === 'ต่ำ' && each.state === 'รอยืนยันผล'))
  t.is((await auditor.client.get('/audit/findings/export.xlsx')).status, 200)
  t.is((await auditor.client.get('/audit/findings?order=age&after=nonsense')).status, 200)
  for (const way of ['export.xlsx', 'export']) t.is((await contact.client.get(`/audit/findings/${way}`)).status, 404)
  const form = {form: 'xlsx', list: 'order=age'}
  t.is((await contact.client.post('/audit/findings/export', form)).status, 404)
  const {location} = await auditor.client.post('/audit/findings/export', form)
  t.regex(location ?? '', /^\/jobs\//)
  t.true((await auditor.client.get(location ?? '')).text.includes('จัดทำไฟล์ข้อตรวจพบที่ติดตาม'))
  await head.client.get('/account')
  queries.reset()
  t.is((await head.client.get('/audits')).status, 200)
  t.true(queries.count() <= 8, String(queries.count()))
})

test('no sequence of actions closes an unverified finding, verifies one that may still get a response, or bypasses the cooling-off period', async (t) => {
  const office = await setUpAuditedAgency(t)
  const {auditor, chief, contact, head, agency, deps, rowOf, add, engagement, issued} = office
  await issued()
  const barred = chief.caller.actor.officialId ?? ''
  await writeFixtureInTransaction(deps, async (db) => {
    const posting = await db
      .selectFrom('officialPosting')
      .selectAll()
      .where('officialId', '=', barred)
      .executeTakeFirstOrThrow()
    await db.updateTable('officialPosting').set({validFrom: '2026-08-01'}).where('id', '=', posting.id).execute()
    await db
      .insertInto('officialPosting')
      .values({...posting, id: newId(), unitId: agency, validFrom: '2024-01-01'})
      .execute()
  })
  const template = await rowOf((await deps.db.selectFrom('finding').select('id').executeTakeFirstOrThrow()).id)
  t.truthy(await engagement())
  t.truthy(add)
  const steps = ['answer', 'confirm', 'half', 'done', 'verify', 'not-verified', 'close', 'reopen', 'follow'] as const
  await fc.assert(
    fc.property(
      fc.array(fc.tuple(fc.constantFrom(...steps), fc.constantFrom(auditor, chief, contact, head)), {maxLength: 14}),
      async (sequence) => {
        const id = newId()
        await writeFixtureInTransaction(deps, (db) =>
          db
            .insertInto('finding')
            .values({...template, id, number: 0, version: 1, state: 'issued', respondedOn: null})
            .execute(),
        )
        const agencySide = `/audits/findings/${id}`
        const audit = `/audit/findings/${id}`
        let verified = false
        for (const [step, who] of sequence) {
          const before = await rowOf(id)
          const version = String(before.version)
          const response = await deps.db
            .selectFrom('findingResponse')
            .select('version')
            .where('findingId', '=', id)
            .where('confirmedOn', 'is', null)
            .executeTakeFirst()
          const own = String(response?.version ?? 0)
          const {client} = who
          const acts = {
            answer: () => client.post(`${agencySide}/response`, findingResponseInput({version: own})),
            confirm: () => client.post(`${agencySide}/confirmation`, {version: own}),
            half: () => client.post(`${agencySide}/progress`, {words: 'ก', percent: '50'}),
            done: () => client.post(`${agencySide}/progress`, {words: 'ก', percent: '100'}),
            verify: () => client.upload(`${audit}/verification`, {...seen, version}, evidence),
            'not-verified': () => client.post(`${audit}/verification`, {...seen, outcome: 'not-verified', version}),
            close: () => client.post(`${audit}/closure`, {words: 'จบ', unreturnedReason: 'ผ่อนชำระ', version}),
            reopen: () => client.post(`${audit}/reopening`, {words: 'ก', version}),
            follow: () => client.post(`${audit}/follow-ups`, {onDay: '15/1/2570', words: 'ก', returned: '', version}),
          }
          const {status} = await acts[step]()
          if (status === 303 && step === 'verify') verified = true
          if (status === 303 && (step === 'not-verified' || step === 'reopen')) verified = false
          if (status === 303 && step === 'close' && (!verified || who === chief)) return false
          if (status === 303 && step === 'verify' && who === chief) return false
          const judges = step === 'verify' || step === 'not-verified' || step === 'close'
          if (status === 303 && judges && before.state === 'issued') return false
          const after = await rowOf(id)
          if (after.state === 'closed' && after.closureVerified !== 1) return false
          if (after.state !== 'closed' && after.closedOn !== null) return false
        }
        return true
      },
    ),
    {
      numRuns: 25,
      examples: [
        [
          [
            ['verify', auditor],
            ['answer', contact],
            ['confirm', head],
            ['verify', chief],
            ['verify', auditor],
            ['close', chief],
            ['close', auditor],
            ['reopen', chief],
            ['close', auditor],
          ],
        ],
      ],
    },
  )
})

test('exporting the findings starts a background job, whose page links to the finished file', async (t) => {
  const {deps, auditor, issued} = await setUpAuditedAgency(t)
  await issued()
  const job = await postAndAssertAccepted(t, auditor, '/audit/findings/export', {form: 'xlsx', list: ''})
  await runJobs(deps)
  t.regex((await auditor.client.get(job)).text, /href="\/files\//)
})
