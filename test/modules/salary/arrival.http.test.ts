// Tests that the same orders and leave give the same pay, in whatever sequence they are recorded around two salary
// rounds.
import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {addDays, formatMonth} from '#thai'
import {runJobsOrFail, treasuryOfficeName} from '../../support/modules/performance/appraisals.ts'
import {salaryAmendmentsUrl, setUpSalaryAmendmentOffice} from '../../support/modules/salary/late-papers.ts'
import {energyOfficeName, readPageModel} from '../../support/modules/salary/salary.ts'
import {getPropertyTestRunCount} from '../../support/property-runs.ts'

const papers = ['february', 'promotion', 'winterIllness', 'move', 'july', 'summerIllness'] as const
const steps = ['04', '04', '04', '10', '10', '10', 'amend'] as const

const cases = fc.subarray([...papers], {minLength: 2}).chain((some) =>
  fc.record({
    arrivals: fc.shuffledSubarray([...some, ...steps], {minLength: some.length + steps.length}),
    isTop: fc.boolean(),
    promotedOn: fc.constantFrom('2027-01-20', '2027-04-01', '2027-04-08', '2027-10-01'),
  }),
)
type Case = typeof cases extends fc.Arbitrary<infer Value> ? Value : never

const days = Array.from({length: 334}, (_, at) => addDays('2027-01-01', at))
const months = [...Map.groupBy(days, (day) => formatMonth(day, 'th', 'short'))]
const monthly = (rateOn: (day: string) => number) =>
  months.map(([, own]) => own.reduce((sum, day) => sum + rateOn(day), 0) / own.length)

/**
 * Salary table figures for the level ชำนาญการ (professional) and the level above. An increase is a percentage of a base
 * amount, and each level has a lower and an upper base. The figures are: the salary from which the upper base applies,
 * the lower base, the upper base, and the maximum salary.
 */
const table = [
  [29_335, 24_410, 36_470, 58_390],
  [40_275, 37_200, 49_330, 69_040],
] as const

const amountsOf = ({isTop}: Case) =>
  isTop ? {start: 58_250, february: 58_350, july: 58_380} : {start: 28_000, february: 29_400, july: 31_000}

/**
 * Independently calculates the salary and special pay due on each day, as if every document had been recorded on time.
 */
function inTime(given: Case) {
  const has = (paper: string) => given.arrivals.some((each) => each === paper)
  const {start, february, july} = amountsOf(given)
  let [salary, special, level] = [start, 0, 0]
  return new Map(
    days.map((day) => {
      if (day === '2027-04-01' || day === '2027-10-01') {
        const [split, lower, upper, ceiling] = table[level]!
        const raw = has(day < '2027-10' ? 'winterIllness' : 'summerIllness') ? 0 : (salary < split ? lower : upper) / 50
        special = Math.max(0, salary + raw - ceiling)
        salary = Math.min(ceiling, salary + Math.ceil(raw / 10) * 10)
      }
      if (day === '2027-02-15' && has('february')) salary = february
      if (day === '2027-07-11' && has('july')) salary = july
      if (day === given.promotedOn && has('promotion')) level += 1
      return [day, {salary, special}]
    }),
  )
}

const sum = (amounts: number[]) => amounts.reduce((all, each) => all + each, 0)
const amount = (text = '') => Number(text.replaceAll(',', '')) || 0

