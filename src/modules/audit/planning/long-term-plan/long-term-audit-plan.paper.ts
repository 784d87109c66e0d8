// The memorandum that submits the long-term plan to the governor for approval.

import {type Reader, translator} from '#core'
import {
  type ApprovalKind,
  type ApprovalRequest,
  cell,
  type DocumentBlock,
  figure,
  nameFreezer,
  text,
  whenAmended,
} from '#services/approvals'
import {shippedBody} from '#services/documents'
import {throughDeputy, toGovernor} from '../../approval.ts'
import {reopenLongTermPlan} from '../../from-paper/decision-withdrawal.actions.ts'
import {memorandum} from '../../memorandum.ts'
import {auditUnitNames} from '../auditor/auditor.store.ts'
import {longTermPlanEnded, proposeLongTermPlan} from './long-term-audit-plan.actions.ts'
import {editionsOf, longTermPlanById, longTermPlans} from './long-term-audit-plan.store.ts'
import {itemYears, longTermMatter, longTermPlanPath, yearsOf} from './long-term-audit-plan.ts'
import {itemsOf, type LongTermItem} from './long-term-item.store.ts'

export const longTermSheet = memorandum({
  matter: longTermMatter,
  subject: 'LongTermAuditPlan',
  back: longTermPlanPath,
  draw: (db, id) => drawLongTermPlan(db, id),
  async requireProposer(db, {ability}, id) {
    const {unitId, state} = await longTermPlans.require(db, ability, id, 'propose')
    return {unitId, isDraft: state === 'draft'}
  },
})

export const longTermApproval: ApprovalKind = {
  isFromUnitHead: true,
  label: 'audit.longTerm.one',
  subject: 'LongTermAuditPlan',
  routes: [toGovernor, throughDeputy],
  href: longTermPlanPath,
  draw: drawLongTermPlan,
  printed: longTermSheet,
  requireAuthor: longTermSheet.requireAuthor,
  async stake(typing, id) {
    const row = await longTermPlanById(typing.db, id)
    const all = row ? await editionsOf(typing.db, row) : []
    const isAmendment = all.some((each) => each.id !== id && each.approvedOn !== null)
    return whenAmended(typing, {subject: 'LongTermAuditPlan', table: 'longTermAuditPlan', id}, isAmendment)
  },
  propose: proposeLongTermPlan,
  ended: longTermPlanEnded,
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

async function drawLongTermPlan(
  db: Reader,
  id: string,
  frozen?: ApprovalRequest['names'],
): Promise<ApprovalRequest | null> {
  const row = await longTermPlanById(db, id)
  if (!row) return null
  const {say, usedNames} = nameFreezer(frozen)
  const items = (await itemsOf(db, id)).map((item) => ({...item, agencyName: say(item.agencyId, item.agencyName)}))
  const unitName = say(row.unitId, (await auditUnitNames(db, [row.unitId])).get(row.unitId) ?? '')
  const years = yearsOf(row)
  const name = `แผนการตรวจสอบระยะยาว ปีงบประมาณ พ.ศ. ${row.fromYear}–${row.toYear}`
  const which = row.edition > 1 ? `${name} ฉบับที่ ${row.edition}` : name
  return {
    unitId: row.unitId,
    unitName,
    title: `ขออนุมัติ${which}`,
    amount: null,
    ...shippedBody({
      kind: longTermMatter,
      unitId: row.unitId,
      shipped,
      required: {
        ชื่อแผน: which,
        ยุทธศาสตร์: row.strategy.split(/\n{2,}/).map((paragraph) => text(paragraph.trim())),
        ตารางเรื่องที่จะตรวจสอบ: [tableOf(items, years)],
      },
      optional: {
        หน่วยตรวจสอบ: unitName,
        จำนวนปี: String(years.length),
        จำนวนเรื่อง: String(items.length),
        เหตุผลที่บรรจุไว้ในแผน: reasonsOf(items),
      },
    }),
    names: usedNames,
  }
}

function tableOf(items: readonly LongTermItem[], years: readonly number[]): DocumentBlock {
  const t = translator('th')
  const planned = items.map((item) => new Set(itemYears(item)))
  return {
    kind: 'table',
    head: [figure('ที่'), cell('เรื่อง'), cell('หน่วยรับตรวจ'), cell('ประเภท'), ...years.map((year) => figure(String(year)))],
    rows: [
      ...items.map(({what, agencyName, kind}, at) => [
        figure(String(at + 1)),
        cell(what),
        cell(agencyName),
        cell(t(`audit.kind.${kind}`)),
        ...years.map((year) => figure(planned[at]?.has(year) ? '✓' : '')),
      ]),
      [
        cell(''),
        cell('รวม (เรื่อง)'),
        cell(''),
        cell(''),
        ...years.map((year) => figure(String(planned.filter((each) => each.has(year)).length))),
      ],
    ],
  }
}

function reasonsOf(items: readonly LongTermItem[]): DocumentBlock[] {
  const rows = items.flatMap(({what, why}, at) => (why ? [[figure(String(at + 1)), cell(what), cell(why)]] : []))
  if (rows.length === 0) return []
  return [
    {kind: 'heading', text: 'เหตุผลที่บรรจุไว้ในแผน'},
    {kind: 'table', head: [figure('ที่'), cell('เรื่อง'), cell('เหตุผล')], rows},
  ]
}
