import test, {type ExecutionContext} from 'ava'
import {setUpYearlyDutiesOffice} from '../../support/modules/duties/duties.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {readGeneratedReportLines, setRecordsBeginDate} from '../../support/services/live.ts'

const responsible = 'กลุ่มงานบริหารทรัพยากรบุคคล'
const activity = {kind: 'training', title: 'อบรมจริยธรรม', heldOn: '9/3/2569', staff: '40', citizens: '0'}
const breach = {standard: 'มุ่งผลสัมฤทธิ์ของงาน', what: 'ละเลยงาน', measure: 'warning', orderedBy: 'คลังจังหวัด'}

/** Sets up an office that starts using Mukda in January 2570 by recording who was responsible for ethics in 2569. */
async function office(t: ExecutionContext) {
  const all = await setUpYearlyDutiesOffice(t)
  const at = `/duties/ethics/years/${(await all.year('ethics', 2569)).id}`
  await all.hr.postJson(`${at}/responsible`, {responsible})
  await all.deps.db.updateTable('ethicsYear').set({recordedAt: '2027-01-15T03:00:00.000Z'}).execute()
  const live = async (name: string) => (await readGeneratedReportLines(all, name, 2569))?.join('\n') ?? ''
  return {...all, at, live}
}

test('for a year before record keeping began, the ethics page shows the standards, the responsible officer and any entered data, but no totals', async (t) => {
  const {hr, at, live} = await office(t)
  const code = await live('ethics-code')
  t.regex(code, new RegExp(`\\(7\\).*${responsible}\nกิจกรรมและการฝึกอบรม\n[^\n]*1 ม\\.ค\\. 2570 จึงไม่ทราบจำนวน`, 's'))
  t.notRegex(code, /^ไม่มี$/m)
  t.regex(await live('ethics-report'), /กิจกรรมและการฝึกอบรม\nไม่ได้บันทึก/)

  await hr.postJson(`${at}/activity`, activity)
  t.regex(await live('ethics-code'), /อบรมจริยธรรม/)
  const report = await live('ethics-report')
  t.regex(report, new RegExp(`จึงไม่ทราบจำนวน.*${responsible}.*อบรมจริยธรรม.*ตักเตือน \\| ไม่ได้บันทึก`, 's'))
  t.notRegex(report, /0 เรื่อง|\| ไม่มี/)
})

test('the annual ethics report says “none” instead of “not recorded” only if records were kept for the whole year', async (t) => {
  const {deps, hr, at} = await office(t)
  async function sent(sentOn: string) {
    await hr.postJson(`${at}/sending`, {sentOn, letter: 'มห 0017.5/1'})
    return (await hr.get(`${at}/report`)).text
  }
  t.regex(await sent('30/10/2569'), /ตักเตือน<\/td><td[^>]*>ไม่ได้บันทึก</)
  await setRecordsBeginDate(deps, 'records.ethics', '2025-10-01')
  const again = await sent('5/11/2569')
  t.regex(again, /ขอคำปรึกษา 0 เรื่อง.*ตักเตือน<\/td><td[^>]*>ไม่มี</s)
  t.notRegex(again, />ไม่ได้บันทึก<.*ข้อเสนอแนะ|เริ่มบันทึก/s)
})

test('a recorded ethics breach is counted, with a note that the records do not cover the whole year', async (t) => {
  const {deps, hr, agency, live} = await office(t)
  await hr.postJson(`/duties/ethics/breaches/of/${await insertTestOfficial(deps, agency)}`, {
    ...breach,
    orderedOn: '9/6/2569',
  })
  t.regex(await live('ethics-report'), /1 มิ\.ย\. 2569 ตัวเลขจึงไม่ครบ.*ตักเตือน \| 1/s)
  await setRecordsBeginDate(deps, 'records.ethics', '2026-10-01')
  t.regex(await live('ethics-report'), /จึงไม่ทราบจำนวน.*ตักเตือน \| 1/s)
})

test('a year without ethics activities reports zero rather than unknown if record keeping had already begun', async (t) => {
  const {deps, hr, year, live} = await office(t)
  await deps.db.updateTable('ethicsYear').set({recordedAt: '2025-10-06T03:00:00.000Z'}).execute()
  await hr.postJson(`/duties/ethics/years/${(await year('ethics', 2570, true)).id}/responsible`, {responsible})
  t.regex(await live('ethics-report'), /ขอคำปรึกษา 0 เรื่อง.*ตักเตือน \| ไม่มี.*ข้อเสนอแนะ\nไม่ได้บันทึก/s)
})
