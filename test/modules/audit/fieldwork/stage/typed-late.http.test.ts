// An audit of 1 to 3 November that is typed in on 22 November, in an office that was installed on that day.
import test, {type ExecutionContext} from 'ava'
import {findChiefAuditorName} from '#modules/audit/chief-auditor.store.ts'
import {carryOverPath} from '#modules/audit/planning/plan/annual-audit-plan.ts'
import type {TestPersonWithClient} from '../../../../support/modules/audit/audit-office.ts'
import {readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {setUpApprovedPlan} from '../../../../support/modules/audit/engagements.ts'
import {open, type Typed, wrongFields} from '../../../../support/modules/audit/stage-forms.ts'
import {fetchPrintedDocumentText} from '../../../../support/services/wording.ts'

const typedOn = '2027-11-22'
const print = async ({client}: TestPersonWithClient, path: string) =>
  (await fetchPrintedDocumentText(client, path)).replace(/\s+/g, ' ')

async function openLate(t: ExecutionContext, days: Typed = {fromDay: '1/11/2570', toDay: '3/11/2570'}) {
  const office = await setUpApprovedPlan(t)
  const {chief, auditor, deps} = office
  deps.clock.today = () => typedOn
  await deps.db.updateTable('roleGrant').set({fromDay: typedOn}).where('role', '=', 'chief-auditor').execute()
  const {prepare} = (await readPageJson(chief, '/audit/engagements?year=2571')).unopened[0]
  const opened = await (await open(chief, prepare)).post({...days, leadId: chief.caller.actor.officialId ?? ''})
  t.deepEqual(wrongFields(opened), [])
  const engagement = opened.location ?? ''
  const programme = await open(auditor, `${engagement}/programme/procedures/new`)
  await programme.post({what: 'ตรวจสัญญา', 'what-2': 'ตรวจใบสำคัญ', sign: 'yes'})
  const row = () => deps.db.selectFrom('engagement').selectAll().executeTakeFirstOrThrow()
  return {...office, engagement, row}
}

/** Follows the main button to record the notice of 25 October and approve the programme. */
async function notifyLate(t: ExecutionContext) {
  const office = await openLate(t)
  const {chief, engagement} = office
  const form = await open(chief, (await readPageJson(chief, engagement)).next.main.href)
  t.true('approve' in form.shown)
  t.is((await form.post({letter: 'มห 1', onDay: '25/10/2570', approve: 'yes'})).status, 303)
  return {...office, opening: await open(chief, `${engagement}/opening`)}
}

/** Continues to the draft report of 4 November, which has one finding. */
async function draftLate(t: ExecutionContext) {
  const office = await notifyLate(t)
  const {chief, auditor, engagement, opening} = office
  await opening.post({onDay: '1/11/2570', approvedOn: '27/10/2570'})
  const headings = (await auditor.client.get(`${engagement}/results`)).text
  const results = await open(auditor, `${engagement}/results`)
  const [first = ''] = Object.keys(results.shown).filter((name) => name.startsWith('result-'))
  const finding = {severity: 'สูง', criteria: 'ระเบียบ', cause: 'ไม่ทราบ', effect: 'เสียหาย', recommendation: 'ให้แก้ไข'}
  await results.post({
    ...results.fillRows({result: 'ไม่ครบ', source: 'ทะเบียนคุม'}),
    ...Object.fromEntries(Object.entries(finding).map(([name, value]) => [first.replace('result', name), value])),
    sign: 'yes',
  })
  const wrapUp = await open(chief, `${engagement}/wrap-up`)
  const days = {heldOn: '3/11/2570', endedOn: '3/11/2570', onDay: '4/11/2570'}
  t.is((await wrapUp.post({...wrapUp.fillRows({reviewed: 'yes'}), ...days, letter: 'มห 2'})).status, 303)
  return {...office, headings}
}

test('fieldwork starts on its real date once the programme’s real approval date is stated, which is listed as late and can be corrected', async (t) => {
  const {chief, engagement, opening, row, deps} = await notifyLate(t)
  t.true('approvedOn' in opening.shown)
  for (const approvedOn of ['', '23/11/2570'])
    t.deepEqual(wrongFields(await opening.post({onDay: '1/11/2570', approvedOn})), ['approvedOn'])
  t.deepEqual(wrongFields(await opening.post({onDay: '22/10/2570', approvedOn: '20/10/2570'})), ['onDay'])
  t.is((await opening.post({onDay: '1/11/2570', approvedOn: '27/10/2570'})).status, 303)
  t.like(await row(), {notifiedOn: '2027-10-25', programmeApprovedOn: '2027-10-27', startedOn: '2027-11-01'})
  t.true((await deps.db.selectFrom('lateEntry').select('doneOn').execute()).some(({doneOn}) => doneOn === '2027-10-27'))
  await (await open(chief, `${engagement}/correction`)).post({programmeApprovedOn: '28/10/2570', reason: 'พิมพ์ผิด'})
  t.like(await row(), {programmeApprovedOn: '2027-10-28'})
})

test('the form that only starts fieldwork accepts an approval that really came after the start', async (t) => {
  const {chief, engagement, row} = await notifyLate(t)
  await (await open(chief, `${engagement}/start`)).post({onDay: '1/11/2570', approvedOn: '2/11/2570'})
  t.like(await row(), {programmeApprovedOn: '2027-11-02', startedOn: '2027-11-01'})
})

test('a team that is scheduled for past days counts from those days', async (t) => {
  const {deps} = await openLate(t)
  const member = {fromDay: '2027-11-01'}
  t.deepEqual(await deps.db.selectFrom('engagementMember').select('fromDay').execute(), [member, member])
})

test('a notice from paper names the whole team, although the team has no days and was entered later', async (t) => {
  const {chief, engagement} = await openLate(t, {fromDay: '', toDay: ''})
  const days = {notifiedOn: '25/10/2570', programmeApprovedOn: '27/10/2570', startedOn: '1/11/2570'}
  const typed = {
    leadId: chief.caller.actor.officialId ?? '',
    scope: 'ปี 2570',
    noticeLetter: 'มห 1',
    signer: 'หัวหน้าตรวจสอบ',
  }
  t.is((await (await open(chief, `${engagement}/from-paper`)).upload({...days, ...typed}, 'scans')).status, 303)
  t.regex(await print(chief, `${engagement}/notice/print`), /คณะผู้ตรวจสอบ.*หนึ่ง.*หัวหน้าคณะ.*สอง/)
  t.regex(await print(chief, `${engagement}/programme/print`), /ผู้จัดทำ ?บันทึกเข้าระบบเมื่อ 22 พฤศจิกายน.*อนุมัติ ?27 ตุลาคม/)
})

test('the first recorded chief auditor is the signer of earlier dates, but only since serving in the unit', async (t) => {
  const {deps, unit} = await openLate(t)
  t.is(await findChiefAuditorName(deps.db, unit, '2027-09-25'), 'หัวหน้าตรวจสอบ')
  t.is(await findChiefAuditorName(deps.db, unit, '2010-09-25'), null)
  await deps.db
    .updateTable('roleGrant')
    .set({fromDay: '2026-01-01', toDay: '2026-12-31'})
    .where('role', '=', 'chief-auditor')
    .execute()
  t.is(await findChiefAuditorName(deps.db, unit, '2027-09-25'), null, 'a vacancy stays empty')
})

test('the documents name their signer, count the deadline from the letter, and mark the dates of entry', async (t) => {
  const {chief, engagement, deps, row, headings} = await draftLate(t)
  t.regex(headings, />1\. ตรวจสัญญา<.*>2\. ตรวจใบสำคัญ</s)
  t.like(await row(), {responseDueOn: '2027-12-04'})
  const letter = await print(chief, `${engagement}/report/draft-letter`)
  t.regex(letter, /\(หัวหน้าตรวจสอบ\)/)
  const {agencyName} = await deps.db.selectFrom('finding').select('owner as agencyName').executeTakeFirstOrThrow()
  t.false(letter.includes(`${agencyName} (${agencyName})`))
  t.regex(
    await print(chief, `${engagement}/programme/print`),
    /27 ตุลาคม พ.ศ. 2570 \(บันทึกเข้าระบบเมื่อ 22 พฤศจิกายน พ.ศ. 2570\)/,
  )
  const {id} = await deps.db.selectFrom('workingPaper').select('id').executeTakeFirstOrThrow()
  const entered = {on: 'บันทึกเข้าระบบเมื่อ 22 พฤศจิกายน พ.ศ. 2570'}
  t.like((await readPageJson(chief, `${engagement}/papers/${id}/print`)).signatures, [entered, entered])
  deps.clock.today = () => '2028-10-05'
  t.regex((await chief.client.get(`${carryOverPath}?year=2572`)).text, /นับเป็นวันที่ใช้ไป/)
})

test('a letter that only agrees gives the agency no responsible person or date, on any of the three forms', async (t) => {
  const {chief, engagement, deps} = await draftLate(t)
  const {id} = await deps.db.selectFrom('finding').select('id').executeTakeFirstOrThrow()
  for (const path of [
    `${engagement}/reporting`,
    `${engagement}/response-letter`,
    `/audit/findings/${id}/answer-letter`,
  ]) {
    const remedy = Object.entries((await open(chief, path)).shown).filter(([name]) => /^(owner|actionDueOn)/.test(name))
    t.deepEqual(
      remedy.map(([, value]) => value),
      ['', ''],
      path,
    )
  }
  const form = await open(chief, `${engagement}/reporting`)
  const typed = {...form.fillRows({stance: 'agree', conclusion: 'พอใช้'}), doneOn: '10/11/2570', signer: 'นางคลัง จังหวัด'}
  t.is((await form.upload(typed, 'scans')).status, 303)
  t.notRegex(await print(chief, `${engagement}/report/print`), /วันแล้วเสร็จที่หน่วยรับตรวจเสนอ/)
})

test('the report lists a test that found nothing wrong in the words of its working paper, and refers to the finding of another', async (t) => {
  const {chief, engagement} = await draftLate(t)
  await (await open(chief, `${engagement}/reporting`)).post({propose: ''})
  t.regex(await print(chief, `${engagement}/report/print`), /1 ?ตรวจสัญญา ?ข้อตรวจพบที่ 1 ?2 ?ตรวจใบสำคัญ ?ไม่ครบ/)
})
