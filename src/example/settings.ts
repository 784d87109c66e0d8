import {console as consoleActor, type Deps, transact} from '#core'
import {clockOn} from '#lib'
import {changeSetting} from '#services/settings'
import {addYears} from '#thai'

const settled = {from: null, to: null, version: 0}

/** The settings of the example province: the name by which its people know the office. */
export async function demo(deps: Deps): Promise<void> {
  const actor = consoleActor('demo')
  const caller = {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
  const name = {...settled, value: 'สำนักงานจังหวัดมุกดาหาร', reason: 'ชื่อเต็มของสำนักงาน'}
  // before the oldest of the example's papers, which bear it
  const then = {...deps, clock: clockOn(addYears(deps.clock.today(), -10))}
  await transact(then, caller, (tx) => changeSetting(tx, 'office.name', name))
}
