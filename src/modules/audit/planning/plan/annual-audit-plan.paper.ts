// The memorandum that submits an edition of the annual plan to the governor, with its reasons, its capacity and the
// high risks that it omits.

import {type Reader, translator} from '#core'
import {pluckIds, readJson} from '#lib'
import {
  type ApprovalKind,
  type ApprovalRequest,
  assessDutyWaiverConflictOfInterest,
  assessPlanApprovalConflictOfInterest,
  codedFact,
  createSubmittedNameLookup,
  documentCell,
  headingBlock,
  numericCell,
  textBlock,
} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentBlock} from '#services/documents'
import {holidayCalendar} from '#services/settings'
import {fiscalYearStart, formatBaht, formatDay} from '#thai'
import {deputyApprovalRoute, governorApprovalRoute} from '../../approval.ts'
import {cancelDroppedEngagements} from '../../fieldwork/engagement/step.actions.ts'
import {reopenPlan} from '../../from-paper/decision-withdrawal.actions.ts'
import {defineAuditMemorandum} from '../../memorandum.ts'
import type {AnnualAuditPlanTable, PlanEditionTable} from '../../tables.ts'
import {loadAuditorNames, loadAuditUnitNames} from '../auditor/auditor.store.ts'
import {findRiskAssessment} from '../risk/risk-assessment.store.ts'
import {formatRiskScore, formatUnscoredAreasWarning} from '../risk/risk-assessment.ts'
import {applyAnnualPlanDecision, submitAnnualPlanForApproval} from './annual-audit-plan.actions.ts'
import {listPlanBasisFacts, listPlanRowFacts} from './annual-audit-plan.facts.ts'
import {annualAuditPlans, listAnnualPlanEditions, planById} from './annual-audit-plan.store.ts'
import {annualPlanApprovalKindName, calculatePlanCapacity, planPath} from './annual-audit-plan.ts'
import {
  type DroppedAuditRow,
  formatUnfinishedAuditName,
  listDroppedAudits,
  listUnfinishedAudits,
  type UnfinishedAudit,
} from './carry-over.store.ts'
import {
  listOmittedHighRisks,
  listPlanEditionItems,
  type OmittedHighRiskArea,
  type PlanItemRow,
} from './plan-item.store.ts'
import {listDepartingAuditors, parsePlanItemMonthsAndAuditors, withCurrentAuditorCount} from './plan-staff.store.ts'
import {loadPlanningBasis} from './planning-basis.store.ts'
import {countFiscalYearWorkingDays} from './working-days.ts'

export const annualPlanMemoTemplate = defineAuditMemorandum({
  matter: annualPlanApprovalKindName,
  subject: 'AnnualAuditPlan',
  back: planPath,
  hasPaperForm: true,
  draw: (db, id) => buildPlanRequest(db, id),
  async requireProposer(db, {ability}, id) {
    const {unitId} = await annualAuditPlans.require(db, ability, id, 'propose')
    const [latest] = await listAnnualPlanEditions(db, [id])
    return {unitId, isDraft: latest?.state === 'draft'}
  },
})

export const annualPlanApprovalKind: ApprovalKind = {
  isFromUnitHead: true,
  label: 'audit.plan.one',
  subject: 'AnnualAuditPlan',
  routes: [governorApprovalRoute, deputyApprovalRoute],
  href: planPath,
  draw: buildPlanRequest,
  printed: annualPlanMemoTemplate,
  requireAuthor: annualPlanMemoTemplate.requireAuthor,
  async stake(typing, id) {
    const [latest, ...earlier] = await listAnnualPlanEditions(typing.db, [id])
    // `earlierOn` claims that the plan was approved before the office used Mukda, but no signer's name or scan proves
    // it. Signing this request also confirms that claim, so check for a conflict of interest.
    if (latest?.earlierOn) return assessDutyWaiverConflictOfInterest(typing)
    // This plan may drop audits that an earlier plan left unfinished. That amounts to amending the earlier plan, so use
    // the conflict-of-interest check for waiving a duty.
    if (latest && (await listDroppedAudits(typing.db, latest.id)).length > 0)
      return assessDutyWaiverConflictOfInterest(typing)
    return assessPlanApprovalConflictOfInterest(
      typing,
      {subject: 'AnnualAuditPlan', table: 'annualAuditPlan', id},
      earlier.some(({approvedOn}) => approvedOn !== null),
    )
  },
  async drifted(_, db, {subjectId, names}, on) {
    const plan = await planById(db, subjectId)
    return (plan ? await listUnfinishedForPlan(db, plan) : []).flatMap((audit) => {
      const day =
        audit.outdatedOn ?? (names?.[contraryKey]?.includes(audit.id) ? null : findContradictingStepDate(audit))
      return day && day <= on
        ? [{key: 'carryOver.overtaken', values: {what: formatUnfinishedAuditName(audit), day}}]
        : []
    })
  },
  propose: submitAnnualPlanForApproval,
  async ended(tx, id, ended) {
    await applyAnnualPlanDecision(tx, id, ended)
    const [latest] = await listAnnualPlanEditions(tx.db, [id])
    if (latest?.state === 'approved') await cancelDroppedEngagements(tx, latest)
  },
  reopen: reopenPlan,
}

