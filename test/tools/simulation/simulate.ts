// Runs the simulation for one seed, with all checks on the first day of each month.

import {amountsCheck} from './checks/amounts.ts'
import {queryCacheCheck} from './checks/cached-answers.ts'
import {closedYearsCheck} from './checks/closed-years.ts'
import {deadlineListCheck} from './checks/deadline-list.ts'
import {deadlineComplianceCheck} from './checks/duties.ts'
import {formerPostHolderAccessCheck} from './checks/former-posts.ts'
import {figuresMatchModelCheck} from './checks/model-figures.ts'
import {unfinishedWorkVisibilityCheck} from './checks/open-matters.ts'
import {issuedDocumentsCheck} from './checks/papers.ts'
import {readyReportsCheck} from './checks/ready-reports.ts'
import {figuresMatchAcrossPagesCheck} from './checks/same-figures.ts'
import {isDutyBreached} from './model/law.ts'
import {simulationStartDay} from './office.ts'
import {type SimulationOptions, SimulationRun} from './play.ts'
import {includesAllStories} from './stories/all.ts'
import {answerBeforeRecordsQuestions} from './stories/before-records.ts'

const allChecks = [
  issuedDocumentsCheck,
  unfinishedWorkVisibilityCheck,
  formerPostHolderAccessCheck,
  amountsCheck,
  figuresMatchAcrossPagesCheck,
  deadlineComplianceCheck,
  figuresMatchModelCheck,
  deadlineListCheck,
  closedYearsCheck,
  readyReportsCheck,
  queryCacheCheck,
]

/**
 * These checks are skipped unless every simulation scenario runs, because the pages that they read would otherwise have
 * no data.
 */
const checksOfWholeOffice = [
  amountsCheck,
  figuresMatchAcrossPagesCheck,
  deadlineListCheck,
  closedYearsCheck,
  readyReportsCheck,
]

export async function simulate(
  options: SimulationOptions & {everyNight: boolean; keepsGoing: boolean},
): Promise<SimulationRun> {
  const play = new SimulationRun(options)
  const {office} = play
  office.playsAllStories = includesAllStories(options.storyNames)
  const checks = allChecks
    .filter((check) => office.playsAllStories || !checksOfWholeOffice.includes(check))
    .map(({name, compares, begin}) => ({name, run: begin(office, play.addCheck(name, compares))}))
  // A failed story always stops the run, because the model no longer matches Mukda's data.
  const goesOn = () => play.failures.every(({story}) => options.keepsGoing && checks.some(({name}) => name === story))

  await play.start()
  for (const day of play.days) {
    if (!goesOn()) break
    const isChecked = day.endsWith('-01')
    if (!play.hasWorkOn(day) && !isChecked && !options.everyNight) continue
    if (day > simulationStartDay) await play.attempt('night', () => office.wake(day, {withForecast: isChecked}))
    await play.takeTurns(day)
    if (!isChecked) continue
    await play.attempt('questions', () => answerBeforeRecordsQuestions(office))
    for (const {name, run} of checks) await play.attempt(name, run)
  }
  await office.program.stop()

  for (const duty of office.model.duties)
    if (isDutyBreached(duty, office.today)) office.note('neglected duty')
    else if (duty.doneOn) office.note('duty done in time')
  if (office.playsAllStories) play.requireComparisons()
  return play
}
