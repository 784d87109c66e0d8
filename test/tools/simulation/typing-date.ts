// Checks that the date of typing does not matter. Two offices have the same events on paper. One office types each event
// on its day, and the other weeks later with its true date. Both must end with the same results and figures.
import {createStoryRandom} from './dice.ts'
import {addDays, type Day} from './model/days.ts'
import {type SimulatedOffice, simulationStartDay} from './office.ts'
import {type SimulationOptions, SimulationRun} from './play.ts'
import {includesAllStories, stories} from './stories/all.ts'

const minDelayDays = 14
const maxDelayDays = 45
/**
 * Matches the parts of a label that differ between runs: the random part of a secret case's number, or a record code
 * derived from an id.
 */
const randomReference = /(?<=\d{4})-[0-9A-Z]{7}\b| [0-9A-Z]{8}$/

/**
 * Returns a function that maps an event's date to its date of entry, in an office that clears its backlog every few
 * weeks.
 */
function backlogDays(seed: number): (eventDay: Day) => Day {
  const dice = createStoryRandom(seed, 'backlog')
  let typingDay = simulationStartDay
  return (eventDay) => {
    if (typingDay < addDays(eventDay, minDelayDays))
      typingDay = addDays(eventDay, dice.between(minDelayDays, maxDelayDays))
    return typingDay
  }
}

/**
 * Reads each rule's results without ids, which differ between the two offices. Uses the table, because no page shows
 * all results to one user.
 */
async function readResults({db}: SimulatedOffice): Promise<Map<string, string[]>> {
  const rows = await db.selectFrom('ruleResult').selectAll().where('outcome', '<>', 'not-applicable').execute()
  const results = new Map<string, string[]>()
  for (const {ruleId, label, outcome, dueOn, countsOn, late, missed} of rows)
    results
      .getOrInsert(ruleId, [])
      .push(
        `${label.replace(randomReference, '')}: ${outcome}, due ${dueOn}, counted on ${countsOn}, late ${late}, missed ${missed}`,
      )
  return results
}

async function playOnPaper(script: SimulationOptions, typingDayFor: (eventDay: Day) => Day) {
  const play = new SimulationRun(script)
  const {office} = play
  const advanceClock = async (day: Day) => {
    if (day > office.typingDay) await play.attempt('night', () => office.wake(day, {withForecast: false}))
  }
  office.worksOnPaper = true
  await play.start()
  for (const day of play.days) {
    if (play.failures.length > 0 || !play.hasWorkOn(day)) continue
    await advanceClock(day === simulationStartDay ? day : typingDayFor(day))
    await play.takeTurns(day)
  }
  const figures = new Map<string, unknown>()
  if (play.failures.length === 0) {
    await advanceClock(addDays(play.days.at(-1) ?? simulationStartDay, maxDelayDays + 1))
    const compare = play.addCheck('model figures', [])
    for (const [name, {read, expected}] of office.figures)
      await play.attempt(name, async () => {
        figures.set(name, await read())
        compare('figures', name, figures.get(name), expected())
      })
  }
  const results = await readResults(office)
  for (const error of office.program.errors) play.fail(error)
  await office.program.stop()
  return {play, results, figures}
}

/** Returns `lines` with one occurrence removed for each equal line in `others`. */
const unmatchedLines = (lines: string[] = [], others: string[] = []): string[] =>
  others.reduce((rest, line) => (rest.includes(line) ? rest.toSpliced(rest.indexOf(line), 1) : rest), lines)

export async function compareTimelyAndLateDataEntry({
  seed,
  years,
  storyNames,
}: SimulationOptions): Promise<SimulationRun> {
  const script = {seed, years, storyNames: storyNames.filter((name) => !stories[name]?.onlyOnTheDay)}
  const late = await playOnPaper(script, backlogDays(seed))
  if (late.play.failures.length > 0) return late.play
  const prompt = await playOnPaper(script, (day) => day)
  if (prompt.play.failures.length > 0) return prompt.play

  late.play.office.story = 'typing date'
  const compare = late.play.addCheck('typing date', includesAllStories(storyNames) ? ['rules', 'figures'] : ['rules'])
  for (const rule of new Set([...late.results.keys(), ...prompt.results.keys()])) {
    const [found, expected] = [late.results.get(rule), prompt.results.get(rule)]
    compare('rules', `${rule} typed late`, unmatchedLines(found, expected), unmatchedLines(expected, found))
  }
  for (const name of new Set([...late.figures.keys(), ...prompt.figures.keys()]))
    compare('figures', `${name} typed late`, late.figures.get(name), prompt.figures.get(name))
  late.play.requireComparisons()
  return late.play
}
