import {type Deps, systemActor, transact} from '#core'
import {listAccountsWithoutEmail, saveMailAddress} from '#services/mail'
import {buildDemoCaller} from './acting.ts'

/**
 * The account that gets no email address, so that users can try setting one and the administrator's page has an entry
 * to show.
 */
const accountWithoutEmail = 'official'

/** Gives the example accounts email addresses at a reserved domain that cannot receive mail. */
export async function seedEmailAddresses(deps: Deps): Promise<void> {
  const caller = await buildDemoCaller(deps, systemActor)
  await transact(deps, caller, async (tx) => {
    for (const {id, accountName} of (await listAccountsWithoutEmail(tx.db, '', 100)).rows) {
      if (accountName === accountWithoutEmail) continue
      const email = `${accountName}@mukdahan.example`
      await saveMailAddress(tx.db, id, email, tx.now)
      tx.record({type: 'identity.account.mail-confirmed', subject: 'Account', subjectId: id, after: {email}})
    }
  })
}
