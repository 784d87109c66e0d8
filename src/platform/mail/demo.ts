import {system} from '../access/actor.ts'
import type {Parts} from '../slice.ts'
import {inWork} from '../work.ts'
import {putAddress, withoutAddress} from './address.store.ts'

/** The people of the example have addresses, at a domain that cannot exist. */
export async function demo(parts: Parts): Promise<void> {
  if (!parts.config.demo) return
  const caller = {actor: system, ability: await parts.abilityOf(system), address: null, requestId: null}
  await inWork(parts, caller, async (work) => {
    for (const {id, accountName} of (await withoutAddress(work.db, '', 100)).rows) {
      const email = `${accountName}@mukdahan.example`
      await putAddress(work.db, id, email, work.now)
      work.record({type: 'identity.account.mail-confirmed', subject: 'Account', subjectId: id, after: {email}})
    }
  })
}
