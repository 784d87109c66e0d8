import {type Reader, readInBatches} from '#core'
import {pluckIds} from '#lib'
import {type DatedSignature, selectPaperSignatures} from '#services/signatures'
import {followMergers} from '../../fieldwork/report/agency-letter.ts'

type AgencyOfUnit = {unitId: string; agencyId: string}

/** Lists the IDs of a unit's findings at an agency, at its successor, and at the other agencies merged into either. */
async function listAgencyFindingIds(db: Reader, {unitId, agencyId}: AgencyOfUnit): Promise<string[]> {
  const addresseeId = await followMergers(db, agencyId)
  const ofUnit = db.selectFrom('finding').where('unitId', '=', unitId)
  const agencyIds = [addresseeId]
  for (const row of await ofUnit.select('agencyId').distinct().execute())
    if ((await followMergers(db, row.agencyId)) === addresseeId) agencyIds.push(row.agencyId)
  return pluckIds(await ofUnit.select('id').where('agencyId', 'in', agencyIds).execute())
}

/** A reply as its entries on the findings, in the order in which they were recorded. */
type RecordedReply = [DatedSignature, ...DatedSignature[]]

/** Lists an agency's replies, newest first. Entries with the same date, number and signer are one reply. */
export async function listAgencyReplies(db: Reader, agency: AgencyOfUnit): Promise<RecordedReply[]> {
  const entries = await readInBatches(await listAgencyFindingIds(db, agency), (ids) =>
    selectPaperSignatures(db)
      .where('subjectId', 'in', ids)
      .where('act', 'in', ['agency-answered', 'agency-progressed'])
      .where('withdrawnOn', 'is', null),
  )
  const ordered = entries.sort((one, other) => (one.id < other.id ? -1 : 1))
  const replies = Map.groupBy(ordered, ({doneOn, paperNumber, signer}) => JSON.stringify([doneOn, paperNumber, signer]))
  return [...replies.values()].reverse() as RecordedReply[]
}

export const findReplyWithEntry = (replies: readonly RecordedReply[], entryId: string) =>
  replies.find((reply) => reply.some(({id}) => id === entryId))
