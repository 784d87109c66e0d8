import {type Deps, system, transact} from '#core'
import {putAddress, withoutAddress} from '#services/mail'
import {callerOf} from './acting.ts'

/** Left without an address, to try setting one, and so that the administrator's page has somebody to show. */
const without = 'official'

/** The people of the example, whichever module made them, get addresses at a domain that cannot exist. */
export async function giveAddresses(deps: Deps): Promise<void> {
  const caller = await callerOf(deps, system)
  await transact(deps, caller, async (tx) => {
    for (const {id, accountName} of (await withoutAddress(tx.db, '', 100)).rows) {
      if (accountName === without) continue
      const email = `${accountName}@mukdahan.example`
      await putAddress(tx.db, id, email, tx.now)
      tx.record({type: 'identity.account.mail-confirmed', subject: 'Account', subjectId: id, after: {email}})
    }
  })
}
