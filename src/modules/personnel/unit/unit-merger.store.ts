// Moves all people of a unit to another. Takes one statement for each table, however many people there are.

import {inBatches, insertMany, lockRow, type Writer} from '#core'
import {newId, pluckIds} from '#lib'
import type {Day} from '#thai'
import {supersedeDatedRows} from '../official/official-file.store.ts'
import type {OfficialHistoryRow, PostingColumns} from '../tables.ts'

type Move = {from: string; to: string; since: Day; left: string}

/**
 * Moves all serving officials of a unit, and all its future postings, to another unit.
 * @returns each official with their start date in the new unit: the merger date, or their arrival date if that is later
 */
export async function moveMergedUnitStaff(
  {db, now}: {db: Writer; now: string},
  {from, to, since, left}: Move,
): Promise<{id: string; since: Day}[]> {
  const query = db.selectFrom('official').select('id').where('unitId', '=', from).where('status', '<>', left)
  const people = new Set((await lockRow(db, query).execute()).map(({id}) => id))
  const postings = await db
    .selectFrom('officialPosting')
    .selectAll()
    .where('unitId', '=', from)
    .where('supersededAt', 'is', null)
    .orderBy('validFrom')
    .orderBy('id')
    .execute()
  const inForce = new Map(postings.filter((row) => row.pending === 0).map((row) => [row.officialId, row]))
  const toCome = postings.filter((row) => row.pending === 1)
  const moves = [...people].map((id) => moveOf(id, inForce.get(id), since))
  const added = [...moves.map((move) => move.added), ...toCome.map((row) => ({...row, id: newId()}))]
  const superseded = [...moves.flatMap((move) => move.superseded ?? []), ...pluckIds(toCome)]
  await supersedeDatedRows(db, 'posting', superseded, now)
  await insertMany(
    db,
    'officialPosting',
    added.map((row) => ({...row, unitId: to, recordedAt: now})),
  )
  await inBatches([...people], (batch) =>
    db
      .updateTable('official')
      .set((official) => ({unitId: to, changedAt: now, version: official('version', '+', 1)}))
      .where('id', 'in', batch)
      .execute(),
  )
  return moves.map(({added: {officialId, validFrom}}) => ({id: officialId, since: validFrom ?? since}))
}

type Posting = OfficialHistoryRow & PostingColumns

/**
 * Builds the posting that an official gets when their unit is merged into another. It normally starts on the merger
 * date, `since`. If the existing posting starts on or after that date, the new one replaces it and keeps its start
 * date.
 */
function moveOf(
  officialId: string,
  posting: Posting | undefined,
  since: Day,
): {added: Posting; superseded: string | null} {
  if (!posting) throw new Error(`official ${officialId} stands in a unit without a posting there`)
  const cameLater = posting.validFrom !== null && posting.validFrom >= since
  const validFrom = cameLater ? posting.validFrom : since
  return {added: {...posting, id: newId(), validFrom}, superseded: cameLater ? posting.id : null}
}
