// Simulates salary increase rounds, and the late documents that require their orders to be amended.

import assert from 'node:assert/strict'
import {idFromPath} from '../../../support/modules/audit/audit-plans.ts'
import {readShownSalary} from '../../../support/modules/personnel/personnel-file.ts'
import {salaryAmendmentsUrl} from '../../../support/modules/salary/late-papers.ts'
import {salaryRoundsTestPath} from '../../../support/modules/salary/salary.ts'
import type {StoryRandom} from '../dice.ts'
import {addMonths, type Day, dayInFiscalYear, formatPrintedDay} from '../model/days.ts'
import {modelDutyBuilders, salaryOn} from '../model/law.ts'
import type {Person} from '../model/records.ts'
import {
  extractComparableText,
  firstYear,
  type Link,
  listOptionValues,
  type SimulatedOffice,
  type Story,
  type StorySteps,
  workDayAfter,
} from '../office.ts'
import {buildScoreUploads, generateAppraisalScores, playAppraisalRound, type ScoresByPerson} from './appraisal.ts'
import {recordLeave, workingDayPeriod} from './leave.ts'
import {recordOrder} from './staff.ts'

/** The minimum score of each appraisal rating. */
export const minScoreByRating = {ดีเด่น: 90, ดีมาก: 80, ดี: 70, พอใช้: 60}

const bahtOn = (person: Person, day: Day) => salaryOn(person, day).toLocaleString('en')

/**
 * Has a personnel order signed and issued, together with all other orders that are submitted for signature in the same
 * batch.
 */
export async function signAndIssueOrder(office: SimulatedOffice, order: string) {
  await office.sign('governor', await office.propose('hr', order, {together: 'yes'}))
  await office.fill('hr', `${order}/issue`)
  await office.program.jobs()
}

async function* increase(
  office: SimulatedOffice,
  dice: StoryRandom,
  from: Day,
  appraised: ScoresByPerson | null,
): StorySteps {
  const {model} = office
  const scores = appraised ?? generateAppraisalScores(office, dice, from)
  const round = await office.fill('hr', `${salaryRoundsTestPath}/new`, {round: `${from}-officials`})
  model.matters.set(round, {title: '', list: salaryRoundsTestPath, owners: () => ['hr']})
  model.pagesOfPost.push({post: 'hr', href: round}, {post: 'governor', href: round})
  if (!appraised)
    for (const {clerk, file} of buildScoreUploads(scores)) await office.post(clerk, `${round}/scores`, {}, file)
  yield workDayAfter(office.today, dice.chance(0.15) ? 8 : 2)
  await office.fill('hr', `${round}/changes`)
  await office.fill('hr', `${round}/conditions`, {postsDeclared: 'yes', conductDeclared: 'yes'})
  // Give the top rating a salary increase of between 1.80% and 2.30%. This fits the budget even in the most expensive
  // case: everyone has the top rating, and the percentage applies to the higher of their level's two base amounts.
  const best = dice.between(180, 230)
  const rates = Object.entries(minScoreByRating).map(([grade, minScore], at) => ({
    grade,
    minScore,
    rate: best - 27 * at,
  }))
  const fields = Object.fromEntries(rates.map(({grade, rate}) => [`rate-วิชาการ-${grade}`, String(rate / 100)]))
  for (const {href} of (await office.read('hr', round)).pools as Link[]) await office.fill('hr', href, fields)
  await office.fill('hr', `${round}/screening`, {screenedOn: office.typedToday, screening: 'เห็นชอบ'})
  await office.fill('hr', `${round}/orders`, {cites: 'กฎ ก.พ.'})
  const {orders} = await office.read('hr', round)
  await signAndIssueOrder(office, orders[0].href)
  for (const [person, score] of scores)
    person.pay.push({from, rate: rates.find(({minScore}) => score >= minScore)?.rate ?? 0})
  for (const person of scores.keys())
    office.figures.set(`salary of ${person.name}`, {
      read: async () => readShownSalary(await office.read('hr', `/personnel/officials/${person.officialId}`)),
      expected: () => salaryOn(person, office.today),
    })
  office.expectText(`date of the salary order of ${from}`, 'hr', `${orders[0].href}/print`, [
    formatPrintedDay(office.today),
  ])
  const unnamed = new Set(scores.keys())
  for (const {href} of orders as Link[]) {
    const text = await office.text('hr', `${href}/print`)
    const named = [...unnamed].filter(({name}) => text.includes(extractComparableText(name)))
    for (const person of named) unnamed.delete(person)
    const says = [model.holder('governor').name, ...named.map((person) => bahtOn(person, from))]
    await office.file('hr', `${href}/print`, says, scores.keys())
  }
  assert.deepEqual(
    [...unnamed].map(({name}) => name),
    [],
    'they are in no order of the round',
  )
  for (const step of ['publication', 'letters', 'payer']) await office.fill('hr', `${round}/${step}`)
  await office.file('hr', `${round}/publication/print`, [], scores.keys())
  model.matters.delete(round)
  office.note('salary round')
}

