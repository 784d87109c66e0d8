import {postOfficialCorrection} from '../../../support/modules/personnel/official-form.ts'
import {
  approveOrder,
  type SalaryRoundWithIssuedOrders,
  setUpEmployeeWageRound,
  setUpSalaryRoundWithDraftOrders,
  setUpSalaryRoundWithIssuedOrders,
} from '../../../support/modules/salary/ordered-round.ts'
import {ratesWithinBudget, setUpSalaryRoundOffice, submitWithOverrides} from '../../../support/modules/salary/salary.ts'
import type {LinkedForm} from '../linked-form.ts'
import type {BreachRuleTestCase, DeadlineRuleTestCase, RuleTestCases} from '../row.ts'
import {setToday} from '../scenarios.ts'

const ruleId = (name: string) => `civil-service/${name}`

/**
 * Builds a deadline test row for one of the three notifications that follow a salary order. The other two are completed
 * on time.
 */
const notification = (step: string, fields: (day: string) => Record<string, string>): DeadlineRuleTestCase => ({
  rule: ruleId('pay-rise-results-told'),
  step,
  async arrange(t) {
    const office = await setUpSalaryRoundWithIssuedOrders(t)
    for (const form of ['publication', 'letters']) if (form !== step) await office.save(`${office.round}/${form}`)
    if (step !== 'names') await office.publishNames()
    return {...office, dueOn: '2027-06-19', perform: (day, form) => form.send(fields(day))}
  },
})

const amendment = {remark: 'ข้อมูลเปลี่ยนไป', funding: 'กรมจัดสรรเพิ่ม'}

const amend =
  ({issue}: Pick<SalaryRoundWithIssuedOrders, 'issue'>, fields = {}) =>
  async (form: LinkedForm) =>
    issue((await form.send({...amendment, ...fields})).location?.replace(/\?.*/, '') ?? '')

/**
 * Builds a test case for the salary rule `name`. After the salary orders are issued, `change` corrects a record so that
 * the rule is breached. Issuing an amending order must then resolve the breach.
 */
const afterCorrection = (
  name: string,
  change: (office: SalaryRoundWithIssuedOrders) => Promise<unknown>,
): BreachRuleTestCase => ({
  rule: ruleId(name),
  async arrange(t) {
    const office = await setUpSalaryRoundWithIssuedOrders(t)
    await change(office)
    return {...office, resolve: amend(office)}
  },
})

const suspension = {status: 'พักราชการ', statusManner: 'change', statusSince: '1/1/2570'}
const salarySince = (salary: string, since: string) => ({salary, salaryManner: 'change', salarySince: since})

