import {console as consoleActor, inWork, type Parts} from '#core'
import {clockOn} from '#lib'
import {changeSetting} from '#services/settings'
import {addYears} from '#thai'

const settled = {from: null, to: null, version: 0}

/** The settings of the example province: the name by which its people know the office. */
export async function demo(parts: Parts): Promise<void> {
  const actor = consoleActor('demo')
  const caller = {actor, ability: await parts.abilityOf(actor), address: null, requestId: null}
  const name = {...settled, value: 'สำนักงานจังหวัดมุกดาหาร', reason: 'ชื่อเต็มของสำนักงาน'}
  // before the oldest of the example's papers, which bear it
  const then = {...parts, clock: clockOn(addYears(parts.clock.today(), -10))}
  await inWork(then, caller, (work) => changeSetting(work, 'office.name', name))
}
