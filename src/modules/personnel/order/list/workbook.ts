// The list of orders as a workbook, with the same rows in the same order as on the page.

import type {Ability, Deps, Translate} from '#core'
import {idsOf} from '#lib'
import type {WrittenCell} from '#lib/sheets'
import type {Sheet} from '#services/lists'
import type {Place} from '../../position/position-list.ts'
import {countLines} from '../order.store.ts'
import {writtenOrder} from '../order.ts'
import {kindText, reinstatementsIn} from '../reinstatement.ts'
import type {OrderTable} from '../tables.ts'
import {listOrders} from './list.store.ts'
import type {OrderFilter} from './list.ts'

const stretch = 500

const columns = [
  'number',
  'subject',
  'kindTitle',
  'issuer',
  'originTitle',
  'orderedOn',
  'signedByName',
  'signedByPost',
  'effectiveOn',
  'people',
  'stateTitle',
] as const

/** `unitId` is the province under which the export is recorded in the trail. */
export function ordersSheet({db}: Deps, ability: Ability, filter: OrderFilter, unitId: string, t: Translate): Sheet {
  async function* rows(): AsyncGenerator<WrittenCell[], undefined> {
    for (let from: Place | null = null; ; ) {
      const some: OrderTable[] = await listOrders(db, ability, filter, {from, limit: stretch})
      const counts = await countLines(db, idsOf(some))
      const reinstatements = await reinstatementsIn(db, some)
      for (const row of some) yield cellsOf(row, counts.get(row.id) ?? 0, reinstatements.has(row.id), t)
      const last = some.at(-1)
      if (!last || some.length < stretch) return
      from = {id: last.id, key: last.effectiveOn}
    }
  }
  return {
    name: t('order.title'),
    sheet: t('order.nav'),
    headings: columns.map((column) => t(`order.${column}`)),
    rows: rows(),
    count: null,
    eventOf: (count) => ({
      type: 'personnel.order.exported',
      subject: 'Unit',
      subjectId: unitId,
      unitId,
      after: {rows: count},
    }),
  }
}

const cellsOf = (row: OrderTable, people: number, isReinstatement: boolean, t: Translate): WrittenCell[] => [
  writtenOrder(row),
  row.subject,
  kindText(row.kind, isReinstatement, t),
  row.issuer,
  t(`order.origin.${row.origin}`),
  row.orderedOn === null ? null : {date: row.orderedOn},
  row.signedByName,
  row.signedByPost,
  {date: row.effectiveOn},
  people,
  t(`order.state.${row.state}`),
]
