// Destroys a closed matter together with the matters joined to it. The number, dates, topic, subdistrict and outcome
// remain, so that the year's statistics do not change.

import {randomBytes} from 'node:crypto'
import {type Reader, type Tx, visible} from '#core'
import {pluckIds} from '#lib'
import {deleteResultFollowUps} from '#modules/compliance'
import {type DisposableRecordType, extractRowTexts, wipeDataAttachedToRecords} from '#services/disposal'
import {listMatterAccessExclusions} from '../concern/concern.store.ts'
import {disputeSubject} from '../consumer/consumer.ts'
import {visitSubject} from '../field/visit.ts'
import {referralEnclosureSubject, referralEntrySubject, referralSubject} from '../link/link.ts'
import {parseMatterNumber} from '../list/list.ts'
import {matters} from '../matter/matter.store.ts'
import {matterNoteSubject, matterNumber, matterPath, matterSubject} from '../matter/matter.ts'
import {decryptPetitionerIdentity, emptyIdentityColumns, petitionerSubject} from '../matter/petitioner.ts'
import {translateToThai} from '../notification/notification.ts'

type NumberedMatter = {id: string; number: number; fiscalYear: number}

/**
 * Returns a function that gives, for a matter ID, the matters joined to it directly or indirectly, and the IDs of the
 * whole group.
 */
async function loadJoinedGroupLookup(db: Reader) {
  const joined = await db
    .selectFrom('matter')
    .select(['id', 'number', 'fiscalYear', 'joinedToId'])
    .where('state', '=', 'joined')
    .orderBy('id')
    .execute()
  const to = Map.groupBy(joined, ({joinedToId}) => joinedToId)
  const under = (id: string): NumberedMatter[] => (to.get(id) ?? []).flatMap((each) => [each, ...under(each.id)])
  return (id: string) => ({joined: under(id), ids: [id, ...under(id).map((each) => each.id)]})
}

/**
 * Loads these matters and their related rows: petitioners, notes, site visits, notifications, referrals and consumer
 * disputes.
 */
async function loadMatterRows(db: Reader, ids: string[]) {
  const of = <T extends 'matterNote' | 'siteVisit' | 'telling' | 'petitioner'>(table: T) =>
    db.selectFrom(table as 'matterNote').where('matterId', 'in', ids)
  const links = db.selectFrom('link').where((where) => where('matterId', 'in', ids).or('originId', 'in', ids))
  return {
    matters: await db.selectFrom('matter').selectAll().where('id', 'in', ids).execute(),
    petitioners: await db.selectFrom('petitioner').selectAll().where('matterId', 'in', ids).execute(),
    notes: await of('matterNote').selectAll().execute(),
    visits: await of('siteVisit').selectAll().execute(),
    tellings: await of('telling').selectAll().execute(),
    links: await links
      .leftJoin('signature', 'signature.id', 'link.signatureId')
      .selectAll('link')
      .select('signature.lines')
      .execute(),
    entries: await db
      .selectFrom('linkEntry')
      .innerJoin('link', 'link.id', 'linkEntry.linkId')
      .select(['linkEntry.id', 'link.matterId', 'linkEntry.words'])
      .where('linkId', 'in', links.select('id'))
      .execute(),
    disputes: await db
      .selectFrom('consumerDispute')
      .selectAll()
      .select('id as matterId')
      .where('id', 'in', ids)
      .execute(),
    mediations: await db
      .selectFrom('mediation')
      .selectAll()
      .select('disputeId as matterId')
      .where('disputeId', 'in', ids)
      .execute(),
  }
}

/**
 * Returns the archive IDs of the letters sent to petitioners whose matters were handed over to a disciplinary case. A
 * handover deletes the notification rows that connect letters to a matter. The letters are therefore found by the
 * 'back' URL stored in each archived letter.
 */
async function handedOverLetterIds(db: Reader, ids: string[]): Promise<string[]> {
  const handovers = await db.selectFrom('handover').select('matterId').where('matterId', 'in', ids).execute()
  if (handovers.length === 0) return []
  const letters = await db
    .selectFrom('issuedPaper')
    .select('subjectId')
    .where('kind', '=', 'petitioner-letter')
    .where((eb) => eb.or(handovers.map(({matterId}) => eb('model', 'like', `%"back":"${matterPath(matterId)}"%`))))
    .execute()
  return letters.map(({subjectId}) => subjectId)
}

