import {system} from '../access/actor.ts'
import type {Parts} from '../slice.ts'
import {inWork} from '../work.ts'
import {putAddress, withoutAddress} from './address.store.ts'

/** Left without an address, to try setting one, and so that the administrator's page has somebody to show. */
const without = 'official'

/** The people of the example, whichever slice made them, get addresses at a domain that cannot exist. */
export async function giveAddresses(parts: Parts): Promise<void> {
  const caller = {actor: system, ability: await parts.abilityOf(system), address: null, requestId: null}
  await inWork(parts, caller, async (work) => {
    for (const {id, accountName} of (await withoutAddress(work.db, '', 100)).rows) {
      if (accountName === without) continue
      const email = `${accountName}@mukdahan.example`
      await putAddress(work.db, id, email, work.now)
      work.record({type: 'identity.account.mail-confirmed', subject: 'Account', subjectId: id, after: {email}})
    }
  })
}
