// The ethics plan and the yearly report as documents that the governor signs.
import {type Deps, type Reader, type Tx, translator} from '#core'
import {notFound} from '#lib'
import {
  type ApprovalKind,
  appendAmendmentNumberToTitle,
  buildApprovalRequest,
  type DocumentBlock,
  findOfficeHolderName,
  formatOfficePosition,
  formatSignerNameLine,
  listDecisionSteps,
  loadOfficeNames,
  parseDecisionContent,
  parseNamesAtSubmission,
  toDocumentBlocks,
  toDocumentView,
} from '#services/approvals'
import {
  archiveIssuedDocument,
  buildBodyFromStandardWording,
  type DocumentAuthorGuard,
  type DocumentTemplate,
  readSignatureLines,
} from '#services/documents'
import type {GeneratedReportBlock} from '#services/live-pages'
import {fiscalYearStart} from '#thai'
import {duties, dutyById} from '../duty.store.ts'
import {type DutyTable, dutyPath, dutySubject} from '../duty.ts'
import {buildDutySheet} from '../evidence/live.ts'
import {requireOpenDutyYear} from '../item/item.actions.ts'
import {readEthicsDocumentState} from './document-state.ts'
import {findEthicsYear, readPlannedActivities, setEthicsApprovalRequestId} from './ethics.store.ts'
import {type EthicsDocumentKind, ethicsDocumentDefinitions} from './ethics.ts'
import {buildEthicsPlanTable, serialiseEthicsPlan} from './plan.ts'
import {buildEthicsReport} from './report.ts'

const thai = translator('th')

const shippedWording = {
  plan: `
    จังหวัดกำหนดแผนการส่งเสริมจริยธรรม ประจำปีงบประมาณ พ.ศ. {ปีงบประมาณ} โดยมี{หน่วยงานรับผิดชอบ} เป็นผู้รับผิดชอบ ดังนี้
    {กิจกรรมตามแผน}`,
  report: `
    จังหวัดขอรายงานผลการดำเนินงานด้านจริยธรรม ประจำปีงบประมาณ พ.ศ. {ปีงบประมาณ} ดังนี้
    {ผลการดำเนินงาน}`,
}

/** Converts document blocks to live-page blocks, one per heading. API clients read the report's JSON in that format. */
function toPageBlocks(blocks: readonly DocumentBlock[]): GeneratedReportBlock[] {
  const sections: GeneratedReportBlock[] = []
  for (const block of blocks) {
    const section = (block.kind !== 'heading' && sections.pop()) || {}
    if (block.kind === 'heading') section.heading = block.text
    if (block.kind === 'text') section.text = section.text ? `${section.text}\n${block.text}` : block.text
    if (block.kind === 'table') {
      const [head = [], ...rows] = [block.head, ...block.rows].map((row) => row.map(({text}) => text))
      section.table = {head, rows}
    }
    sections.push(section)
  }
  return sections
}

async function buildContentBlocks(
  db: Reader,
  {id, unitId, fiscalYear}: DutyTable,
  kind: EthicsDocumentKind,
): Promise<Record<string, DocumentBlock[]>> {
  if (kind === 'plan')
    return {กิจกรรมตามแผน: toDocumentBlocks([{table: buildEthicsPlanTable(await readPlannedActivities(db, id), thai)}])}
  // Pass a far-future date as 'today', so that the report covers the whole fiscal year. This also selects the newest
  // value of the setting that says when the office began keeping ethics records in Mukda.
  const blocks = await buildEthicsReport({db, provinceId: unitId, fiscalYear, on: '9999-12-31', t: thai})
  return {ผลการดำเนินงาน: toDocumentBlocks(blocks ?? [])}
}

const authorCheck =
  (kind: EthicsDocumentKind): DocumentAuthorGuard =>
  async (_, db, {ability}, id) => {
    const duty = await duties.require(db, ability, id, 'edit')
    if (duty.kind !== 'ethics' || duty.destroyedOn) throw notFound()
    const isDraft = !duty.closedOn && (await readEthicsDocumentState(db, id, kind)).state === 'draft'
    const record = {subject: dutySubject, subjectId: id, unitId: duty.unitId}
    return {record, href: dutyPath(id), stage: isDraft ? 'draft' : 'frozen'}
  }

