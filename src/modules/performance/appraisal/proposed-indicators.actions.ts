// Keeps the indicators of an appraisal equal to those that the official owns in signed agreements, until somebody writes
// or agrees on the appraisal's own.
import {type RecordedEvent, readInBatches, type Tx} from '#core'
import {pluckIds} from '#lib'
import {scheduleJob} from '#services/jobs'
import {deleteAppraisalItems, insertAppraisalItems} from './appraisal.store.ts'
import {syncOfAllOpenRounds} from './appraisal.ts'
import type {AppraisedOfficial} from './forms.store.ts'
import {type AppraisalCreationContext, buildSegmentItems} from './new-form.ts'
import {listAgreementsOfOpenRounds, listSegmentsWithProposedIndicators} from './proposed-indicators.store.ts'
import {appraisalSegments} from './records.store.ts'
import type {AppraisalItemTable} from './tables.ts'

const toTermsKey = (items: AppraisalItemTable[]): string =>
  JSON.stringify(items.map(({indicatorId, name, target, weight}) => [indicatorId, name, target, weight]))

/** @returns The IDs of the appraisals whose indicators have changed. */
export async function syncProposedIndicators(tx: Tx, context: AppraisalCreationContext, people: AppraisedOfficial[]) {
  const byId = new Map(people.map((person) => [person.id, person]))
  const changed: string[] = []
  for (const {share, items} of await listSegmentsWithProposedIndicators(tx.db, context.round.id)) {
    const person = byId.get(share.officialId)
    const proposed = person && buildSegmentItems(context, person, share).filter(({kind}) => kind === 'result')
    if (!proposed || toTermsKey(proposed) === toTermsKey(items)) continue
    // The new version makes a form that shows the former indicators report a conflict.
    await appraisalSegments.update(tx, share, {})
    if (items.length > 0) await deleteAppraisalItems(tx.db, pluckIds(items))
    if (proposed.length > 0) await insertAppraisalItems(tx.db, proposed)
    changed.push(share.appraisalId)
  }
  return changed
}

const termsEventPattern = /\.(proposed|(half-|change-)?signed|change-undone|cancelled|(indicator-)?changed|weighed)$/

/** Schedules the update of the open appraisals when the signed indicators of their year may have changed. */
export async function scheduleSyncOfProposedIndicators({db}: Tx, events: readonly RecordedEvent[]): Promise<void> {
  const heard = events.filter(({type}) => termsEventPattern.test(type))
  const ids = new Set(heard.map(({subjectId}) => subjectId))
  const rows = await readInBatches(ids, (batch) => listAgreementsOfOpenRounds(db, batch))
  // A draft matters only if it has just become one again, because its signed paper was withdrawn.
  const isWithdrawn = (id: string) => heard.some(({type, subjectId}) => subjectId === id && type.endsWith('.changed'))
  if (rows.some(({id, state}) => state !== 'draft' || isWithdrawn(id))) await scheduleJob(db, syncOfAllOpenRounds)
}
