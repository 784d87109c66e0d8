// The disposal list document (บัญชีหนังสือขอทำลาย). It identifies records only by number, because it is kept after they
// are destroyed.

import {translator} from '#core'
import {conflict} from '#lib'
import {type ApprovalKind, cell, type DocumentBlock, figure, heading, ownDuty} from '#services/approvals'
import {shippedBody} from '#services/documents'
import {type Day, formatDay} from '#thai'
import {disposalById, disposals, linesOf} from './retention.store.ts'
import {
  type DisposalTable,
  disposalPath,
  disposalSubject,
  isProposable,
  type LineTable,
  listNumber,
  minimumPeriodText,
  retainedUntil,
} from './retention.ts'

const thai = translator('th')
const short = (day: Day) => formatDay(day, 'th', 'short')

export const listTitle = (list: DisposalTable): string => thai('disposal.title', {number: listNumber(list)})

/**
 * Builds the table of records on a disposal list. If `fateOf` is passed, a last column shows the outcome for each
 * record.
 */
export const listTable = (
  list: DisposalTable,
  rows: LineTable[],
  fateOf?: (row: LineTable) => string,
): DocumentBlock => ({
  kind: 'table',
  head: [figure('ลำดับที่'), ...['เลขทะเบียน', 'วันที่เรื่องยุติ', 'เก็บถึงวันที่', ...(fateOf ? ['การพิจารณา'] : [])].map(cell)],
  rows: rows.map((row, at) => [
    figure(String(at + 1)),
    ...[row.reference, short(row.endedOn), short(retainedUntil(row.endedOn, list.years))].map(cell),
    ...(fateOf ? [cell(fateOf(row))] : []),
  ]),
})

const shipped = `
  ได้สำรวจ{ประเภทข้อมูล}ที่เก็บไว้ในระบบแล้ว พบว่าครบอายุการเก็บ {อายุการเก็บ} ปี จำนวน {จำนวนรายการ} รายการ ตามบัญชีนี้ เมื่อทำลายแล้วจะเรียกคืนไม่ได้ รายการที่ถูกระงับการทำลายในภายหลังจะไม่ถูกทำลาย
  {บัญชีหนังสือขอทำลาย}
  จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติให้ทำลาย`

const states = {approved: 'approved', returned: 'returned', rejected: 'rejected'} as const

export const proposedList: ApprovalKind = {
  label: 'disposal.one',
  subject: disposalSubject,
  routes: [
    {
      id: 'governor',
      label: 'role.governor',
      steps: [
        {office: 'head-of-office', kind: 'opinion'},
        {office: 'governor', kind: 'decision'},
      ],
    },
    {id: 'direct', label: 'role.governor', steps: [{office: 'governor', kind: 'decision'}]},
  ],
  href: disposalPath,
  stake: ownDuty,
  doubt: async (_db, _id, t) => minimumPeriodText(t),
  async draw(db, id) {
    const list = await disposalById(db, id)
    if (!list) return null
    const rows = await linesOf(db, id)
    const body = shippedBody({
      kind: 'disposal-list-request',
      unitId: list.unitId,
      shipped,
      required: {
        ประเภทข้อมูล: thai(`retention.kind.${list.kind}`),
        อายุการเก็บ: String(list.years),
        จำนวนรายการ: String(rows.length),
        บัญชีหนังสือขอทำลาย: [heading(listTitle(list)), listTable(list, rows)],
      },
    })
    return {
      unitId: list.unitId,
      unitName: 'สำนักงานจังหวัด',
      title: `ขออนุมัติทำลายตาม${listTitle(list)}`,
      amount: null,
      ...body,
    }
  },
  async requireAuthor(_, db, {ability}, id) {
    const list = await disposals.require(db, ability, id, 'edit')
    const record = {subject: disposalSubject, subjectId: id, unitId: list.unitId}
    return {record, href: disposalPath(id), stage: isProposable(list) ? 'draft' : 'frozen'}
  },
  async reopen(tx, id) {
    const list = await disposals.locked(tx, id, null)
    // Only an approved list can be reopened, because the records of an unapproved list may be on another list by now.
    if (list.state !== 'approved' || list.archives !== null) throw conflict('decision.problem.tookEffect')
    await disposals.change(tx, list, {state: 'proposed', approvedOn: null}, 'proposed')
  },
  async ended(tx, id, {state: ending, on, words: text}) {
    const state = states[ending as keyof typeof states] ?? 'given-up'
    const changes = {state, approvedOn: state === 'approved' ? on : null}
    await disposals.change(tx, await disposals.locked(tx, id, null), changes, state, text ? {reason: text} : {})
  },
}