async function play(t: ExecutionContext, given: Case) {
  const office = await setUpSalaryAmendmentOffice(t, {positionLevel: 'ชำนาญการ', salary: 5_825_000})
  const {deps, hr, ordered, sick, save, ordersOf} = office
  const [{id}, name] = given.isTop ? [office.top, 'นายเพดาน ใจดี'] : [office.people.เอก, 'นายเอก ทดสอบ']
  /**
   * Returns a function that looks up the official's recorded salary on a date. With `asPaid`, salaries from appointment
   * orders are skipped. Such an order merely quotes a salary, so the paying office does not act on it.
   */
  async function file({asPaid = false} = {}) {
    const appointments = deps.db.selectFrom('personnelOrderLine').select('id').where('action', '<>', 'salary')
    const his = deps.db
      .selectFrom('officialSalary')
      .selectAll()
      .where('officialId', '=', id)
      .$if(asPaid, (query) => query.where('id', 'not in', appointments))
    const rows = await his.where('supersededAt', 'is', null).orderBy('validFrom').orderBy('id').execute()
    return (day: string) => (rows.findLast(({validFrom}) => (validFrom ?? '') <= day)?.salary ?? 0) / 100
  }
  // An appointment order quotes the salary that the personnel file shows when the order is written.
  const appoint = async (kind: string, day: string, line: object) =>
    ordered(id, kind, day, {...line, toSalary: String((await file())(day))})
  const rounds = new Map<string, Awaited<ReturnType<typeof office.draft>> & {request?: string; isIssued?: true}>()
  async function advance(month: '04' | '10') {
    const round = rounds.get(month)
    if (!round) rounds.set(month, await office.draft(month))
    else if (!round.request) {
      round.order = await office.takeOver(round.order)
      round.request = await save(`${round.order}/proposal`)
    } else {
      await office.signOnPaper(round.request)
      await save(`${round.order}/issue`)
      await runJobsOrFail(t, deps)
      round.isIssued = true
    }
  }
  const {february, july} = amountsOf(given)
  const acts = {
    february: () => ordered(id, 'salary', '15/2/2570', {toSalary: String(february)}),
    july: () => ordered(id, 'salary', '11/7/2570', {toSalary: String(july)}),
    promotion: () => appoint('promote', given.promotedOn, {toPositionLevel: 'ชำนาญการพิเศษ'}),
    move: () => appoint('relocate', '2027-10-20', {toUnitId: office.id(treasuryOfficeName)}),
    winterIllness: () => sick(id, '4/1/2570', '19/2/2570'),
    summerIllness: () => sick(id, '2/8/2570', '17/9/2570'),
    '04': () => advance('04'),
    '10': () => advance('10'),
    amend: office.amend,
  }

  /** Reads the test official's increase and arrears from the table attached to each printed order of a salary round. */
  async function annexes(round: string) {
    const all = await Promise.all((await ordersOf(round)).map((order) => readPageModel(hr, `${order}/print`)))
    const his = (rows?: {name: string; figures: string[]; months: string}[]) => rows?.find((row) => row.name === name)
    return all.flatMap(({subject, increases, arrears}) => {
      const {figures} = his(increases) ?? {}
      return figures ? {figures, isSpecial: subject.includes('พิเศษ'), arrears: his(arrears?.rows)?.months} : []
    })
  }
  async function assertPapersAgree() {
    for (const [month, {round, row, isIssued}] of rounds) {
      if (!isIssued) continue
      const lines = await annexes(round)
      const {figures = []} = lines.findLast(({isSpecial}) => !isSpecial) ?? {}
      const {letters} = await readPageModel(hr, `${(await row(name)).href}/print`)
      const listed = (await office.payerList(`${round}/payer.xlsx`)).find((each) => each.ชื่อและนามสกุล === name)
      const salary = amount(figures[9])
      t.is(letters[0].steps.at(-1).value, `${figures[9]} บาท`)
      t.is(listed?.เงินเดือนใหม่ ?? amount(figures[0]), salary)
      t.is(listed?.ค่าตอบแทนพิเศษ ?? 0, amount(lines.findLast(({isSpecial}) => isSpecial)?.figures[7]))
      t.is((await file())(`2027-${month}-01`), salary)
    }
  }

  // Simulates the office that pays salaries. For an ordinary order, the office pays the new salary back to the
  // effective date. For an amending order, the office pays exactly the arrears printed in the order's annex.
  const paid = monthly(await file())
  // Models a second paying office, which relies only on the amounts in its payment lists.
  let byLists = sum(paid)
  const pay = (amounts: number[]) => {
    for (const [at, each] of amounts.entries()) paid[at]! += each
  }
  for (const arrival of [...given.arrivals, 'amend' as const]) {
    const before = await file({asPaid: true})
    await acts[arrival]()
    const after = await file({asPaid: true})
    const change = monthly((day) => after(day) - before(day))
    if (arrival !== 'amend') pay(change)
    if (arrival === 'february' || arrival === 'july') byLists += sum(change)
    await assertPapersAgree()
  }
  for (const [month, {round}] of rounds)
    for (const {arrears, isSpecial, figures} of await annexes(round)) {
      const isInHalf = (day: string) => day >= `2027-${month}` && (month === '10' || day < '2027-10')
      if (isSpecial && !arrears) pay(monthly((day) => (isInHalf(day) ? amount(figures[7]) : 0)))
      const owed = months.map(([label]) => new RegExp(`${label} (\\S+) (\\S+)`).exec(arrears ?? ''))
      pay(owed.map((found) => amount(found?.[2]) * (found?.[1] === 'เรียกคืน' ? -1 : 1)))
    }
  for (const {round} of rounds.values()) {
    const listed = (await office.payerList(`${round}/payer.xlsx`)).find((each) => each.ชื่อและนามสกุล === name)
    byLists += listed ? listed.ตกเบิกตามคำสั่งเลื่อน + listed.ตกเบิกหรือเรียกคืนจากการแก้ไข : 0
  }
  t.true(Math.abs(byLists - sum(paid)) < 0.05, `${byLists} by the lists, ${sum(paid)} by the annexes`)
  const due = inTime(given)
  t.deepEqual((await readPageModel(hr, salaryAmendmentsUrl)).items, [])
  t.deepEqual(
    days.map(await file()),
    [...due.values()].map(({salary}) => salary),
  )
  t.is(await office.salaryOf(id), due.get('2027-11-20')!.salary * 100)
  for (const [at, each] of monthly((day) => due.get(day)!.salary + due.get(day)!.special).entries())
    t.true(Math.abs(each - paid[at]!) < 0.02, `${months[at]![0]}: ${paid[at]} paid, ${each} due`)
}

