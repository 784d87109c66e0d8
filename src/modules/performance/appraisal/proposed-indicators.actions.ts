// Keeps the indicators of an appraisal equal to those that the official owns in signed agreements, until somebody writes
// or agrees on the appraisal's own. After that, its forms show the differences.
import {type Reader, type RecordedEvent, readInBatches, type Tx} from '#core'
import {type Message, pluckIds} from '#lib'
import {scheduleJob} from '#services/jobs'
import {deleteAppraisalItems, insertAppraisalItems} from './appraisal.store.ts'
import {syncOfAllOpenRounds} from './appraisal.ts'
import {type AppraisedOfficial, loadIndicatorsByOwner} from './forms.store.ts'
import {loadAppraisalHierarchy} from './hierarchy.store.ts'
import {type AppraisalCreationContext, buildSegmentItems, listOwnedIndicators} from './new-form.ts'
import {listAgreementsOfOpenRounds, listSegmentsWithProposedIndicators} from './proposed-indicators.store.ts'
import {appraisalSegments} from './records.store.ts'
import type {AppraisalSegmentData} from './share.page.ts'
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

/**
 * Lists how a segment's indicators differ from those that the official now owns in signed agreements. It names only what
 * the segment would show if nobody had edited it. Weights and additional indicators are the parties' own choice.
 */
export async function listIndicatorDifferences(db: Reader, {form, share, items}: AppraisalSegmentData) {
  const indicators = await loadIndicatorsByOwner(db, form.fiscalYear, share.officialId)
  const owned =
    indicators.size > 0
      ? listOwnedIndicators({indicators, house: await loadAppraisalHierarchy(db, share.unitId, share)}, share)
      : []
  const results = items.filter(({kind}) => kind === 'result')
  const differences: Message[] = []
  const matched = new Set<AppraisalItemTable>()
  for (const {id, name, target} of owned) {
    const item = results.find(({indicatorId}) => indicatorId === id) ?? results.find((each) => each.name === name)
    const values = {name, target: target ?? '-'}
    if (!item) differences.push({key: 'appraisal.difference.missing', values})
    else if (item.name !== name || item.target !== target)
      differences.push({key: 'appraisal.difference.changed', values: {...values, own: item.name}})
    if (item) matched.add(item)
  }
  for (const {name} of results.filter((item) => item.indicatorId !== null && !matched.has(item)))
    differences.push({key: 'appraisal.difference.gone', values: {name}})
  return differences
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