/** Official documents are always in Thai, whatever the user's language. */
const t = translator('th')

/** The key under which an approval request stores the warning about areas without a risk score, as it was submitted. */
const gapKey = 'unscored'

/**
 * The memorandum normally states that the plan is based on a risk assessment. If it was submitted without that
 * statement, a flag with this key is stored on the approval request. The statement is then also left out when the
 * memorandum is regenerated.
 */
const unassessedKey = 'unassessed'

/**
 * The plan's memorandum lists unfinished audits that the plan neither carries over nor drops. That list is saved in the
 * approval request under this key at submission. If it were recalculated, finishing one of those audits would change
 * the memorandum and block its signing.
 */
const undecidedKey = 'undecided'
const maxUndecided = 30

/**
 * The key under which an approval request stores the audits whose status conflicted with the plan at submission. For
 * example, the plan drops an audit that has already started. See `findContradictingStepDate`.
 */
const contraryKey = 'contrary'

/**
 * Returns the date of an event that conflicts with the annual plan. For an audit that the plan drops, this is the date
 * it was started. For an audit that the plan carries over, it is the date it was cancelled. The conflict may be
 * intentional.
 */
const findContradictingStepDate = ({drop, carried, engagement}: UnfinishedAudit) =>
  drop ? engagement?.startedOn : carried && engagement?.cancelledOn

const listUnfinishedForPlan = (db: Reader, {unitId, fiscalYear}: AnnualAuditPlanTable) =>
  listUnfinishedAudits(db, unitId, fiscalYear, fiscalYearStart(fiscalYear))

function undecidedText(unfinished: UnfinishedAudit[]): string {
  const all = unfinished.flatMap((audit) =>
    audit.isDecided ? [] : `${formatUnfinishedAuditName(audit)} (${audit.agencyName})`,
  )
  const list = `${all.length > maxUndecided ? 'เช่น' : 'ได้แก่'} ${all.slice(0, maxUndecided).join(', ')}`
  return all.length === 0 ? '' : `ณ วันที่เสนอแผน มีงานที่ยังไม่ได้รายงานผล ${all.length} เรื่อง ${list}`
}

const monthName = (month: number): string => t(`audit.month.${month}`)

const shipped = `
  {หน่วยตรวจสอบ}ได้จัดทำแผนการตรวจสอบประจำปีงบประมาณ พ.ศ. {ปีงบประมาณ} {ฉบับแก้ไข} {ที่มาของแผน} มีสาระสำคัญดังนี้
  {รายละเอียดของแผน}
  {งานค้างของปีก่อน}
  จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติ และให้แจ้งแผนแก่หน่วยรับตรวจต่อไป`

