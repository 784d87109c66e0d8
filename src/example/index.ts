// The example province. It is written through the same actions as the pages, so it obeys every rule that they do.
import type {Deps, Listener} from '#core'
import {getBackdatedDemoTimestamp} from './acting.ts'
import {seedAnnualReports} from './audit/annual-report.ts'
import {demo as audit} from './audit/index.ts'
import {assignDemoMemorandumNumbers} from './audit/memorandum-numbers.ts'
import {demo as committee} from './committee/index.ts'
import {demo as compliance} from './compliance/index.ts'
import {demo as control} from './control/index.ts'
import {demo as damrongtham} from './damrongtham/index.ts'
import {demo as development} from './development/index.ts'
import {demo as duties} from './duties/index.ts'
import {demo as integrity} from './integrity/index.ts'
import {demo as performance} from './performance/index.ts'
import {demo as personnel} from './personnel/index.ts'
import {seedCertificateRequests} from './personnel/owner.ts'
import {demo as privacy} from './privacy/index.ts'
import {seedProvince} from './province.ts'
import {demo as quality} from './quality/index.ts'
import {demo as salary} from './salary/index.ts'
import {demo as settings} from './settings.ts'

export {seedEmailAddresses} from './mail.ts'

/** The seeding functions in order. Later modules build on the records of earlier modules. */
export const exampleSeedSteps = {
  province: seedProvince,
  settings,
  personnel,
  audit,
  async quality(deps: Deps) {
    await quality(deps)
    await seedAnnualReports(deps)
    await assignDemoMemorandumNumbers(deps)
  },
  committee,
  performance,
  async salary(deps: Deps) {
    await salary(deps)
    await seedCertificateRequests(deps)
  },
  integrity,
  damrongtham,
  duties,
  development,
  control,
  privacy,
  compliance,
}

/**
 * A listener that throws if a seeding step runs on a date after today. The actions cannot detect this, because they
 * trust the clock that the step gives them.
 */
const refuseAfter = (today: string): Listener => ({
  listen(tx, [event]) {
    if (tx.today > today) throw new Error(`${event?.type} on ${tx.today} lies after today`)
  },
})

/**
 * Seeds the whole example province.
 * @param onStep is called as each module begins, with its position and the number of modules
 */
export async function seedExampleProvince(
  deps: Deps,
  onStep?: (name: string, at: number, of: number) => void,
): Promise<void> {
  const listeners = [...deps.listeners, refuseAfter(deps.clock.today())]
  const storyDeps = {...deps, listeners, storyInstantOf: getBackdatedDemoTimestamp}
  const all = Object.entries(exampleSeedSteps)
  for (const [at, [name, step]] of all.entries()) {
    onStep?.(name, at + 1, all.length)
    await step(storyDeps)
  }
}
