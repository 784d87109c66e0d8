// Keeps an account's name equal to the name in its linked personnel file. Existing signatures keep the name that was
// stored when they were made.
import {type Caller, type Deps, loadRecordEvents, type RecordedEvent, type Tx, transact} from '#core'
import {conflict} from '#lib'
import {updateAccountRow} from '../account/account.store.ts'
import {listAccountsWithOutdatedName} from './person.store.ts'

type OutdatedAccount = Awaited<ReturnType<typeof listAccountsWithOutdatedName>>[number]

async function renameAsInFile(tx: Tx, account: OutdatedAccount): Promise<void> {
  const after = {name: account.nameInFile}
  if (!(await updateAccountRow(tx.db, account, after))) throw conflict('refusal.changed')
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
 * Whether an audit event may have changed the official's name. Other events must not trigger the renaming of the
 * account, or the audit trail would wrongly show them as its cause.
 */
async function mayHaveRenamed({db}: Tx, {type, subjectId}: RecordedEvent): Promise<boolean> {
  if (type !== 'personnel.official.corrected') return true
  const fields = (await loadRecordEvents(db, 'Official', subjectId, 10)).flatMap(({payload}) =>
    Object.keys(payload?.before ?? {}),
  )
  return ['title', 'firstName', 'surname'].some((field) => fields.includes(field))
}

/** Renames accounts in the transaction that renames their owners in the register. */
export async function syncAccountNames(tx: Tx, events: readonly RecordedEvent[]): Promise<void> {
  const changes = new Map(events.filter(({type}) => renamingEvents.test(type)).map((event) => [event.subjectId, event]))
  if (changes.size === 0) return
  for (const account of await listAccountsWithOutdatedName(tx.db, [...changes.keys()])) {
    const event = changes.get(account.officialId)
    if (event && (await mayHaveRenamed(tx, event))) await renameAsInFile(tx, account)
  }
  await tx.flush()
}

/** Renames every account whose name differs from its personnel file, which earlier releases allowed. */
export const renameOutdatedAccounts = (deps: Deps, {caller}: {caller: Caller}) =>
  transact(deps, caller, async (tx) => {
    const outdated = await listAccountsWithOutdatedName(tx.db)
    for (const account of outdated) await renameAsInFile(tx, account)
    return {renamed: outdated.length}
  })