/** Builds the approval request for the plan's latest edition, which is the edition being drafted or decided. */
async function buildPlanRequest(
  db: Reader,
  planId: string,
  frozen?: ApprovalRequest['names'],
  isCopy = false,
): Promise<ApprovalRequest | null> {
  const plan = await planById(db, planId)
  const [edition] = await listAnnualPlanEditions(db, [planId])
  if (!edition || !plan) return null
  const {say, usedNames} = createSubmittedNameLookup(frozen)
  const unitName = say(plan.unitId, (await loadAuditUnitNames(db, [plan.unitId])).get(plan.unitId) ?? '')
  const items = (await listPlanEditionItems(db, edition.id)).map((item) => ({
    ...item,
    agencyName: item.agencies.map(({agencyId, agencyName}) => say(agencyId, agencyName)).join('\n'),
  }))
  const year = plan.fiscalYear
  const more = edition.number > 1 ? ` ฉบับแก้ไขครั้งที่ ${edition.number - 1}` : ''
  const isUnassessed = frozen
    ? unassessedKey in frozen
    : !(await findRiskAssessment(db, plan.unitId, year))?.completedOn
  const source = isUnassessed ? say(unassessedKey, '') : 'จากการประเมินความเสี่ยงของหน่วยรับตรวจ'
  const unfinished = frozen ? [] : await listUnfinishedForPlan(db, plan)
  say(contraryKey, pluckIds(unfinished.filter(findContradictingStepDate)).join())
  const undecided = say(undecidedKey, isCopy || edition.earlierOn ? '' : undecidedText(unfinished))
  const counted = await withCurrentAuditorCount(db, plan, edition)
  const {blocks, facts} = await buildPlanDetails(db, plan, counted, items, {say, isCopy})
  return {
    unitId: plan.unitId,
    unitName,
    title: `${edition.earlierOn ? 'ขอบันทึกการอนุมัติ' : 'ขออนุมัติ'}แผนการตรวจสอบประจำปีงบประมาณ พ.ศ. ${year}${more}`,
    amount: items.reduce((sum, {budget}) => sum + budget, edition.reserveBudget),
    ...buildBodyFromStandardWording({
      kind: annualPlanApprovalKindName,
      unitId: plan.unitId,
      shipped,
      required: {
        ปีงบประมาณ: String(year),
        ฉบับแก้ไข: more.trim(),
        รายละเอียดของแผน: blocks,
        งานค้างของปีก่อน: undecided ? [headingBlock('งานของปีก่อนที่ยังไม่ได้ยกมาหรือยกเลิก'), textBlock(undecided)] : [],
      },
      optional: {หน่วยตรวจสอบ: unitName, ที่มาของแผน: source},
    }),
    facts: {...facts, ฉบับแก้ไข: codedFact(edition.number, more.trim()), ที่มาของแผน: undefined},
    names: usedNames,
  }
}

async function buildPlanDetails(
  db: Reader,
  plan: AnnualAuditPlanTable,
  edition: PlanEditionTable,
  items: PlanItemRow[],
  {say, isCopy}: {say: ReturnType<typeof createSubmittedNameLookup>['say']; isCopy: boolean},
) {
  const {unitId, fiscalYear: year} = plan
  const assessment = await findRiskAssessment(db, unitId, year)
  const gap = say(gapKey, formatUnscoredAreasWarning(assessment, t) || '')
  const basis = await loadPlanningBasis(db, unitId, year)
  const {days} = countFiscalYearWorkingDays(year, await holidayCalendar(db))
  const capacity = calculatePlanCapacity(edition, items, days)
  const people = [...new Set(items.flatMap(({auditors}) => readJson(auditors)))]
  const called = people.length > 0 ? await loadAuditorNames(db, people) : new Map<string, string>()
  const leavers =
    isCopy || edition.earlierOn ? [] : await listDepartingAuditors(db, plan, items.map(parsePlanItemMonthsAndAuditors))
  for (const {id, name, lastDay} of leavers.filter((each) => each.items.length > 0))
    called.set(id, lastDay < fiscalYearStart(year) ? `ผู้มาดำรงตำแหน่งแทน${name}` : `${name} หรือผู้มาดำรงตำแหน่งแทน`)
  const names = new Map(people.map((id) => [id, say(id, called.get(id) ?? '')]))
  const withName = <Row extends {agencyId: string; agencyName: string}>(row: Row) => ({
    ...row,
    agencyName: say(row.agencyId, row.agencyName),
  })
  const left = (await listOmittedHighRisks(db, edition.id, {unitId, year, highFrom: basis.highFrom})).map(withName)
  const dropped = (await listDroppedAudits(db, edition.id)).map(withName)
  const blocks: DocumentBlock[] = [
    ...(edition.changeReason ? [headingBlock('เหตุผลที่แก้ไขแผน'), textBlock(edition.changeReason)] : []),
    ...(edition.foundation ? [headingBlock('หลักการและเหตุผล'), textBlock(edition.foundation)] : []),
    headingBlock('ฐานของแผน'),
    {
      kind: 'facts',
      rows: [
        ...earlierRow(edition),
        {
          label: 'ประเมินความเสี่ยงเมื่อ',
          value: assessment?.completedOn ? formatDay(assessment.completedOn, 'th', 'long') : 'ยังไม่ได้สรุปผล',
        },
        ...(gap ? [{label: 'การประเมินยังไม่ครบ', value: gap}] : []),
        {label: 'แผนระยะยาวที่อ้างอิง', value: edition.longTermPlanId ? 'มี' : 'ไม่มี'},
        {label: 'ผู้ตรวจสอบภายใน', value: `${edition.auditors} คน`},
        {label: 'คนวันที่มี', value: `${capacity.available}`},
        {label: 'คนวันตามรายการ', value: `${capacity.asked}`},
        {label: 'คนวันสำรองสำหรับคำสั่งพิเศษ', value: `${capacity.reserve}`},
        {label: 'คงเหลือ', value: `${capacity.left}`},
      ],
    },
    headingBlock('รายการตรวจสอบ'),
    itemTable(items),
    ...buildItemDetailBlocks(items, names),
    ...dropBlocks(dropped),
    ...omissionBlocks(left),
  ]
  const facts = {
    ...listPlanBasisFacts(edition, assessment?.completedOn ?? null, capacity),
    ...listPlanRowFacts({items, dropped, left}, names),
  }
  return {blocks, facts}
}

