// The salary rounds of the example province: the last one is finished, and that of the government employees under way.
import type {Deps} from '#core'
import {finishedRound} from './finished.ts'
import {begun, confirmedTable} from './steps.ts'

export async function demo(deps: Deps): Promise<void> {
  await confirmedTable(deps)
  await finishedRound(deps)
  await begun(deps, deps.clock.today(), 'พนักงานราชการ')
}
