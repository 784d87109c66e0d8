// Keeps a draft order equal to the records from which it was filled. A value that HR has changed by hand stays.
import {type Deps, hasChangedFields, type Listener, loadRecordEvents, type RecordedEvent, rowById, type Tx} from '#core'
import {pluckIds} from '#lib'
import {fullName} from '#thai'
import {orderLines, orders} from '../order.store.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {citeResolutions, listOrderHearings, type OrderHearing, type StandingResolutions} from './draft.resolutions.ts'
import {serializeCommitteeReview} from './draft.review.ts'
import {listOwnDraftLines, listUnissuedOwnOrders} from './draft.sources.store.ts'

/** The fields of a position's events, each with the position's column and the entry's copy of it. */
const positionCopies = [
  ['positionNumber', 'number', 'toPositionNumber'],
  ['positionTitle', 'title', 'toPositionTitle'],
  ['positionType', 'positionType', 'toPositionType'],
  ['unitId', 'unitId', 'toUnitId'],
] as const

const followedFields: Record<string, readonly string[]> = {
  Official: ['title', 'firstName', 'surname'],
  Position: positionCopies.map(([field]) => field),
}

/** Reads the values that the followed fields of a record had before their latest change. */
async function loadFormerValues({db}: Tx, {subject, subjectId}: RecordedEvent): Promise<Record<string, unknown>> {
  const changes = (await loadRecordEvents(db, subject, subjectId)).map(({payload}) => payload?.before ?? {})
  return changes.find((before) => followedFields[subject]?.some((field) => field in before)) ?? {}
}

async function followPosition(tx: Tx, event: RecordedEvent, line: OrderLineTable): Promise<void> {
  const position = await rowById(tx.db, 'position', event.subjectId)
  const former = await loadFormerValues(tx, event)
  const stale = positionCopies.filter(([field, , copy]) => field in former && former[field] === line[copy])
  if (!position || stale.length === 0) return
  const {unitId} = await orders.locked(tx, line.orderId, null)
  const changes = Object.fromEntries(stale.map(([, column, copy]) => [copy, position[column]]))
  await orderLines.change(tx, line, changes, 'line-changed', {unitId, after: {officialId: line.officialId}})
}

async function followName(tx: Tx, event: RecordedEvent, {orderId}: OrderLineTable): Promise<void> {
  const official = await rowById(tx.db, 'official', event.subjectId)
  if (!official) return
  const formerName = fullName({...official, ...(await loadFormerValues(tx, event))})
  const order = await orders.locked(tx, orderId, null)
  // The spaces keep a name from matching the beginning of a longer one.
  const subject = `${order.subject} `.replace(`${formerName} `, () => `${fullName(official)} `).trimEnd()
  if (subject !== order.subject && subject.length <= maxSubjectLength)
    await orders.change(tx, order, {subject}, 'heading-changed')
}

const maxSubjectLength = 200

/** Carries a changed position into the entries that name it, and a changed name into the subject. */
export const followDraftSources: Listener = {
  hears: Object.keys(followedFields),
  async listen(tx, events) {
    const changes = events.filter(({subject, changedFields}) =>
      changedFields?.some((field) => followedFields[subject]?.includes(field)),
    )
    if (changes.length === 0) return
    const byId = new Map(changes.map((event) => [event.subjectId, event]))
    for (const line of await listOwnDraftLines(tx.db)) {
      const ofPosition = byId.get(line.toPositionId ?? '')
      const ofOfficial = byId.get(line.officialId)
      if (ofPosition) await followPosition(tx, ofPosition, line)
      if (ofOfficial) await followName(tx, ofOfficial, line)
    }
    await tx.flush()
  },
}

/**
 * Chooses the resolution that a draft cites. It is the latest one on the draft itself, if that is a plain approval. A citation
 * that HR chose stays for as long as its resolution stands, and one that HR removed stays away.
 */
function chooseCitation(draft: OrderTable, own: readonly OrderHearing[], citations: StandingResolutions) {
  const cited = draft.resolutionId
  // Only HR can have cited a doubtful resolution in a draft of an earlier release, which has no review.
  const isEarlierChoice =
    !draft.committeeReview && own.some(({resolutionId, outcome}) => resolutionId === cited && outcome === 'doubtful')
  const isCitationChosen = isEarlierChoice ? 1 : (draft.isCitationChosen ?? null)
  const isChosen = isCitationChosen === 1 || (cited !== null && !own.some(({resolutionId}) => resolutionId === cited))
  if (isChosen && (cited === null || citations.has(cited)))
    return {resolutionId: cited, resolutionCited: citations.get(cited ?? '')?.words ?? null, isCitationChosen}
  const latest = own.findLast(({resolutionId}) => resolutionId !== null)
  const resolutionId = latest?.outcome === 'approved' ? latest.resolutionId : null
  return {resolutionId, resolutionCited: citations.get(resolutionId ?? '')?.words ?? null, isCitationChosen: null}
}

/** Updates the citation of each draft, and what every order that is not issued yet knows of the committees' decisions. */
export async function followCitedResolutions(tx: Tx, deps: Deps) {
  const unissued = await listUnissuedOwnOrders(tx.db)
  if (unissued.length === 0) return
  const listResolutionIds = (rows: {resolutionId: string | null}[]) => rows.flatMap((row) => row.resolutionId ?? [])
  const hearings = await listOrderHearings(deps, tx.db, pluckIds(unissued), listResolutionIds(unissued))
  const citations =
    hearings && (await citeResolutions(deps, tx.db, ['', ...listResolutionIds([...unissued, ...hearings])]))
  if (!citations) return
  for (const order of unissued) {
    const own = hearings.filter(({orderId}) => orderId === order.id)
    const citation =
      order.state === 'draft' ? chooseCitation(order, own, citations) : {resolutionId: order.resolutionId}
    const changes = {
      ...citation,
      committeeReview: serializeCommitteeReview({...order, ...citation}, hearings, citations),
    }
    if (!hasChangedFields(order, changes)) continue
    const verb = hasChangedFields(order, citation) ? 'resolution-cited' : 'reviewed-by-committee'
    await orders.change(tx, await orders.locked(tx, order.id, null), changes, verb)
  }
  await tx.flush()
}

const citationEvents = ['drafted', 'resolution-cited', 'proposed', 'returned', 'recalled'].map(
  (verb) => `personnel.order.${verb}`,
)

/** Follows a citation that HR enters, and an order that is a draft again after its resolution may have changed. */
export const followOrderCitations = (deps: Deps): Listener => ({
  hears: ['Order'],
  async listen(tx, events) {
    if (events.some(({type}) => citationEvents.includes(type))) await followCitedResolutions(tx, deps)
  },
})