const earlierRow = ({earlierOn, earlierBy, earlierLetter}: PlanEditionTable) =>
  earlierOn && earlierBy
    ? [
        {
          label: 'ได้รับอนุมัติแล้วเมื่อ',
          value: `${formatDay(earlierOn, 'th', 'long')} โดย${t(`audit.approver.${earlierBy}`)} หนังสือที่ ${earlierLetter ?? ''}`,
        },
      ]
    : []

const itemTable = (items: PlanItemRow[]): DocumentBlock => ({
  kind: 'table',
  head: [
    numericCell('ที่'),
    documentCell('เรื่อง'),
    documentCell('หน่วยรับตรวจ'),
    documentCell('ประเภท'),
    documentCell('เดือน'),
    numericCell('ครั้ง'),
    numericCell('คนวัน'),
    numericCell('งบประมาณ (บาท)'),
  ],
  rows: [
    ...items.map((item, at) => [
      numericCell(String(at + 1)),
      documentCell(
        item.carriedFromYear ? `${item.what} (${t('carryOver.from', {year: item.carriedFromYear})})` : item.what,
      ),
      documentCell(item.agencyName),
      documentCell(t(`audit.kind.${item.kind}`)),
      documentCell(readJson(item.months).map(monthName).join(' ')),
      numericCell(String(item.times)),
      numericCell(String(item.personDays)),
      numericCell(formatBaht(item.budget)),
    ]),
    [
      numericCell(''),
      documentCell('รวม'),
      documentCell(''),
      documentCell(''),
      documentCell(''),
      numericCell(''),
      numericCell(String(items.reduce((sum, {personDays}) => sum + personDays, 0))),
      numericCell(formatBaht(items.reduce((sum, {budget}) => sum + budget, 0))),
    ],
  ],
})

function buildItemDetailBlocks(items: PlanItemRow[], names: ReadonlyMap<string, string>): DocumentBlock[] {
  const itemBlocks = (item: PlanItemRow, at: number) => {
    const people = readJson(item.auditors)
      .map((id) => names.get(id) ?? '')
      .filter(Boolean)
    const order = item.orderedBy
      ? ` ตามคำสั่งของ${item.orderedBy} หนังสือที่ ${item.orderLetter ?? ''}${item.orderedOn ? ` ลงวันที่ ${formatDay(item.orderedOn, 'th', 'long')}` : ''}`
      : ''
    const why = item.why ? ` ${item.carriedFromYear ? t('carryOver.why') : 'เหตุผล'}: ${item.why}` : ''
    return `${at + 1}. ${item.what} วัตถุประสงค์: ${item.objective}${why}${order} ผู้รับผิดชอบ: ${people.join(', ')}`
  }
  return [headingBlock('วัตถุประสงค์และผู้รับผิดชอบ'), ...items.map((item, at) => textBlock(itemBlocks(item, at)))]
}

function omissionBlocks(left: OmittedHighRiskArea[]): DocumentBlock[] {
  if (left.length === 0) return []
  return [
    headingBlock('เรื่องที่มีความเสี่ยงสูงแต่ไม่อยู่ในแผน'),
    {
      kind: 'table',
      head: [documentCell('เรื่อง'), documentCell('หน่วยรับตรวจ'), numericCell('ความเสี่ยง'), documentCell('เหตุผล')],
      rows: left.map((each) => [
        documentCell(each.name),
        documentCell(each.agencyName),
        numericCell(each.risk === null ? '' : formatRiskScore(each.risk)),
        documentCell(each.reason ?? 'ไม่ได้ระบุเหตุผล'),
      ]),
    },
  ]
}

function dropBlocks(dropped: DroppedAuditRow[]): DocumentBlock[] {
  const head = ['เรื่อง', 'หน่วยรับตรวจ', 'ปี', 'เหตุผล'].map(documentCell)
  const rows = dropped.map(({what, agencyName, fromYear, reason}) =>
    [what, agencyName, `${fromYear}`, reason].map(documentCell),
  )
  return rows.length === 0 ? [] : [headingBlock('งานค้างจากปีงบประมาณก่อนที่ขออนุมัติยกเลิก'), {kind: 'table', head, rows}]
}
