// The risk plan and the report on its results, as approval requests, printed documents and public pages.

import {type Reader, type Tx, translator} from '#core'
import {conflict} from '#lib'
import {calculateMatrixRiskLevel, matrixRiskThresholds} from '#modules/audit'
import {
  type ApprovalKind,
  assessPlanApprovalConflictOfInterest,
  codedFact,
  createSubmittedNameLookup,
  type FactRow,
  findExpectedSigner,
  findOpenDecision,
  isSuccessfulDecisionState,
  listRecordDecisions,
  parseDecisionContent,
  textBlock,
} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentTemplate, unarchivedDocumentsQuery} from '#services/documents'
import type {YearlyReportGenerator} from '#services/live-pages'
import {listPaperEntries, loadSignatureLines} from '#services/signatures'
import {controlApprovalTypes, governorApprovalRoutes, riskPlanPath, riskPlanSubject} from '../control.ts'
import {
  buildControlDocument,
  controlPrintViewName,
  formatLongThaiDate,
  formatShortThaiDate,
  getThaiInternalControlMessage,
  joinNonEmptyLines,
  textTableBlock,
} from '../sheet.ts'
import type {RiskPlanTable, RiskTable} from '../tables.ts'
import {findYearlyRecord} from '../year.store.ts'
import {listPlannedRisks, planById, riskPlans} from './plan.store.ts'
import {parseRiskSnapshot, unapprovedPlanColumns} from './plan.ts'

export function formatRiskLevel(likelihood: number | null, impact: number | null, t = translator('th')): string | null {
  if (likelihood === null || impact === null) return null
  const {level, score} = calculateMatrixRiskLevel({likelihood, impact})
  return `${t(`matrix.levelName.${level}`)} (${likelihood} × ${impact} = ${score})`
}

type Column = [head: string, of: (risk: RiskTable) => string | null]

const sharedColumns: Column[] = [
  ['ประเภท', ({kind}) => getThaiInternalControlMessage(`kind.${kind}`)],
  ['ภารกิจ/ขั้นตอน', ({process}) => process],
  ['ความเสี่ยง', ({risk}) => risk],
  ['ระดับ (โอกาส × ผลกระทบ)', ({likelihood, impact}) => formatRiskLevel(likelihood, impact)],
  ['มาตรการ', ({response, measure}) => `${getThaiInternalControlMessage(`response.${response}`)}: ${measure}`],
]

const owner: Column = ['ผู้รับผิดชอบ', (risk) => risk.owner]

const forms = {
  plan: {
    title: 'แผนบริหารจัดการความเสี่ยง',
    columns: [...sharedColumns, ['กำหนดเสร็จ', ({dueOn}) => formatShortThaiDate(dueOn)]] as Column[],
    up: 'proposed',
    kept: 'content',
    day: 'approvedOn',
    did: 'อนุมัติแผนครั้งแรก',
  },
  results: {
    title: 'รายงานผลการบริหารจัดการความเสี่ยง',
    columns: [
      ...sharedColumns,
      [
        'ผลการดำเนินการ',
        (risk) =>
          joinNonEmptyLines(
            risk.progress && getThaiInternalControlMessage(`progress.${risk.progress}`),
            risk.progressWords,
          ),
      ],
      ['ระดับที่เหลืออยู่', (risk) => formatRiskLevel(risk.likelihoodAfter, risk.impactAfter)],
    ] as Column[],
    up: 'reporting',
    kept: 'figures',
    day: 'reportedOn',
    did: 'รับทราบรายงาน',
  },
} as const

type PlanDocumentKind = keyof typeof forms

const grid = (columns: readonly Column[], risks: readonly RiskTable[]) => ({
  head: columns.map(([head]) => head),
  rows: risks.map((risk) => columns.map(([, of]) => of(risk) || '-')),
})

const levelsExplanation = (): string =>
  `ระดับความเสี่ยงคิดจากโอกาสคูณผลกระทบ ตั้งแต่ ${matrixRiskThresholds.medium} เป็นปานกลาง ตั้งแต่ ${matrixRiskThresholds.high} เป็นสูง`

function blocksOf(which: PlanDocumentKind, risks: readonly RiskTable[]) {
  const {head, rows} = grid([...forms[which].columns, owner], risks)
  return [textTableBlock(head, rows), textBlock(levelsExplanation())]
}

const toCodedFact = (group: string, code: string | null) =>
  codedFact(code, code ? getThaiInternalControlMessage(`${group}.${code}`) : '')

