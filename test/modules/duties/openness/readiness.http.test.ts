import test from 'ava'
import {collectYearlyReportGenerators} from '#services/live-pages'
import type {Client} from '../../../support/app.ts'
import {setUpYearlyDutiesOffice} from '../../../support/modules/duties/duties.ts'
import {publishReadyDisclosures} from '../../../support/modules/duties/openness.ts'
import {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {readPreviewHash} from '../../../support/pages/html.ts'
import {readGeneratedReportLines, setRecordsBeginDate} from '../../../support/services/live.ts'

async function readPublication(hr: Client, yearPath: string) {
  const {ready, lacks, incomplete} = (await hr.getJson(`${yearPath}/publication`)).json()
  return {codes: ready.map(({code}: {code: string}) => code), lacks, incomplete}
}

test('of all generated pages, an office without records can publish only those that need no records', async (t) => {
  const office = await setUpYearlyDutiesOffice(t)
  const {deps, hr, list, year} = office
  const pages = [...collectYearlyReportGenerators(deps).keys()]
  list(
    'openness',
    2570,
    pages.map((page, index) => ({code: `${index}`, title: page, due: '04-30', page, yearsBack: 1})),
  )
  const {address} = await year('openness')
  const {codes} = await readPublication(hr, address)
  t.deepEqual(codes.map((code: string) => pages[Number(code)]).sort(), [
    'complaint-channel',
    'complaint-procedure',
    'structure',
  ])
  t.notRegex(
    String(await readGeneratedReportLines(office, 'structure', 2570)),
    /\| 0/,
    'an empty register is not a staff of zero',
  )
  const publishGifts = async () =>
    hr.postJson(`${address}/publication`, {
      items: [`${pages.indexOf('gift-report')}`],
      seen: readPreviewHash(await hr.get(`${address}/publication`)),
    })
  t.is((await publishGifts()).status, 409)
  await setRecordsBeginDate(deps, 'records.gifts', '2025-10-01')
  t.is((await publishGifts()).status, 200)
})

test('a disclosure item is published without an additional generated page that has no data, and the publishing form warns about the omission', async (t) => {
  const {hr, nobody, list, year} = await setUpYearlyDutiesOffice(t)
  list('openness', 2570, [
    {code: 'O1', title: 'โครงสร้าง', due: '04-30', page: 'structure', more: {also: [{page: 'gift-report'}]}},
  ])
  const {address} = await year('openness')
  t.regex((await readPublication(hr, address)).incomplete.items[0].text, /O1 รายงานการรับของขวัญ.*วันที่เริ่มบันทึกครบถ้วน/)
  await publishReadyDisclosures(hr, address)
  t.is((await nobody.getJson('/open/2570/O1')).json().parts.length, 1)
})

test('complaint statistics cannot be published with only two complaints, which could identify people, but four are published as annual totals', async (t) => {
  const {officer, docket} = await setUpComplaintCaseOffice(t)
  const {location} = await officer.post('/duties/years/new', {kind: 'openness', fiscalYear: '2570'})
  const address = location?.split('?')[0] ?? ''
  for (const receivedOn of ['2025-10-06', '2026-02-02']) await docket({receivedOn}, [])
  const {codes, lacks} = await readPublication(officer, address)
  t.false(codes.includes('O18'))
  const {href} = lacks.items.find(({text}: {text: string}) => text.startsWith('O18'))
  t.regex((await officer.get(href)).text, /ระบุตัวบุคคลได้.*disclosure\/file/s)
  for (const receivedOn of ['2026-03-02', '2026-06-02'])
    await (await docket({receivedOn}, [])).put('screened', {end: 'closed', proposedOn: receivedOn}, receivedOn)
  await publishReadyDisclosures(officer, address, ['O18'])
  const {blocks} = (await officer.getJson('/open/2570/O18')).json().parts[0]
  t.deepEqual(
    blocks[0].table.rows.flat().map(({text}: {text: string}) => text),
    ['รวม', '4', '2', '2'],
  )
  t.notRegex(JSON.stringify(blocks), /\*/)
})

test('statistics that an earlier release published without figures cause a warning on the checklist item’s page and the year’s page', async (t) => {
  const {deps, hr, list, year} = await setUpYearlyDutiesOffice(t)
  list('openness', 2570, [{code: 'O18', title: 'สถิติ', due: '04-30', page: 'complaint-statistics', yearsBack: 1}])
  await setRecordsBeginDate(deps, 'records.complaints', '2025-10-01')
  const duty = await year('openness')
  await publishReadyDisclosures(hr, duty.address)
  const paths = [duty.address, (await duty.item('O18')).address]
  async function readFlags(block: object, fiscalYear = 2569) {
    const content = JSON.stringify([{name: 'complaint-statistics', title: 'สถิติ', fiscalYear, blocks: [block]}])
    await deps.db.updateTable('disclosure').set({content}).execute()
    return Promise.all(paths.map(async (path) => (await hr.get(path)).text.includes('ไม่แสดงตัวเลข')))
  }
  const totals = (total: string) => ({table: {head: ['', '', ''], rows: [['รวม', total, '*']]}})
  t.deepEqual(await readFlags(totals('4')), [false, false])
  t.deepEqual(await readFlags(totals('*')), [true, true])
  t.deepEqual(await readFlags(totals('ไม่มี'), 2568), [true, true])
  // This text is hard-coded because earlier releases stored exactly this wording, even if the current message changes.
  t.deepEqual(await readFlags({text: 'สำนักงานยังไม่ได้เริ่มบันทึกข้อมูลส่วนนี้ในระบบ จึงไม่ทราบจำนวนของช่วงเวลานี้'}), [true, true])
})

test('the HR report explains an opening headcount that differs from the closing headcount in last year’s published report', async (t) => {
  const {deps, province, hr, list, year} = await setUpYearlyDutiesOffice(t)
  const item = {due: '04-30', page: 'hr-report'}
  list('openness', 2570, [
    {...item, code: 'O1', title: 'ปีก่อน', yearsBack: 1},
    {...item, code: 'O2', title: 'ปีนี้'},
  ])
  await setRecordsBeginDate(deps, 'records.personnel', '2025-10-01')
  await insertTestOfficial(deps, province)
  const duty = await year('openness')
  await publishReadyDisclosures(hr, duty.address, ['O1'])
  const readPreview = async () => (await hr.get(`${(await duty.item('O2')).address}/disclosure/pages`)).text
  t.notRegex(await readPreview(), /ที่เผยแพร่ไว้ระบุ/)
  await insertTestOfficial(deps, province)
  t.regex(await readPreview(), /ที่เผยแพร่ไว้ระบุยอดคงเหลือยกไป 1 คน.*นับได้ 2 คน/)
  const [part] = JSON.parse(
    (await deps.db.selectFrom('disclosure').select('content').executeTakeFirstOrThrow()).content,
  )
  const withoutBalance = JSON.stringify([{...part, blocks: part.blocks.slice(0, 1)}])
  await deps.db.updateTable('disclosure').set({content: withoutBalance}).execute()
  t.regex(await readPreview(), /ที่เผยแพร่ไว้ระบุจำนวนบุคลากร ณ วันสิ้นปี 1 คน.*นับได้ 2 คน/)
})
