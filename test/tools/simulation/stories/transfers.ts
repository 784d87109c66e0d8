// People retire, move out, move in and come back: with a handover, without one, or by an order that comes late.
import assert from 'node:assert/strict'
import type {StoryRandom} from '../dice.ts'
import {addMonths, type Day, dayInFiscalYear} from '../model/days.ts'
import {salaryOn} from '../model/law.ts'
import {isServingOn, type Person, type SimulatedStaffPosition, simulatedStaffPositions} from '../model/records.ts'
import {
  extractComparableText,
  type Fields,
  firstYear,
  listOptionValues,
  type SimulatedOffice,
  type Story,
  type StorySteps,
  workDayAfter,
} from '../office.ts'
import {
  addAccount,
  addPersonnelFile,
  confirmRoles,
  createSimulatedPerson,
  grantRole,
  recordCarriedVacation,
  recordOrder,
} from './staff.ts'

const otherOffice = 'จังหวัดนครพนม'
const overseers = ['governor', 'chiefAuditor', 'hr'] as const

type Change = {leaver: Person; successor: Person; way: 'with a handover' | 'without a handover' | 'recorded late'}

export const recordTransferOut = (office: SimulatedOffice, leaver: Person, day: Day) =>
  recordOrder(office, leaver, 'move-out', day, {otherOffice})

export function vacatePost({model}: SimulatedOffice, leaver: Person, day: Day): void {
  for (const stay of leaver.stays) stay.leftOn ??= day
  model.holders.delete(leaver.post)
}

async function recordOrders(office: SimulatedOffice, {leaver, successor}: Change, day: Day) {
  await (leaver.isRetired ? recordOrder(office, leaver, 'retire', day) : recordTransferOut(office, leaver, day))
  if (successor.officialId) office.note('return')
  else {
    // The HR officer enters the file, because a late order may just have ended the service of the head of HR.
    await addPersonnelFile(office, successor, {status: 'รับราชการที่อื่น'}, 'officer')
    await addAccount(office, successor)
  }
  const baht = salaryOn(successor, day) + 500
  const post = {
    toUnitId: office.unitIds[simulatedStaffPositions[successor.post].unit],
    toPositionNumber: office.nextNumber(),
  }
  await recordOrder(office, successor, 'move-in', day, {...post, otherOffice, toSalary: String(baht)})
  successor.pay.push({from: day, baht})
}

/**
 * Hands over a leaver's work. HR proposes one successor for everything, and the person responsible for each area
 * confirms that part.
 */
async function handOver(office: SimulatedOffice, {leaver, successor}: Change, second: SimulatedStaffPosition) {
  const path = `/personnel/officials/${leaver.officialId}/handover`
  for (const who of ['hr', 'admin', 'chiefAuditor', 'secretary'] as const) {
    const page = await (await office.client(who)).getJson(path)
    if (who !== 'hr' && (page.status === 404 || !page.json().hasChoices)) continue
    const fields: Fields = {successor: successor.name}
    for (const field of page.json().form.list) if (listOptionValues(field).includes('pass')) fields[field.name] = 'pass'
    await office.fill(who, path, fields)
    await confirmRoles(office, second)
  }
  const paper = await office.text(leaver, `${path}/print`)
  assert(paper.includes(extractComparableText(successor.name)), 'the memorandum does not name the successor')
}

async function takeOffice(office: SimulatedOffice, {leaver, successor, way}: Change, day: Day) {
  vacatePost(office, leaver, day)
  successor.stays.push({from: day})
  office.model.holders.set(successor.post, successor)
  if (way !== 'with a handover') await grantRole(office, successor, day)
  office.note(`${leaver.isRetired ? 'retirement' : 'transfer'} ${way}`)
}

async function* replace(
  office: SimulatedOffice,
  dice: StoryRandom,
  leaving: SimulatedStaffPosition[],
  day: Day,
): StorySteps {
  const {model} = office
  yield workDayAfter(addMonths(day, -1))
  const second = overseers.find((post) => !leaving.includes(post)) ?? 'chief'
  const changes = leaving.map((post): Change => {
    const leaver = model.holder(post)
    if (post === 'chief') leaver.isRetired = true
    const former = model.gone.find((each) => each.post === post && !isServingOn(each, addMonths(day, -12)))
    const successor = former && dice.chance(0.7) ? former : createSimulatedPerson(office, dice, post)
    const isLate = !leaver.isRetired && dice.chance(0.15)
    return {leaver, successor, way: isLate ? 'recorded late' : dice.pick(['with a handover', 'without a handover'])}
  })
  async function arrive(some: Change[]) {
    for (const change of some) await takeOffice(office, change, day)
    await confirmRoles(office, second)
    for (const {successor} of some) {
      await recordCarriedVacation(office, successor, dice.between(0, 24))
      if (day.endsWith('10-01')) continue
      // Record the leave that the successor took elsewhere in this half-year.
      const totals = `/personnel/leave/totals/${addMonths(day, -4)}/officials/${successor.officialId}`
      await office.fill('officer', totals, noLeave)
    }
    await office.program.jobs()
  }
  const late = changes.filter(({way}) => way === 'recorded late')
  const timely = changes.filter((change) => !late.includes(change))
  for (const change of timely) await recordOrders(office, change, day)
  yield workDayAfter(office.today)
  for (const change of timely) if (change.way === 'with a handover') await handOver(office, change, second)
  yield day
  await arrive(timely)
  yield workDayAfter(day)
  for (const change of late) await recordOrders(office, change, day)
  await arrive(late)
}

const noLeave = {leaveDays: '0', leaveTimes: '0', lateTimes: '0', unexcusedDays: '0', daysAway: '0', vacationDays: '0'}

export const transfersStory: Story = async function* (office, dice, year) {
  const others = ['auditor', 'secretary', 'treasuryHead', 'centreHead'] as const
  if (dice.chance(0.4))
    yield* replace(office, dice, [dice.pick([...overseers, ...others])], dayInFiscalYear(year, '02-01'))
  const leaving: SimulatedStaffPosition[] = [dice.pick(overseers), ...others.filter(() => dice.chance(0.45))]
  yield* replace(office, dice, year === firstYear ? [...leaving, 'chief'] : leaving, dayInFiscalYear(year + 1, '10-01'))
}
