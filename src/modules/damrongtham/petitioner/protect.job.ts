// A one-time upgrade job. It gives the petitioners of joined matters their own notifications, and seals the files of
// confidential and anonymous petitioners.

import {type Deps, type Tx, transact} from '#core'
import type {JobRunner} from '#services/jobs'
import {passLeadOn, standAlone} from '../joining/joining.actions.ts'
import {lastEventOf, mattersToProtect} from '../joining/joining.store.ts'
import {matters} from '../matter/matter.store.ts'
import {isOpen} from '../matter/matter.ts'
import {isUnknown} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {passOn} from '../telling/telling.actions.ts'
import {joinedTo, notesOfKind, tellingsOf} from '../telling/telling.store.ts'
import {redactForEach} from './naming.ts'
import {hideFromAgencies, sealStoredFiles} from './petitioner.actions.ts'
import {petitionersWith} from './petitioner.store.ts'

/**
 * Copies to each joined matter the notifications sent since it was joined. A matter that was joined to an already
 * closed matter is separated again.
 */
async function separate(tx: Tx, deps: Deps, lead: MatterTable, lastTellingId: string): Promise<void> {
  const {db} = tx
  const petitioners = await petitionersWith(db, deps.keys, lead)
  const notes = new Map(
    (await notesOfKind(db, [lead.id], ['told'])).map(({id, words: text}) => [id, redactForEach(text, petitioners)]),
  )
  const tellings = (await tellingsOf(db, [lead.id])).filter(({id}) => id <= lastTellingId)
  const closedAt = lead.state === 'closed' ? await lastEventOf(db, lead.id, ['closed']) : null
  for (const {id} of await joinedTo(db, lead.id)) {
    const joined = await matters.locked(tx, id, null)
    const joinedAt = await lastEventOf(db, id, ['joined', 'sent-again', 'came-from-hr'])
    if (joinedAt === null) continue
    if (closedAt !== null && closedAt < joinedAt) await standAlone(tx, joined)
    for (const telling of tellings.filter((each) => each.id > joinedAt))
      await passOn(tx, deps, id, {...telling, words: notes.get(telling.noteId)?.(id) ?? ''})
    if (joined.urgent > lead.urgent && isOpen(lead))
      await matters.change(tx, await matters.locked(tx, lead.id, null), {urgent: 1})
  }
  if (lead.outcome === 'withdrawn') await passLeadOn(tx, deps.keys, lead)
}

/**
 * Runs the upgrade for every affected matter. Notifications after the payload's `lastTellingId` are skipped, because
 * the upgraded code has already copied them.
 */
export const protectPetitioners: JobRunner = async (deps, {caller, signal, payload}) => {
  const ids = await mattersToProtect(deps.db)
  for (const id of ids) {
    if (signal.aborted) return null
    await transact(deps, caller, async (tx) => {
      const matter = await matters.locked(tx, id, null)
      const leads = (await joinedTo(tx.db, id)).length > 0
      // Earlier releases stored joined petitioners' additions on the leading matter without an author, so one protected
      // petitioner is enough to seal them all.
      if ((leads ? await petitionersWith(tx.db, deps.keys, matter) : [matter]).some(isUnknown)) {
        await sealStoredFiles(tx, deps.keys, matter)
        await hideFromAgencies(tx, deps.keys, matter)
      }
      if (leads) await separate(tx, deps, matter, String(payload.lastTellingId ?? ''))
    })
  }
  return {matters: ids.length}
}
