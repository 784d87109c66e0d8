// The Damrongtham centre works on several matters at a time, and reports each month and each year.
import {countMattersInPeriod, petitionDutyBuilders} from '../model/centre.ts'
import {addDays, addMonths, type Day, dayInFiscalYear, fiscalYearOf} from '../model/days.ts'
import {firstYear, type Story, type StorySteps, simulationStartDay, workDayAfter} from '../office.ts'
import {
  type CentreStoryContext,
  mediateDispute,
  simulateAgencyReferral,
  simulatePetitionHandoverToHr,
  simulatePetitionMerger,
} from './centre-matters.ts'

const reportsPath = '/damrongtham/reports'

/** The scenario that starts on each of these dates every year. */
const arrivals: Record<string, (centre: CentreStoryContext) => StorySteps> = {
  '09-10': simulateAgencyReferral,
  '09-20': simulatePetitionMerger,
  '12-20': simulatePetitionHandoverToHr,
  '02-01': simulateAgencyReferral,
  '05-10': mediateDispute,
}

const findMonthEnd = (from: Day) => addDays(addMonths(from, 1), -1)

/**
 * Sends the centre's report for a period, and expects its figures never to change afterwards. Returns the number of
 * petitions still open at the end of the period.
 */
async function sendReport(
  {office, register}: CentreStoryContext,
  query: string,
  from: Day,
  until: Day,
  lastBalance: number,
) {
  const total = countMattersInPeriod(register, from, until)
  const closingBalance = total.working + total.reported
  const differsFrom = total.carried === lastBalance ? null : lastBalance
  await office.fill('centreHead', `${reportsPath}/sending?${query}`, {sentOn: office.typedToday})
  office.note(differsFrom === null ? 'centre report' : 'centre report with an explained difference')
  office.figures.set(`centre report of ${query}`, {
    async read() {
      const {counts, openingDifference} = await office.read('centreHead', `${reportsPath}?${query}`)
      const columns = Object.keys(total).map((name) => [name, counts.total[name]])
      return {...Object.fromEntries(columns), differsFrom: openingDifference?.closingBalance ?? null}
    },
    expected: () => ({...total, differsFrom}),
  })
  if (differsFrom !== null || until.endsWith('09-30'))
    await office.file('centreHead', `${reportsPath}/letter?${query}`, [
      `มีเรื่องยกมา ${total.carried} เรื่อง รับใหม่ ${total.received} เรื่อง`,
      `คงเหลือยกไป ${closingBalance} เรื่อง`,
      ...(differsFrom === null ? [] : [`ต่างจากยอดคงเหลือ ${differsFrom} เรื่อง`]),
    ])
  return closingBalance
}

async function* sendReports(centre: CentreStoryContext): StorySteps {
  const {office, dice} = centre
  const oweReport = (from: Day) => office.model.owe(petitionDutyBuilders.monthlyReport(findMonthEnd(from)))
  // The report for the month before the simulation starts is due after the start, so record it from paper.
  const paper = {sentOn: office.typedToday, letterNumber: office.nextLetter(), closingBalance: '0'}
  const monthBefore = addMonths(simulationStartDay, -1)
  await office.fill('centreHead', `${reportsPath}/from-paper?month=${monthBefore.slice(0, 7)}`, paper)
  oweReport(monthBefore).doneOn = office.today
  // Mukda lists upcoming deadlines 90 days ahead. The simulation must therefore expect this month's report and the next
  // three.
  const duties = [0, 1, 2, 3].map((months) => oweReport(addMonths(simulationStartDay, months)))
  let monthBalance = 0
  let yearBalance = 0
  for (let from = simulationStartDay; ; from = addMonths(from, 1)) {
    const until = findMonthEnd(from)
    yield workDayAfter(until, dice.chance(0.15) ? 3 : 2)
    monthBalance = await sendReport(centre, `month=${from.slice(0, 7)}`, from, until, monthBalance)
    const duty = duties.shift()
    if (duty) duty.doneOn = office.today
    duties.push(oweReport(addMonths(from, 4)))
    if (!until.endsWith('09-30')) continue
    const year = fiscalYearOf(until)
    if (year >= firstYear) await sendReport(centre, `year=${year}`, dayInFiscalYear(year, '10-01'), until, yearBalance)
    yearBalance = monthBalance
  }
}

export const complaintCentreStory: Story = async function* (office, dice) {
  const centre: CentreStoryContext = {office, dice, register: []}
  const nextDays = new Map<StorySteps, Day>([[sendReports(centre), simulationStartDay]])
  for (;;) {
    const course = arrivals[office.today.slice(5)]
    if (course) nextDays.set(course(centre), office.today)
    for (const [steps, day] of nextDays) {
      if (day > office.today) continue
      const next = await steps.next()
      if (next.done) nextDays.delete(steps)
      else nextDays.set(steps, next.value)
    }
    yield workDayAfter(office.today)
  }
}
