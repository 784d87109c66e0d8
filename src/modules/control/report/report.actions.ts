import type {z} from 'zod'
import {assertUnchanged, type Deps, differs, type Reader, unlessThere, type Work} from '#core'
import {conflict, invalidField} from '#lib'
import {type DirectoryUnit, directoryOn, isGroup} from '#modules/personnel'
import {propose} from '#services/approvals'
import {type Day, fiscalYearEnd} from '#thai'
import {assessments, assessmentsOf, rowsOfReport} from '../assessment/assessment.store.ts'
import {matters} from '../control.ts'
import type {AssessmentTable, ReportTable} from '../tables.ts'
import {reports, reviewOf, reviews} from './report.store.ts'
import {isOpen, type Merged, mergedOf, type mergeInput, verdictOf} from './report.ts'

type Call = {dueOn: Day; agencies: string[]}

/** The agencies that can be called, in the order of the office. */
export const agenciesOf = async (db: Reader, provinceId: string): Promise<DirectoryUnit[]> =>
  [...(await directoryOn(db)).values()].filter(
    (unit) => unit.provinceId === provinceId && unit.id !== provinceId && !isGroup(unit) && unit.closedOn === null,
  )

async function call(work: Work, report: Pick<ReportTable, 'id' | 'unitId' | 'fiscalYear'>, ids: string[]) {
  const {id: reportId, unitId: provinceId, fiscalYear} = report
  const called = (await agenciesOf(work.db, provinceId)).filter(({id}) => ids.includes(id))
  if (called.length < ids.length) throw invalidField('agencies', 'form.choiceUnknown')
  const drafts = called.map(({id: unitId}) => ({unitId, provinceId, reportId, fiscalYear, state: 'draft' as const}))
  if (drafts.length > 0) await assessments.addAll(work, drafts, 'called')
}

export async function callAgencies(work: Work, unitId: string, given: Call & {fiscalYear: number}): Promise<string> {
  const {fiscalYear, dueOn} = given
  const execute = () => reports.add(work, 'keep', {unitId, fiscalYear, dueOn, state: 'collecting'}, 'called')
  const id = await unlessThere({execute}, () => invalidField('fiscalYear', 'control.problem.there'))
  await call(work, {id, unitId, fiscalYear}, given.agencies)
  return id
}

export const isBegun = ({version}: AssessmentTable): boolean => version > 1

export const isUntouched = (report: ReportTable, called: readonly AssessmentTable[]): boolean =>
  mergedOf(report) === null && !called.some(isBegun)

async function openReport(work: Work, id: string, version: number): Promise<ReportTable> {
  const report = await reports.held(work, id, 'keep', null)
  if (!isOpen(report)) throw conflict('control.problem.goneUp')
  assertUnchanged(report, version)
  return report
}

/** An agency that has begun stays called. */
export async function changeCall(work: Work, id: string, {dueOn, agencies}: Call, version: number): Promise<void> {
  const report = await openReport(work, id, version)
  const called = await assessmentsOf(work.db, id)
  const spared = called.filter((it) => !isBegun(it) && !agencies.includes(it.unitId))
  const added = agencies.filter((unitId) => !called.some((it) => it.unitId === unitId))
  if (called.length + added.length === spared.length) throw invalidField('agencies', 'form.choiceRequired')
  for (const {agency: _, ...assessment} of spared) await assessments.remove(work, assessment, 'spared')
  await call(work, report, added)
  await reports.change(work, report, {dueOn}, 'call-changed')
  if (spared.length + added.length > 0) await collectAnew(work, {...report, dueOn, version: version + 1})
}

/** For a year that was called by mistake. @throws Refusal conflict: an agency has begun, or it is merged */
export async function withdrawCall(work: Work, id: string, version: number): Promise<void> {
  const report = await openReport(work, id, version)
  const called = await assessmentsOf(work.db, id)
  if (!isUntouched(report, called)) throw conflict('control.problem.begun')
  for (const {agency: _, ...assessment} of called) await assessments.remove(work, assessment, 'spared')
  await reports.remove(work, report, 'withdrawn')
}

async function voidReview(work: Work, report: ReportTable): Promise<void> {
  const review = await reviewOf(work.db, report.id)
  if (review?.state !== 'signed') return
  await reviews.change(work, review, {state: 'void'}, 'voided')
  reports.tell(work, report, 'review-voided')
}

/** What the locked report rests on has changed: it has to be merged again, and its review no longer holds. */
export async function collectAnew(work: Work, report: ReportTable): Promise<void> {
  if (report.state === 'collecting') await reports.update(work, report, {})
  else await reports.change(work, report, {state: 'collecting'}, 'reopened')
  await voidReview(work, report)
}

/** What the agencies have sent. */
export async function toMerge(db: Reader, reportId: string) {
  const [called, rows] = [await assessmentsOf(db, reportId), await rowsOfReport(db, reportId)]
  const sent = called.filter(({state}) => state === 'submitted')
  const lines = sent.flatMap(({id, agency}) =>
    rows
      .filter(({assessmentId}) => assessmentId === id)
      .map(({recordedAt: _at, recordedByName: _by, version: _, ...row}) => ({...row, agency})),
  )
  return {sent, lines, missing: called.filter(({state}) => state !== 'submitted').map(({agency}) => agency)}
}

export async function mergeReport(work: Work, id: string, given: z.output<typeof mergeInput>, version: number) {
  const report = await openReport(work, id, version)
  const {rows: chosen, verdict: said, ...texts} = given
  const verdict = said ?? verdictOf(mergedOf(report))
  const {sent, lines, missing} = await toMerge(work.db, id)
  const rows = lines.filter((row) => chosen.includes(row.id))
  if (rows.length < chosen.length) throw invalidField('rows', 'form.choiceUnknown')
  const leftOut = lines.filter((row) => !chosen.includes(row.id))
  const province = (await directoryOn(work.db)).get(report.unitId)?.name ?? ''
  const merged: Merged = {province, rows, leftOut: leftOut.map((row) => row.id), sent: sent.length, missing}
  if (verdict === 'inadequate') merged.inadequate = true
  const changes = {...texts, content: JSON.stringify(merged)}
  if (report.state !== 'collecting' && !differs(report, changes)) return
  const after = {verdict, rowsMerged: rows.length, ...(leftOut.length > 0 && {leftOut: leftOut.map(({risk}) => risk)})}
  await reports.change(work, report, {...changes, state: 'merged'}, 'merged', {after})
  await voidReview(work, report)
}

type Proposal = {route: string | null; note: string | null}

/** @returns the id of the paper. @throws Refusal conflict: no review holds for it, or its year is not over */
export async function proposeReport(work: Work, deps: Deps, id: string, given: Proposal, version: number) {
  const report = await openReport(work, id, version)
  if (report.state !== 'reviewed') throw conflict('control.problem.notReviewed')
  if (work.today < fiscalYearEnd(report.fiscalYear)) throw conflict('control.problem.yearNotOver')
  await reports.change(work, report, {state: 'proposed'}, 'proposed')
  return propose(work, deps, {matter: matters.certificate, subjectId: id, ...given})
}

/** Also puts right a letter or a day that was mistyped. */
export async function sendReport(work: Work, id: string, given: {letter: string; sentOn: Day}, version: number) {
  const report = await reports.held(work, id, 'keep', version)
  if (report.signedOn === null) throw conflict('control.problem.notSigned')
  await reports.change(work, report, {...given, state: 'sent'}, 'sent')
}
