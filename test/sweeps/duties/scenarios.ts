// The test scenarios that are run for every rule's row in `test/sweeps/duties/rows`.

import type {ExecutionContext, TestFn} from 'ava'
import type {Deps} from '#core'
import {fixedDateClock} from '#lib'
import {formatResultKey, loadBuiltInRuleCatalogue, runComplianceCheck} from '#modules/compliance'
import {isPastBreach, resultNeedsAction} from '#modules/compliance/result.ts'
import {buildTaskQueue, collectTasks, type Task} from '#services/tasks'
import {addDays, type Day} from '#thai'
import {loadCallerOfClient} from '../../support/services/tasks.ts'
import {assertOpensForm, createFormSubmitterForLink} from './linked-form.ts'
import type {
  BreachRuleTestCase,
  DeadlineRuleTestCase,
  OutstandingDutyScenario,
  RuleScenario,
  RuleTestCases,
} from './row.ts'

export const setToday = (deps: Deps, day: Day): void => void Object.assign(deps.clock, fixedDateClock(day))

/**
 * Runs the compliance check and returns a rule's results, ordered by due date. `state` is the outcome, with breaches
 * split into 'open', 'late' and 'past'.
 */
export async function checkAndListRuleResults(
  {deps, subjectId}: Omit<RuleScenario, 'owner'>,
  rule: string,
  options: {full?: true} = {},
) {
  await runComplianceCheck(deps, options)
  const rows = await deps.db.selectFrom('ruleResult').selectAll().where('ruleId', '=', rule).orderBy('dueOn').execute()
  return rows
    .filter((row) => subjectId === undefined || row.subjectId === subjectId)
    .map((row) => {
      const breach = row.late ? 'late' : isPastBreach(row) ? 'past' : 'open'
      return {...row, state: row.outcome === 'breached' ? breach : row.outcome}
    })
}

async function linkedForm(t: ExecutionContext, {owner}: RuleScenario, resultId: string) {
  const {mend, ask} = (await owner.getJson(`/compliance/results/${resultId}`)).json()
  t.truthy(mend, `the owner is offered no form: ${ask}`)
  return createFormSubmitterForLink(t, owner, mend.href)
}

/**
 * Finds a duty's rows in its owner's queue, and says of each whether it is overdue. A row belongs to the duty if it says
 * so, or if it has the same date and page as a row that does.
 */
