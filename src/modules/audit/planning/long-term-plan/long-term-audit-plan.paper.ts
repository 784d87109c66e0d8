// The memorandum that submits the long-term plan to the governor for approval.

import {type Reader, translator} from '#core'
import {
  type ApprovalKind,
  type ApprovalRequest,
  assessPlanApprovalConflictOfInterest,
  codedFact,
  createSubmittedNameLookup,
  documentCell,
  numericCell,
  textBlock,
} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentBlock} from '#services/documents'
import {deputyApprovalRoute, governorApprovalRoute} from '../../approval.ts'
import {reopenLongTermPlan} from '../../from-paper/decision-withdrawal.actions.ts'
import {defineAuditMemorandum} from '../../memorandum.ts'
import {loadAuditUnitNames} from '../auditor/auditor.store.ts'
import {applyLongTermPlanDecision, proposeLongTermPlan} from './long-term-audit-plan.actions.ts'
import {listLongTermEditions, longTermPlanById, longTermPlans} from './long-term-audit-plan.store.ts'
import {
  listLongTermPlanYears,
  longTermPlanApprovalKindName,
  longTermPlanPath,
  parseLongTermItemYears,
} from './long-term-audit-plan.ts'
import {type LongTermItem, listLongTermItems} from './long-term-item.store.ts'

export const longTermPlanMemoTemplate = defineAuditMemorandum({
  matter: longTermPlanApprovalKindName,
  subject: 'LongTermAuditPlan',
  back: longTermPlanPath,
  hasPaperForm: true,
  draw: (db, id) => buildLongTermPlanRequest(db, id),
  async requireProposer(db, {ability}, id) {
    const {unitId, state} = await longTermPlans.require(db, ability, id, 'propose')
    return {unitId, isDraft: state === 'draft'}
  },
})

export const longTermPlanApprovalKind: ApprovalKind = {
  isFromUnitHead: true,
  label: 'audit.longTerm.one',
  subject: 'LongTermAuditPlan',
  routes: [governorApprovalRoute, deputyApprovalRoute],
  href: longTermPlanPath,
  draw: buildLongTermPlanRequest,
  printed: longTermPlanMemoTemplate,
  requireAuthor: longTermPlanMemoTemplate.requireAuthor,
  async stake(typing, id) {
    const row = await longTermPlanById(typing.db, id)
    const all = row ? await listLongTermEditions(typing.db, row) : []
    const isAmendment = all.some((each) => each.id !== id && each.approvedOn !== null)
    return assessPlanApprovalConflictOfInterest(
      typing,
      {subject: 'LongTermAuditPlan', table: 'longTermAuditPlan', id},
      isAmendment,
    )
  },
  propose: proposeLongTermPlan,
  ended: applyLongTermPlanDecision,
  reopen: reopenLongTermPlan,
}

const shipped = `
  {หน่วยตรวจสอบ}ขอเสนอ{ชื่อแผน} รวม {จำนวนปี} ปี จำนวน {จำนวนเรื่อง} เรื่อง เพื่อเป็นกรอบในการจัดทำแผนการตรวจสอบประจำปี ดังนี้
  # ยุทธศาสตร์และแนวทางการตรวจสอบ
  {ยุทธศาสตร์}
  # เรื่องที่จะตรวจสอบ จำแนกตามปีงบประมาณ พ.ศ.
  {ตารางเรื่องที่จะตรวจสอบ}
  {เหตุผลที่บรรจุไว้ในแผน}
  จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติ`

async function buildLongTermPlanRequest(
  db: Reader,
  id: string,
  frozen?: ApprovalRequest['names'],
): Promise<ApprovalRequest | null> {
  const row = await longTermPlanById(db, id)
  if (!row) return null
  const {say, usedNames} = createSubmittedNameLookup(frozen)
  const items = (await listLongTermItems(db, id)).map((item) => ({
    ...item,
    agencyName: say(item.agencyId, item.agencyName),
  }))
  const unitName = say(row.unitId, (await loadAuditUnitNames(db, [row.unitId])).get(row.unitId) ?? '')
  const years = listLongTermPlanYears(row)
  const name = `แผนการตรวจสอบระยะยาว ปีงบประมาณ พ.ศ. ${row.fromYear}–${row.toYear}`
  const which = row.edition > 1 ? `${name} ฉบับที่ ${row.edition}` : name
  return {
    unitId: row.unitId,
    unitName,
    title: `ขออนุมัติ${which}`,
    amount: null,
    ...buildBodyFromStandardWording({
      kind: longTermPlanApprovalKindName,
      unitId: row.unitId,
      shipped,
      required: {
        ชื่อแผน: which,
        ยุทธศาสตร์: row.strategy.split(/\n{2,}/).map((paragraph) => textBlock(paragraph.trim())),
        ตารางเรื่องที่จะตรวจสอบ: [buildItemTable(items, years)],
      },
      optional: {
        หน่วยตรวจสอบ: unitName,
        จำนวนปี: String(years.length),
        จำนวนเรื่อง: String(items.length),
        เหตุผลที่บรรจุไว้ในแผน: buildReasonBlocks(items),
      },
    }),
    facts: {
      ชื่อแผน: codedFact([row.fromYear, row.toYear, row.edition], which),
      ยุทธศาสตร์: row.strategy,
      เรื่องที่จะตรวจสอบ: items.map((item) => ({
        id: item.id,
        เรื่อง: item.what,
        หน่วยรับตรวจ: item.agencyName,
        ประเภท: codedFact(item.kind, translator('th')(`audit.kind.${item.kind}`)),
        ปีที่ตรวจ: parseLongTermItemYears(item).join(' '),
      })),
      เหตุผลที่บรรจุไว้ในแผน: items.flatMap(({id, what, why}) => (why ? {id, เรื่อง: what, เหตุผล: why} : [])),
    },
    names: usedNames,
  }
}

function buildItemTable(items: readonly LongTermItem[], years: readonly number[]): DocumentBlock {
  const t = translator('th')
  const planned = items.map((item) => new Set(parseLongTermItemYears(item)))
  return {
    kind: 'table',
    head: [
      numericCell('ที่'),
      documentCell('เรื่อง'),
      documentCell('หน่วยรับตรวจ'),
      documentCell('ประเภท'),
      ...years.map((year) => numericCell(String(year))),
    ],
    rows: [
      ...items.map(({what, agencyName, kind}, at) => [
        numericCell(String(at + 1)),
        documentCell(what),
        documentCell(agencyName),
        documentCell(t(`audit.kind.${kind}`)),
        ...years.map((year) => numericCell(planned[at]?.has(year) ? '✓' : '')),
      ]),
      [
        documentCell(''),
        documentCell('รวม (เรื่อง)'),
        documentCell(''),
        documentCell(''),
        ...years.map((year) => numericCell(String(planned.filter((each) => each.has(year)).length))),
      ],
    ],
  }
}

function buildReasonBlocks(items: readonly LongTermItem[]): DocumentBlock[] {
  const rows = items.flatMap(({what, why}, at) =>
    why ? [[numericCell(String(at + 1)), documentCell(what), documentCell(why)]] : [],
  )
  if (rows.length === 0) return []
  return [
    {kind: 'heading', text: 'เหตุผลที่บรรจุไว้ในแผน'},
    {kind: 'table', head: [numericCell('ที่'), documentCell('เรื่อง'), documentCell('เหตุผล')], rows},
  ]
}
