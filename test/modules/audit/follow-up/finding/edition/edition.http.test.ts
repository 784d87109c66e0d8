import test from 'ava'
import {loadAuditUnitWorkRecords} from '#modules/audit'
import {calculateAnnualAuditFigures} from '#modules/audit/follow-up/annual-report/annual-report-figures.store.ts'
import {findingRuleSubject} from '#modules/audit/follow-up/finding/rule-subject/rule-subject.ts'
import {
  disagreeingResponse,
  fetchPageText,
  setUpFindingResponses,
} from '../../../../../support/modules/audit/answers.ts'
import {
  acknowledgeDecisionInput,
  approveInput,
  extractFormErrors,
  postAndAssertAccepted,
  readPageJson,
  returnForRevisionInput,
} from '../../../../../support/modules/audit/audit-plans.ts'
import {findingInput} from '../../../../../support/modules/audit/findings.ts'
import {findingResponseInput} from '../../../../../support/modules/audit/follow-up.ts'
import {insertTestOfficial} from '../../../../../support/modules/personnel/officials.ts'

test('the auditee sees an amendment only after a second person issues it, together with the changes and the previous version', async (t) => {
  const office = await setUpFindingResponses(t)
  const {auditor, chief, contact, governor, rowOf, blocks} = office
  const id = await office.issued()
  const theirs = `/audits/findings/${id}`
  await office.answers(id)
  const edition = await office.amends(id, {toReturn: '9,000'})
  t.notRegex(await fetchPageText(contact, theirs), /9 รายการ|พบใบสำคัญเพิ่ม/)
  t.is((await contact.client.get(edition)).status, 404)
  t.regex(await blocks(), /รอสอบทาน 1 ข้อ/)
  for (const who of [auditor, governor]) t.is((await who.client.post(`${edition}/issue`, {version: '1'})).status, 403)
  const waitsFor = async ({client}: typeof chief) => (await client.get('/')).text.includes(edition)
  t.deepEqual(await Promise.all([chief, auditor, governor].map(waitsFor)), [true, false, false])
  t.regex((await chief.client.get(edition)).text, /name="signer" type="radio"[^>]* checked/)
  await office.issues(edition)
  t.false(await waitsFor(chief))
  t.is((await chief.client.post(`${edition}/issue`, {version: '1'})).status, 409, 'in a second tab')
  t.like(await rowOf(id), {edition: 2, number: 1, state: 'issued', toReturn: 900_000, issuedOn: '2027-01-10'})
  const [shown] = (await readPageJson(contact, theirs)).editions
  t.is(shown.reason, 'พบใบสำคัญเพิ่ม 3 รายการ')
  t.deepEqual(shown.changes, [
    {label: 'สภาพที่พบ', before: 'เบิกจ่าย 12 รายการโดยไม่มีใบสำคัญ', after: 'เบิกจ่าย 9 รายการโดยไม่มีใบสำคัญ'},
    {label: 'ต้องส่งคืน', before: '12,500.50 บาท', after: '9,000 บาท'},
  ])
  t.true(shown.earlier.parts.some(({words: text}: {words: string}) => text.includes('12 รายการ')))
  t.regex(await fetchPageText(chief, `${edition}/print`), /มห 0017\.6\/9.*แก้ไขเป็น 9,000 บาท.*10 กุมภาพันธ์ พ\.ศ\. 2570/)
  t.regex(await blocks(), /ยังไม่ได้รับคำชี้แจง/, 'it agreed to other words')
  await office.answers(id, findingResponseInput({action: 'เรียกคืน 9,000 บาท'}))
  t.like(await readPageJson(contact, theirs), {changed: null, earlier: [{toEdition: '(ชี้แจงต่อข้อตรวจพบฉบับที่ 1)'}]})
  const report = await fetchPageText(governor, await office.sendsUp())
  t.regex(report, /9 รายการ.*แก้ไขเพิ่มเติมเป็นฉบับที่ 2.*พบใบสำคัญเพิ่ม 3 รายการ.*เรียกคืน 9,000 บาท/)
})