async function listRowsOnToday({deps, owner, debtor = owner, dueOn}: OutstandingDutyScenario, duty: string) {
  const today = deps.clock.today()
  const tasks = await collectTasks(deps, await loadCallerOfClient(deps, debtor))
  const queue = buildTaskQueue(tasks, today).filter((task) => task.dueOn === dueOn)
  const pathOf = ({href}: Task) => href.replace(/[?#].*/, '')
  const paths = queue.filter((task) => task.duty === duty).map(pathOf)
  return queue
    .filter((task) => task.duty === duty || (!task.duty && paths.includes(pathOf(task))))
    .map(({heading}) => (heading === 'overdue' ? heading : 'in time'))
}

/** Sets up a duty, moves the clock to its due date, and verifies that its result is 'due'. */
async function onLastDay(t: ExecutionContext, {rule, arrange, isRecordableLate}: DeadlineRuleTestCase) {
  const duty = await arrange(t)
  setToday(duty.deps, duty.dueOn)
  const results = await checkAndListRuleResults(duty, rule)
  const result = results.find(({dueOn, state}) => dueOn === duty.dueOn && state === 'due')
  if (!result)
    throw new Error(`nothing is due on ${duty.dueOn}: ${results.map(({state, dueOn}) => `${state} ${dueOn}`)}`)
  const lapses = loadBuiltInRuleCatalogue(duty.deps).rules.get(rule)?.lapses
  return {
    duty,
    path: `/compliance/results/${result.id}`,
    overdue: lapses ? 'past' : 'open',
    late: lapses && !isRecordableLate ? 'past' : 'late',
    form: () => linkedForm(t, duty, result.id),
    rowsOnToday: () => listRowsOnToday(duty, formatResultKey(result)),
    state: async (options?: {full: true}) =>
      (await checkAndListRuleResults(duty, rule, options)).find(({id}) => id === result.id)?.state,
  }
}

function testDeadline(test: TestFn, row: DeadlineRuleTestCase): void {
  const {rule, step, secondDueOn} = row
  const name = step ? `${rule} (${step})` : rule

  test(`${name}: a duty is on its owner’s Today until it is done, and is met if it was done on its due date and entered a week later`, async (t) => {
    const {duty, state, form, overdue, rowsOnToday} = await onLastDay(t, row)
    t.deepEqual(await rowsOnToday(), ['in time'], 'on its last day, the duty is on its owner’s Today once')
    setToday(duty.deps, addDays(duty.dueOn, 7))
    t.is(await state(), overdue)
    t.deepEqual(await rowsOnToday(), overdue === 'open' ? ['overdue'] : [], 'an overdue duty is on Today once')
    await duty.perform(duty.dueOn, await form())
    t.deepEqual(await rowsOnToday(), [], 'a finished duty has left Today before the check runs')
    t.is(await state(), 'met')
  })

  for (const isChecked of [true, false])
    test(`${name}: a duty done one day after its due date is reported as late, ${isChecked ? 'with' : 'without'} a nightly compliance check before it is entered`, async (t) => {
      const {duty, path, state, form, overdue, late} = await onLastDay(t, row)
      const dayAfter = addDays(duty.dueOn, 1)
      setToday(duty.deps, dayAfter)
      if (isChecked) t.is(await state({full: true}), overdue)
      await duty.perform(dayAfter, await form())
      t.is(await state(), late)
      if (!isChecked) return
      if (row.isDateFinal)
        t.regex((await duty.owner.getJson(path)).json().ask, /ไม่สามารถดำเนินการในระบบเพื่อเปลี่ยนผลการตรวจได้/)
      else await assertOpensForm(t, duty.owner, (await form()).href)
      setToday(duty.deps, addDays(dayAfter, 400))
      t.is(await state({full: true}), late)
    })

  if (secondDueOn)
    test(`${name}: doing a recurring duty once after two missed periods fulfils the first period late and leaves the second ${row.settlesEarlierRounds ? 'missed' : 'overdue'}`, async (t) => {
      const {duty, state, form, overdue, late} = await onLastDay(t, row)
      const dayAfter = addDays(secondDueOn, 1)
      setToday(duty.deps, dayAfter)
      t.is(await state(), overdue)
      await duty.perform(dayAfter, await form())
      t.is(await state(), late)
      const second = (await checkAndListRuleResults(duty, rule)).find(({dueOn}) => dueOn === secondDueOn)
      t.is(second?.state, row.settlesEarlierRounds ? 'past' : overdue)
    })
}

function testIntake(test: TestFn, {rule, arrange}: DeadlineRuleTestCase, path: string): void {
  for (const [daysLate, state] of ['met', 'late'].entries())
    test(`${rule}: a duty done ${daysLate} days after its due date and entered a week after that date is reported as ${state}`, async (t) => {
      const duty = await arrange(t)
      setToday(duty.deps, addDays(duty.dueOn, 7))
      await duty.perform(addDays(duty.dueOn, daysLate), createFormSubmitterForLink(t, duty.owner, path))
      const [result] = await checkAndListRuleResults(duty, rule)
      t.like(result, {state, dueOn: duty.dueOn})
      if (result?.late) t.is((await duty.owner.get((await linkedForm(t, duty, result.id)).href)).status, 200)
      setToday(duty.deps, addDays(duty.dueOn, 400))
      t.like(await checkAndListRuleResults(duty, rule, {full: true}), [{state}])
    })
}

function testBreach(test: TestFn, {rule, arrange, staysAfterEnding}: BreachRuleTestCase): void {
  test(`${rule}: a violation is reported as a breach, and submitting the form that the result links to resolves the breach`, async (t) => {
    const breach = await arrange(t)
    const failing = async (...outcomes: string[]) =>
      (await checkAndListRuleResults(breach, rule)).filter(({outcome}) => outcomes.includes(outcome))
    const [result] = await failing('breached')
    if (!result) return t.fail('the rule is not breached')
    await breach.resolve(await linkedForm(t, breach, result.id))
    const remaining = (await failing('breached', 'undecided')).filter(({id}) => id === result.id)
    t.deepEqual(
      remaining.map(({state}) => state),
      staysAfterEnding ? ['past'] : [],
    )
    t.false(remaining.some(resultNeedsAction))
  })
}

export function defineRuleTests(test: TestFn, {deadlines, breaches, enforced}: RuleTestCases): void {
  for (const row of deadlines)
    if (row.intakePath) testIntake(test, row, row.intakePath)
    else testDeadline(test, row)
  for (const row of breaches) testBreach(test, row)
  for (const {rules, prove} of enforced) test(`Mukda enforces ${rules.join(', ')}`, prove)
}
