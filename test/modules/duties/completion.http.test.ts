import test, {type ExecutionContext} from 'ava'
import {type Deps, transact} from '#core'
import {type DutyKind, listDutyItems} from '#modules/duties'
import {openDutyYear} from '#modules/duties/year/year.actions.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import {bangkokDay} from '#thai'
import {consoleCaller} from '../../support/console.ts'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {readControlSection, setUpInternalControlOffice} from '../../support/modules/control/control.ts'
import {courseInput, developmentRootPath} from '../../support/modules/development/development.ts'
import {setUpYearlyDutiesOffice} from '../../support/modules/duties/duties.ts'

/**
 * Returns the completion dates of the completed items in one year's checklist of an annual duty, keyed by item code.
 */
const doneIn = async ({db}: Deps, dutyId: string) =>
  Object.fromEntries(
    (await listDutyItems(db, dutyId)).flatMap(({code, state, doneOn}) => (state === 'done' ? [[code, doneOn]] : [])),
  )

async function ethicsYear(t: ExecutionContext) {
  const office = await setUpYearlyDutiesOffice(t)
  const duty = await office.year('ethics', 2569)
  const at = `/duties/ethics/years/${duty.id}`
  await office.hr.postJson(`${at}/responsible`, {responsible: 'กลุ่มงานบริหารทรัพยากรบุคคล'})
  return {...office, duty, at, done: () => doneIn(office.deps, duty.id)}
}

test('the ethics report item is completed on the report’s sending date and is no longer listed as late', async (t) => {
  const {hr, at, duty, done} = await ethicsYear(t)
  t.deepEqual(await done(), {})
  await hr.postJson(`${at}/sending`, {sentOn: '30/10/2569', letter: 'มห 0017.5/1'})
  t.deepEqual(await done(), {6: '2026-10-30'})
  await hr.postJson(`${at}/sending`, {sentOn: '20/10/2569', letter: 'มห 0017.5/1'})
  t.deepEqual(await done(), {6: '2026-10-20'})
  t.notRegex((await hr.get('/duties/late')).text, /ส่งรายงานประจำปีด้านจริยธรรม/)
  t.regex((await hr.get((await duty.item('6')).address)).text, /ตามที่บันทึกในระบบ: ส่งรายงานประจำปีด้านจริยธรรมแล้ว/)
})

test('a checklist item that was completed automatically by sending a report cannot be waived or reopened by hand', async (t) => {
  const {hr, at, duty, done} = await ethicsYear(t)
  await hr.postJson(`${at}/sending`, {sentOn: '30/10/2569', letter: 'มห 0017.5/1'})
  const {address: path} = await duty.item('6')
  const post = async (name: string, body: object = {}) =>
    (await hr.postJson(`${path}/${name}`, {version: (await duty.item('6')).version, ...body})).status
  t.deepEqual([await post('waiver', {reason: 'ไม่ได้ส่ง'}), await post('reopening')], [409, 409])
  await post('answer', {answer: 'ส่งทางไปรษณีย์'})
  await post('link', {title: 'รายงาน', url: 'https://example.org/', onDay: '1/11/2569'})
  const [{withdraw}] = (await hr.getJson(path)).json().evidence
  await hr.postJson(withdraw, {reason: 'ลิงก์ผิด'})
  t.deepEqual(await done(), {6: '2026-10-30'})
  t.is((await duty.item('6')).answer, 'ส่งทางไปรษณีย์')
  t.notRegex((await hr.get(path)).text, /นำกลับมาดำเนินการ|item\.reopened/)
})

test('a checklist item reopens when the record that completed it is withdrawn, unless the year is closed', async (t) => {
  const {deps, hr, at, duty, done} = await ethicsYear(t)
  const today = bangkokDay(deps.clock.now())
  const named = {responsible: 'กลุ่มงานบริหารทรัพยากรบุคคล', namedBy: 'คำสั่งที่ 1/2569'}
  await hr.postJson(`${at}/responsible`, {...named, version: 1})
  const activity = {kind: 'clean-thailand', title: 'วันต่อต้านคอร์รัปชัน', heldOn: '9/12/2568', staff: '40'}
  await hr.postJson(`${at}/activity`, {...activity, citizens: '0'})
  t.deepEqual(await done(), {1: today})
  await hr.postJson(`${at}/activity`, {...activity, kind: 'training', heldOn: '9/3/2569', citizens: '5'})
  t.deepEqual(await done(), {1: today, 4: '2026-03-09'})
  const [{href}] = (await hr.getJson(duty.address)).json().sections.main[0].model.activities
  await hr.postJson(href, {...activity, kind: 'training', citizens: '0', version: 1})
  t.like(await duty.item('4'), {state: 'open', doneOn: null})

  await deps.db.updateTable('duty').set({closedOn: '2027-01-15'}).execute()
  await deps.db.updateTable('ethicsYear').set({namedBy: null}).execute()
  await scheduleJob(deps.db, {kind: 'duties.follow-records'})
  await runJobs(deps)
  t.deepEqual(await done(), {1: today})
})