test('amending a finding restarts the auditee’s response period, and the report shows the earlier objection if no new response arrives', async (t) => {
  const office = await setUpFindingResponses(t)
  const {deps, contact, auditor, governor, blocks} = office
  const [id = '', unanswered = ''] = await office.several('หนึ่ง', 'สอง')
  await office.answers(id, disagreeingResponse)
  await office.bring({responseDueOn: '2027-01-14'})
  for (const each of [id, unanswered]) await office.issues(await office.amends(each, {answerDays: '7'}))
  t.like((await readPageJson(contact, '/audits')).findings, [{dueOn: '2027-01-22'}, {dueOn: '2027-01-22'}])
  t.regex(await blocks(), /^ยังไม่ได้รับคำชี้แจงของข้อตรวจพบ 2 ข้อ[^|]*$/)
  const verified = {outcome: 'not-verified', onDay: '15/1/2570', words: 'ก', version: await office.version(id)}
  t.is((await auditor.client.post(`/audit/findings/${id}/verification`, verified)).status, 409)
  const issuedOn = async (of: string, on: string | null) =>
    (await findingRuleSubject.facts(deps, {ids: [of]}, on))[0]?.facts.issuedOn
  t.deepEqual(
    [await issuedOn(id, null), await issuedOn(unanswered, null), await issuedOn(unanswered, '2027-01-12')],
    ['2027-01-10', '2027-01-15', '2027-01-10'],
  )
  await deps.db.updateTable('finding').set({answerDueOn: '2027-01-14'}).execute()
  t.regex(await blocks(), /ยังไม่ได้ตอบคำชี้แจง/)
  await office.replies(id)
  const report = await fetchPageText(governor, await office.sendsUp())
  t.regex(report, /ไม่เห็นด้วย \(ต่อฉบับที่ 1\) หน่วยรับตรวจไม่ได้ชี้แจงข้อตรวจพบฉบับที่ 2.*เก็บไว้ที่อำเภอ/)
  await office.answers(id)
})

test('a response or confirmation that was made for an outdated version of the finding is rejected', async (t) => {
  const office = await setUpFindingResponses(t)
  const {contact, head} = office
  const id = await office.issued()
  const theirs = `/audits/findings/${id}`
  await postAndAssertAccepted(t, contact, `${theirs}/response`, findingResponseInput())
  await office.issues(await office.amends(id))
  t.is((await head.client.post(`${theirs}/confirmation`, {version: '2'})).status, 409)
  const stale = await contact.client.post(
    `${theirs}/response`,
    findingResponseInput({action: 'ที่พิมพ์ไว้', version: '2', edition: '1'}),
  )
  t.is(stale.status, 409)
  t.regex(stale.text, /แก้ไขเพิ่มเติมระหว่างที่ท่านกรอก.*name="edition" value="2".*ที่พิมพ์ไว้/s)
  await postAndAssertAccepted(t, contact, `${theirs}/response`, findingResponseInput({version: '2', edition: '2'}))
  await postAndAssertAccepted(t, head, `${theirs}/confirmation`, {version: '3'})
  t.is(await office.blocks(), '')
})

test('a withdrawn finding keeps its number and is left out of all totals, and the auditee and the governor see the reason', async (t) => {
  const office = await setUpFindingResponses(t)
  const {deps, unit, address: path, chief, contact, governor} = office
  const [id = '', kept = ''] = await office.several('เรื่องที่ผิด', 'เรื่องที่คงไว้')
  await office.answers(kept)
  await postAndAssertAccepted(t, contact, `/audits/findings/${id}/response`, disagreeingResponse)
  await office.issues(await office.withdraws(id, chief), office.auditor)
  t.like(await readPageJson(contact, `/audits/findings/${id}`), {answer: null, waiting: null, awaitsHead: null})
  t.regex(await fetchPageText(contact, `/audits/findings/${id}`), /ได้ถอนข้อตรวจพบนี้เมื่อ.*ได้รับยกเว้นแล้ว/)
  t.is((await contact.client.post(`/audits/findings/${id}/response`, findingResponseInput({version: '1'}))).status, 409)
  for (const [who, list] of [
    [contact, '/audits'],
    [chief, '/audit/findings'],
    [chief, `${path}/follow-up/print`],
  ] as const) {
    const [text = ''] = (await fetchPageText(who, list)).split('ข้อตรวจพบที่ถอนแล้ว ไม่ต้องติดตามต่อ')
    t.deepEqual([text.includes('เรื่องที่ผิด'), text.includes('เรื่องที่คงไว้')], [false, true], list)
  }
  t.deepEqual(await findingRuleSubject.facts(deps, {ids: [id]}, null), [])
  t.like(await calculateAnnualAuditFigures(deps, deps.db, unit, 2570, '2027-01-15'), {issued: 1, toReturn: 1_250_050})
  t.is((await loadAuditUnitWorkRecords(deps.db, unit, '2026-10-01', '2027-01-15')).findings.length, 1)
  const report = await fetchPageText(governor, await office.sendsUp())
  t.regex(report, /ข้อตรวจพบ 1 ข้อ.*ข้อตรวจพบที่ 2 เรื่องที่คงไว้.*ถอนภายหลังส่งร่างรายงาน ข้อตรวจพบที่ 1 เรื่องที่ผิด.*ได้รับยกเว้นแล้ว/)
  t.notRegex(report, /25,001/)
})

