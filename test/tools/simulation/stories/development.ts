// Simulates a year of staff development: the office's approved plan, individual plans, two courses and the yearly
// report. The report's figures are checked again in later years.
import {idFromPath} from '../../../support/modules/audit/audit-plans.ts'
import type {StoryRandom} from '../dice.ts'
import {type Day, dayInFiscalYear, formatDateForInput, formatPrintedDay} from '../model/days.ts'
import {calculateDevelopmentReport, countAppraisedForPlan, type DevelopmentYear} from '../model/development.ts'
import {type SimulatedOffice, type Story, type StorySteps, workDayAfter} from '../office.ts'

const root = '/duties/development'
const title = 'การวิเคราะห์ข้อมูล'

type Course = {href: string; hours: number}

/** Has a year's plan or list approved. `edition` counts from 1, and `says` is what the signed document must contain. */
export async function approveDevelopmentDocument(
  office: SimulatedOffice,
  matter: string,
  year: number,
  edition: number,
  says: string[],
) {
  const document = await office.post('hr', `${root}/documents/new?matter=${matter}&year=${year}`)
  await office.sign('governor', await office.propose('hr', document, edition > 1 ? {note: 'ข้อมูลเปลี่ยนแปลง'} : {}))
  const signature = [office.model.holder('governor').name, formatPrintedDay(office.today)]
  await office.file('hr', `${document}/print?edition=${edition}`, [...says, ...signature])
  office.note(`${edition > 1 ? 'amended' : 'approved'} ${matter}`)
}

async function planCourse(office: SimulatedOffice, dice: StoryRandom, startsOn: Day): Promise<Course> {
  const hours = dice.pick([18, 30, 42])
  const days = {startsOn: formatDateForInput(startsOn), endsOn: formatDateForInput(workDayAfter(startsOn))}
  const fields = {title, ...days, hours: String(hours), places: '5', budget: '20000'}
  return {href: await office.fill('officer', `${root}/courses/new`, fields), hours}
}

/**
 * Holds a course and records its results on `resultsOn`. Participants are nominated either now or on that date, by
 * which the Chief of the Provincial Office may have retired.
 */
async function* holdCourse(
  office: SimulatedOffice,
  dice: StoryRandom,
  events: DevelopmentYear,
  {href, hours}: Course,
  resultsOn: Day,
): StorySteps {
  const {model} = office
  const people = (['accountant', 'engineer', 'chief', 'treasuryHead'] as const).map((post) => model.holder(post))
  const nameParticipants = () =>
    office.post('officer', `${href}/participants`, {names: people.map(({name}) => name).join('\n')})
  const isNamedLate = dice.chance(0.5)
  if (!isNamedLate) await nameParticipants()
  model.matters.set(href, {title, list: root, owners: () => ['hr']})
  yield resultsOn
  if (isNamedLate) await nameParticipants()
  const course = {hours, cost: 100 * dice.between(100, 220), passed: people}
  await office.fill('officer', `${href}/results`, {cost: String(course.cost)})
  events.courses.push(course)
  model.matters.delete(href)
  office.note('course')
  if (!dice.chance(0.5)) return
  yield workDayAfter(office.today)
  const absent = dice.pick(people)
  const {id} = await office.db
    .selectFrom('courseParticipant')
    .select('id')
    .where(({and}) => and({courseId: idFromPath(href), officialId: absent.officialId}))
    .executeTakeFirstOrThrow()
  await office.fill('officer', `${href}/results`, {[`result-${id}`]: 'absent', reason: 'บันทึกผลผิดคน'})
  course.passed = people.filter((person) => person !== absent)
  office.note('corrected course result')
}

