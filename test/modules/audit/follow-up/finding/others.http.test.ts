import {read as readWorkbook, write} from '@e965/xlsx'
import test from 'ava'
import {newId} from '#lib'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'
import {
  extractFormErrors,
  idFromPath,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../support/modules/audit/audit-plans.ts'
import {externalFindingInput, submitWithTextFile} from '../../../../support/modules/audit/external-findings.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {setUpAuditedAgency} from '../../../../support/modules/audit/follow-up.ts'
import {cellOf, rowText} from '../../../../support/pages/list-rows.ts'
import {followToImportPreview} from '../../../../support/services/sent-tables.ts'

const others = '/audit/findings/others'

test('the findings list shows an external finding’s letter number, amounts and overdue reply', async (t) => {
  const {auditor, governor, head, agency} = await setUpAuditedAgency(t)
  const finding =
    (await submitWithTextFile(auditor, others, externalFindingInput(agency, {toReturn: '40,000'}), 'หนังสือ.txt'))
      .location ?? ''
  await postAndAssertAccepted(t, auditor, `${finding}/follow-ups`, {
    onDay: '5/1/2570',
    words: 'ก',
    returned: '1,500',
    version: '1',
  })
  await postAndAssertAccepted(
    t,
    auditor,
    others,
    externalFindingInput(agency, {sourceLetter: 'ตผ 2', replyDueOn: '', damage: ''}),
  )
  const board = await readPageJson(governor, '/audit/findings?what=reply')
  t.is(board.items.length, 1)
  t.is(board.items[0].letter, 'ตผ 0056/12')
  t.like(cellOf(board.items[0], 'state').lines, [{text: 'เกินกำหนดตอบ 11 วัน (4 ม.ค. 2570)', tone: 'attention'}])
  t.regex(rowText(board.items[0]), /ค้างส่งคืน 38,500 บาท/)
  t.like((await readPageJson(governor, '/audit/findings?what=reply&columns=damage,toReturn,returned')).items, [
    {damage: 100_000_00, toReturn: 40_000_00, returned: 1_500_00},
  ])
  t.like(board.quickFilters.at(-2), {value: '1', href: '/audit/findings?what=reply'})
  for (const page of ['/audit/findings?lang=en', '/audit/findings?lang=th', finding])
    t.is((await governor.client.get(page)).status, 200)
  t.regex((await head.client.get(`/audits/findings/${idFromPath(finding)}`)).text, /กำหนดตอบหนังสือ<\/dt><dd>4 มกราคม/)
  const [scan] = (await readPageJson(auditor, finding)).files
  t.deepEqual([(await governor.client.get(scan.href)).status, (await head.client.get(scan.href)).status], [200, 404])
  const less = await auditor.client.post(
    `${finding}/correction`,
    externalFindingInput(agency, {toReturn: '1,000', reason: 'ก', version: '3'}),
  )
  t.regex(extractFormErrors(less.text), /ต้องไม่เกินจำนวนที่ต้องส่งคืน/)
  t.regex(
    (await auditor.client.get(`${finding}/print`)).text.replace(/<[^>]*>|\u200b/g, ''),
    /ข้อตรวจพบของสำนักงานการตรวจเงินแผ่นดิน/,
  )
})

test('findings from the same external letter share its scan, and a finding from another letter does not', async (t) => {
  const {auditor, agency} = await setUpAuditedAgency(t)
  await submitWithTextFile(auditor, others, externalFindingInput(agency), 'หนังสือ.txt')
  const second = await postAndAssertAccepted(t, auditor, others, externalFindingInput(agency, {title: 'ข้อสอง'}))
  t.like(await readPageJson(auditor, second), {filesOfLetter: true, files: [{name: 'หนังสือ.txt', removal: null}]})
  const foreign = await postAndAssertAccepted(t, auditor, others, externalFindingInput(agency, {sourceLetter: 'ตผ 9'}))
  t.deepEqual((await readPageJson(auditor, foreign)).files, [])
})

test('one reply can cover several findings of an external letter, set the next reply’s due date, and be withdrawn', async (t) => {
  const {auditor, governor, agency, rowOf, issued} = await setUpAuditedAgency(t)
  const first = await postAndAssertAccepted(t, auditor, others, externalFindingInput(agency))
  const typed = (await readPageJson(auditor, `${others}/new?letterOf=${idFromPath(first)}`)).form.fields
  t.like(typed, {sourceLetter: {value: 'ตผ 0056/12'}, title: {value: ''}})
  const second = await postAndAssertAccepted(t, auditor, others, externalFindingInput(agency, {title: 'ข้อสอง'}))
  const foreign = await postAndAssertAccepted(t, auditor, others, externalFindingInput(agency, {sourceLetter: 'ตผ 9'}))
  const form = `${first}/source-reply`
  const reply = {
    letter: 'มห 0017.6/9',
    sentOn: '8/1/2570',
    nextDueOn: '8/3/2570',
    also: idFromPath(second),
    version: '1',
  }
  const wrong = await auditor.client.post(form, {...reply, letter: '', sentOn: '1/11/2569', nextDueOn: '1/11/2569'})
  t.is(extractFormErrors(wrong.text).split('; ').length, 3)
  t.is((await auditor.client.post(form, {...reply, also: idFromPath(foreign)})).status, 422)
  t.is((await governor.client.post(form, reply)).status, 403)
  t.is((await auditor.client.get(`/audit/findings/${await issued()}/source-reply`)).status, 404)
  t.is((await submitWithTextFile(auditor, form, reply, 'ตอบ.txt')).status, 303)
  t.is((await auditor.client.post(form, reply)).status, 409)
  const due = () => Promise.all([first, second, foreign].map(async (each) => (await rowOf(each)).replyDueOn))
  t.deepEqual(await due(), ['2027-03-08', '2027-03-08', '2027-01-04'])
  const [shown] = (await readPageJson(governor, second)).sections[0].model.replies
  t.like(shown, {letter: 'มห 0017.6/9', sentOn: '2027-01-08', late: 'ช้ากว่ากำหนด 4 วัน'})
  t.is((await governor.client.get(shown.files[0].href)).status, 200)
  await postAndAssertAccepted(t, auditor, form, {letter: 'มห 0017.6/20', sentOn: '15/1/2570', version: '2'})
  await postAndAssertAccepted(t, auditor, `${second}/source-reply/withdrawal`, {reason: 'ไม่ได้ตอบข้อนี้', version: '2'})
  t.deepEqual(await due(), [null, '2027-01-04', '2027-01-04'])
  const row = (await readPageJson(auditor, '/audit/findings')).items.find(({href}: {href: string}) => href === first)
  t.regex(rowText(row), /ตอบแล้วเมื่อ 15 ม.ค. 2570/)
  t.is((await auditor.client.get('/audit/findings/export.xlsx')).status, 200)
})

test('a reply to the external body is still due after the finding is closed', async (t) => {
  const {auditor, agency} = await setUpAuditedAgency(t)
  const finding = await postAndAssertAccepted(t, auditor, others, externalFindingInput(agency, {damage: ''}))
  await submitWithTextFile(
    auditor,
    `${finding}/verification`,
    {outcome: 'verified', onDay: '15/1/2570', words: 'ก', version: '1'},
    'ก.txt',
  )
  await postAndAssertAccepted(t, auditor, `${finding}/closure`, {words: 'แก้ไขแล้ว', version: '2'})
  t.like((await readPageJson(auditor, '/audit/findings?what=reply')).items, [{href: finding}])
  await postAndAssertAccepted(t, auditor, `${finding}/source-reply`, {
    letter: 'มห 1',
    sentOn: '15/1/2570',
    version: '3',
  })
  t.deepEqual((await readPageJson(auditor, '/audit/findings?what=reply')).items, [])
})

test('an external finding must refer to an auditable area of its own agency, and must have consistent dates', async (t) => {
  const {auditor, agency, id, rowOf} = await setUpAuditedAgency(t)
  const subject = idFromPath(
    await postAndAssertAccepted(t, auditor, '/audit/universe', {
      year: '2570',
      agencyId: agency,
      kind: 'vehicles',
      name: 'ถนน',
    }),
  )
  const problems = async (more: Record<string, string>) =>
    extractFormErrors((await auditor.client.post(others, externalFindingInput(agency, more))).text)
  t.regex(await problems({auditableId: subject, agencyId: id('สำนักงานที่ดินจังหวัดมุกดาหาร')}), /เป็นของหน่วยงานอื่น/)
  t.is((await problems({auditableId: agency, receivedOn: '16/1/2570'})).split('; ').length, 2)
  t.is((await problems({receivedOn: '1/11/2569', replyDueOn: '1/11/2569', title: ''})).split('; ').length, 3)
  t.regex((await auditor.client.get(`${others}/new`)).text, new RegExp(`<option value="${subject}"`))
  const finding = await postAndAssertAccepted(t, auditor, others, externalFindingInput(agency, {auditableId: subject}))
  t.like(await rowOf(finding), {auditableId: subject, receivedOn: '2026-11-05'})
})

test('a printed external finding shows its letter and replies, and the follow-up report names its source', async (t) => {
  const {auditor, governor, agency} = await setUpAuditedAgency(t)
  const finding = await postAndAssertAccepted(t, auditor, others, externalFindingInput(agency))
  const reply = {letter: 'มห 0017.6/9', sentOn: '20/12/2569', nextDueOn: '10/1/2570', version: '1'}
  await postAndAssertAccepted(t, auditor, `${finding}/source-reply`, reply)
  const sheet = await fetchPageText(governor, `${finding}/print`)
  t.regex(sheet, /ตผ 0056\/12 ลงวันที่ 2 พฤศจิกายน.*5 พฤศจิกายน.*มห 0017\.6\/9 ลงวันที่ 20 ธันวาคม.*10 มกราคม.*ถนนสั้นกว่าแบบ/)
  t.notRegex(sheet, /แจ้งหน่วยรับตรวจเมื่อ|กระดาษทำการ|สาเหตุ|ข้อตรวจพบที่ 0/)
  t.regex(
    await fetchPageText(governor, '/audit/findings/report?from=1/10/2569&to=15/1/2570'),
    /ตรวจรับงานไม่ครบตามสัญญา \(ข้อตรวจพบของสำนักงานการตรวจเงินแผ่นดิน ตามหนังสือที่ ตผ 0056\/12\).*เกินกำหนดตอบ 5 วัน/,
  )
})

test('the follow-up report lists every one of 520 findings', async (t) => {
  const {deps, auditor, governor, agency, rowOf} = await setUpAuditedAgency(t)
  const first = await rowOf(await postAndAssertAccepted(t, auditor, others, externalFindingInput(agency)))
  await writeFixtureInTransaction(deps, async (db) => {
    for (let at = 0; at < 520; at++)
      await db
        .insertInto('finding')
        .values({...first, id: newId(), title: `เรื่องทดลอง ${at}`})
        .execute()
  })
  const text = await fetchPageText(governor, '/audit/findings/report?from=1/10/2569&to=15/1/2570')
  t.is(new Set(text.match(/เรื่องทดลอง \d+/g)).size, 520)
})

test('importing the findings export recognises both external and internal findings as already existing', async (t) => {
  const {auditor, agency, issued} = await setUpAuditedAgency(t)
  await postAndAssertAccepted(t, auditor, others, externalFindingInput(agency))
  await issued()
  const {client} = auditor
  const file = await fetch(`${client.url}/audit/findings/export.xlsx`, {headers: {cookie: client.cookie ?? ''}})
  const sent = await client.upload(
    '/audit/findings/import',
    {},
    {field: 'file', name: 'ก.xlsx', bytes: await file.bytes()},
  )
  t.like(await followToImportPreview(client, sent), {taken: 0, questions: {length: 0}, rows: {known: [2, 3]}})
})

test('the findings import accepts the severity column’s former heading, which exports of earlier releases used', async (t) => {
  const {auditor, agency} = await setUpAuditedAgency(t)
  await postAndAssertAccepted(t, auditor, others, externalFindingInput(agency))
  const {client} = auditor
  const file = await fetch(`${client.url}/audit/findings/export.xlsx`, {headers: {cookie: client.cookie ?? ''}})
  const book = readWorkbook(await file.bytes(), {cellNF: true})
  const cells = Object.values(book.Sheets).flatMap((sheet) => Object.values(sheet))
  const headings = cells.filter((cell) => cell?.v === 'ระดับความสำคัญ')
  t.is(headings.length, 1)
  for (const cell of headings) cell.v = 'ความรุนแรง'
  const bytes = write(book, {type: 'buffer', bookType: 'xlsx'})
  const sent = await client.upload('/audit/findings/import', {}, {field: 'file', name: 'ก.xlsx', bytes})
  t.like(await followToImportPreview(client, sent), {questions: {length: 0}, rows: {known: [2]}})
})

test('an outside finding can name an office that has closed since the letter, but not one that had closed before', async (t) => {
  const {deps, auditor, agency} = await setUpAuditedAgency(t)
  await deps.db.updateTable('unit').set({closedOn: '2026-12-01'}).where('id', '=', agency).execute()
  t.true((await auditor.client.get(`${others}/new`)).text.includes(`value="${agency}"`))
  const afterClosure = externalFindingInput(agency, {issuedOn: '1/12/2569', receivedOn: '2/12/2569'})
  t.is((await auditor.client.post(others, afterClosure)).status, 422)
  await postAndAssertAccepted(t, auditor, others, externalFindingInput(agency))
})
