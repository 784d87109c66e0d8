import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import {listDutyItems} from '#modules/duties'
import {dutyKinds, editorRolesByDutyKind} from '#modules/duties/duty.ts'
import {encodeWindows874} from '../../lib/sheets/parse/other-formats.ts'
import type {Client, TestResponse} from '../../support/app.ts'
import {buildTestPdf, downloadPdfPages} from '../../support/formats/pdf.ts'
import {setUpYearlyDutiesOffice} from '../../support/modules/duties/duties.ts'
import {postDisclosureLink} from '../../support/modules/duties/openness.ts'
import {readPmqaPanel, setUpPmqaYear} from '../../support/modules/duties/pmqa.ts'

const pageOf = async (who: Client, path: string) => (await who.getJson(path)).json()
const fieldsOf = (answer: TestResponse) => Object.keys(answer.json().error?.fields ?? {}).sort()
const send = async (who: Client, path: string, fields: object = {}) =>
  who.postJson(path, {version: (await pageOf(who, path)).form.version, ...fields})
const download = async ({url, cookie}: Client, path: string) =>
  (await fetch(url + path, {headers: {cookie: cookie ?? ''}})).bytes()
const pdf = {field: 'files', name: 'ประกาศ.pdf', bytes: await buildTestPdf(['ประกาศ'])}

async function preview(who: Client, year: string, table: string | Uint8Array) {
  const {location} = await who.upload(`${year}/workbook`, {}, {field: 'file', name: 'list', bytes: Buffer.from(table)})
  const path = location ?? ''
  const {changes, form, items} = await pageOf(who, path)
  const use = (fields = {}) => who.postJson(path, {version: form.version, ...fields})
  return {path, use, items, said: changes.items.map(({text}: {text: string}) => text).join('\n')}
}

async function office(t: ExecutionContext) {
  const all = await setUpYearlyDutiesOffice(t)
  const duty = await all.year('openness')
  const codes = async (id = duty.id) =>
    (await listDutyItems(all.deps.db, id)).flatMap(({code, state}) => (state === 'dropped' ? [] : code))
  const add = (fields: object) =>
    all.hr.postJson(`${duty.address}/item`, {title: 'ผู้บริหาร', ownerId: all.hr.accountId, dueOn: '30/4/2570', ...fields})
  return {...all, duty, codes, add}
}

test('an office’s list file that was saved in Windows-874 is read with its Thai titles', async (t) => {
  const {list, year} = await setUpYearlyDutiesOffice(t)
  const items = [{code: 'O1', title: 'โครงสร้างหน่วยงาน', demands: [], due: '04-30'}]
  list('openness', 2570, encodeWindows874(JSON.stringify({source: 'คู่มือ', certainty: 'confirmed', items})))
  t.is((await (await year('openness')).item('O1')).title, 'โครงสร้างหน่วยงาน')
})

test('exporting and re-importing any shipped checklist leaves it unchanged', async (t) => {
  const {deps, as, year} = await setUpYearlyDutiesOffice(t)
  for (const kind of dutyKinds) {
    const keeper = await as(editorRolesByDutyKind[kind][0]!)
    const {id, address} = await year(kind)
    const before = await listDutyItems(deps.db, id)
    const {use, said} = await preview(keeper, address, await download(keeper, `${address}/workbook/example.xlsx`))
    t.deepEqual([said, (await use()).status], ['', 200], kind)
    t.deepEqual(await listDutyItems(deps.db, id), before)
    t.not((await pageOf(keeper, `${address}/source`)).refused, null)
  }
})

test('importing a workbook that renumbers, rewords and drops items loses no evidence, and importing the old workbook undoes it', async (t) => {
  const {hr, nobody, duty, codes} = await office(t)
  const before = await codes()
  const old = await download(hr, `${duty.address}/workbook/example.xlsx`)
  const [structure, contact, manual] = await Promise.all([duty.item('O1'), duty.item('O3'), duty.item('O8')])
  for (const {address} of [structure, contact, manual]) await postDisclosureLink(hr, address)
  const table = 'ข้อ,ข้อมูล\no1,ข้อมูลการติดต่อ\nO 2,ผู้บริหาร\nO8,โครงสร้าง\nO18,แผนการใช้จ่าย'
  const {said, use} = await preview(hr, duty.address, table)
  t.true(said.split('\n')[0].includes(translator('th')('duty.change.noPage')), 'lost pages come first')
  t.regex(said, /เปลี่ยนเลขข้อ: O1 .*ข้อเดิม O3 .*ยังแสดงต่อสาธารณะ/)
  t.deepEqual(await codes(), before)
  await use()
  t.deepEqual(await codes(), ['O1', 'O2', 'O8', 'O18'])
  t.like(await duty.item('O8'), {id: structure.id, state: 'done', page: 'structure'})
  t.like(await duty.item('O18'), {page: null, demands: '[]'})
  t.like(await pageOf(hr, manual.address), {code: 'O8(เดิม)', state: 'dropped', evidence: [{form: 'link'}]})
  t.is((await pageOf(nobody, '/open/2570/O1')).title, 'O1 ข้อมูลการติดต่อ')
  await (await preview(hr, duty.address, old)).use()
  t.deepEqual(await codes(), before)
  t.is((await duty.item('O8')).id, manual.id)
  t.like(await duty.item('O18'), {page: 'complaint-statistics', yearsBack: 1})
})

