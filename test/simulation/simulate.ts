// Runs the simulation for one seed, with all checks on the first day of each month.
import {amounts} from './checks/amounts.ts'
import {cachedAnswers} from './checks/cached-answers.ts'
import {duties} from './checks/duties.ts'
import {formerPosts} from './checks/former-posts.ts'
import {modelFigures} from './checks/model-figures.ts'
import {openMatters} from './checks/open-matters.ts'
import {papers} from './checks/papers.ts'
import {sameFigures} from './checks/same-figures.ts'
import {isBreached} from './model/law.ts'
import {firstDay} from './office.ts'
import {Play, type Script} from './play.ts'
import {playsAllStories} from './stories/all.ts'

const allChecks = [papers, openMatters, formerPosts, amounts, sameFigures, duties, modelFigures, cachedAnswers]

/** These checks read pages that have data only when all stories run. */
const checksOfWholeOffice = [amounts, sameFigures]

export async function simulate(options: Script & {everyNight: boolean; keepsGoing: boolean}): Promise<Play> {
  const play = new Play(options)
  const {office} = play
  office.playsAllStories = playsAllStories(options.storyNames)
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
    if (day > firstDay) await play.attempt('night', () => office.wake(day, {withForecast: isChecked}))
    await play.takeTurns(day)
    if (isChecked) for (const {name, run} of checks) await play.attempt(name, run)
  }
  await office.program.stop()

  for (const duty of office.model.duties)
    if (isBreached(duty, office.today)) office.note('neglected duty')
    else if (duty.doneOn) office.note('duty done in time')
  if (office.playsAllStories) play.requireComparisons()
  return play
}
