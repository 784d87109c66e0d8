import test, {type ExecutionContext} from 'ava'
import {fixedDateClock} from '#lib'
import {committeeRequirementsOn} from '#modules/committee/committee/committee-kind.ts'
import {countSeatsByCapacity} from '#modules/committee/committee/seat-status.ts'
import {generateLivePage} from '#modules/duties/evidence/live.ts'
import {yearlyDutyRuleSubjects} from '#modules/duties/office-year.ts'
import type {Client} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {setUpYearlyDutiesOffice} from '../../support/modules/duties/duties.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {createTestPerson} from '../../support/people.ts'
import {setRecordsBeginDate} from '../../support/services/live.ts'

const activity = {kind: 'training', title: 'อบรมจริยธรรม', heldOn: '9/3/2569', staff: '40', citizens: '0'}
const breach = {
  standard: 'มุ่งผลสัมฤทธิ์ของงาน',
  what: 'ละเลยงานที่รับมอบ',
  measure: 'warning',
  orderedBy: 'คลังจังหวัด',
  orderedOn: '1/6/2569',
}

async function office(t: ExecutionContext) {
  const all = await setUpYearlyDutiesOffice(t)
  const {deps, nobody, agency} = all
  await setRecordsBeginDate(deps, 'records.ethics', '2025-10-01')
  const duty = await all.year('ethics', 2569)
  const at = `/duties/ethics/years/${duty.id}`
  await all.hr.postJson(`${at}/responsible`, {responsible: 'กลุ่มงานบริหารทรัพยากรบุคคล'})
  async function official(more: Parameters<typeof createTestPerson>[1] = {}) {
    const id = await insertTestOfficial(deps, agency)
    return Object.assign(nobody.as((await createTestPerson(deps, {officialId: id, ...more})).cookie), {id})
  }
  return {...all, duty, at, official, report: async () => (await all.head.get(`${at}/report`)).text}
}

test('deleting an ethics activity removes it from the annual ethics report', async (t) => {
  const {deps, hr, at, report} = await office(t)
  await hr.postJson(`${at}/activity`, activity)
  t.regex(await report(), /อบรมจริยธรรม/)
  const {id} = await deps.db.selectFrom('ethicsActivity').select('id').executeTakeFirstOrThrow()
  t.is((await hr.post(`${at}/activities/${id}`, {remove: 'yes', version: '1'})).status, 303)
  t.notRegex(await report(), /อบรมจริยธรรม/)
})

test('the annual ethics report counts recorded activities, questions and breaches without personal details, and changes after sending only if it is sent again', async (t) => {
  const {deps, hr, duty, at, official, report} = await office(t)
  const asker = await official()
  const other = await official()
  const wrong = await hr.postJson(`${at}/activity`, {...activity, heldOn: '1/10/2569', staff: 'มาก'})
  t.deepEqual(Object.keys(wrong.json().error.fields), ['heldOn', 'staff'])
  await hr.postJson(`${at}/activity`, activity)
  await asker.postJson('/duties/ethics/questions/new', {question: 'ลับเฉพาะ'})
  await deps.db.updateTable('ethicsQuestion').set({askedOn: '2026-09-30'}).execute()
  await hr.postJson(`/duties/ethics/breaches/of/${other.id}`, breach)
  const sent = await report()
  t.regex(sent, /อบรมจริยธรรม[\s\S]*ขอคำปรึกษา 1 เรื่อง ตอบแล้ว 0[\s\S]*ตักเตือน<\/td><td[^>]*>1</)
  t.notRegex(sent, /ลับเฉพาะ|ละเลยงาน/)
  t.regex((await hr.getJson(`${duty.address}/closing`)).text, /ยังไม่ได้บันทึกการส่ง/)
  await hr.postJson(`${at}/sending`, {sentOn: '30/10/2569', letter: 'มห 0017.5/1'})
  await hr.postJson(`${at}/activity`, {...activity, title: 'กิจกรรมที่ลืมบันทึก'})
  t.notRegex(await report(), /ลืมบันทึก/)
  await hr.postJson(`${at}/sending`, {sentOn: '5/11/2569', letter: 'มห 0017.5/2'})
  t.regex(await report(), /ลืมบันทึก/)
  t.like((await hr.getJson(duty.address)).json().sections.main[0].model.year, {
    sentOn: '2026-10-30',
    letter: 'มห 0017.5/1',
  })
  t.regex((await hr.get(duty.address)).text, /มห 0017\.5\/2/)
  const [judged] = await yearlyDutyRuleSubjects[0]!.facts(deps, {after: null, limit: 1})
  t.like(judged?.facts, {ethicsReportSentOn: '2026-10-30', fiscalYearEndsOn: '2026-09-30', giftPolicyDeclaredOn: null})
})