const sample = await fc.sample(cases, {seed: 2570, numRuns: Number(process.env.ARRIVALS ?? getPropertyTestRunCount(6))})

for (const given of sample)
  test.serial(
    `salary paid plus arrears equals the salary due, in whatever sequence orders and leave are recorded: ${Object.values(given).join(' ')}`,
    (t) => play(t, given),
  )

/** Generates moves into and out of the province, recorded in any sequence around the October salary round. */
const moveCases = fc.record({
  arrivals: fc.shuffledSubarray(['out', 'in', 'round', 'round', 'amend'] as const, {minLength: 5}),
  movedOn: fc.constantFrom('2027-08-16', '2027-08-16', '2027-09-01', '2027-09-02'),
})
type MoveCase = typeof moveCases extends fc.Arbitrary<infer Value> ? Value : never

async function playMoves(t: ExecutionContext, {arrivals, movedOn}: MoveCase) {
  const office = await setUpSalaryAmendmentOffice(t)
  const {deps, hr, people, ordered, save} = office
  const [leaver, newcomer] = [people.เอก.id, people.โท.id]
  await ordered(newcomer, 'move-out', '2027-01-01', {otherOffice: 'นครพนม'})
  // The score and leave figures that the newcomer's former office supplies.
  const answers = {score: '85', leaveDays: '0', unexcusedAbsenceDays: '0'}
  let drafted: Awaited<ReturnType<typeof office.draft>> | undefined
  async function advance() {
    if (!drafted) {
      drafted = await office.draft('10', async ({row}) => {
        const line = await row('โท')
        if (line) await save(`${line.href}/answers`, answers)
      })
      return
    }
    const {round, row} = drafted
    let order = await office.takeOver(drafted.order)
    // Being redirected to the salary round instead of a new draft order means that the round needs more data about the
    // newly arrived official. Enter that data and draft the order again.
    if (order === round) {
      await save(`${(await row('โท')).href}/answers`, answers)
      await save(`${round}/orders`)
      order = (await office.ordersOf(round)).at(-1) ?? ''
    }
    await office.issue(order)
  }
  async function amend() {
    for (const {next} of (await readPageModel(hr, salaryAmendmentsUrl)).items)
      if (next) await office.issue(await save(next.href, {...answers, remark: 'ย้ายมา'}))
    await office.amend()
  }
  const acts = {
    out: () => ordered(leaver, 'move-out', movedOn, {otherOffice: 'นครพนม'}),
    in: () => ordered(newcomer, 'move-in', movedOn, {toUnitId: office.id(energyOfficeName), toPositionNumber: '55'}),
    round: advance,
    amend,
  }
  for (const arrival of [...arrivals, 'amend' as const]) await acts[arrival]()
  await runJobsOrFail(t, deps)
  t.deepEqual((await readPageModel(hr, salaryAmendmentsUrl)).items, [])
  // The expected salaries of the leaver and the newcomer, in satang. Only the one who is on this province's payroll on
  // 1 September gets an increase. It is 2 % of that official's calculation base (24,410 or 36,470 baht), rounded up.
  const due = movedOn <= '2027-09-01' ? [2_800_000, 3_007_000] : [2_849_000, 2_934_000]
  t.deepEqual([await office.salaryOf(leaver), await office.salaryOf(newcomer)], due)
}

const moveSample = await fc.sample(moveCases, {
  seed: 2570,
  numRuns: Number(process.env.ARRIVALS ?? getPropertyTestRunCount(6)),
  examples: [{arrivals: ['round', 'round', 'out', 'in', 'amend'], movedOn: '2027-08-16'} as MoveCase],
})

for (const [at, given] of moveSample.entries())
  test.serial(
    `moves in and out of the province give the same pay in any recording sequence (${at}): ${Object.values(given).join(' ')}`,
    (t) => playMoves(t, given),
  )
