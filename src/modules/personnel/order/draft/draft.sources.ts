// Keeps a draft order equal to the records from which it was filled. A value that HR has changed by hand stays.
import {type Deps, type Listener, loadRecordEvents, type RecordedEvent, rowById, type Tx} from '#core'
import {fullName} from '#thai'
import {orderLines, orders} from '../order.store.ts'
import type {OrderLineTable} from '../tables.ts'
import {citeResolutions} from './draft.resolutions.ts'
import {listDraftsCitingResolution, listOwnDraftLines} from './draft.sources.store.ts'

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

/** Rewrites the citation of each draft order whose resolution has changed, and removes that of a withdrawn one. */
export async function followCitedResolutions(tx: Tx, deps: Deps) {
  const drafts = await listDraftsCitingResolution(tx.db)
  if (drafts.length === 0) return
  const citations = await citeResolutions(
    deps,
    tx.db,
    drafts.flatMap(({resolutionId}) => resolutionId ?? []),
  )
  if (!citations) return
  for (const {id, resolutionId, resolutionCited} of drafts) {
    const words = citations.get(resolutionId ?? '') ?? null
    if (words === resolutionCited) continue
    const changes = {resolutionId: words === null ? null : resolutionId, resolutionCited: words}
    await orders.change(tx, await orders.locked(tx, id, null), changes, 'resolution-cited')
  }
  await tx.flush()
}

const backToDraftEvents = ['personnel.order.returned', 'personnel.order.recalled']

/** Updates the citation of an order that is a draft again. Its resolution may have changed while it was submitted. */
export const followCitationOfReturnedOrder = (deps: Deps): Listener => ({
  hears: ['Order'],
  async listen(tx, events) {
    if (events.some(({type}) => backToDraftEvents.includes(type))) await followCitedResolutions(tx, deps)
  },
})
