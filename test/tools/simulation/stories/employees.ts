// Simulates one government employee per agency: leave, appraisal, a wage increase, and the renewal or end of the
// contract.

import assert from 'node:assert/strict'
import {idFromPath} from '../../../support/modules/audit/audit-plans.ts'
import {newOfficialInput} from '../../../support/modules/personnel/official-form.ts'
import {readShownSalary} from '../../../support/modules/personnel/personnel-file.ts'
import {salaryRoundsTestPath} from '../../../support/modules/salary/salary.ts'
import type {StoryRandom} from '../dice.ts'
import {readYearlyLeave} from '../leave-table.ts'
import {addDays, dayInFiscalYear, formatDateForInput} from '../model/days.ts'
import {
  buildWageIncreaseDuty,
  calculateEmployeeVacation,
  currentWage,
  findContractEndDate,
  isEmployedOn,
  maxWages,
} from '../model/employees.ts'
import {countLeaveDaysInYear} from '../model/law.ts'
import type {Agency, Employee} from '../model/records.ts'
import {
  buildCsvUpload,
  extractComparableText,
  firstYear,
  type Link,
  type SimulatedOffice,
  type Story,
  type StorySteps,
  workDayAfter,
} from '../office.ts'
import {announceAppraisalRound} from './appraisal.ts'
import {recordLeave, workingDayPeriod} from './leave.ts'
import {minScoreByRating, signAndIssueOrder} from './salary.ts'
import {recordOrder} from './staff.ts'

const staffKind = 'พนักงานราชการ'
const firstNames = 'มานพ ยงยุทธ รังสรรค์ ลิขิต วิทยา ศักดา สุริยา หาญ อนันต์ อุดม เอกชัย โอภาส ไพศาล เมธา'.split(' ')
const surname = 'ดอนตาล'

async function setUp(office: SimulatedOffice) {
  const maxima = Object.entries(maxWages).map(([group, baht]) => [`maximum-${group}`, String(baht)])
  for (const {href} of await office.items('hr', `${salaryRoundsTestPath}/tables`))
    await office.fill('hr', href, Object.fromEntries(maxima))
  office.figures.set('contracts and wages of government employees', {
    async read() {
      const lines = []
      for (const tab of ['due', 'later', 'none'])
        for (const {href, name, endsOn} of await office.items<Link & {endsOn: string}>(
          'hr',
          `/personnel/officials/contracts?tab=${tab}`,
        ))
          lines.push(`${name} until ${endsOn}: ${readShownSalary(await office.read('hr', href))}`)
      return lines.sort()
    },
    expected: () =>
      office.model.employees
        .filter((each) => isEmployedOn(each, office.today))
        .map((each) => `นาย${each.name} until ${findContractEndDate(each, office.today)}: ${currentWage(each)}`)
        .sort(),
    isRunning: true,
  })
}

/** Hires a government employee. The energy agency's employee starts near the maximum wage of the pay group. */
async function hire(office: SimulatedOffice, dice: StoryRandom, agency: Agency, year: number): Promise<Employee> {
  const {model} = office
  const firstName = firstNames[model.employees.length] ?? ''
  const enteredOn = dayInFiscalYear(year, dice.pick(['10-01', '10-01', '10-02']))
  const payGroup = agency === 'energy' ? 'services' : 'administration'
  const firstWage = 19_300 + 10 * dice.between(0, 80)
  const form = newOfficialInput(Number(office.nextNumber()), office.unitIds[model.successorOf(agency)], {
    firstName,
    surname,
    personnelType: staffKind,
    positionType: '',
    positionLevel: '',
    enteredOn: formatDateForInput(enteredOn),
    positionSince: formatDateForInput(enteredOn),
    salary: String(firstWage),
  })
  const file = await office.post('hr', '/personnel/officials', form)
  const contract = {from: enteredOn, to: dayInFiscalYear(year, '09-30')}
  await office.post('hr', `${file}/entries/contract`, {
    contractNumber: `${office.nextNumber()}/${year}`,
    payGroup,
    validFrom: formatDateForInput(contract.from),
    validTo: formatDateForInput(contract.to),
  })
  const employee: Employee = {
    name: `${firstName} ${surname}`,
    officialId: idFromPath(file),
    agency,
    enteredOn,
    payGroup,
    firstWage,
    contracts: [contract],
    rates: [],
    leaves: [],
  }
  model.employees.push(employee)
  office.note('hired employee')
  return employee
}

/**
 * Returns the path of the government employees' appraisal round. The officials' appraisal normally creates the rounds
 * of all staff categories; if that story is not running, this creates them.
 */
async function findAppraisalRound(office: SimulatedOffice, year: number): Promise<string> {
  const list = `/appraisal?year=${year}`
  if ((await office.read('hr', list)).items.length === 0)
    await office.post('hr', '/appraisal/rounds', {fiscalYear: String(year), unitId: office.unitIds.province})
  return (await office.read('hr', list)).items.find(({name}: Link) => name.startsWith(staffKind)).href
}

async function takeLeave(office: SimulatedOffice, dice: StoryRandom, employee: Employee, year: number) {
  const days = dice.between(1, calculateEmployeeVacation(employee, year).left)
  await recordLeave(office, employee, {kind: 'vacation', ...workingDayPeriod(dayInFiscalYear(year, '06-05'), days)})
  const kind = dice.pick(['sick', 'personal'])
  await recordLeave(office, employee, {kind, ...workingDayPeriod(dayInFiscalYear(year, '07-01'), dice.between(1, 10))})
  office.figures.set(`leave of ${employee.name} in ${year}`, {
    async read() {
      const figures = (await readYearlyLeave(office, `year=${year}`))(employee.officialId)
      return {carried: figures.carried, left: figures.left, [kind]: figures[kind]}
    },
    expected: () => ({
      ...calculateEmployeeVacation(employee, year),
      [kind]: countLeaveDaysInYear(employee, kind, year),
    }),
  })
}

