// The disposal list document (บัญชีหนังสือขอทำลาย). It identifies records only by number, because it is kept after they
// are destroyed.

import {translator} from '#core'
import {conflict} from '#lib'
import {
  type ApprovalKind,
  assessDutyWaiverConflictOfInterest,
  codedFact,
  documentCell,
  headingBlock,
  numericCell,
} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentBlock} from '#services/documents'
import {type Day, formatDay} from '#thai'
import {disposalById, disposals, listDisposalLines} from './retention.store.ts'
import {
  calculateRetentionEndDate,
  canSubmitDisposalList,
  type DisposalLineTable,
  type DisposalTable,
  disposalPath,
  disposalSubject,
  formatDisposalNumber,
  formatMinimumRetentionPeriod,
} from './retention.ts'

const thai = translator('th')
const formatShortDate = (day: Day) => formatDay(day, 'th', 'short')

export const disposalListTitle = (list: DisposalTable): string =>
  thai('disposal.title', {number: formatDisposalNumber(list)})

/**
 * Builds the table of records on a disposal list. If `fateOf` is passed, a last column shows the outcome for each
 * record.
 */
export const buildDisposalListTable = (
  list: DisposalTable,
  rows: DisposalLineTable[],
  fateOf?: (row: DisposalLineTable) => string,
): DocumentBlock => ({
  kind: 'table',
  head: [
    numericCell('ลำดับที่'),
    ...['เลขทะเบียน', 'วันที่เรื่องยุติ', 'เก็บถึงวันที่', ...(fateOf ? ['การพิจารณา'] : [])].map(documentCell),
  ],
  rows: rows.map((row, at) => [
    numericCell(String(at + 1)),
    ...[
      row.reference,
      formatShortDate(row.endedOn),
      formatShortDate(calculateRetentionEndDate(row.endedOn, list.years)),
    ].map(documentCell),
    ...(fateOf ? [documentCell(fateOf(row))] : []),
  ]),
})

const defaultWording = `
  ได้สำรวจ{ประเภทข้อมูล}ที่เก็บไว้ในระบบแล้ว พบว่าครบอายุการเก็บ {อายุการเก็บ} ปี จำนวน {จำนวนรายการ} รายการ ตามบัญชีนี้ เมื่อทำลายแล้วจะเรียกคืนไม่ได้ รายการที่ถูกระงับการทำลายในภายหลังจะไม่ถูกทำลาย
  {บัญชีหนังสือขอทำลาย}
  จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติให้ทำลาย`

const states = {approved: 'approved', returned: 'returned', rejected: 'rejected'} as const

export const disposalApprovalKind: ApprovalKind = {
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
  stake: assessDutyWaiverConflictOfInterest,
  doubt: async (_db, _id, t) => formatMinimumRetentionPeriod(t),
  async draw(db, id) {
    const list = await disposalById(db, id)
    if (!list) return null
    const rows = await listDisposalLines(db, id)
    const body = buildBodyFromStandardWording({
      kind: 'disposal-list-request',
      unitId: list.unitId,
      shipped: defaultWording,
      required: {
        ประเภทข้อมูล: thai(`retention.kind.${list.kind}`),
        อายุการเก็บ: String(list.years),
        จำนวนรายการ: String(rows.length),
        บัญชีหนังสือขอทำลาย: [headingBlock(disposalListTitle(list)), buildDisposalListTable(list, rows)],
      },
    })
    return {
      unitId: list.unitId,
      unitName: 'สำนักงานจังหวัด',
      title: `ขออนุมัติทำลายตาม${disposalListTitle(list)}`,
      amount: null,
      ...body,
      facts: {
        ประเภทข้อมูล: codedFact(list.kind, thai(`retention.kind.${list.kind}`)),
        บัญชีหนังสือขอทำลาย: rows.map(({id, reference, endedOn}) => ({
          id,
          เลขทะเบียน: reference,
          วันที่เรื่องยุติ: formatShortDate(endedOn),
        })),
      },
    }
  },
  async requireAuthor(_, db, {ability}, id) {
    const list = await disposals.require(db, ability, id, 'edit')
    const record = {subject: disposalSubject, subjectId: id, unitId: list.unitId}
    return {record, href: disposalPath(id), stage: canSubmitDisposalList(list) ? 'draft' : 'frozen'}
  },
  async reopen(tx, id) {
    const list = await disposals.locked(tx, id, null)
    // Only an approved list of records to destroy can be reopened. If the list was not approved, its records may have
    // been put on another list since.
    if (list.state !== 'approved' || list.archives !== null) throw conflict('decision.problem.tookEffect')
    await disposals.change(tx, list, {state: 'proposed', approvedOn: null}, 'proposed')
  },
  async ended(tx, id, {state: ending, on, words: text}) {
    const state = states[ending as keyof typeof states] ?? 'given-up'
    const changes = {state, approvedOn: state === 'approved' ? on : null}
    await disposals.change(tx, await disposals.locked(tx, id, null), changes, state, text ? {reason: text} : {})
  },
}
