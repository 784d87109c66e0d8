// One seed: the stories take their turns day by day, and on the first of each month everything is checked.
import {isDeepStrictEqual} from 'node:util'
import {amounts} from './checks/amounts.ts'
import {cachedAnswers} from './checks/cached-answers.ts'
import {duties} from './checks/duties.ts'
import {formerPosts} from './checks/former-posts.ts'
import {openMatters} from './checks/open-matters.ts'
import {papers} from './checks/papers.ts'
import {sameFigures} from './checks/same-figures.ts'
import {setClock} from './clock.ts'
import {diceFor} from './dice.ts'
import {addDays, type Day, dayIn} from './model/days.ts'
import {isBreached} from './model/law.ts'
import {firstDay, firstYear, Office, type Steps, type Story} from './office.ts'
import {agreements} from './stories/agreements.ts'
import {audit} from './stories/audit.ts'
import {complaint} from './stories/complaint.ts'
import {found} from './stories/founding.ts'
import {leave, leaveStatements, sickLeave} from './stories/leave.ts'
import {meetings} from './stories/meetings.ts'
import {merger} from './stories/merger.ts'
import {operating} from './stories/operating.ts'
import {annualReport, plan} from './stories/plan.ts'
import {round} from './stories/salary.ts'
import {transfers} from './stories/transfers.ts'

/** In the order of their turns within a day: who holds which post is settled first. */
const stories: Record<string, Story> = {
  transfers,
  merger,
  meetings,
  'leave statements': leaveStatements,
  leave,
  'sick leave': sickLeave,
  'October round': round('10-01'),
  'April round': round('04-01'),
  plan,
  'winter audit': audit('11-10', '12-10', '01-20'),
  'summer audit': audit('06-10', '07-20', '09-01'),
  'annual report': annualReport,
  agreements,
  complaint,
  operating,
}

const checks = [papers, openMatters, formerPosts, amounts, sameFigures, duties, cachedAnswers]

type Options = {seed: number; years: number; everyNight: boolean; keepsGoing: boolean}
type Failure = {day: Day; story: string; message: string}
type Turn = {name: string; steps: Steps; day: Day | null}

/** The year after the last is begun too, since its first weeks are lived. */
const firstTurns = (office: Office, {seed, years}: Options): Turn[] =>
  Object.entries(stories).flatMap(([kind, story]) =>
    Array.from({length: story === meetings ? 1 : years + 1}, (_, at) => {
      const name = `${kind} ${firstYear + at}`
      return {name, steps: story(office, diceFor(seed, name), firstYear + at), day: firstDay}
    }),
  )

async function takeTurn(turn: Turn, today: Day) {
  while (turn.day && turn.day <= today) {
    // a story that fails is over
    turn.day = null
    const next = await turn.steps.next()
    if (!next.done) turn.day = next.value
  }
}

/** From the September before the first fiscal year to the 1 December after the last. */
export async function simulate(options: Options) {
  const office = new Office()
  const failures: Failure[] = []
  const fail = (message: string) => failures.push({day: office.today, story: office.story, message})
  async function attempt(story: string, work: () => Promise<void>) {
    office.story = story
    await work().catch((error: Error) => fail(error.name === 'AssertionError' ? error.message : String(error.stack)))
  }
  const monthly = checks.map(({name, compares, begin}) => {
    const counts = new Map(compares.map((what) => [what, 0]))
    const run = begin(office, (what, where, found, expected) => {
      counts.set(what, (counts.get(what) ?? 0) + 1)
      if (!isDeepStrictEqual(found, expected))
        fail(`${what}: ${where}: found ${JSON.stringify(found)}, expected ${JSON.stringify(expected)}`)
    })
    return {name, counts, run}
  })

  setClock(firstDay, '09:00')
  await office.program.start()
  await attempt('founding', () => found(office, diceFor(options.seed, 'founding')))
  const turns = firstTurns(office, options)
  // after a story has failed, the model no longer knows the office
  const goesOn = () => failures.every(({story}) => options.keepsGoing && checks.some(({name}) => name === story))
  const lastDay = dayIn(firstYear + options.years, '12-01')
  for (let day = firstDay; day <= lastDay && goesOn(); day = addDays(day, 1)) {
    const due = turns.filter((turn) => turn.day === day)
    const isChecked = day.endsWith('-01')
    if (due.length === 0 && !isChecked && !options.everyNight) continue
    if (day > firstDay) await attempt('night', () => office.wake(day))
    for (const turn of due) await attempt(turn.name, () => takeTurn(turn, day))
    await attempt('jobs', () => office.program.jobs())
    if (isChecked) for (const {name, run} of monthly) await attempt(name, run)
  }
  await office.program.stop()

  for (const duty of office.model.duties)
    if (isBreached(duty, office.today)) office.note('neglected duty')
    else if (duty.doneOn) office.note('duty done in time')
  if (failures.length === 0)
    for (const {name, counts} of monthly)
      for (const [what, count] of counts) if (count === 0) fail(`${name} compared no ${what}`)
  return {failures, steps: office.steps, events: office.events, checks: monthly, requests: office.program.requests}
}

export type Outcome = Awaited<ReturnType<typeof simulate>>
