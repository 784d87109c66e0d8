import test, {type ExecutionContext} from 'ava'
import {pageText} from '../../../../support/modules/audit/audit-figures.ts'
import {readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {neededTexts, setUpAnnualReport} from './support.ts'

/** Adds a draft report for 2571, whose year has one low finding. */
async function setUpNextYear(t: ExecutionContext) {
  const office = await setUpAnnualReport(t)
  office.deps.clock.today = () => '2027-10-20'
  await office.changeFinding({category: 'การเงินและบัญชี'})
  await office.insertFinding({number: 2, severity: 'ต่ำ', issuedOn: '2027-10-05', verifiedOn: '2027-10-10'})
  const next = await office.create(2571)
  async function readComparison() {
    const {source, rows} = (await readPageJson(office.chief, next)).comparison
    const entries = rows.map((row: {text: string}[]) => [row[0]?.text, `${row[1]?.text} | ${row[2]?.text}`])
    return {source, rows: Object.fromEntries(entries)}
  }
  return {...office, next, readComparison}
}

test('last year’s figures come from the records until its report is submitted, and then from that report', async (t) => {
  const {readComparison, edit, submit, changeFinding, ageReport, chief, next} = await setUpNextYear(t)
  const calculated = await readComparison()
  t.regex(calculated.source, /2570 คำนวณจากข้อมูลที่บันทึกไว้.*ตั้งแต่วันที่ 1 พ.ย. 2569/)
  t.deepEqual(calculated.rows, {
    'งานที่รายงานผลแล้ว รวมงานนอกแผน (เรื่อง)': '0 | 0',
    'ข้อตรวจพบที่แจ้งในปี (ข้อ)': '1 | 1',
    'ระดับสูง (ข้อ)': '1 | 0',
    'ระดับต่ำ (ข้อ)': '0 | 1',
    'หมวดการเงินและบัญชี (ข้อ)': '1 | 0',
    'ข้อตรวจพบที่ไม่ได้ระบุหมวด (ข้อ)': '0 | 1',
    'แก้ไขแล้วและยืนยันผล (ข้อ)': '0 | 1',
    'แก้ไขแล้วและยืนยันผล (ร้อยละ)': '0 | 100',
    'จ่ายไม่ถูกต้อง (บาท)': '12,500.50 | ไม่มีข้อมูล',
    'ต้องส่งคืน (บาท)': '12,500.50 | ไม่มีข้อมูล',
    'ส่งคืนแล้ว เฉพาะข้อตรวจพบของปี (บาท)': '0 | ไม่มีข้อมูล',
  })
  await edit(neededTexts)
  await submit()
  await changeFinding({state: 'withdrawn'})
  const reported = await readComparison()
  t.regex(reported.source, /2570 เป็นไปตามรายงานประจำปีที่เสนอไว้/)
  t.deepEqual(reported.rows, calculated.rows)
  t.regex(await pageText(chief.client, `${next}/print`), /รายการ ปี 2570 ปี 2571 .* ระดับสูง \(ข้อ\) 1 0 /)
  await ageReport()
  t.like((await readComparison()).rows, {'ระดับสูง (ข้อ)': '1 | 0', 'ข้อตรวจพบที่ไม่ได้ระบุหมวด (ข้อ)': 'ไม่มีข้อมูล | 1'})
})

test('last year’s figures are unknown without records, after a destruction, and for a report on paper', async (t) => {
  const {deps, readComparison, bring, changeFinding, chief, annual} = await setUpNextYear(t)
  const first = (await readPageJson(chief, annual)).comparison
  t.regex(first.source, /ไม่มีรายงานหรือข้อมูล.*2569/)
  t.deepEqual(first.rows, [])
  await changeFinding({issuedOn: '2027-10-01'})
  t.like((await readComparison()).rows, {'ข้อตรวจพบที่แจ้งในปี (ข้อ)': 'ไม่มีข้อมูล | 2'})
  await changeFinding({issuedOn: '2027-01-05'})
  await bring({endedOn: '2027-02-01'})
  const destroyed = await readComparison()
  t.regex(destroyed.source, /ถูกทำลายแล้ว/)
  t.like(destroyed.rows, {'ข้อตรวจพบที่แจ้งในปี (ข้อ)': 'ไม่มีข้อมูล | 1', 'ระดับสูง (ข้อ)': undefined})
  await writeFixtureInTransaction(deps, (db) =>
    db
      .updateTable('annualAuditReport')
      .set({state: 'noted', notedOn: '2027-10-10'})
      .where('fiscalYear', '=', 2570)
      .execute(),
  )
  const onPaper = await readComparison()
  t.regex(onPaper.source, /เอกสารนอกระบบ/)
  t.deepEqual(onPaper.rows, {})
})

test('last year’s own lines are offered, and enter the report only when they are ticked', async (t) => {
  const {edit, submit, textOf, insertFinding, chief, next} = await setUpNextYear(t)
  await edit({...neededTexts, financialControl: `${await textOf('financialControl')}\nควรเร่งรัดลูกหนี้`})
  await submit()
  const offers = async () => (await readPageJson(chief, `${next}/edit`)).form.fields
  t.like(await offers(), {
    overviewOfLastYear: undefined,
    fraudRiskOfLastYear: {help: 'การแบ่งซื้อ', checked: false},
    financialControlOfLastYear: {help: 'ควรเร่งรัดลูกหนี้'},
  })
  await edit({fraudRisk: 'ของปีนี้', fraudRiskOfLastYear: 'yes', financialControl: 'ข้อความเดิม'}, next)
  t.is(await textOf('fraudRisk', next), 'ของปีนี้\nการแบ่งซื้อ')
  t.is(await textOf('lawsuits', next), null)
  t.is((await offers()).fraudRiskOfLastYear, undefined)
  await insertFinding({number: 3, issuedOn: '2027-10-06', category: 'การเงินและบัญชี'})
  await edit({'difference:financialControl': 'take', financialControlOfLastYear: 'yes'}, next)
  t.regex((await textOf('financialControl', next)) ?? '', /^ปีงบประมาณ พ.ศ. 2571 มี[^\n]*\nควรเร่งรัดลูกหนี้$/)
})

test('submitting asks about a text from last year that still names that year', async (t) => {
  const {edit, chief, next} = await setUpNextYear(t)
  await edit({fraudRisk: 'ปี ๒๕๗๐ พบการแบ่งซื้อ'})
  await edit({...neededTexts, overview: 'ดีกว่าปี 2570', fraudRisk: '', fraudRiskOfLastYear: 'yes'}, next)
  const send = () => chief.client.post(`${next}/proposal`, {route: 'governor', confirmed: 'none'})
  const asked = await send()
  t.is(asked.status, 409)
  t.regex(asked.text, /“ความเสี่ยงด้านการทุจริต” ยังกล่าวถึงปี 2570/)
  t.notRegex(asked.text, /“ภาพรวม”/)
  await edit({fraudRisk: 'ปี 2571 พบการแบ่งซื้อ'}, next)
  t.is((await send()).status, 303)
})
