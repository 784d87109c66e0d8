// A job that upgrades existing petitions (matters) once. If a petition was joined to a main one, it gets copies of the
// main one's notifications. The job also restricts access to the files of confidential and anonymous petitioners.

import {type Deps, type Tx, transact} from '#core'
import type {JobRunner} from '#services/jobs'
import {chooseNewMainJoinedMatter, detachJoinedMatter} from '../joining/joining.actions.ts'
import {findLastMatterEventId, listPrivacySensitiveMatterIds} from '../joining/joining.store.ts'
import {matters} from '../matter/matter.store.ts'
import {isMatterOpen} from '../matter/matter.ts'
import {isProtectedPetitioner} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {copyNotificationToMatter} from '../notification/notification.actions.ts'
import {
  listJoinedMatters,
  listMatterNotesByKind,
  listPetitionerNotifications,
} from '../notification/notification.store.ts'
import {createPetitionerRedactor} from './naming.ts'
import {redactPetitionersInReferrals, restrictPetitionerFiles} from './petitioner.actions.ts'
import {listJoinedPetitioners} from './petitioner.store.ts'

/**
 * Upgrades the matters that were joined to the main matter `lead`. Each gets a copy of the notifications sent to
 * petitioners since it was joined. A matter that was joined after `lead` had closed is separated again.
 */
async function upgradeJoinedMatters(tx: Tx, deps: Deps, lead: MatterTable, lastTellingId: string): Promise<void> {
  const {db} = tx
  const petitioners = await listJoinedPetitioners(db, deps.keys, lead)
  const notes = new Map(
    (await listMatterNotesByKind(db, [lead.id], ['told'])).map(({id, words: text}) => [
      id,
      createPetitionerRedactor(text, petitioners),
    ]),
  )
  const tellings = (await listPetitionerNotifications(db, [lead.id])).filter(({id}) => id <= lastTellingId)
  const closedAt = lead.state === 'closed' ? await findLastMatterEventId(db, lead.id, ['closed']) : null
  for (const {id} of await listJoinedMatters(db, lead.id)) {
    const joined = await matters.locked(tx, id, null)
    const joinedAt = await findLastMatterEventId(db, id, ['joined', 'sent-again', 'came-from-hr'])
    if (joinedAt === null) continue
    if (closedAt !== null && closedAt < joinedAt) await detachJoinedMatter(tx, joined)
    for (const telling of tellings.filter((each) => each.id > joinedAt))
      await copyNotificationToMatter(tx, deps, id, {...telling, words: notes.get(telling.noteId)?.(id) ?? ''})
    if (joined.urgent > lead.urgent && isMatterOpen(lead))
      await matters.change(tx, await matters.locked(tx, lead.id, null), {urgent: 1})
  }
  if (lead.outcome === 'withdrawn') await chooseNewMainJoinedMatter(tx, deps.keys, lead)
}

/**
 * An upgrade job that applies petitioner privacy protections to matters stored by earlier releases. It skips
 * notifications newer than the payload's `lastTellingId`, because the current release has already copied those.
 */
export const runPetitionerPrivacyUpgrade: JobRunner = async (deps, {caller, signal, payload}) => {
  const ids = await listPrivacySensitiveMatterIds(deps.db)
  for (const id of ids) {
    if (signal.aborted) return null
    await transact(deps, caller, async (tx) => {
      const matter = await matters.locked(tx, id, null)
      const leads = (await listJoinedMatters(tx.db, id)).length > 0
      // Earlier releases stored the follow-up messages of all petitioners in a joined group on the main matter, without
      // recording the sender. If any petitioner in the group is confidential or anonymous, the files of all those
      // messages must therefore be restricted.
      if ((leads ? await listJoinedPetitioners(tx.db, deps.keys, matter) : [matter]).some(isProtectedPetitioner)) {
        await restrictPetitionerFiles(tx, deps.keys, matter)
        await redactPetitionersInReferrals(tx, deps.keys, matter)
      }
      if (leads) await upgradeJoinedMatters(tx, deps, matter, String(payload.lastTellingId ?? ''))
    })
  }
  return {matters: ids.length}
}

/** An upgrade job that removes the metadata from the files on notes about confidential and anonymous petitioners. */
export const protectNoteFiles: JobRunner = async (deps, {caller, signal}) => {
  for (const id of await listPrivacySensitiveMatterIds(deps.db)) {
    if (signal.aborted) return null
    await transact(deps, caller, async (tx) => {
      const matter = await matters.locked(tx, id, null)
      if (isProtectedPetitioner(matter)) await restrictPetitionerFiles(tx, deps.keys, matter)
    })
  }
  return {}
}