test('a change to an issued finding must involve the chief auditor; an auditor who works alone reviews their own change later, which the report discloses', async (t) => {
  const office = await setUpFindingResponses(t)
  const {deps, unit, auditor, chief} = office
  const third = await office.staff('auditor', 'คนที่สาม', {
    officialId: await insertTestOfficial(deps, unit, {firstName: 'สาม'}),
  })
  const id = await office.issued()
  const issue = async (who: typeof chief, edition: string) =>
    (await who.client.post(`${edition}/issue`, {version: '1'})).status
  const withdrawal = {reason: 'ก', version: await office.version(id)}
  t.is(
    (await third.client.post(`/audit/findings/${id}/editions/withdrawal`, withdrawal)).status,
    403,
    'not on the team',
  )
  const first = await office.withdraws(id)
  t.is(await issue(third, first), 403)
  await postAndAssertAccepted(t, chief, `${first}/drop`, {words: 'หลักฐานยังไม่พอ', version: '1'})
  t.like(await office.rowOf(id), {state: 'issued', edition: null})
  t.notRegex(await fetchPageText(office.contact, `/audits/findings/${id}`), /ยกเว้น|หลักฐานยังไม่พอ/)
  const second = await office.withdraws(id, chief)
  t.is(await issue(chief, second), 403)
  const others = [auditor.accountId, third.accountId]
  await deps.db.updateTable('account').set({closedAt: deps.clock.now()}).where('id', 'in', others).execute()
  t.is(await issue(chief, second), 403, 'not on the day itself')
  t.regex((await readPageJson(chief, second)).waits, /18 ม\.ค\. 2570/)
  await deps.db.updateTable('findingEdition').set({proposedOn: '2027-01-12'}).execute()
  t.is(await issue(chief, second), 303)
  t.regex(await fetchPageText(office.governor, await office.sendsUp()), /ผู้เสนอทบทวนซ้ำด้วยตนเอง/)
})

test('an amendment must be complete, change something and be the only one pending; a dropped amendment can be restarted', async (t) => {
  const office = await setUpFindingResponses(t)
  const {auditor, agency} = office
  const id = await office.issued()
  const form = `/audit/findings/${id}/editions/amendment`
  const typed = {...findingInput(agency), reason: 'เหตุที่พิมพ์', answerDays: '15', version: await office.version(id)}
  t.regex(extractFormErrors((await auditor.client.post(form, typed)).text), /เนื้อหายังไม่ต่าง/)
  const bad = await auditor.client.post(form, {...typed, cause: '', dueOn: '31/2/2570', answerDays: '0'})
  t.is(
    extractFormErrors(bad.text)
      .split('; ')
      .filter((each) => !/โปรดแก้ไข/.test(each)).length,
    3,
  )
  t.regex(bad.text, /เหตุที่พิมพ์/)
  const edition = await office.amends(id, {severity: 'ร้ายแรง'})
  const second = await auditor.client.post(form, {...typed, cause: 'อีกแท็บหนึ่ง'})
  t.is(second.status, 409)
  t.regex(second.text, /รอพิจารณาอยู่.*อีกแท็บหนึ่ง/s)
  await postAndAssertAccepted(t, auditor, `${edition}/drop`, {words: 'พิมพ์ผิด', version: '1'})
  const {fields} = (await readPageJson(auditor, (await readPageJson(auditor, edition)).again)).form
  t.regex(fields.conditionFound.value, /9 รายการ/)
  await office.issues(await office.amends(id, {severity: 'ร้ายแรง'}))
  t.like(await office.rowOf(id), {edition: 2, seriousNotedOn: '2027-01-15'})
})

