// Every place that assigns a departure to a fiscal year uses the year of the last day in service.
import test from 'ava'
import {translator} from '#core'
import {newId} from '#lib'
import {parseSheet} from '../../../support/formats/sheet.ts'
import {setUpPersonnelOrderOffice} from '../../../support/modules/personnel/hr-desk.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {positionInput} from '../../../support/modules/personnel/positions.ts'
import {readGeneratedReportLines, setRecordsBeginDate} from '../../../support/services/live.ts'

type Desk = Awaited<ReturnType<typeof setUpPersonnelOrderOffice>>

const listPath = '/personnel/officials/retirements'

/**
 * Reads the number in the last cell of the row with `label`, from a generated page as rendered after fiscal year 2571.
 */
async function readCount({deps, province}: Desk, page: string, year: number, label: string) {
  const later = {...deps, clock: {...deps.clock, today: () => '2028-10-05'}}
  const lines = await readGeneratedReportLines({deps: later, province}, page, year)
  return Number(
    lines
      ?.find((line) => line.startsWith(`${label} |`))
      ?.split(' | ')
      .at(-1),
  )
}

const countInPlan = (desk: Desk, year: number) => readCount(desk, 'hr-plan', year, `พ.ศ. ${year}`)
const countInReport = (desk: Desk, year: number, action = 'retire') =>
  readCount(desk, 'hr-report', year, translator('th')(`order.kind.${action}`))

test('all pages, documents and exports assign a retirement to the same fiscal year, even if no retirement order was recorded', async (t) => {
  const desk = await setUpPersonnelOrderOffice(t)
  const {deps, hr, treasury, page} = desk
  await setRecordsBeginDate(deps, 'records.personnel', '2025-10-01')
  for (const retiresOn of ['2027-04-01', '2027-09-30', '2027-10-01', '2027-10-02']) {
    const id = await insertTestOfficial(deps, treasury, {birthDate: '1967-03-01', firstName: 'ครบวาระ'})
    await deps.db.updateTable('official').set({retiresOn}).where('id', '=', id).execute()
  }
  await insertTestOfficial(deps, treasury, {birthDate: '1967-03-01', status: 'พ้นจากราชการ'})
  const countNames = async (path: string) => (await hr.getJson(path)).text.split('ครบวาระ').length - 1
  const workbook = await fetch(`${hr.url}${listPath}/export.xlsx`, {headers: {cookie: hr.cookie ?? ''}})
  const {rows} = await parseSheet(await workbook.bytes())
  const places: Record<string, (year: number) => Promise<number>> = {
    list: async (year) => (await page(`${listPath}?year=${year}`)).total,
    print: async (year) => (await page(`${listPath}?print=all&year=${year}`)).items.length,
    announcement: (year) => countNames(`${listPath}/notice?year=${year}`),
    workbook: async (year) => rows.filter(({cells}) => cells.includes(String(year))).length,
    'O13, own year': (year) => countInPlan(desk, year),
    'O13, years ahead': (year) => readCount(desk, 'hr-plan', 2569, `พ.ศ. ${year}`),
    O14: (year) => countInReport(desk, year),
  }
  for (const [place, count] of Object.entries(places))
    t.deepEqual([await count(2570), await count(2571)], [3, 1], place)
})

for (const kind of ['retire', 'resign', 'move-out'])
  test(`a departure by a ${kind} order that takes effect on 1 October is reported once, in the fiscal year that has just ended`, async (t) => {
    const desk = await setUpPersonnelOrderOffice(t)
    const {deps, treasury, official} = desk
    await setRecordsBeginDate(deps, 'records.personnel', '2025-10-01')
    await insertTestOfficial(deps, treasury, {})
    if (kind === 'retire')
      await deps.db.updateTable('official').set({retiresOn: '2026-10-01'}).where('id', '=', official.id).execute()
    const order = {kind, effectiveOn: '1/10/2569', orderedOn: '1/9/2569', numberYear: '2569'}
    await desk.inForce(order, kind === 'move-out' ? {otherOffice: 'จังหวัดนครพนม'} : {})
    t.deepEqual([await countInReport(desk, 2569, kind), await countInReport(desk, 2570, kind)], [1, 0])
    t.is(await countInPlan(desk, 2569), await countInReport(desk, 2569))
  })

