// Keeps an account's name equal to the name in its linked personnel file. Existing signatures keep the name that was
// stored when they were made.
import {type Caller, type Deps, historyOf, type Recorded, type Tx, transact} from '#core'
import {conflict} from '#lib'
import {changeAccount} from './account.store.ts'
import {accountsNamedOtherwise} from './person.store.ts'

type OutdatedAccount = Awaited<ReturnType<typeof accountsNamedOtherwise>>[number]

async function renameAsInFile(tx: Tx, account: OutdatedAccount): Promise<void> {
  const after = {name: account.nameInFile}
  if (!(await changeAccount(tx.db, account, after))) throw conflict('refusal.changed')
  tx.record({
    type: 'identity.account.renamed',
    subject: 'Account',
    subjectId: account.id,
    before: {name: account.name},
    after,
  })
}

const renamingEvents = /^personnel\.official\.(corrected|import|merged)/

/**
 * Whether an event may have changed the official's name. The audit trail must not attribute a new name to a correction
 * of other fields.
 */
async function mayHaveRenamed({db}: Tx, {type, subjectId}: Recorded): Promise<boolean> {
  if (type !== 'personnel.official.corrected') return true
  const fields = (await historyOf(db, 'Official', subjectId, 10)).flatMap(({payload}) =>
    Object.keys(payload?.before ?? {}),
  )
  return ['title', 'firstName', 'surname'].some((field) => fields.includes(field))
}

/** Renames accounts in the transaction that renames their owners in the register. */
export async function renameWithOfficials(tx: Tx, events: readonly Recorded[]): Promise<void> {
  const changes = new Map(events.filter(({type}) => renamingEvents.test(type)).map((event) => [event.subjectId, event]))
  if (changes.size === 0) return
  for (const account of await accountsNamedOtherwise(tx.db, [...changes.keys()])) {
    const event = changes.get(account.officialId)
    if (event && (await mayHaveRenamed(tx, event))) await renameAsInFile(tx, account)
  }
  await tx.flush()
}

/** Renames every account whose name differs from its personnel file, which earlier releases allowed. */
export const renameOutdatedAccounts = (deps: Deps, {caller}: {caller: Caller}) =>
  transact(deps, caller, async (tx) => {
    const outdated = await accountsNamedOtherwise(tx.db)
    for (const account of outdated) await renameAsInFile(tx, account)
    return {renamed: outdated.length}
  })
