import {type Action, type Deps, differs, type Tx} from '#core'
import {conflict} from '#lib'
import {archiveIssued} from '#services/documents'
import {reviewSubject} from '../control.ts'
import type {ReportTable, ReviewTable} from '../tables.ts'
import {chiefAuditor, reportSheets} from './report.paper.ts'
import {reports, reviewOf, reviews} from './report.store.ts'
import {isOpen, type ReviewInput} from './report.ts'

/** Grows with every change of the report or of its review: the chief signs neither unseen. */
export const versionOfBoth = (report: ReportTable, review: ReviewTable | undefined): number =>
  report.version + (review?.version ?? 0)

async function lockForUpdate(tx: Tx, id: string, action: Action<'ControlReview'>) {
  const report = await reports.lockForUpdate(tx, id, 'read', null)
  tx.require(action, reviewSubject, report)
  if (!isOpen(report)) throw conflict('control.problem.goneUp')
  return {report, review: await reviewOf(tx.db, id)}
}

/** One that was signed has to be signed again. */
export async function writeReview(tx: Tx, id: string, input: ReviewInput, version: number) {
  const {report, review} = await lockForUpdate(tx, id, 'write')
  if ((review?.version ?? 0) !== version) throw conflict('refusal.changed')
  if (review && !differs(review, input)) return
  const draft = {...input, state: 'draft', signedOn: null, signature: null} as const
  await reviews.put(tx, review, {...draft, reportId: id, unitId: report.unitId}, 'written')
  if (report.state === 'reviewed') await reports.change(tx, report, {state: 'merged'}, 'review-withdrawn')
}

export async function signReview(tx: Tx, deps: Deps, id: string, version: number): Promise<void> {
  const {report, review} = await lockForUpdate(tx, id, 'sign')
  if (versionOfBoth(report, review) !== version) throw conflict('control.problem.changedUnseen')
  if (report.state !== 'merged' || !review) throw conflict('control.problem.nothingToSign')
  const signature = JSON.stringify([`(${tx.actor.name})`, chiefAuditor])
  await reviews.change(tx, review, {state: 'signed', signedOn: tx.today, signature}, 'signed')
  await reports.change(tx, report, {state: 'reviewed'}, 'reviewed')
  await archiveIssued(tx, deps, reportSheets[6], id, {on: tx.today})
}
