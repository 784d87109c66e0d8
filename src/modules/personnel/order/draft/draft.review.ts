// Compares an order with what committees decided about it. The result is stored with the order, because its papers are
// drawn without the committee module.
import {hash} from 'node:crypto'
import type {Reader} from '#core'
import {type Message, readJson} from '#lib'
import {summarizeAnnexRow} from '#services/agenda-offers'
import {redactPayInText} from '../hidden-pay.ts'
import {unissuedOrderStates} from '../order.ts'
import type {CommitteeReview, OrderTable} from '../tables.ts'
import type {OrderHearing, StandingResolutions} from './draft.resolutions.ts'
import {loadOrderTable} from './draft.table.ts'

export const hashResolutionText = (text = ''): string => hash('sha256', text, 'base64url').slice(0, 12)

const hashRow = (cells: readonly string[]): string => hashResolutionText(summarizeAnnexRow(cells))

export const readCommitteeReview = ({committeeReview}: Pick<OrderTable, 'committeeReview'>): CommitteeReview | null =>
  committeeReview ? readJson(committeeReview) : null

/** Whether the text of the cited resolution has changed since the order was submitted. */
export function isResolutionChangedSinceSubmission(order: OrderTable): boolean {
  const cited = readCommitteeReview(order)?.cited
  return cited?.current !== cited?.submitted
}

/** Returns the order's review with the cited resolution's present text to be taken as accepted. */
export function clearAcceptedText(order: OrderTable) {
  const review = readCommitteeReview(order)
  return review && JSON.stringify({...review, cited: review.cited && {...review.cited, accepted: null}})
}

function reviewCitedResolution(order: OrderTable, resolutions: StandingResolutions, isDoubtful: boolean) {
  const id = order.resolutionId ?? ''
  const stored = readCommitteeReview(order)?.cited
  const before = stored?.id === id ? stored : null
  const resolution = resolutions.get(id)
  if (!resolution) return before
  const {text, isSecret} = resolution
  const current = hashResolutionText(text)
  return {
    id,
    accepted: before?.accepted ?? current,
    submitted: before && order.state !== 'draft' ? before.submitted : current,
    current,
    isDoubtful,
    text: isSecret ? null : text,
  }
}

/** `hearings` are oldest first, and may include those of other orders. */
export function serializeCommitteeReview(
  order: OrderTable,
  hearings: readonly OrderHearing[],
  resolutions: StandingResolutions,
) {
  const own = hearings.filter(({orderId}) => orderId === order.id)
  const hearing = hearings.find(({resolutionId}) => resolutionId !== null && resolutionId === order.resolutionId)
  const objections = [...new Map(own.map((each) => [each.committeeId, each])).values()].filter(
    (each) => each.outcome !== 'approved' && !(each.outcome === 'doubtful' && each === hearing),
  )
  const review: CommitteeReview = {
    objections: objections.map(({outcome, meeting}) => ({outcome, ...meeting})),
    approvedRows: hearing?.rows.map(hashRow) ?? null,
    proposedNames: hearing?.outcome === 'doubtful' ? hearing.rows.map(([name = '']) => name) : [],
    uncitedId: objections.findLast(({outcome}) => outcome === 'doubtful')?.resolutionId ?? null,
    cited: reviewCitedResolution(order, resolutions, hearing?.outcome === 'doubtful'),
  }
  return review.cited || objections.length > 0 ? JSON.stringify(review) : null
}

const objectionKeys: Record<string, string> = {
  refused: 'order.committee.refused',
  deferred: 'order.committee.deferred',
  noted: 'order.committee.noted',
  doubtful: 'order.committee.doubtful',
}

/** Warns of a committee that did not approve the order, of a corrected resolution, and of each entry that it does not cover. */
export async function listCommitteeWarnings(db: Reader, order: OrderTable): Promise<Message[]> {
  if (!order.committeeReview || !unissuedOrderStates.includes(order.state)) return []
  const {objections, approvedRows, cited} = readJson(order.committeeReview)
  const approved = new Set(approvedRows)
  const table = approvedRows && (await loadOrderTable(db, order))
  const uncovered = (table?.rows ?? []).flatMap((cells, at) => {
    const [name = ''] = cells
    // A resolution of an earlier release covers names only.
    const isCovered = approved.has(hashRow(cells)) || approved.has(hashRow([name]))
    return isCovered ? [] : {key: 'order.committee.uncovered', values: {place: table?.places[at] ?? '', name}}
  })
  // HR has cited words that may hold somebody back, and has taken nobody out.
  const count = table?.rows.length ?? 0
  const isUnheeded = cited?.isDoubtful && count > 0 && count >= approved.size
  return [
    ...(isUnheeded ? [{key: 'order.committee.unheeded', values: {count}}] : []),
    ...objections.map(({outcome, ...values}) => ({key: objectionKeys[outcome] ?? '', values})),
    ...(cited?.accepted === cited?.current ? [] : [{key: 'order.committee.reworded'}]),
    ...uncovered,
  ]
}

/** Lists the warnings for the signer, and quotes the cited resolution if it is not a plain approval or was corrected. */
export async function listCommitteeRemarksForSigner(db: Reader, order: OrderTable): Promise<Message[]> {
  const warnings = await listCommitteeWarnings(db, order)
  const cited = unissuedOrderStates.includes(order.state) && readCommitteeReview(order)?.cited
  if (!cited || (!cited.isDoubtful && cited.accepted === cited.current)) return warnings
  if (cited.text === null) return [...warnings, {key: 'order.committee.secretText'}]
  const text = await redactPayInText(db, order, cited.text.replace(/\s+/g, ' '))
  const remaining = new Set((await loadOrderTable(db, order))?.rows.map(([name]) => name))
  const names = (readCommitteeReview(order)?.proposedNames ?? []).filter((name) => !remaining.has(name)).join(', ')
  return [
    ...warnings,
    {key: 'order.committee.quoted', values: {text}},
    ...(names ? [{key: 'order.committee.takenOut', values: {names}}] : []),
  ]
}
