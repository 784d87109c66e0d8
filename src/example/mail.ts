import {type Deps, system, transact} from '#core'
import {putAddress, withoutAddress} from '#services/mail'
import {callerOf} from './acting.ts'

/**
 * The account that gets no email address, so that users can try setting one and the administrator's page has an entry
 * to show.
 */
const without = 'official'

/** Gives the example accounts email addresses at a reserved domain that cannot receive mail. */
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
