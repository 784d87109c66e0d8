// Simulates leave that is requested on screen, or recorded late from paper and sometimes mistyped.

import type {StoryRandom} from '../dice.ts'
import {readYearlyLeave} from '../leave-table.ts'
import {
  addDays,
  addMonths,
  type Day,
  dayInFiscalYear,
  fiscalYearOf,
  formatDateForInput,
  formatPrintedDay,
  workingDays,
} from '../model/days.ts'
import {countLeaveDaysInYear, countRemainingVacationDays} from '../model/law.ts'
import {isServingOn, type Leave, type Person} from '../model/records.ts'
import {
  firstYear,
  listOptionValues,
  type SimulatedOffice,
  type Story,
  type StorySteps,
  workDayAfter,
} from '../office.ts'
import {recordCarriedVacation} from './staff.ts'

const fieldsOf = ({kind, from, to, endsAtNoon}: Leave) => ({
  kind,
  from: formatDateForInput(from),
  to: formatDateForInput(to),
  reason: 'มีเหตุจำเป็น',
  ...(endsAtNoon && {endsAtNoon: 'yes'}),
})

/** Returns the period that covers `count` working days, starting on or after `first`. */
export function workingDayPeriod(first: Day, count: number) {
  const days = workingDays(first, addDays(first, 60))
  return {from: days[0] ?? first, to: days[count - 1] ?? first}
}

export async function recordLeave(
  office: SimulatedOffice,
  person: Pick<Person, 'officialId' | 'leaves'>,
  leave: Leave,
): Promise<string> {
  const governor = office.model.people.find((each) => each.post === 'governor' && isServingOn(each, leave.from))
  const signature = {
    decidedOn: formatDateForInput(leave.from),
    decidedByName: `นาย${governor?.name}`,
    signedAs: 'governor',
  }
  const form = `/personnel/leave/officials/${person.officialId}/paper`
  await office.post('hr', form, {...fieldsOf(leave), ...signature, hasCertificate: 'yes'})
  person.leaves.push(leave)
  const {id} = await office.db.selectFrom('officialLeave').select('id').orderBy('id', 'desc').executeTakeFirstOrThrow()
  return `/personnel/leave/${id}`
}

function registerLeaveDays(office: SimulatedOffice, person: Person, kind: Leave['kind'], year: number) {
  office.figures.set(`${kind} leave of ${person.name} in ${year}`, {
    read: async () => (await readYearlyLeave(office, `year=${year}`))(person.officialId)[kind] ?? 0,
    expected: () => countLeaveDaysInYear(person, kind, year),
  })
}

async function* ask(
  office: SimulatedOffice,
  dice: StoryRandom,
  post: 'accountant' | 'engineer' | 'auditor',
  first: Day,
): StorySteps {
  const {model} = office
  const person = model.holder(post)
  const count = dice.between(2, 5)
  const kind =
    countRemainingVacationDays(person, fiscalYearOf(first)) >= count && dice.chance(0.8) ? 'vacation' : 'personal'
  const leave: Leave = {kind, ...workingDayPeriod(first, count), endsAtNoon: dice.chance(0.3)}
  if (office.worksOnPaper) {
    yield workDayAfter(office.today, 3)
    await recordLeave(office, person, leave)
    return office.note('leave')
  }
  const request = await office.post(person, '/personnel/leave/new', fieldsOf(leave))
  const approver = () => (post === 'auditor' ? 'governor' : model.headOf(post === 'engineer' ? 'energy' : 'treasury'))
  model.matters.set(request, {title: person.name, list: '/personnel/leave', owners: () => [approver()]})
  person.leaveAsked = leave
  yield workDayAfter(office.today, 2)
  await office.fill(approver(), `${request}/decision`, {outcome: 'approve'})
  model.matters.delete(request)
  person.leaves.push(leave)
  person.leaveAsked = null
  await office.file('hr', `${request}/print`, [
    person.name,
    formatPrintedDay(leave.from),
    model.holder(approver()).name,
  ])
  office.note('leave')
}

export const leaveStory: Story = async function* (office, dice, year) {
  for (const date of ['11-20', '01-20', '03-20', '06-20', '09-20']) {
    yield dayInFiscalYear(year, date)
    // The auditor may be transferred in February or October, and so requests no leave just before then.
    const isSettled = date !== '01-20' && date !== '09-20'
    const post = isSettled && dice.chance(0.4) ? 'auditor' : dice.pick(['accountant', 'engineer'])
    yield* ask(office, dice, post, addDays(workDayAfter(office.today, 2), dice.between(1, 9)))
    if (post !== 'auditor') registerLeaveDays(office, office.model.holder(post), 'vacation', year)
  }
}

/** Simulates sick leave across the end of each half-year, so that its days are split between two half-years. */
export const sickLeaveStory: Story = async function* (office, dice, year) {
  const senior = office.model.holder('senior')
  for (const end of [dayInFiscalYear(year, '04-01'), dayInFiscalYear(year + 1, '10-01')]) {
    yield workDayAfter(end, 2)
    const first = addDays(end, -dice.between(1, 6))
    const leave: Leave = {kind: 'sick', ...workingDayPeriod(first, dice.between(3, 7))}
    const entry = await recordLeave(office, senior, leave)
    registerLeaveDays(office, senior, 'sick', year)
    if (!dice.chance(0.5)) continue
    yield workDayAfter(office.today, dice.between(2, 6))
    leave.to = workingDayPeriod(first, 2).to
    await office.fill('hr', `${entry}/correction`, {to: formatDateForInput(leave.to), why: 'พิมพ์วันที่ผิด'})
    office.note('corrected leave')
  }
}

/**
 * Simulates HR confirming that each half-year's leave records are complete. Two people confirm, because a confirmation
 * does not cover its author's own leave.
 */
export const leaveStatementsStory: Story = async function* (office, dice, year) {
  for (const day of [dayInFiscalYear(year, '10-01'), dayInFiscalYear(year, '04-01')]) {
    yield day
    const path = `/personnel/leave/totals/${addMonths(day, -6)}/statement`
    const [unitId = ''] = listOptionValues((await office.read('hr', path)).form.fields.unitId).filter(Boolean)
    for (const who of ['hr', 'officer'] as const) await office.post(who, path, {unitId})
    if (day === dayInFiscalYear(firstYear, '10-01'))
      for (const person of office.model.people) await recordCarriedVacation(office, person, dice.between(0, 24))
  }
}