async function beginPlan(
  office: SimulatedOffice,
  dice: StoryRandom,
  events: DevelopmentYear,
  post: 'accountant' | 'engineer',
) {
  const {year} = events
  const person = office.model.holder(post)
  const href = await office.post('officer', `${root}/plans/new?year=${year}`, {names: person.name})
  const activity = {need: title, way: 'หัวหน้าสอนงาน', method: 'others', startsOn: office.typedToday}
  await office.fill('officer', `${href}/activities/new`, activity)
  const plan: DevelopmentYear['plans'][number] = {person, isAgreed: dice.chance(0.8)}
  if (plan.isAgreed) await office.fill('officer', `${href}/paper`, {signedOn: office.typedToday})
  events.plans.push(plan)
  office.model.matters.set(href, {title: person.name, list: `${root}/plans`, owners: () => ['hr']})
  office.note('individual plan')
  return {href, plan}
}

const numberIn = (text: string, pattern: RegExp) => Number(pattern.exec(text)?.[1]?.replaceAll(',', '') ?? 0)

function registerFigures(office: SimulatedOffice, events: DevelopmentYear): void {
  const {year} = events
  office.figures.set(`development report of ${year}`, {
    async read() {
      const text = await office.text('hr', `${root}/report/print?year=${year}`)
      return {
        staff: numberIn(text, /จำนวน(\d+)คน/),
        developed: numberIn(text, /ได้รับการพัฒนา(\d+)คน/),
        reached: numberIn(text, /ของสำนักงาน(\d+)คน/),
        begun: numberIn(text, /เริ่มจัดทำ(\d+)แผน/),
        agreed: numberIn(text, /บัญชาแล้ว(\d+)แผน/),
        done: numberIn(text, /ครบแล้ว(\d+)แผน/),
        spent: numberIn(text, /ใช้จ่ายแล้ว([\d,.]+)บาท/),
      }
    },
    expected: () => calculateDevelopmentReport(office.model, events),
  })
  office.figures.set(`basis of the development plan of ${year}`, {
    read: async () => numberIn((await office.read('observer', `${root}?year=${year}`)).needs.lead, /(\d+) คน/),
    expected: () => countAppraisedForPlan(office.model, year),
  })
}

export const developmentStory: Story = async function* (office, dice, year) {
  const events: DevelopmentYear = {year, courses: [], plans: []}
  async function approveBudget(baht: number, edition: number) {
    await office.fill('hr', `${root}/edit?year=${year}`, {aims: 'พัฒนาสมรรถนะที่ยังขาด', budget: String(baht)})
    await approveDevelopmentDocument(office, 'development-plan', year, edition, [
      title,
      `งบประมาณของปี ${baht.toLocaleString('en')}`,
    ])
  }
  yield dayInFiscalYear(year, dice.pick(['11-10', '11-20', '12-10']))
  const spring = await planCourse(office, dice, dayInFiscalYear(year, '03-01'))
  const autumn = await planCourse(office, dice, dayInFiscalYear(year, '09-10'))
  await approveBudget(1000 * dice.between(40, 60), 1)
  yield dayInFiscalYear(year, '12-20')
  const plans = [await beginPlan(office, dice, events, 'accountant'), await beginPlan(office, dice, events, 'engineer')]
  yield dayInFiscalYear(year, '03-01')
  if (dice.chance(0.2)) await office.fill('officer', `${spring.href}/cancellation`, {reason: 'วิทยากรติดราชการ'})
  else yield* holdCourse(office, dice, events, spring, dayInFiscalYear(year, '03-20'))
  yield dayInFiscalYear(year, '06-10')
  if (dice.chance(0.5)) await approveBudget(1000 * dice.between(61, 80), 2)
  yield dayInFiscalYear(year, '09-10')
  yield* holdCourse(office, dice, events, autumn, dayInFiscalYear(year + 1, '10-10'))
  for (const {href, plan} of plans) {
    office.model.matters.delete(href)
    if (!plan.isAgreed || dice.chance(0.2)) continue
    const activity = office.db.selectFrom('planActivity').select('id').where('planId', '=', idFromPath(href))
    const {id} = await activity.executeTakeFirstOrThrow()
    plan.hours = dice.pick([11, 12, 30])
    await office.fill('officer', `${href}/activities/${id}/follow-up`, {
      progress: 'done',
      result: 'ทำได้เอง',
      hours: String(plan.hours),
    })
  }
  registerFigures(office, events)
}