test('a checklist import is rejected for invalid rows, for other users, and if the checklist has changed since the preview', async (t) => {
  const {hr, head, as, duty, add, year} = await office(t)
  const wrong = await preview(hr, duty.address, 'ข้อ,รายการ,ข้อกำหนด\nO1,แผน,มี\nO1,ผล,มี\n+1,งบ,มี\nO4,,มี')
  t.regex(wrong.said, /3.*มีข้อ O1.*\n.*4.*เลขข้อ.*\n.*5.*รายการ/)
  t.is((await wrong.use()).status, 422)
  const right = await preview(hr, duty.address, 'ข้อ,รายการ,ข้อกำหนด\nO1,แผน,มีงบ\nO1,แผน,มีเป้า')
  t.like(right.items, [{demands: 'มีงบ\nมีเป้า'}])
  t.is((await head.get(`${duty.address}/workbook`)).status, 403)
  t.is((await (await as('hr-head')).get(right.path)).status, 404)
  t.is((await hr.get(right.path.replace(duty.id, (await year('ethics')).id))).status, 404)
  await add({code: 'O2'})
  t.is((await right.use()).status, 409)
  await send(hr, right.path)
  t.is((await send(hr, `${(await duty.item('O1')).address}/removal`, {reason: 'ผิด'})).status, 409)
})

test('an added item is sorted by its normalised code, and an item can be recoded, removed and restored', async (t) => {
  const {deps, hr, duty, codes, add} = await office(t)
  await add({code: 'o2'})
  t.deepEqual(fieldsOf(await add({code: 'O2'})), ['code'])
  t.deepEqual(fieldsOf(await add({code: '..', title: ''})), ['code', 'title'])
  t.deepEqual(fieldsOf(await add({page: 'structure'})), ['code'])
  await add({})
  const {id, address} = await duty.item('+1')
  t.is((await send(hr, `${address}/removal`, {reason: 'ผิด'})).status, 404)
  await send(hr, `${address}/wording`, {code: 'O4', title: 'ข่าว'})
  t.deepEqual((await codes()).slice(0, 5), ['O1', 'O2', 'O3', 'O4', 'O8'])
  await send(hr, `${address}/removal`, {reason: 'ผิด'})
  t.false((await codes()).includes('O4'))
  await add({code: 'O4'})
  t.like(await duty.item('O4'), {id, state: 'open', reason: null})
  await deps.db.updateTable('duty').set({closedOn: '2027-01-15'}).execute()
  t.is((await add({code: 'O5'})).status, 409)
})