test('the development plan item is completed once the plan has aims and a course, and keeps that completion date', async (t) => {
  const {deps, hr, year} = await setUpYearlyDutiesOffice(t)
  const today = bangkokDay(deps.clock.now())
  const {id} = await year('development')
  await hr.postJson(`${developmentRootPath}/edit?year=2570`, {aims: 'ทำงานเป็นทีม', budget: '1,000', version: 0})
  t.deepEqual(await doneIn(deps, id), {})
  await hr.postJson(`${developmentRootPath}/courses/new`, courseInput())
  await deps.db.updateTable('developmentYear').set({recordedAt: '2040-01-01T03:00:00.000Z'}).execute()
  await hr.postJson(`${developmentRootPath}/courses/new`, courseInput())
  t.deepEqual(await doneIn(deps, id), {D1: today})
})

async function governorsOffice(t: ExecutionContext) {
  const office = await setUpInternalControlOffice(t, await setUpAuditOffice(t, {today: '2026-12-10'}))
  const {deps, id} = office
  const open = async (kind: DutyKind, fiscalYear: number) =>
    transact(deps, await consoleCaller(deps), (tx) =>
      openDutyYear(tx, deps, {unitId: id('จังหวัดมุกดาหาร'), kind, fiscalYear}),
    )
  return {...office, open}
}

test('the No Gift Policy item is completed when the governor declares the policy', async (t) => {
  const {deps, staff, send, decide, open} = await governorsOffice(t)
  const earlier = await open('ethics', 2569)
  const year = await open('ethics', 2570)
  const hr = await staff('hr-officer', 'ฝ่ายบุคคล')
  const paper = await send(hr, '/integrity/gift-policies/new', {fiscalYear: '2570', words: 'งดรับของขวัญ'})
  t.deepEqual(await doneIn(deps, year), {})
  await decide(paper, 'approve')
  t.deepEqual(await doneIn(deps, year), {3: '2026-12-10'})
  t.deepEqual(await doneIn(deps, earlier), {})
})

test('sending the internal control certificate completes its checklist item, but does not tick requirements that nobody checked', async (t) => {
  const {deps, secretary, call, send, decide, open} = await governorsOffice(t)
  const year = await open('control', 2569)
  const {report, reviewed} = await call()
  await reviewed()
  await decide(await send(secretary, `${report}/proposal`), 'sign')
  t.deepEqual(await doneIn(deps, year), {})
  await send(secretary, `${report}/sending`, {letter: 'มห 0017/1', sentOn: '10/12/2569'})
  t.like((await listDutyItems(deps.db, year)).at(-1), {code: 'C5', state: 'done', doneOn: '2026-12-10', met: '[]'})
})

test('a yearly checklist that is created late marks items as complete if the matching records already exist', async (t) => {
  const {deps, secretary, send, decide, open} = await governorsOffice(t)
  const plan = await send(secretary, '/duties/control/plans/new', {fiscalYear: '2570'})
  await send(secretary, `${plan}/risks/new`, {
    ...{kind: 'technology', process: 'ระบบข้อมูล', risk: 'ไฟดับ', likelihood: '3', impact: '4'},
    ...{response: 'reduce', measure: 'สำรองไฟ', owner: 'นางสมใจ พัสดุ', dueOn: '30/6/2570'},
  })
  await decide(await send(secretary, `${plan}/proposal`), 'approve')
  const year = await open('control', 2570)
  t.deepEqual(await doneIn(deps, year), {C2: '2026-12-10'})
  const [{ways}] = (await readControlSection(secretary, plan, 'risks')).entries
  await send(secretary, ways[0].href, {progress: 'done', progressWords: 'แล้ว', likelihoodAfter: '1', impactAfter: '4'})
  await decide(await send(secretary, `${plan}/results`), 'note')
  t.deepEqual(await doneIn(deps, year), {C2: '2026-12-10', C4: '2026-12-10'})
})