const defineTemplate = (kind: EthicsDocumentKind): DocumentTemplate => ({
  name: ethicsDocumentDefinitions[kind].matter,
  view: 'duties/ethics/document',
  async draw(deps, db, id, issuedOn) {
    const {unitId, fiscalYear} = await dutyById(db, id)
    const current = await readEthicsDocumentState(db, id, kind)
    const {state, request} = issuedOn && current.signed ? {state: 'approved', request: current.signed} : current
    const amendment = request ? parseNamesAtSubmission(request)?.amendment : String(current.approvals.length)
    const body = request
      ? parseDecisionContent(request)
      : (await buildApprovalRequest(db, ethicsApprovals[kind], id))?.document
    if (!body) return null
    const signed =
      request && state === 'approved'
        ? (await listDecisionSteps(db, request.id)).findLast(({outcome}) => outcome === 'approve')
        : null
    const head = {
      unitId,
      fiscalYear,
      title: appendAmendmentNumberToTitle(ethicsDocumentDefinitions[kind].title, amendment),
      back: dutyPath(id),
    }
    const model = {
      ...(await buildDutySheet(deps, db, head, toPageBlocks(body.blocks))),
      document: toDocumentView(body),
      signedOn: signed?.signedOn ?? null,
      signature: signed?.signature
        ? readSignatureLines(signed.signature)
        : [
            formatSignerNameLine(await findOfficeHolderName(deps, db, 'governor', unitId)),
            formatOfficePosition('governor', await loadOfficeNames(deps, db, unitId)),
          ],
    }
    return {model, named: []}
  },
  requireAuthor: authorCheck(kind),
  unkept: async () => [],
})

export const ethicsTemplates = {plan: defineTemplate('plan'), report: defineTemplate('report')}

/**
 * Archives the last approved text of an ethics plan or report again, making it the current version. This is needed when
 * an amendment was archived and its approval was then withdrawn.
 */
export async function restoreSignedEthicsEdition(
  tx: Tx,
  deps: Deps,
  id: string,
  kind: EthicsDocumentKind,
): Promise<void> {
  const on = (await readEthicsDocumentState(tx.db, id, kind)).signed?.closedOn
  const template = ethicsTemplates[kind]
  if (on) await archiveIssuedDocument(tx, deps, {...template, draw: () => template.draw(deps, tx.db, id, on)}, id, {on})
}

const governorStep = {office: 'governor', kind: 'decision'} as const

function defineApproval(kind: EthicsDocumentKind): ApprovalKind {
  const {matter, title, label, act} = ethicsDocumentDefinitions[kind]
  return {
    label,
    subject: dutySubject,
    routes: [
      {
        id: 'head-of-office',
        label: 'ethics.route.head',
        steps: [{office: 'head-of-office', kind: 'opinion'}, governorStep],
      },
      {id: 'governor', label: 'ethics.route.governor', steps: [governorStep]},
    ],
    href: dutyPath,
    paperAct: act,
    covers: `ร่าง${title}`,
    printed: ethicsTemplates[kind],
    requireAuthor: authorCheck(kind),
    async toSign(db, id, signature, _caller, deps) {
      const {view, draw} = ethicsTemplates[kind]
      const drawn = await draw(deps, db, id)
      return drawn && {view, model: {...drawn.model, signature}}
    },
    async draw(db, id, frozen) {
      const year = await findEthicsYear(db, id)
      if (!year) return null
      const duty = await dutyById(db, id)
      const {unitId, fiscalYear} = duty
      const body = buildBodyFromStandardWording({
        kind: matter,
        unitId,
        shipped: shippedWording[kind],
        required: await buildContentBlocks(db, duty, kind),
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
        ...body,
      }
    },
    earliestDay: async (db, id) =>
      (await readEthicsDocumentState(db, id, kind)).signed?.closedOn ??
      (kind === 'report' ? fiscalYearStart((await dutyById(db, id)).fiscalYear + 1) : null),
    async ended(tx, id, {state, decisionId}, deps) {
      await duties.locked(tx, id, null)
      if (state === 'approved') await setEthicsApprovalRequestId(tx, id, kind, decisionId)
      else await restoreSignedEthicsEdition(tx, deps, id, kind)
    },
    async reopen(tx, id) {
      requireOpenDutyYear(await duties.locked(tx, id, null))
      await setEthicsApprovalRequestId(tx, id, kind, null)
    },
  }
}

export const ethicsApprovals = {plan: defineApproval('plan'), report: defineApproval('report')}