test('future activities are neither accepted nor shown, and a report cannot be sent before the year’s last month', async (t) => {
  const {deps, province, hr, year, at} = await office(t)
  const now = `/duties/ethics/years/${(await year('ethics', 2570, true)).id}`
  const wrongIn = async (path: string, body: object) =>
    Object.keys((await hr.postJson(path, body)).json().error?.fields ?? {})
  t.deepEqual(await wrongIn(`${now}/activity`, {...activity, heldOn: '30/9/2570'}), ['heldOn'])
  t.deepEqual(await wrongIn(`${at}/sending`, {sentOn: '31/8/2569', letter: '1'}), ['sentOn'])
  t.deepEqual(await wrongIn(`${at}/sending`, {sentOn: '16/1/2570'}), ['sentOn', 'letter'])
  t.deepEqual(await wrongIn(`${at}/sending`, {sentOn: '1/9/2569', letter: '1'}), [])
  await hr.postJson(`${at}/activity`, activity)
  const told = async (day: string) =>
    JSON.stringify(
      await generateLivePage({...deps, clock: fixedDateClock(day)}, deps.db, province, {
        page: 'ethics-code',
        fiscalYear: 2569,
      }),
    ).includes(activity.title)
  t.deepEqual([await told('2026-03-08'), await told('2026-03-09')], [false, true])
})

test('only the asker and HR can read an ethics question, and everyone can read the general version of the advice', async (t) => {
  const {hr, official, province, as} = await office(t)
  const asker = await official({roles: ['hr-officer'], unitId: province})
  const other = await official()
  await asker.postJson('/duties/ethics/questions/new', {question: 'รับเป็นวิทยากรได้ไหม'})
  const [{reply}] = (await hr.getJson('/duties/ethics')).json().questions
  t.regex((await hr.get('/')).text, /คำถามด้านจริยธรรม/)
  const answer = {answer: 'ต้องขออนุญาตก่อน', forAll: 'งานภายนอกต้องขออนุญาต', version: 1}
  t.deepEqual([(await asker.postJson(reply, answer)).status, (await other.postJson(reply, answer)).status], [403, 404])
  await hr.postJson(reply, answer)
  t.regex((await asker.get('/duties/ethics')).text, /ต้องขออนุญาตก่อน/)
  for (const reader of [other, await as('governor')])
    t.like((await reader.getJson('/duties/ethics')).json(), {questions: [], advice: ['งานภายนอกต้องขออนุญาต']})
})

test('an ethics breach requires a valid disciplinary measure and appears in the official’s personnel file, and that official cannot record or edit it', async (t) => {
  const {hr, head, official, province, report} = await office(t)
  const own = await official({roles: ['hr-officer'], unitId: province})
  const path = `/duties/ethics/breaches/of/${own.id}`
  t.deepEqual(Object.keys((await hr.postJson(path, {...breach, measure: 'fine'})).json().error.fields), ['measure'])
  t.is((await own.postJson(path, breach)).status, 404)
  const [{id}] = (await hr.postJson(path, breach)).json().items
  const reads = async (who: Client) => (await who.get(`/personnel/officials/${own.id}`)).text.includes(breach.what)
  t.deepEqual([await reads(hr), await reads(own), await reads(head)], [true, true, false])
  const retraction = {...breach, reason: 'ผิดคน', version: 1}
  t.is((await own.postJson(`/duties/ethics/breaches/${id}/edit`, retraction)).status, 403)
  await hr.postJson(`/duties/ethics/breaches/${id}/edit`, retraction)
  t.regex(await report(), /ตักเตือน<\/td><td[^>]*>ไม่มี</)
})

onceOf(test)(
  'the ethics committee for local staff has at most twelve members, and seats of a former type are still shown',
  (t) => {
    const kind = committeeRequirementsOn('ethics', '2027-01-15')
    const members = kind.seats.filter(({capacity}) => capacity !== 'secretary')
    t.is(
      members.reduce((sum, {most}) => sum + Number(most), 0),
      12,
    )
    t.like(countSeatsByCapacity(['chair', 'member', 'member'], kind).at(-1), {
      capacity: 'member',
      have: 2,
      state: 'over',
    })
  },
)
