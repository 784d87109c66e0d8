import type {Reader} from '#core'
import type {AgendaAnnex} from '#services/agenda-offers'
import {loadOfficialNames} from '../../official/official-records.store.ts'
import type {PostingColumns} from '../../tables.ts'
import {listOrderLines} from '../order.store.ts'
import type {OrderTable} from '../tables.ts'
import {loadPrintedValuesBeforeOrder} from '../values-before.store.ts'

export async function loadOrderTable(
  db: Reader,
  order: OrderTable,
): Promise<(AgendaAnnex & {places: number[]}) | null> {
  if (order.salaryRoundId !== null) return null
  const lines = await listOrderLines(db, order.id)
  const names = await loadOfficialNames(
    db,
    lines.map(({officialId}) => officialId),
  )
  const {postings} = await loadPrintedValuesBeforeOrder(db, lines, order)
  const rows = lines.map((line) => {
    const old = (postings.get(line.officialId) ?? {}) as Partial<PostingColumns>
    return [
      names.get(line.officialId),
      old.positionTitle,
      old.positionNumber,
      old.positionLevel,
      line.toPositionTitle,
      line.toPositionNumber,
      line.toPositionLevel,
    ].map((cell) => cell ?? '')
  })
  return {
    head: ['ชื่อ–นามสกุล', 'ตำแหน่งเดิม', 'เลขที่เดิม', 'ระดับเดิม', 'ตำแหน่งใหม่', 'เลขที่ใหม่', 'ระดับใหม่'],
    rows,
    places: lines.map(({place}) => place),
  }
}
