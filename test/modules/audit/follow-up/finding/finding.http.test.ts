import test from 'ava'
import {transact} from '#core'
import {issueFindings} from '#modules/audit/follow-up/finding/draft/draft.actions.ts'
import {startCorrectiveActions} from '#modules/audit/follow-up/finding/follow-up/follow-up.actions.ts'
import {postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {
  findingInput,
  insertTestWorkingPaper,
  setUpAuditInFieldwork,
} from '../../../../support/modules/audit/findings.ts'
import {rowText} from '../../../../support/pages/list-rows.ts'
import {findTodayTaskLinkingTo} from '../../../../support/services/tasks.ts'

test('a draft finding may be incomplete and lists its missing parts; an issued finding can no longer be edited', async (t) => {
  const {deps, auditor, chief, address: path, agency, add, rowOf, engagement} = await setUpAuditInFieldwork(t)
  const whole = await add()
  const part = await add({title: 'ยังไม่ครบ', cause: '', owner: '', dueOn: ''})
  const list = await readPageJson(auditor, `${path}/findings`)
  t.is(list.items.length, 2)
  t.notRegex(rowText(list.items[0]), /สาเหตุ/)
  t.regex(rowText(list.items[1]), /^2\. ยังไม่ครบ.*สาเหตุ, ผู้รับผิดชอบ, กำหนดแล้วเสร็จ/)
  t.is((await readPageJson(auditor, part)).missing, 'สาเหตุ, ผู้รับผิดชอบ, กำหนดแล้วเสร็จ')
  t.like(await rowOf(whole), {wronglyPaid: 1_250_050, toReturn: 1_250_050, returned: null, state: 'draft'})
  const issued = await transact(deps, chief.caller, async (tx) =>
    issueFindings(tx, deps, await engagement(), '2027-01-14'),
  )
  t.is(issued, 1, 'only what is complete')
  t.like(await rowOf(whole), {state: 'issued', issuedOn: '2027-01-14'})
  t.is((await rowOf(part)).state, 'draft')
  const late = await auditor.client.post(whole, findingInput(agency, {title: 'แก้ทีหลัง', version: '2'}))
  t.is(late.status, 409)
  t.regex(late.text, /แก้ทีหลัง/, 'what was typed is still there')
  t.is((await auditor.client.post(`${whole}/withdrawal`, {reason: 'ผิด', version: '2'})).status, 409)
  await postAndAssertAccepted(t, auditor, `${part}/withdrawal`, {reason: 'ไม่มีหลักฐานเพียงพอ', version: '1'})
  const page = await readPageJson(auditor, part)
  t.is(page.badge.label, 'ถอนแล้ว')
  t.regex(JSON.stringify(page.history), /ไม่มีหลักฐานเพียงพอ/)
})

test('after the governor’s decision, findings with a response move to in progress, and the others stay issued', async (t) => {
  const {deps, chief, add, rowOf, engagementId} = await setUpAuditInFieldwork(t)
  const answered = await add()
  const silent = await add()
  const idOf = (each: string) => each.split('/').at(-1) ?? ''
  await deps.db.updateTable('finding').set({state: 'responded'}).where('id', '=', idOf(answered)).execute()
  await deps.db.updateTable('finding').set({state: 'issued'}).where('id', '=', idOf(silent)).execute()
  await transact(deps, chief.caller, (tx) => startCorrectiveActions(tx, engagementId))
  t.deepEqual([(await rowOf(answered)).state, (await rowOf(silent)).state], ['in-progress', 'issued'])
})

test('when two users edit one finding, the second gets a conflict that shows both texts', async (t) => {
  const {chief, auditor, agency, add, rowOf} = await setUpAuditInFieldwork(t)
  const made = await add()
  await postAndAssertAccepted(
    t,
    chief,
    made,
    findingInput(agency, {condition: '', conditionFound: 'ข้อความของหัวหน้า', version: '1'}),
  )
  const second = await auditor.client.post(made, findingInput(agency, {conditionFound: 'ข้อความของผู้ตรวจ', version: '1'}))
  t.is(second.status, 409)
  t.regex(second.text, /ข้อความของหัวหน้า/)
  t.regex(second.text, /ข้อความของผู้ตรวจ/)
  t.regex(second.text, /name="version" value="2"/, 'sent again, it says that both were read')
  t.is((await rowOf(made)).conditionFound, 'ข้อความของหัวหน้า')
})

test('all validation errors of a finding are reported together, each at its field', async (t) => {
  const {auditor, chief, address: path, agency, id, merge} = await setUpAuditInFieldwork(t)
  const wrong = findingInput(agency, {
    title: '',
    severity: 'ไม่มีระดับนี้',
    dueOn: '31/2/2570',
    damage: '12.345',
    toReturn: '100',
    returned: '200',
  })
  const answer = await auditor.client.post(`${path}/findings`, wrong)
  t.is(answer.status, 422)
  for (const field of ['title', 'dueOn', 'damage', 'returned'])
    t.regex(answer.text, new RegExp(`f-${field}-error`), field)
  await merge('สำนักงานสถิติจังหวัดมุกดาหาร', 'สำนักงานคลังจังหวัดมุกดาหาร')
  const closed = findingInput(id('สำนักงานสถิติจังหวัดมุกดาหาร'), {
    severity: 'ไม่มีระดับนี้',
    papers: ['x'],
    seriousNotedOn: '1/1/2580',
  })
  const second = await chief.client.post(`${path}/findings`, closed)
  t.is(second.status, 422)
  for (const field of ['agencyId', 'severity', 'seriousNotedOn'])
    t.regex(second.text, new RegExp(`f-${field}(-0)?-error`), field)
})

test('a serious finding must be reported to the governor by letter within one working day', async (t) => {
  // 15 January 2027 is a Friday, so the next working day is Monday.
  const {auditor, chief, governor, agency, add, rowOf} = await setUpAuditInFieldwork(t, {today: '2027-01-15'})
  const made = await add({severity: 'ร้ายแรง'})
  t.is((await rowOf(made)).seriousNotedOn, '2027-01-15')
  const page = await readPageJson(auditor, made)
  t.regex(page.urgent.text, /18 มกราคม พ.ศ. 2570 เหลือเวลาอีก 3 วัน/)
  t.regex(JSON.stringify(await readPageJson(chief, '/')), /urgent-report/)
  t.notRegex(JSON.stringify(await readPageJson(auditor, '/')), /urgent-report/, "it is the head's to tell")
  t.is((await readPageJson(governor, '/audit/findings/urgent')).items.length, 1)
  const later = await auditor.client.post(
    made,
    findingInput(agency, {severity: 'ร้ายแรง', seriousNotedOn: '15/1/2570', version: '1'}),
  )
  t.is(later.status, 303)
  t.is(
    (await readPageJson(chief, `${made}/urgent-report`)).form.fields.reportedOn.value,
    '15/1/2570',
    'today, unless he says otherwise',
  )
  const early = {reportedOn: '14/1/2570', letter: 'มห 0017.6/12', version: '2'}
  t.is((await chief.client.post(`${made}/urgent-report`, early)).status, 422, 'not before it was noted')
  const told = {...early, reportedOn: '15/1/2570'}
  await postAndAssertAccepted(t, chief, `${made}/urgent-report`, told)
  t.like(await rowOf(made), {seriousReportedOn: '2027-01-15', seriousLetter: 'มห 0017.6/12'})
  t.is((await chief.client.post(`${made}/urgent-report`, {...told, version: '3'})).status, 409, 'once')
  t.is((await readPageJson(auditor, made)).urgent.tone, 'good')
  t.notRegex(JSON.stringify(await readPageJson(chief, '/')), /urgent-report/)
  const memo = await governor.client.get(`${made}/urgent-report/print`)
  t.regex(memo.text, /รายงานด่วนข้อตรวจพบ/)
  t.true(memo.text.includes(`ที่</strong> ${told.letter}<`), 'its number')
  await postAndAssertAccepted(t, auditor, made, findingInput(agency, {severity: 'ต่ำ', version: '3'}))
  t.is((await rowOf(made)).seriousNotedOn, '2027-01-15', 'what was reported stays on record')
})

test('a serious finding that was reported late stays marked as late', async (t) => {
  const {auditor, chief, add} = await setUpAuditInFieldwork(t, {today: '2027-01-15'})
  const made = await add({severity: 'ร้ายแรง', seriousNotedOn: '4/1/2570'})
  t.is((await readPageJson(auditor, made)).urgent.tone, 'danger')
  t.regex(await findTodayTaskLinkingTo(chief.client, `${made}/urgent-report`), /"tone":"danger"/)
  await postAndAssertAccepted(t, chief, `${made}/urgent-report`, {reportedOn: '15/1/2570', letter: 'ก 1', version: '1'})
  t.regex((await readPageJson(auditor, made)).urgent.text, /ซึ่งเกินกำหนด/)
})

test('a finding cites working papers of its engagement, and no others', async (t) => {
  const {deps, auditor, agency, add, engagement} = await setUpAuditInFieldwork(t)
  const row = await engagement()
  const first = await insertTestWorkingPaper(deps, row, 'A-1')
  const second = await insertTestWorkingPaper(deps, row, 'A-2')
  const made = await add({papers: [first, second]})
  const references = async () =>
    (await readPageJson(auditor, made)).papers.map(({reference}: {reference: string}) => reference)
  t.deepEqual(await references(), ['A-1', 'A-2'])
  await postAndAssertAccepted(t, auditor, made, findingInput(agency, {papers: [second], version: '1'}))
  t.deepEqual(await references(), ['A-2'])
  const strange = await auditor.client.post(made, findingInput(agency, {papers: [row.id], version: '2'}))
  t.is(strange.status, 422)
})

test('only the engagement team can draft findings, not before fieldwork, and never in a consulting engagement', async (t) => {
  const {staff, id, address: path, agency, add, bring, auditor} = await setUpAuditInFieldwork(t)
  const stranger = await staff('auditor', 'ผู้ตรวจอีกคน', {unitId: id('จังหวัดมุกดาหาร')})
  const made = await add()
  const refused = await stranger.client.post(`${path}/findings`, findingInput(agency))
  t.is(refused.status, 403)
  t.regex(refused.text, /ไม่ได้อยู่ในคณะผู้ตรวจสอบ/)
  t.is((await stranger.client.post(made, findingInput(agency, {version: '1'}))).status, 403)
  t.is((await stranger.client.get(made)).status, 200, 'the unit reads it')
  await bring({state: 'notified'})
  t.is((await auditor.client.post(`${path}/findings`, findingInput(agency))).status, 409, 'not before fieldwork')
  await bring({state: 'fieldwork', kind: 'consulting'})
  t.is((await auditor.client.post(`${path}/findings`, findingInput(agency))).status, 409)
})

test('an auditor can add and remove a draft finding’s attachment, and the auditee cannot download it', async (t) => {
  const {auditor, staff, id, add} = await setUpAuditInFieldwork(t)
  const made = await add()
  const pdf = Buffer.from('%PDF-1.4\n1 0 obj<<>>endobj\ntrailer<<>>\n%%EOF')
  const sent = await auditor.client.upload(`${made}/files`, {}, {field: 'file', name: 'หลักฐาน.pdf', bytes: pdf})
  t.is(sent.status, 303, sent.text)
  const [file] = (await readPageJson(auditor, made)).files
  t.is((await auditor.client.get(file.href)).status, 200)
  const head = await staff('unit-head', 'คลังจังหวัด', {unitId: id('สำนักงานคลังจังหวัดมุกดาหาร')})
  t.is((await head.client.get(file.href)).status, 404)
  t.is((await auditor.client.post(`${made}/files`, {})).status, 422, 'no file')
  await postAndAssertAccepted(t, auditor, `${made}/files/${file.id}/removal`)
  t.is((await readPageJson(auditor, made)).files.length, 0)
})

test('the auditors’ pages, lists and events of a finding are hidden from other roles, both before and after it is issued', async (t) => {
  const {deps, chief, governor, staff, id, add, address: path, engagement} = await setUpAuditInFieldwork(t)
  const made = await add({severity: 'ร้ายแรง'})
  const agency = id('สำนักงานคลังจังหวัดมุกดาหาร')
  const strangers = [
    await staff('unit-head', 'คลังจังหวัด', {unitId: agency}),
    await staff('auditee-contact', 'ผู้ประสานงาน', {unitId: agency}),
    await staff('head-of-office', 'หัวหน้าสำนักงาน', {unitId: id('สำนักงานจังหวัดมุกดาหาร')}),
    await staff('deputy-governor', 'รองผู้ว่า'),
    await staff('hr-head', 'ฝ่ายบุคคล'),
    await staff('administrator', 'ผู้ดูแล'),
    await staff(null, 'ข้าราชการ'),
  ]
  const places = ['', '/print', '/urgent-report/print', '/edit', '/withdrawal', '/urgent-report', '/files/new'].map(
    (end) => made + end,
  )
  const everywhere = [...places, `${path}/findings`, `${path}/findings/new`, '/audit/findings/urgent']
  const tried = async (when: string) => {
    for (const {client} of strangers)
      for (const place of everywhere)
        for (const {status} of [await client.get(place), await client.getJson(place)])
          t.is(status, 404, `${when} ${place}`)
    for (const {client} of strangers)
      t.notRegex((await client.get('/trail')).text, /เบิกค่าเดินทางโดยไม่มีใบสำคัญ/, `${when} trail`)
  }
  await tried('before')
  await transact(deps, chief.caller, async (tx) => issueFindings(tx, deps, await engagement(), '2027-01-15'))
  await tried('after')
  for (const place of places.slice(0, 3)) t.is((await governor.client.get(place)).status, 200, place)
  t.is((await governor.client.get(`${made}/edit`)).status, 403)
})

test('withdrawing a draft leaves no gap in the numbers of findings, unless a later number has been issued', async (t) => {
  const {deps, auditor, add, rowOf} = await setUpAuditInFieldwork(t)
  const numbersOf = (...paths: string[]) => Array.fromAsync(paths, async (path) => (await rowOf(path)).number)
  const withdraw = async (path: string) =>
    postAndAssertAccepted(t, auditor, `${path}/withdrawal`, {
      reason: 'ซ้ำ',
      version: String((await rowOf(path)).version),
    })
  const [first, second, third, fourth] = [await add(), await add(), await add(), await add()]
  await withdraw(second)
  t.deepEqual(await numbersOf(first, third, fourth, second), [1, 2, 3, 4])
  await withdraw(fourth)
  const fifth = await add()
  t.deepEqual(await numbersOf(first, third, fifth, fourth, second), [1, 2, 3, 4, 5])
  const issued = {state: 'issued', issuedOn: '2027-01-10'} as const
  await deps.db
    .updateTable('finding')
    .set(issued)
    .where('id', '=', (await rowOf(fifth)).id)
    .execute()
  await withdraw(first)
  t.deepEqual(await numbersOf(third, fifth), [2, 3])
})