test('a checklist shows a warning until it is confirmed, and again when it is copied to the next year', async (t) => {
  const {hr, head, duty, codes, add, year, list} = await office(t)
  const doubt = async (path = duty.address, who = hr) => (await pageOf(who, path)).doubt
  await add({code: 'O2'})
  t.regex((await doubt()).title, /ยังไม่แน่นอน.*ฉบับปี 2569/)
  t.deepEqual([(await doubt()).items.length, (await doubt(duty.address, head)).items.length], [2, 0])
  await send(hr, `${duty.address}/source`, {source: 'คู่มือ 2570'})
  t.is(await doubt(), null)
  list('openness', 2570, [{code: 'O1', title: 'แผน', due: '04-30'}])
  t.notRegex((await hr.get(duty.address)).text, /\/list"/)
  const next = await year('openness', 2571, true)
  t.deepEqual(await codes(next.id), await codes())
  const {address, dueOn} = await next.item('O2')
  t.is(dueOn, '2028-04-30')
  t.regex((await hr.get(address)).text, /ฉบับปี 2570 ควรเปลี่ยนเป็นฉบับปี 2571/)
  await send(hr, `${next.address}/source`, {source: 'คู่มือ 2571'})
  await send(hr, `${next.address}/source`)
  t.not(await doubt(next.address), null)
  list('openness', 2572, [{code: 'O7', title: 'แผน', due: '04-30'}])
  t.deepEqual(await codes((await year('openness', 2572)).id), ['O7'])
})

test('changing a checklist’s calendar moves the due dates that were taken from the calendar', async (t) => {
  const {hr, duty, add} = await office(t)
  const path = `${duty.address}/calendar`
  await add({code: 'O2', dueOn: '1/3/2570'})
  const days = (name: string, from: string, until: string) => ({[`${name}-from`]: from, [`${name}-until`]: until})
  const wrong = {
    ...days('publish', '2/3/2570', '1/3/2570'),
    ...days('survey', '1/3/2560', '1/3/2570'),
    ...days('result', '1/8/2570', ''),
  }
  t.deepEqual(fieldsOf(await send(hr, path, wrong)), ['publish-until', 'result-until', 'survey-from'])
  t.regex((await hr.get(duty.address)).text, /ยังไม่ได้เทียบกับปฏิทิน/)
  await send(hr, path, days('publish', '1/3/2570', '30/6/2570'))
  t.deepEqual([(await duty.item('O1')).dueOn, (await duty.item('O2')).dueOn], ['2027-06-30', '2027-03-01'])
  t.notRegex((await hr.get(duty.address)).text, /ยังไม่ได้เทียบกับปฏิทิน/)
})

test('the management quality self-assessment (PMQA) is scored by the office’s own criteria, which are locked once the review starts', async (t) => {
  const {hr, year, answer, step} = await setUpPmqaYear(t)
  const {address} = await answer('1.1', [0, 1])
  await hr.postJson(`${address}/pmqa/gap`, {
    opportunity: 'ขาด',
    action: 'อบรม',
    ownerId: hr.accountId,
    dueOn: '1/6/2570',
  })
  const {title, more} = await year.item('1.1')
  const row = `1.2,${title},"${JSON.parse(more).points[0][0]}\nจุดใหม่",เชื่อมโยง,เป็นแบบอย่าง`
  await (await preview(hr, year.address, `ข้อ,รายการ,Basic,Advance,Significance\n${row}`)).use({source: 'แบบประเมิน'})
  t.like(await readPmqaPanel(hr, year.address), {overall: '150.00', notice: null, plan: [{gap: '1.2'}]})
  const entry = {code: '2.9', title: 'ใหม่', 'points-0': 'ก', 'points-1': 'ข', 'points-2': 'ค'}
  const add = (fields = {}) =>
    hr.postJson(`${year.address}/item`, {...entry, ownerId: hr.accountId, dueOn: '1/6/2570', ...fields})
  t.deepEqual(fieldsOf(await add({code: '8.1', 'points-1': 'ก', 'points-2': ''})), [
    'code',
    'points-0',
    'points-1',
    'points-2',
  ])
  t.deepEqual(fieldsOf(await add({title: '', 'points-1': 'ก'.repeat(501)})), ['points-1', 'title'])
  t.is((await send(hr, `${(await year.item('+1')).address}/wording`, entry)).status, 404)
  await add()
  t.is((await readPmqaPanel(hr, year.address)).overall, '75.00')
  await step('review')
  t.is((await add({code: '2.8'})).status, 409)
})

test('only the files of a disclosure item’s currently published version are public, and only until they are withdrawn as evidence', async (t) => {
  const {hr, nobody, duty} = await office(t)
  const {address} = await duty.item('O3')
  const path = `${address}/disclosure/file`
  const upload = async (fields = {}) =>
    hr.upload(path, {version: String((await duty.item('O3')).version), ...fields}, pdf)
  const statusOf = async ({files}: {files: {id: string}[]}) =>
    (await nobody.get(`/open/2570/O3/${files[0]?.id}`)).status
  await postDisclosureLink(hr, address)
  await hr.upload(`${address}/file`, {title: 'แนบไว้', onDay: '15/1/2570'}, pdf)
  await upload()
  const [picture, attached, sent] = (await pageOf(hr, address)).evidence
  const statuses = async () => [await statusOf(picture), await statusOf(attached), await statusOf(sent)]
  t.deepEqual(await statuses(), [404, 404, 200])
  const [file] = (await pageOf(nobody, '/open/2570/O3')).files
  t.deepEqual(Object.keys(file), ['name', 'size', 'href'])
  t.regex((await downloadPdfPages(nobody, file.href)).join(), /ประกาศ/)
  t.deepEqual(fieldsOf(await send(hr, path)), ['files'])
  t.deepEqual(fieldsOf(await send(hr, path, {evidenceId: picture.id})), ['evidenceId'])
  t.is((await upload({evidenceId: attached.id})).status, 422)
  await send(hr, path, {evidenceId: attached.id, met: ['0', '1']})
  t.deepEqual([await statuses(), (await duty.item('O3')).state], [[404, 200, 404], 'done'])
  await hr.postJson(attached.withdraw, {reason: 'มีข้อมูลส่วนบุคคล'})
  t.deepEqual([await statuses(), (await duty.item('O3')).state], [[404, 404, 404], 'open'])
})

const rewordedItems = [
  ['โครงสร้างและอำนาจหน้าที่', 'structure'],
  ['แผนการบริหารและพัฒนาทรัพยากรบุคคล ประจำปีงบประมาณ พ.ศ. 2570', 'hr-plan'],
  ['รายงานผลการบริหารและพัฒนาทรัพยากรบุคคล ประจำปี พ.ศ. ๒๕๖๙', 'hr-report'],
  ['การขับเคลื่อนจริยธรรม', 'ethics-code'],
  ['แนวทางการจัดการเรื่องร้องเรียนการทุจริต', 'complaint-procedure'],
  ['ช่องทางร้องเรียนการทุจริตและประพฤติมิชอบ', 'complaint-channel'],
  ['ข้อมูลสถิติเรื่องร้องเรียนการทุจริตและประพฤติมิชอบ', 'complaint-statistics'],
  ['ประกาศเจตนารมณ์นโยบาย No Gift Policy จากการปฏิบัติหน้าที่', 'gift-policy'],
  ['การประเมินความเสี่ยงการทุจริตในประเด็นที่เกี่ยวข้องกับสินบน', 'corruption-risks'],
  ['รายงานผลการดำเนินการเพื่อจัดการความเสี่ยงการทุจริตและประพฤติมิชอบประจำปี', 'corruption-risk-report'],
  ['แผนป้องกันการทุจริต ประจำปี 2570', 'anti-corruption-plan'],
  ['รายงานผลการดำเนินการป้องกันการทุจริตประจำปี', 'anti-corruption-report'],
  ['มาตรการส่งเสริมคุณธรรมและความโปร่งใสภายในหน่วยงาน', 'integrity-measures'],
  ['รายงานผลการดำเนินการเพื่อส่งเสริมคุณธรรมและความโปร่งใสภายในหน่วยงาน', 'integrity-measures-report'],
] as const

const numberedTable = (titles: readonly string[], firstNumber: number) =>
  ['ข้อ,ข้อมูล', ...titles.map((title, index) => `O${firstNumber + index},${title}`)].join('\n')

for (const firstNumber of [11, 12, 13])
  test(`imported checklist items that are reworded and renumbered from O${firstNumber} stay linked to the public pages that Mukda generates for them`, async (t) => {
    const {deps, hr, duty} = await office(t)
    const before = await listDutyItems(deps.db, duty.id)
    const {said, use} = await preview(
      hr,
      duty.address,
      numberedTable(
        rewordedItems.map(([title]) => title),
        firstNumber,
      ),
    )
    t.regex(said, /ข้อมูลสถิติ.*ใช้หน้าข้อมูล “สถิติเรื่องร้องเรียน.*2569/)
    await use()
    for (const [index, [title, page]] of rewordedItems.entries()) {
      const {id, yearsBack, more} = before.find((item) => item.page === page)!
      t.like(await duty.item(`O${firstNumber + index}`), {id, title, page, yearsBack, more})
    }
  })

test('an imported checklist item is not linked to an unrelated generated page merely because its code or some words match', async (t) => {
  const {hr, duty} = await office(t)
  const titles = [
    'แผนการใช้จ่ายงบประมาณประจำปี',
    'รายงานผลการดำเนินงานประจำปี',
    'ข้อมูลผู้บริหาร',
    'แนวปฏิบัติการยืมทรัพย์สิน',
    'ช่องทางการรับฟังความคิดเห็น',
    'ข้อมูลสถิติการให้บริการ',
    'แผนปฏิบัติราชการ',
    'รายงานผลตามนโยบาย No Gift Policy',
  ]
  const {items} = await preview(hr, duty.address, numberedTable(titles, 13))
  t.deepEqual(
    items.map(({page}: {page: string | null}) => page),
    titles.map(() => null),
  )
})

test('the import preview lets the user choose each row’s generated page, and matches the row to the existing item that uses that page', async (t) => {
  const {hr, duty} = await office(t)
  const {id} = await duty.item('O18')
  const {path, use} = await preview(hr, duty.address, numberedTable(['โครงสร้างพื้นฐาน', 'จำนวนคำกล่าวหา'], 30))
  t.like((await pageOf(hr, path)).form.fields, {'page-0': {value: 'structure'}, 'page-1': {value: 'none'}})
  t.deepEqual(fieldsOf(await use({'page-0': 'unknown'})), ['page-0'])
  await use({'page-0': 'none', 'page-1': 'complaint-statistics'})
  t.like(await duty.item('O30'), {page: null, demands: '[]'})
  t.like(await duty.item('O31'), {id, page: 'complaint-statistics', yearsBack: 1})
})