test('cancelling an engagement drops the pending amendments and withdrawals of its findings', async (t) => {
  const office = await setUpFindingResponses(t)
  const {chief, address: path} = office
  const id = await office.issued()
  await office.answers(id, disagreeingResponse)
  const edition = await office.withdraws(id)
  await postAndAssertAccepted(t, chief, `${path}/cancellation`, {
    reason: 'สตง. ตรวจแทน',
    version: String((await office.engagement()).version),
  })
  t.like(await readPageJson(chief, edition), {dropped: 'สตง. ตรวจแทน'})
  t.notRegex((await chief.client.get(`/audit/findings/${id}`)).text, /\/reply"|editions\/withdrawal/)
})

test('changing a finding requires recalling a submitted report, or the governor’s approval if the report is already decided', async (t) => {
  const office = await setUpFindingResponses(t)
  const {auditor, chief, contact, governor, report, rowOf} = office
  const [id = '', other = ''] = await office.several('หนึ่ง', 'สอง')
  for (const each of [id, other]) await office.answers(each)
  const paper = await office.sendsUp()
  const early = {reason: 'ก', version: await office.version(id)}
  t.regex(
    extractFormErrors((await auditor.client.post(`/audit/findings/${id}/editions/withdrawal`, early)).text),
    /เรียกรายงานคืน/,
  )
  await postAndAssertAccepted(t, governor, `${paper}/signature`, acknowledgeDecisionInput)
  const issued = await readPageJson(governor, `${report}/print`)
  const up = (edition: string) => postAndAssertAccepted(t, chief, `${edition}/proposal`, {route: 'governor', note: ''})

  const refused = await office.withdraws(id)
  t.is((await chief.client.post(`${refused}/issue`, {version: '1'})).status, 409)
  t.is((await auditor.client.post(`${refused}/proposal`, {route: 'governor', note: ''})).status, 403)
  await postAndAssertAccepted(t, governor, `${await up(refused)}/signature`, returnForRevisionInput)
  await postAndAssertAccepted(t, governor, `${await up(refused)}/signature`, {
    ...approveInput,
    outcome: 'reject',
    words: 'ให้คงไว้',
  })
  t.like(await readPageJson(auditor, refused), {dropped: 'ให้คงไว้'})
  t.like(await rowOf(id), {state: 'in-progress'})

  const withdrawal = await office.withdraws(id)
  const asked = await up(withdrawal)
  t.regex(await fetchPageText(governor, asked), /ขอถอนข้อตรวจพบที่ 1.*ได้รับยกเว้นแล้ว/)
  t.is((await auditor.client.get(asked)).status, 200)
  await postAndAssertAccepted(t, governor, `${asked}/signature`, approveInput)
  t.like(await rowOf(id), {state: 'withdrawn'})
  t.regex(await fetchPageText(chief, `${withdrawal}/print`), /ผู้ว่าราชการจังหวัดได้อนุมัติให้ถอน/)

  await postAndAssertAccepted(t, office.head, `/audits/findings/${other}/progress`, {words: 'เสร็จแล้ว', percent: '100'})
  await postAndAssertAccepted(
    t,
    governor,
    `${await up(await office.amends(other, {dueOn: '30/6/2570'}))}/signature`,
    approveInput,
  )
  t.like(await rowOf(other), {state: 'issued', dueOn: '2027-06-30', doneReportedOn: null})
  await office.answers(other)
  t.truthy((await readPageJson(contact, `/audits/findings/${other}`)).progress)
  t.deepEqual(await readPageJson(governor, `${report}/print`), issued)
  t.regex(await fetchPageText(governor, `${report}/print`), /ข้อตรวจพบที่ 1 ถอนภายหลัง.*ข้อตรวจพบที่ 2 แก้ไขเพิ่มเติมภายหลัง/)
})