/**
 * Issues an order that amends a salary increase, if Mukda suggests one. In either case, the simulation later compares
 * the salaries with the values that it expects.
 */
async function amend(office: SimulatedOffice, person: Person, from: Day) {
  await office.program.jobs()
  const {canDraft, form} = await office.read('hr', salaryAmendmentsUrl)
  if (!canDraft) return
  const order = await office.fill('hr', salaryAmendmentsUrl, {people: listOptionValues(form.fields.people)})
  await signAndIssueOrder(office, order)
  // Look up the amending order of this salary round by its effective date. An earlier round may also need an amendment,
  // in which case the signed batch has one order for each round.
  const {id} = await office.db
    .selectFrom('personnelOrder')
    .innerJoin('personnelOrderLine as line', 'line.orderId', 'personnelOrder.id')
    .select('personnelOrder.id')
    .where('line.officialId', '=', person.officialId)
    .where('personnelOrder.effectiveOn', '=', from)
    .where('personnelOrder.salaryRoundId', 'is not', null)
    .orderBy('personnelOrder.id', 'desc')
    .executeTakeFirstOrThrow()
  await office.file('hr', `/personnel/orders/${id}/print`, [person.name, bahtOn(person, from)])
  for (const {href} of await office.items('hr', salaryRoundsTestPath))
    if (JSON.stringify((await office.read('hr', href)).next).includes(`${href}/letters`))
      await office.fill('hr', `${href}/letters`)
  office.note('amending order')
}

async function* latePaper(office: SimulatedOffice, dice: StoryRandom, from: Day): StorySteps {
  yield workDayAfter(office.today, dice.between(1, 4))
  if (dice.chance(0.4)) {
    const person = office.model.holder('senior')
    await recordLeave(office, person, {kind: 'sick', ...workingDayPeriod(addMonths(from, -4), dice.between(19, 24))})
    office.note('late sick leave')
    return amend(office, person, from)
  }
  const person = office.model.holder(dice.pick(['accountant', 'engineer']))
  const day = addMonths(from, -2)
  const step = {from: day, baht: salaryOn(person, day) + 10 * dice.between(30, 90)}
  const order = await recordOrder(office, person, 'salary', day, {toSalary: String(step.baht)})
  person.pay.push(step)
  office.note('late salary order')
  await amend(office, person, from)
  if (!dice.chance(0.5)) return
  yield workDayAfter(office.today, 2)
  const {id} = await office.db
    .selectFrom('personnelOrderLine')
    .select('id')
    .where('orderId', '=', idFromPath(order))
    .executeTakeFirstOrThrow()
  step.baht -= 100
  await office.fill('officer', `${order}/correction/lines/${id}/change`, {toSalary: String(step.baht), reason: 'พิมพ์ผิด'})
  office.note('corrected order')
  await amend(office, person, from)
}

/** Creates the story of the salary round whose increase takes effect on `date`. */
export const salaryRoundStory = (date: '10-01' | '04-01'): Story =>
  async function* (office, dice, year) {
    const from = dayInFiscalYear(year, date)
    const duty = office.model.owe(modelDutyBuilders.increase(from))
    // The first half-year was appraised before the office began to use Mukda.
    const isFirst = from === dayInFiscalYear(firstYear, '10-01')
    if (isFirst) yield workDayAfter(from, 2)
    yield* increase(office, dice, from, isFirst ? null : yield* playAppraisalRound(office, dice, from))
    duty.doneOn = office.today
    if (!isFirst && dice.chance(0.6)) yield* latePaper(office, dice, from)
  }
