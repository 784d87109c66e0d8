// Compares an order with what committees decided about it. The result is stored with the order, because its papers are
// drawn without the committee module.
import {hash} from 'node:crypto'
import type {Reader} from '#core'
import {type Message, readJson} from '#lib'
import {summarizeAnnexRow} from '#services/agenda-offers'
import {unissuedOrderStates} from '../order.ts'
import type {CommitteeReview, OrderTable} from '../tables.ts'
import type {OrderHearing} from './draft.resolutions.ts'
import {loadOrderTable} from './draft.table.ts'

const hashRow = (cells: readonly string[]): string => hash('sha256', summarizeAnnexRow(cells), 'base64url').slice(0, 12)

/** `own` are the order's hearings, oldest first. By citing a doubtful resolution, HR states that it approves the order. */
export function serializeCommitteeReview(own: readonly OrderHearing[], cited: OrderHearing | undefined) {
  const objections = [...new Map(own.map((hearing) => [hearing.committeeId, hearing])).values()]
    .filter((hearing) => hearing.outcome !== 'approved' && !(hearing.outcome === 'doubtful' && hearing === cited))
    .map(({outcome, meeting}) => ({outcome, ...meeting}))
  const review: CommitteeReview = {objections, approvedRows: cited?.rows.map(hashRow) ?? null}
  return cited || objections.length > 0 ? JSON.stringify(review) : null
}

const objectionKeys: Record<string, string> = {
  refused: 'order.committee.refused',
  deferred: 'order.committee.deferred',
  noted: 'order.committee.noted',
  doubtful: 'order.committee.doubtful',
}

/** Warns of a committee that did not approve the order, and of each entry that the cited resolution does not cover. */
export async function listCommitteeWarnings(db: Reader, order: OrderTable): Promise<Message[]> {
  if (!order.committeeReview || !unissuedOrderStates.includes(order.state)) return []
  const {objections, approvedRows} = readJson(order.committeeReview)
  const approved = new Set(approvedRows)
  const table = approvedRows && (await loadOrderTable(db, order))
  const uncovered = (table?.rows ?? []).flatMap((cells, at) => {
    const [name = ''] = cells
    // A resolution of an earlier release covers names only.
    const isCovered = approved.has(hashRow(cells)) || approved.has(hashRow([name]))
    return isCovered ? [] : {key: 'order.committee.uncovered', values: {place: table?.places[at] ?? '', name}}
  })
  return [...objections.map(({outcome, ...values}) => ({key: objectionKeys[outcome] ?? '', values})), ...uncovered]
}
