// The ethics plan and the yearly report as documents that the governor signs.
import {type Reader, translator} from '#core'
import {notFound} from '#lib'
import {
  type ApprovalKind,
  appendAmendmentNumberToTitle,
  buildApprovalRequest,
  loadYearlySignature,
  parseDecisionContent,
  parseNamesAtSubmission,
  type RequestFacts,
  toDocumentBlocks,
} from '#services/approvals'
import {
  buildBodyFromStandardWording,
  type DocumentAuthorGuard,
  type DocumentBlock,
  type DocumentTemplate,
  toDocumentView,
} from '#services/documents'
import {duties, dutyById} from '../duty.store.ts'
import {type DutyTable, dutyPath, dutySubject} from '../duty.ts'
import {buildDutySheet} from '../evidence/live.ts'
import {readEthicsDocumentState} from './document-state.ts'
import {findEthicsYear, readPlannedActivities} from './ethics.store.ts'
import {type EthicsDocumentKind, ethicsDocumentDefinitions, ethicsYearPath} from './ethics.ts'
import {buildEthicsPlanTable, listEthicsPlanFacts, serialiseEthicsPlan} from './plan.ts'
import {loadEthicsReportContent} from './report.ts'

const thai = translator('th')

const shippedWording = {
  plan: `
    จังหวัดกำหนดแผนการส่งเสริมจริยธรรม ประจำปีงบประมาณ พ.ศ. {ปีงบประมาณ} โดยมี{หน่วยงานรับผิดชอบ} เป็นผู้รับผิดชอบ ดังนี้
    {กิจกรรมตามแผน}`,
  report: `
    จังหวัดขอรายงานผลการดำเนินงานด้านจริยธรรม ประจำปีงบประมาณ พ.ศ. {ปีงบประมาณ} ดังนี้
    {ผลการดำเนินงาน}`,
}

async function buildContent(
  db: Reader,
  {id, unitId, fiscalYear}: DutyTable,
  kind: EthicsDocumentKind,
): Promise<{required: Record<string, DocumentBlock[]>; facts: RequestFacts}> {
  if (kind === 'plan') {
    const plan = await readPlannedActivities(db, id)
    return {
      required: {กิจกรรมตามแผน: toDocumentBlocks([{table: buildEthicsPlanTable(plan, thai)}])},
      facts: {กิจกรรมตามแผน: listEthicsPlanFacts(plan, thai)},
    }
  }
  // Pass a far-future date as 'today', so that the report covers the whole fiscal year. This also selects the newest
  // value of the setting that says when the office began keeping ethics records in Mukda.
  const report = await loadEthicsReportContent({db, provinceId: unitId, fiscalYear, on: '9999-12-31', t: thai})
  return {required: {ผลการดำเนินงาน: toDocumentBlocks(report?.blocks)}, facts: report?.facts ?? {}}
}

export const buildEthicsRequestDrawer =
  (kind: EthicsDocumentKind): ApprovalKind['draw'] =>
  async (db, id, frozen) => {
    const {matter, title} = ethicsDocumentDefinitions[kind]
    const year = await findEthicsYear(db, id)
    if (!year) return null
    const duty = await dutyById(db, id)
    const {unitId, fiscalYear} = duty
    const {required, facts} = await buildContent(db, duty, kind)
    const body = buildBodyFromStandardWording({
      kind: matter,
      unitId,
      shipped: shippedWording[kind],
      required,
      optional: {ปีงบประมาณ: String(fiscalYear), หน่วยงานรับผิดชอบ: year.responsible},
    })
    const amendment = frozen
      ? (frozen.amendment ?? '0')
      : String((await readEthicsDocumentState(db, id, kind)).approvals.length)
    return {
      unitId,
      unitName: year.responsible,
      title: appendAmendmentNumberToTitle(`${title} ประจำปีงบประมาณ พ.ศ. ${fiscalYear}`, amendment),
      names: {amendment, ...(kind === 'plan' && {plan: serialiseEthicsPlan(await readPlannedActivities(db, id))})},
      amount: null,
      facts,
      ...body,
    }
  }

export const buildEthicsAuthorGuard =
  (kind: EthicsDocumentKind): DocumentAuthorGuard =>
  async (_, db, {ability}, id) => {
    const duty = await duties.require(db, ability, id, 'edit')
    if (duty.kind !== 'ethics' || duty.destroyedOn) throw notFound()
    const isDraft = !duty.closedOn && (await readEthicsDocumentState(db, id, kind)).state === 'draft'
    const record = {subject: dutySubject, subjectId: id, unitId: duty.unitId}
    return {
      record,
      href: dutyPath(id),
      signatureForm: `${ethicsYearPath(id)}/${kind}/from-paper`,
      stage: isDraft ? 'draft' : 'frozen',
    }
  }

const defineTemplate = (kind: EthicsDocumentKind): DocumentTemplate => ({
  name: ethicsDocumentDefinitions[kind].matter,
  view: 'duties/ethics/document',
  async draw(deps, db, id, issuedOn) {
    const {unitId, fiscalYear} = await dutyById(db, id)
    const current = await readEthicsDocumentState(db, id, kind)
    const request = (issuedOn && current.signed) || current.request
    const amendment = request ? parseNamesAtSubmission(request)?.amendment : String(current.approvals.length)
    const body = request
      ? parseDecisionContent(request)
      : (await buildApprovalRequest(db, {draw: buildEthicsRequestDrawer(kind)}, id))?.document
    if (!body) return null
    const head = {
      unitId,
      fiscalYear,
      title: appendAmendmentNumberToTitle(ethicsDocumentDefinitions[kind].title, amendment),
      back: dutyPath(id),
    }
    const model = {
      ...(await buildDutySheet(deps, db, head, [])),
      document: toDocumentView(body),
      ...(await loadYearlySignature(
        deps,
        db,
        {unitId, matter: ethicsDocumentDefinitions[kind].matter, subjectId: id},
        request,
      )),
    }
    return {model, named: []}
  },
  requireAuthor: buildEthicsAuthorGuard(kind),
  unkept: async () => [],
})

export const ethicsTemplates = {plan: defineTemplate('plan'), report: defineTemplate('report')}
