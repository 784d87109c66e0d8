// Runs one simulation of an office. Advances day by day, resumes the scenarios (stories) that are due on each day, and
// collects failures.
import {isDeepStrictEqual} from 'node:util'
import type {CompareValues} from './checks/check.ts'
import {setClock} from './clock.ts'
import {createStoryRandom} from './dice.ts'
import {addDays, type Day, dayInFiscalYear} from './model/days.ts'
import {firstYear, SimulatedOffice, type StorySteps, simulationStartDay} from './office.ts'
import {stories} from './stories/all.ts'
import {setUpSimulatedOffice} from './stories/founding.ts'

export type SimulationOptions = {seed: number; years: number; storyNames: string[]}
type Failure = {day: Day; story: string; message: string}
type Turn = {name: string; steps: StorySteps; day: Day | null}

export class SimulationRun {
  office = new SimulatedOffice()
  failures: Failure[] = []
  /** The number of comparisons that each check made, by category. */
  checks: {name: string; counts: Map<string, number>}[] = []
  /** All simulated days, from the September before the first fiscal year to the 1 December after the last. */
  days: Day[] = []
  #seed: number
  #turns: Turn[]

  constructor({seed, years, storyNames}: SimulationOptions) {
    this.#seed = seed
    for (let day = simulationStartDay; day <= dayInFiscalYear(firstYear + years, '12-01'); day = addDays(day, 1))
      this.days.push(day)
    const chosen = Object.entries(stories).filter(([kind]) => storyNames.includes(kind))
    // Start each yearly scenario once per year, plus once more. The simulation runs a few weeks into the fiscal year
    // after its last full one.
    this.#turns = chosen.flatMap(([kind, {story, spansYears}]) =>
      Array.from({length: spansYears ? 1 : years + 1}, (_, index) => {
        const name = `${kind} ${firstYear + index}`
        return {
          name,
          steps: story(this.office, createStoryRandom(seed, name), firstYear + index),
          day: simulationStartDay,
        }
      }),
    )
  }

  async start(): Promise<void> {
    setClock(simulationStartDay, '09:00')
    await this.office.program.start()
    await this.attempt('founding', () => setUpSimulatedOffice(this.office, createStoryRandom(this.#seed, 'founding')))
  }

  hasWorkOn = (day: Day): boolean => this.#turns.some((turn) => turn.day === day)

  /** Resumes each story that is due on this day, and then runs the jobs that the stories queued. */
  async takeTurns(day: Day): Promise<void> {
    this.office.today = day
    for (const turn of this.#turns.filter((each) => each.day === day))
      await this.attempt(turn.name, () => takeTurn(turn, day))
    await this.attempt('jobs', () => this.office.program.jobs())
  }

  async attempt(story: string, work: () => Promise<void>): Promise<void> {
    this.office.story = story
    await work().catch((error: Error) =>
      this.fail(error.name === 'AssertionError' ? error.message : String(error.stack)),
    )
  }

  fail(message: string): void {
    this.failures.push({day: this.office.today, story: this.office.story, message})
  }

  /** Registers a check, and returns the function with which the check compares values. */
  addCheck(name: string, compares: string[]): CompareValues {
    const counts = new Map(compares.map((what) => [what, 0]))
    this.checks.push({name, counts})
    return (what, where, found, expected) => {
      counts.set(what, (counts.get(what) ?? 0) + 1)
      if (!isDeepStrictEqual(found, expected))
        this.fail(`${what}: ${where}: found ${JSON.stringify(found)}, expected ${JSON.stringify(expected)}`)
    }
  }

  /**
   * Each simulation check declares the kinds of value that it compares. This fails an otherwise passing run if one of
   * those kinds was never compared.
   */
  requireComparisons(): void {
    if (this.failures.length > 0) return
    for (const {name, counts} of this.checks)
      for (const [what, count] of counts) if (count === 0) this.fail(`${name} compared no ${what}`)
  }
}

async function takeTurn(turn: Turn, today: Day) {
  while (turn.day && turn.day <= today) {
    // Clear the date first, so that a story that throws is never resumed.
    turn.day = null
    const next = await turn.steps.next()
    if (!next.done) turn.day = next.value
  }
}