export const rows: RuleTestCases = {
  deadlines: [
    notification('publication', (publishedOn) => ({publishedOn})),
    notification('names', (publishedOn) => ({publishedOn, number: '30/2570'})),
    notification('letters', (letterSentOn) => ({letterSentOn})),
    {
      rule: ruleId('pay-rise-ordered'),
      isDateFinal: true,
      secondDueOn: '2027-12-30',
      async arrange(t) {
        const office = await setUpSalaryRoundWithDraftOrders(t)
        await approveOrder(t, office, office.order)
        return {...office, dueOn: '2027-06-30', perform: (orderedOn, form) => form.send({orderedOn})}
      },
    },
    {
      rule: ruleId('employee-rise-ordered'),
      isDateFinal: true,
      secondDueOn: '2027-12-30',
      async arrange(t) {
        const office = await setUpEmployeeWageRound(t)
        await approveOrder(t, office, await office.draftOrder())
        // The test also checks next year's deadline, which exists only once that year's wage round has been started. A
        // round cannot start before its payroll date, so move the clock forward temporarily.
        setToday(office.deps, '2027-09-01')
        await office.begin('2027-10-01-employees')
        setToday(office.deps, '2026-12-01')
        return {...office, dueOn: '2026-12-30', perform: (orderedOn, form) => form.send({orderedOn})}
      },
    },
  ],
  breaches: [
    afterCorrection('pay-rise-eligibility', ({correctLeave}) => correctLeave({leaveDays: '40', leaveTimes: '2'})),
    afterCorrection('pay-rise-times-absent', ({correctLeave}) => correctLeave({lateTimes: '19'})),
    afterCorrection('pay-rise-suspension-and-sentence', ({hr, people}) =>
      postOfficialCorrection(hr, people.เอก.id, suspension),
    ),
    afterCorrection('pay-rise-arithmetic', ({hr, people}) =>
      postOfficialCorrection(hr, people.เอก.id, salarySince('28500', '1/2/2570')),
    ),
    afterCorrection('pay-rise-base-and-ceiling', ({hr, people}) =>
      postOfficialCorrection(hr, people.เอก.id, salarySince('29500', '1/2/2570')),
    ),
    {
      rule: ruleId('employee-rise'),
      async arrange(t) {
        const office = await setUpEmployeeWageRound(t)
        await office.issue(await office.draftOrder())
        await postOfficialCorrection(office.hr, office.employee.id, salarySince('19000', '1/8/2569'))
        return {...office, resolve: amend(office)}
      },
    },
    ...(['pay-rise-budget', 'employee-rise-budget'] as const).map(
      (name): BreachRuleTestCase => ({
        rule: ruleId(name),
        async arrange(t) {
          const office =
            name === 'pay-rise-budget' ? await setUpSalaryRoundWithDraftOrders(t) : await setUpEmployeeWageRound(t)
          await office.issue('order' in office ? office.order : await office.draftOrder())
          await office.issue(
            await office.save(`${(await office.result()).href}/amendment`, {...amendment, ownPercent: '6'}),
          )
          return {...office, resolve: amend(office, {ownPercent: '3'})}
        },
      }),
    ),
  ],
  enforced: [
    {
      rules: ['pay-rise-arithmetic', 'pay-rise-base-and-ceiling', 'pay-rise-limit', 'pay-rise-budget'].map(ruleId),
      async prove(t) {
        const {hr, answered, save} = await setUpSalaryRoundOffice(t)
        const {pool, row} = await answered()
        const none = Object.fromEntries(Object.keys(ratesWithinBudget).map((name) => [name, '0']))
        t.is((await submitWithOverrides(hr, pool, {...none, 'rate-วิชาการ-ดีเด่น': '6.01'})).status, 422)
        await save(pool, {...none, 'rate-วิชาการ-ดีเด่น': '6'})
        t.is((await submitWithOverrides(hr, pool, {...ratesWithinBudget, 'rate-วิชาการ-ดีเด่น': '3.6'})).status, 422)
        await save(pool, ratesWithinBudget)
        t.is((await row('เอก')).raised, '860', '3.5 % of the base of 24,410 baht, rounded up')
      },
    },
    {
      rules: ['pay-rise-eligibility', 'pay-rise-times-absent', 'pay-rise-suspension-and-sentence'].map(ruleId),
      async prove(t) {
        const {answered, save, people} = await setUpSalaryRoundOffice(t)
        const totals = '/personnel/leave/totals/2026-10-01/officials'
        const {round, row} = await answered(async () => {
          await save(`${totals}/${people.เอก.id}`, {leaveDays: '24', leaveTimes: '1'})
          await save(`${totals}/${people.โท.id}`, {lateTimes: '19'})
        })
        await save(`${round}/conditions`, {lateTimesLimit: '18', limitsWrittenOn: '30/9/2569'})
        await save(`${(await row('ตรี')).href}/answers`, {criminalSentence: 'yes'})
        for (const name of ['เอก', 'โท', 'ตรี']) t.is((await row(name)).verdict, 'not-eligible', name)
        t.is((await row('เบญจ')).verdict, 'eligible')
      },
    },
    {
      rules: ['employee-rise', 'employee-rise-budget'].map(ruleId),
      async prove(t) {
        const {hr, pool, result} = await setUpEmployeeWageRound(t)
        t.is((await submitWithOverrides(hr, pool, {'rate-พนักงานราชการ-ดีเด่น': '4.5'})).status, 422)
        t.is((await result()).raised, '570', '3 % of 18,900 baht, rounded up')
      },
    },
  ],
}