/**
 * Renews or ends an expiring contract. The treasury always renews, so that every wage round has at least one employee.
 */
async function renewOrEnd(office: SimulatedOffice, dice: StoryRandom, employee: Employee, year: number) {
  const from = dayInFiscalYear(year + 1, '10-01')
  if (findContractEndDate(employee, from) !== addDays(from, -1)) return
  if (employee.agency === 'energy' && dice.chance(0.5)) {
    await recordOrder(office, employee, 'end-contract', from)
    employee.leftOn = from
    return office.note('ended contract')
  }
  const to = dayInFiscalYear(year + dice.between(1, 4), '09-30')
  await recordOrder(office, employee, 'renew', from, {
    untilOn: formatDateForInput(to),
    contractNumber: `${office.nextNumber()}/${year}`,
  })
  employee.contracts.push({from, to})
  office.note('renewed contract')
}

async function fileOrders(office: SimulatedOffice, orders: Link[], raised: Employee[]) {
  const named = new Set<Employee>()
  for (const {href} of orders) {
    const text = await office.text('hr', `${href}/print`)
    const inOrder = raised.filter(({name}) => text.includes(extractComparableText(name)))
    for (const employee of inOrder) named.add(employee)
    const wages = inOrder.map((employee) => currentWage(employee).toLocaleString('en'))
    await office.file('hr', `${href}/print`, ['ค่าตอบแทน', office.model.holder('governor').name, ...wages])
  }
  assert.equal(named.size, raised.length, 'an employee is in no order of the round')
}

async function* raiseWages(office: SimulatedOffice, dice: StoryRandom, staff: Employee[], year: number): StorySteps {
  const {model} = office
  const from = dayInFiscalYear(year + 1, '10-01')
  const round = await office.fill('hr', `${salaryRoundsTestPath}/new`, {round: `${from}-employees`})
  const duty = model.owe(buildWageIncreaseDuty(from))
  model.matters.set(round, {title: '', list: salaryRoundsTestPath, owners: () => ['hr']})
  const scores = staff.map((employee) => ({employee, first: dice.between(60, 99), second: dice.between(60, 99)}))
  const rows = scores.map(({employee, first, second}) => `${employee.name},${first},${second}`)
  await office.post(
    'hr',
    `${round}/scores`,
    {doneOn: office.typedToday},
    buildCsvUpload(['ชื่อ-สกุล,ครั้งที่ 1,ครั้งที่ 2', ...rows]),
  )
  for (const employee of staff) model.appraised.getOrInsert(year, new Set()).add(employee)

  yield workDayAfter(office.today, dice.chance(0.2) ? 8 : 2)
  await office.fill('hr', `${round}/changes`)
  await office.fill('hr', `${round}/conditions`, {postsDeclared: 'yes'})
  // Choose the increase for the top rating, in hundredths of a percent. At most 3.9 % stays within the 4 % budget even
  // after wages are rounded up.
  const best = dice.between(300, 390)
  const rates = Object.entries(minScoreByRating).map(([grade, minScore], at) => ({
    grade,
    minScore,
    rate: best - 45 * at,
  }))
  const fields = Object.fromEntries(rates.map(({grade, rate}) => [`rate-${staffKind}-${grade}`, String(rate / 100)]))
  for (const {href} of (await office.read('hr', round)).pools as Link[]) await office.fill('hr', href, fields)
  await office.fill('hr', `${round}/screening`, {screenedOn: office.typedToday, screening: 'เห็นชอบ'})
  await office.fill('hr', `${round}/orders`, {cites: 'ประกาศคณะกรรมการบริหารพนักงานราชการ'})
  const {orders} = await office.read('hr', round)
  await signAndIssueOrder(office, orders[0].href)
  duty.doneOn = office.today
  const staying = staff.filter((employee) => isEmployedOn(employee, from))
  for (const {employee, first, second} of scores)
    if (staying.includes(employee))
      employee.rates.push(rates.find(({minScore}) => (first + second) / 2 >= minScore)?.rate ?? 0)
  await fileOrders(office, orders, staying)
  for (const step of ['publication', 'letters', 'payer']) await office.fill('hr', `${round}/${step}`)
  model.matters.delete(round)
  office.note('wage round')
}

export const employeesStory: Story = async function* (office, dice, year) {
  if (year === firstYear) await setUp(office)
  yield dayInFiscalYear(year, '10-20')
  const staff = office.model.employees.filter((employee) => isEmployedOn(employee, office.today))
  for (const agency of ['treasury', 'energy'] as const)
    if (!staff.some((employee) => employee.agency === agency)) staff.push(await hire(office, dice, agency, year))
  await announceAppraisalRound(office, await findAppraisalRound(office, year), String(year))
  yield dayInFiscalYear(year, '07-20')
  for (const employee of staff) await takeLeave(office, dice, employee, year)
  // The department's orders sometimes come after the contracts have run out.
  yield dice.chance(0.3) ? dayInFiscalYear(year + 1, '10-10') : dayInFiscalYear(year, '09-10')
  for (const employee of staff) await renewOrEnd(office, dice, employee, year)
  yield dayInFiscalYear(year + 1, '10-20')
  yield* raiseWages(office, dice, staff, year)
}