const toRiskFacts = (which: PlanDocumentKind, risk: RiskTable): FactRow => ({
  id: risk.id,
  ความเสี่ยง: risk.risk,
  ประเภท: toCodedFact('kind', risk.kind),
  ภารกิจ: risk.process,
  โอกาส: risk.likelihood,
  ผลกระทบ: risk.impact,
  วิธีจัดการ: toCodedFact('response', risk.response),
  มาตรการ: risk.measure,
  ผู้รับผิดชอบ: risk.owner,
  ...(which === 'plan'
    ? {กำหนดเสร็จ: formatShortThaiDate(risk.dueOn)}
    : {
        สถานะการดำเนินการ: toCodedFact('progress', risk.progress),
        ผลการดำเนินการ: risk.progressWords,
        โอกาสที่เหลืออยู่: risk.likelihoodAfter,
        ผลกระทบที่เหลืออยู่: risk.impactAfter,
      }),
})

/** Returns the table and its explanation as the pending request states them, or undefined if none is pending. */
async function readSubmittedBlocks(db: Reader, which: PlanDocumentKind, id: string) {
  const request = await findOpenDecision(db, riskPlanSubject, id)
  if (request?.matter !== controlApprovalTypes[which]) return undefined
  const {blocks} = parseDecisionContent(request)
  const at = blocks.findIndex(({kind}) => kind === 'table')
  return blocks.slice(at, at + 2)
}

const titleOf = (which: PlanDocumentKind, {fiscalYear}: RiskPlanTable) =>
  `${forms[which].title} ประจำปีงบประมาณ พ.ศ. ${fiscalYear}`

/** Whether the plan or its results have changes that the governor has not signed. */
export const hasUnsignedPlanChanges = (
  which: PlanDocumentKind,
  plan: RiskPlanTable,
  risks: readonly RiskTable[],
): boolean =>
  which === 'plan'
    ? plan.state === 'draft' || plan.state === 'proposed'
    : JSON.stringify(blocksOf(which, risks)) !== JSON.stringify(blocksOf(which, parseRiskSnapshot(plan.figures)))

const sheet = (which: PlanDocumentKind): DocumentTemplate => ({
  name: controlApprovalTypes[which],
  view: controlPrintViewName,
  async draw(deps, db, id) {
    const plan = await planById(db, id)
    const risks = await listPlannedRisks(db, id)
    if (!plan) return null
    const title = titleOf(which, plan)
    const blocks = (await readSubmittedBlocks(db, which, id)) ?? blocksOf(which, risks)
    const leaf = {form: null, wide: true as const, head: [plan.province, title], blocks}
    const on = hasUnsignedPlanChanges(which, plan, risks) ? null : plan.signedOn
    const toSign = {matter: controlApprovalTypes[which], subjectId: id, unitId: plan.unitId, day: on}
    const {lines} = await findExpectedSigner(deps, db, toSign)
    const signature = await loadSignatureLines(db, plan.signatureId)
    const signing = {signature, on, unsigned: lines, isUp: isPlanDocumentAwaitingApproval(which, plan)}
    return buildControlDocument(title, riskPlanPath(id), [leaf], signing)
  },
  unkept: unarchivedDocumentsQuery(controlApprovalTypes[which], 'riskPlan', forms[which].day),
})

export const riskPlanPrintTemplates = {plan: sheet('plan'), results: sheet('results')}

/**
 * Undoes the decision on a risk plan, so that the plan awaits approval again. The approval of a revision cannot be
 * undone, because the previously approved content is not stored.
 */
async function reopenPlan(tx: Tx, id: string): Promise<void> {
  const plan = await riskPlans.locked(tx, id, null)
  const [last, ...earlier] = await listRecordDecisions(tx.db, riskPlanSubject, id)
  const isApproved = last?.state === 'approved'
  const hasFollowed =
    earlier.some(({state}) => isSuccessfulDecisionState(state)) ||
    (await listPlannedRisks(tx.db, id)).some(({progress}) => progress !== null) ||
    (await listPaperEntries(tx.db, {subject: riskPlanSubject, id})).length > 0
  if (plan.state !== (isApproved ? 'approved' : 'draft') || (isApproved && hasFollowed))
    throw conflict('decision.problem.tookEffect')
  await riskPlans.change(tx, plan, {state: 'proposed', ...(isApproved && unapprovedPlanColumns)}, 'proposed')
}

const requestOpening = `
  ฝ่ายเลขานุการขอเสนอ{ชื่อเอกสาร} ของ{จังหวัด} มีความเสี่ยง {จำนวนความเสี่ยง} รายการ เป็นความเสี่ยงการทุจริต {จำนวนความเสี่ยงการทุจริต} รายการ ดังนี้
  {ตารางความเสี่ยง}`