async function destroyMatter(tx: Tx, id: string): Promise<void> {
  const {db} = tx
  const {ids} = (await loadJoinedGroupLookup(db))(id)
  const rows = await loadMatterRows(db, ids)
  // The list of people barred from this matter contains names, so it is destroyed too. Those people must still be kept
  // out. If anyone was barred, restrict the remaining record to the Damrongtham centre's staff.
  const readers = (await listMatterAccessExclusions(db, id)).length > 0 ? {centreOnly: 1} : {}
  await deleteResultFollowUps(tx, [...ids, ...pluckIds(rows.links)])
  await wipeDataAttachedToRecords(tx, {
    [matterSubject]: ids,
    [petitionerSubject]: ids,
    [matterNoteSubject]: pluckIds(rows.notes),
    [visitSubject]: pluckIds(rows.visits),
    [referralSubject]: pluckIds(rows.links),
    [referralEnclosureSubject]: pluckIds(rows.links),
    [referralEntrySubject]: pluckIds(rows.entries),
    [disputeSubject]: ids,
    // The documents of notifications (`Telling`) and mediations are archived under those records' IDs, not the
    // matter's, so they must be listed separately.
    Telling: [...new Set([...pluckIds(rows.tellings), ...(await handedOverLetterIds(db, ids))])],
    Mediation: pluckIds(rows.mediations),
  })
  for (const link of rows.links) {
    await db.deleteFrom('linkEntry').where('linkId', '=', link.id).execute()
    await db.deleteFrom('link').where('id', '=', link.id).execute()
  }
  await db.deleteFrom('mediation').where('disputeId', 'in', ids).execute()
  await db.deleteFrom('consumerDispute').where('id', 'in', ids).execute()
  for (const table of ['telling', 'matterNote', 'siteVisit', 'outingMatter', 'matterEntry', 'matterBar'] as const)
    await db.deleteFrom(table).where('matterId', 'in', ids).execute()
  for (const petitioner of rows.petitioners)
    await db
      .updateTable('petitioner')
      .set({...emptyIdentityColumns, receiptHash: randomBytes(32).toString('hex')})
      .where('id', '=', petitioner.id)
      .execute()
  const emptied = {
    title: translateToThai('disposal.placeholder'),
    what: '',
    searchText: '',
    spot: null,
    destroyedOn: tx.today,
  }
  for (const matter of rows.matters) await matters.update(tx, matter, {...emptied, ...readers})
}

/**
 * Destroys the remaining data of matters that were handed over to the given disciplinary dockets, which have been
 * destroyed. Disposing of a docket includes the matters that it came from (see `takes` in the docket's `Disposable`).
 */
export async function destroyHandedOverMatters(tx: Tx, docketIds: string[]): Promise<void> {
  const handoverQuery = tx.db.selectFrom('handover').select('matterId').where('docketId', 'in', docketIds)
  for (const {matterId} of await handoverQuery.where('cameOn', 'is', null).execute()) await destroyMatter(tx, matterId)
  await tx.flush()
}

export const disposableMatters: DisposableRecordType = {
  subject: matterSubject,
  async ended(db, ability, until, id) {
    const rows = await db
      .selectFrom('matter')
      .select(['id', 'number', 'fiscalYear', 'closedOn'])
      .where('state', '=', 'closed')
      .where('closedOn', '<=', until)
      .where('destroyedOn', 'is', null)
      .where(visible(ability, 'read', matterSubject, 'matter'))
      .$if(id !== undefined, (query) => query.where('id', '=', id ?? ''))
      .orderBy('closedOn')
      .orderBy('id')
      .execute()
    const groupOf = await loadJoinedGroupLookup(db)
    return rows.map((row) => ({
      id: row.id,
      reference: [row, ...groupOf(row.id).joined].map(matterNumber).join(', '),
      endedOn: row.closedOn ?? until,
    }))
  },
  async numbered(db, ability, reference) {
    const number = parseMatterNumber(reference)
    const undestroyed = matters.all(db, ability).where('destroyedOn', 'is', null)
    return number ? (await undestroyed.where((where) => where.and(number)).executeTakeFirst())?.id : undefined
  },
  async contents({db, keys}, requestedIds) {
    const groupOf = await loadJoinedGroupLookup(db)
    const all = requestedIds.map((id) => ({id, ids: groupOf(id).ids}))
    const {matters, petitioners, ...others} = await loadMatterRows(
      db,
      all.flatMap(({ids}) => ids),
    )
    const written = [
      ...matters.map(({id, title, what, spot}) => ({matterId: id, title, what, spot})),
      ...petitioners.map((row) => ({matterId: row.matterId, ...decryptPetitionerIdentity(keys, row)})),
      ...Object.values(others).flat(),
    ]
    const of = Map.groupBy(written, ({matterId}) => matterId)
    return all.map((each) => ({...each, words: each.ids.flatMap((id) => of.get(id) ?? []).flatMap(extractRowTexts)}))
  },
  lock: (tx, id) => matters.locked(tx, id, null),
  destroy: destroyMatter,
}