for (const kind of ['resign', 'move-out', 'end-contract', 'probation-failed', 'put-out', 'secret'] as const)
  test(`opening and closing headcounts reconcile with an imported new official, a retirement without an order and a departure: ${kind}`, async (t) => {
    const desk = await setUpPersonnelOrderOffice(t)
    const {deps, treasury} = desk
    await setRecordsBeginDate(deps, 'records.personnel', '2025-10-01')
    await insertTestOfficial(deps, treasury, {})
    await insertTestOfficial(deps, treasury, {enteredOn: '2026-10-01'})
    await insertTestOfficial(deps, treasury, {birthDate: '1967-03-01'})
    await desk.inForce({kind: 'resign'})
    if (kind === 'secret') await deps.db.updateTable('personnelOrder').set({secret: 1}).execute()
    else await deps.db.updateTable('personnelOrderLine').set({action: kind}).execute()
    const read = (label: string, year = 2570) => readCount(desk, 'hr-report', year, label)
    const isNamed = kind === 'resign' || kind === 'move-out'
    const labels = ['ยอดยกมา', 'เพิ่มขึ้นกรณีอื่น', 'รวมเพิ่มขึ้น', 'ลดลงกรณีอื่น', 'รวมลดลง', 'ยอดคงเหลือยกไป']
    t.deepEqual(await Promise.all(labels.map((label) => read(label))), [3, 1, 1, isNamed ? 0 : 1, 2, 2])
    t.is(await read('รวม'), 3, 'the retiree still serves on 30 September')
    t.is(await read('ยอดยกมา', 2571), 2)
    t.is(await readCount(desk, 'structure', 2571, 'รวม'), 2)
    const october = {...deps, clock: {...deps.clock, today: () => '2027-10-01'}}
    t.regex(String(await readGeneratedReportLines({...desk, deps: october}, 'hr-plan', 2571)), /จากบุคลากร 2 คน/)
  })

test('an official who transfers out of the province and back is reported as both a departure and an arrival', async (t) => {
  const desk = await setUpPersonnelOrderOffice(t)
  await setRecordsBeginDate(desk.deps, 'records.personnel', '2025-10-01')
  const otherOffice = 'จังหวัดนครพนม'
  await desk.inForce({kind: 'move-out'}, {otherOffice})
  const [status] = await desk.deps.db.selectFrom('officialStatus').selectAll().orderBy('validFrom', 'desc').execute()
  if (!status) throw new Error('The order wrote no status')
  const back = {...status, id: newId(), validFrom: '2027-01-12', status: 'ปฏิบัติราชการ', isElsewhere: null} as const
  await desk.deps.db.insertInto('officialStatus').values(back).execute()
  for (const label of ['ยอดยกมา', 'รวมเพิ่มขึ้น', 'รวมลดลง', 'ยอดคงเหลือยกไป'])
    t.is(await readCount(desk, 'hr-report', 2570, label), 1, label)
})

test('the HR plan counts a retiring official’s position as vacant from the retirement date, even if no retirement order is recorded', async (t) => {
  const desk = await setUpPersonnelOrderOffice(t)
  const {deps, hr, treasury} = desk
  for (const [positionNumber, birthDate] of Object.entries({901: '1967-03-01', 902: '1988-03-05'})) {
    await hr.postJson('/personnel/positions', positionInput(treasury, {number: positionNumber}))
    const post = await deps.db.selectFrom('position').select('id').where('number', '=', positionNumber).execute()
    const id = await insertTestOfficial(deps, treasury, {birthDate, positionNumber})
    await deps.db.updateTable('official').set({positionId: post[0]?.id}).where('id', '=', id).execute()
  }
  const readPlanOn = (day: string, year = 2570) =>
    readGeneratedReportLines({...desk, deps: {...deps, clock: {...deps.clock, today: () => day}}}, 'hr-plan', year)
  t.true((await readPlanOn('2027-09-30'))?.includes('ข้าราชการ | 2 | 2 | 0'))
  t.true((await readPlanOn('2027-10-01', 2571))?.includes('ข้าราชการ | 2 | 1 | 1'))
  t.true((await readPlanOn('2027-10-01'))?.includes('ข้าราชการ | 2 | 2 | 0'), 'the closed year stays as it ended')
})