const shippedRequests = {
  plan: `${requestOpening}\nจึงเรียนมาเพื่อโปรดพิจารณาอนุมัติ`,
  results: `${requestOpening}\nจึงเรียนมาเพื่อโปรดทราบ`,
}

export const isPlanDocumentAwaitingApproval = (which: PlanDocumentKind, {state}: RiskPlanTable): boolean =>
  state === forms[which].up

/**
 * Whether the plan has the status in which this document can be submitted: `draft` for the plan, or `approved` for its
 * results.
 */
export const canProposePlanDocument = (which: PlanDocumentKind, {state}: RiskPlanTable): boolean =>
  state === (which === 'plan' ? 'draft' : 'approved')

const approvalKind = (which: PlanDocumentKind): ApprovalKind => ({
  label: `control.${which}`,
  subject: riskPlanSubject,
  routes: governorApprovalRoutes('decision'),
  href: riskPlanPath,
  printed: riskPlanPrintTemplates[which],
  doubt: async (_db, _id, t) => t('control.levelsDoubt'),
  async requireAuthor(_, db, {ability}, id) {
    const plan = await riskPlans.require(db, ability, id, 'edit')
    const record = {subject: riskPlanSubject, subjectId: id, unitId: plan.unitId}
    return {record, href: riskPlanPath(id), stage: canProposePlanDocument(which, plan) ? 'draft' : 'frozen'}
  },
  async stake(typing, id) {
    const plan = await planById(typing.db, id)
    if (!plan || which !== 'plan') return {}
    const isFirst = plan.approvedOn === null || (plan.state === 'approved' && plan.signedOn === plan.approvedOn)
    return assessPlanApprovalConflictOfInterest(typing, {subject: riskPlanSubject, table: 'riskPlan', id}, !isFirst)
  },
  async draw(db, id, names) {
    const plan = await planById(db, id)
    const risks = await listPlannedRisks(db, id)
    if (!plan) return null
    const {say, usedNames} = createSubmittedNameLookup(names)
    const title = titleOf(which, plan)
    const unitName = say(plan.unitId, plan.province)
    const corruption = risks.filter(({kind}) => kind === 'corruption').length
    const body = buildBodyFromStandardWording({
      kind: controlApprovalTypes[which],
      unitId: plan.unitId,
      shipped: shippedRequests[which],
      required: {ตารางความเสี่ยง: blocksOf(which, risks)},
      optional: {
        ชื่อเอกสาร: title,
        จังหวัด: unitName,
        จำนวนความเสี่ยง: String(risks.length),
        จำนวนความเสี่ยงการทุจริต: String(corruption),
      },
    })
    const asks = which === 'results' && {asks: 'information' as const}
    const facts = {
      ชื่อเอกสาร: undefined,
      ปีงบประมาณ: plan.fiscalYear,
      ความเสี่ยง: risks.map((risk) => toRiskFacts(which, risk)),
    }
    return {unitId: plan.unitId, unitName, title, amount: null, ...body, facts, names: usedNames, ...asks}
  },
  async ended(tx, id, {state, on, signatureId = null}) {
    const plan = await riskPlans.locked(tx, id, null)
    if (state !== 'approved' && state !== 'noted')
      return riskPlans.change(tx, plan, {state: which === 'plan' ? 'draft' : 'approved'}, 'came-back')
    const snapshot = JSON.stringify(await listPlannedRisks(tx.db, id))
    const own =
      which === 'plan' ? {approvedOn: plan.approvedOn ?? on, content: snapshot} : {reportedOn: on, figures: snapshot}
    await riskPlans.change(tx, plan, {state: 'approved', signedOn: on, signatureId, ...own}, state)
  },
  ...(which === 'plan' && {reopen: reopenPlan}),
})

export const riskPlanApprovalKinds = {plan: approvalKind('plan'), results: approvalKind('results')}

/** Builds a public page of the plan's risks. It shows only what the governor has signed, without the risks' owners. */
export const publicRisksPage =
  (which: PlanDocumentKind, only?: RiskTable['kind']): YearlyReportGenerator =>
  async ({db, provinceId, fiscalYear, t}) => {
    const {columns, kept, day, did} = forms[which]
    const plan = await findYearlyRecord(db, 'riskPlan', provinceId, fiscalYear)
    const on = plan?.[day]
    const risks = parseRiskSnapshot(plan?.[kept] ?? null).filter(({kind}) => !only || kind === only)
    if (!on || risks.length === 0) return null
    return [
      {
        text: `ผู้ว่าราชการจังหวัด${did}เมื่อวันที่ ${formatLongThaiDate(on)}`,
        table: grid(only ? columns.slice(1) : columns, risks),
      },
      {text: t('control.levels', matrixRiskThresholds)},
    ]
  }
