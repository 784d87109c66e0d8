import test, {type ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {openMattersImportPath} from '#modules/damrongtham/opening/opening.ts'
import {changeSettings} from '#services/settings'
import {readCleanTable} from '../../../support/formats/table-forms.ts'
import {
  listRejectedCorrectionFields,
  postCorrectionJson,
  submitAndConfirm,
} from '../../../support/modules/damrongtham/centre-corrections.ts'
import {setUpReferralOffice} from '../../../support/modules/damrongtham/links.ts'
import {importTable} from '../../../support/services/import-table.ts'
import {workbookWithLayouts} from '../../../support/services/sent-tables.ts'

const sent = {หน่วยงานที่ส่งต่อ: 'ที่ทำการปกครองอำเภอดอนตาล', เลขที่หนังสือส่ง: 'มห 0017.1/901', วันที่ส่งต่อ: '5/10/2569'}
const bridge = {
  เลขที่เรื่อง: '12/2570',
  วันที่รับเรื่อง: '5/10/2569',
  เรื่อง: 'สะพานหน้าบ้านบัวลาขาด',
  ชื่อผู้ร้อง: 'นางบัวลา ผาสุข',
  ที่อยู่ผู้ร้อง: '12 หมู่ 3',
}
const register = [
  {...bridge, เลขที่เรื่อง: 'ศดธ.7', เรื่อง: 'ฝายแตก'},
  {...bridge, ...sent, วันที่แจ้งผู้ร้อง: '9/10/2569'},
  {...bridge, ...sent, เลขที่เรื่อง: '1/2570', เรื่อง: 'ไฟดับ', วันที่รายงานผล: '16/10/2569', ผลที่รายงาน: 'ซ่อมแล้ว'},
]

async function movingIn(t: ExecutionContext) {
  const office = await setUpReferralOffice(t)
  const {officer, deps} = office
  const example = await fetch(`${officer.url}${openMattersImportPath}/example.xlsx`, {
    headers: {cookie: officer.cookie ?? ''},
  })
  const {headings} = await readCleanTable(new Uint8Array(await example.arrayBuffer()))
  function send(rows: Record<string, string>[]) {
    t.deepEqual(
      rows.flatMap(Object.keys).filter((heading) => !headings.includes(heading)),
      [],
      headings.join(),
    )
    const bytes = workbookWithLayouts({
      headings,
      rows: rows.map((row) => headings.map((heading) => row[heading] ?? '')),
    })
    return importTable(officer, openMattersImportPath, {}, {field: 'file', name: 'ค้าง.xlsx', bytes})
  }
  const matters = () => deps.db.selectFrom('matter').select(['number', 'state', 'toldOn']).orderBy('number').execute()
  const links = async () =>
    (await deps.db.selectFrom('link').select('id').orderBy('id').execute()).map(({id}) =>
      office.linkAt(`/damrongtham/links/${id}`),
    )
  return {...office, send, matters, links}
}

test('open matters are imported once with their numbers and actual dates, and cause no false breach or reminder', async (t) => {
  const {send, matters, links, deps, bySystem, night, contact, officer} = await movingIn(t)
  await bySystem((tx) => changeSettings(tx, 'เริ่มใช้', {'records.centre': '2027-01-15'}))
  t.true((await officer.get(openMattersImportPath)).text.includes('example.xlsx'))
  for (const _ of [1, 2]) t.is((await send(register)).location, '/damrongtham')
  t.deepEqual(await matters(), [
    {number: 1, state: 'answered', toldOn: null},
    {number: 12, state: 'sent', toldOn: '2026-10-09'},
    {number: 13, state: 'ours', toldOn: null},
  ])
  await night('2027-01-16')
  await runComplianceCheck(deps, {full: true})
  const results = await deps.db
    .selectFrom('ruleResult')
    .select(['ruleId', 'outcome'])
    .where('subject', 'in', ['centre-matter', 'service-link'])
    .execute()
  t.true(results.length > 0)
  t.deepEqual(
    results.filter(({outcome}) => outcome === 'breached'),
    [],
  )
  const [link] = await links()
  t.like(await link?.row(), {sentOn: '2026-10-05', dueOn: '2026-10-27', reminders: 0})
  const {status, text} = await contact.get(link?.address ?? '')
  t.deepEqual([status, text.includes('บัวลา')], [200, false])
  const listed = deps.db.selectFrom('signature').select('id').unionAll(deps.db.selectFrom('lateEntry').select('id'))
  t.is((await listed.execute()).length, 7)
})

test('an import with invalid rows reports each of them and imports nothing', async (t) => {
  const {send, matters} = await movingIn(t)
  const {status, text} = await send([
    bridge,
    {...bridge, วันที่รับเรื่อง: '5/10/2570'},
    {...bridge, ...sent, วันที่ส่งต่อ: '1/10/2569'},
    {...bridge, ...sent, เลขที่หนังสือส่ง: ''},
  ])
  t.is(status, 422)
  for (const row of [3, 4, 5]) t.regex(text, new RegExp(`แถว\\S* ${row}`))
  t.deepEqual(await matters(), [])
})

test('an imported referral letter can be corrected, and can be withdrawn unless the agency has answered it', async (t) => {
  const {send, links, officer, contact} = await movingIn(t)
  await send(register)
  const [link, answered] = await links()
  const markOf = async (of = link) =>
    (await of?.page())?.panels.find(({view}: {view: string}) => view === 'signatures/_panel').model.acts[0]
  const {correct, withdraw} = await markOf()
  const paper = {paperNumber: 'มห 0017.1/910', signer: 'หัวหน้าสำนักงานจังหวัด'}
  t.deepEqual(await listRejectedCorrectionFields(officer, correct, {...paper, doneOn: '1/10/2569'}), ['doneOn'])
  await submitAndConfirm(t, officer, correct, {...paper, doneOn: '6/10/2569'})
  t.like(await link?.row(), {letter: paper.paperNumber, dueOn: '2026-10-28', lastNewsOn: '2027-01-15'})
  t.is((await postCorrectionJson(officer, (await markOf(answered)).withdraw)).status, 409)
  await submitAndConfirm(t, officer, withdraw)
  t.is((await contact.get(link?.address ?? '')).status, 404)
})
