// The ethics plan and the yearly report as documents that the governor signs.
import {type Deps, type Reader, type Tx, translator} from '#core'
import {notFound} from '#lib'
import {
  type ApprovalKind,
  contentOf,
  type DocumentBlock,
  drawRequest,
  holderName,
  markAmendment,
  nameLine,
  namesOf,
  officeNames,
  postOf,
  shownDocument,
  stepsOf,
  toDocumentBlocks,
} from '#services/approvals'
import {
  archiveIssued,
  type DocumentTemplate,
  type RequireAuthor,
  readSignatureLines,
  shippedBody,
} from '#services/documents'
import type {Block} from '#services/live-pages'
import {fiscalYearStart} from '#thai'
import {duties, dutyById} from '../duty.store.ts'
import {type DutyTable, dutyPath, dutySubject} from '../duty.ts'
import {sheetOf} from '../evidence/live.ts'
import {whileOpen} from '../item/item.actions.ts'
import {readDocumentState} from './document-state.ts'
import {ethicsYearOf, readPlannedActivities, setApprovedRequest} from './ethics.store.ts'
import {type DocumentKind, ethicsDocuments} from './ethics.ts'
import {drawPlanTable, freezePlan} from './plan.ts'
import {ethicsReport} from './report.ts'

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
function toPageBlocks(blocks: readonly DocumentBlock[]): Block[] {
  const sections: Block[] = []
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

async function drawContent(
  db: Reader,
  {id, unitId, fiscalYear}: DutyTable,
  kind: DocumentKind,
): Promise<Record<string, DocumentBlock[]>> {
  if (kind === 'plan')
    return {กิจกรรมตามแผน: toDocumentBlocks([{table: drawPlanTable(await readPlannedActivities(db, id), thai)}])}
  // A far-future date makes the report cover the whole year and use the latest setting for when the records begin.
  const blocks = await ethicsReport({db, provinceId: unitId, fiscalYear, on: '9999-12-31', t: thai})
  return {ผลการดำเนินงาน: toDocumentBlocks(blocks ?? [])}
}

const authorCheck =
  (kind: DocumentKind): RequireAuthor =>
  async (_, db, {ability}, id) => {
    const duty = await duties.require(db, ability, id, 'edit')
    if (duty.kind !== 'ethics' || duty.destroyedOn) throw notFound()
    const isDraft = !duty.closedOn && (await readDocumentState(db, id, kind)).state === 'draft'
    const record = {subject: dutySubject, subjectId: id, unitId: duty.unitId}
    return {record, href: dutyPath(id), stage: isDraft ? 'draft' : 'frozen'}
  }

const defineTemplate = (kind: DocumentKind): DocumentTemplate => ({
  name: ethicsDocuments[kind].matter,
  view: 'duties/ethics/document',
  async draw(deps, db, id, issuedOn) {
    const {unitId, fiscalYear} = await dutyById(db, id)
    const current = await readDocumentState(db, id, kind)
    const {state, request} = issuedOn && current.signed ? {state: 'approved', request: current.signed} : current
    const amendment = request ? namesOf(request)?.amendment : String(current.approvals.length)
    const body = request ? contentOf(request) : (await drawRequest(db, ethicsApprovals[kind], id))?.document
    if (!body) return null
    const signed =
      request && state === 'approved'
        ? (await stepsOf(db, request.id)).findLast(({outcome}) => outcome === 'approve')
        : null
    const head = {unitId, fiscalYear, title: markAmendment(ethicsDocuments[kind].title, amendment), back: dutyPath(id)}
    const model = {
      ...(await sheetOf(deps, db, head, toPageBlocks(body.blocks))),
      document: shownDocument(body),
      signedOn: signed?.signedOn ?? null,
      signature: signed?.signature
        ? readSignatureLines(signed.signature)
        : [
            nameLine(await holderName(deps, db, 'governor', unitId)),
            postOf('governor', await officeNames(deps, db, unitId)),
          ],
    }
    return {model, named: []}
  },
  requireAuthor: authorCheck(kind),
  unkept: async () => [],
})

export const ethicsTemplates = {plan: defineTemplate('plan'), report: defineTemplate('report')}

/** Makes the signed text the latest edition again, after an amendment that was archived has lost its approval. */
export async function restoreSignedEdition(tx: Tx, deps: Deps, id: string, kind: DocumentKind): Promise<void> {
  const on = (await readDocumentState(tx.db, id, kind)).signed?.closedOn
  const template = ethicsTemplates[kind]
  if (on) await archiveIssued(tx, deps, {...template, draw: () => template.draw(deps, tx.db, id, on)}, id, {on})
}

const governor = {office: 'governor', kind: 'decision'} as const

function defineApproval(kind: DocumentKind): ApprovalKind {
  const {matter, title, label, act} = ethicsDocuments[kind]
  return {
    label,
    subject: dutySubject,
    routes: [
      {
        id: 'head-of-office',
        label: 'ethics.route.head',
        steps: [{office: 'head-of-office', kind: 'opinion'}, governor],
      },
      {id: 'governor', label: 'ethics.route.governor', steps: [governor]},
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
      const year = await ethicsYearOf(db, id)
      if (!year) return null
      const duty = await dutyById(db, id)
      const {unitId, fiscalYear} = duty
      const body = shippedBody({
        kind: matter,
        unitId,
        shipped: shippedWording[kind],
        required: await drawContent(db, duty, kind),
        optional: {ปีงบประมาณ: String(fiscalYear), หน่วยงานรับผิดชอบ: year.responsible},
      })
      const amendment = frozen
        ? (frozen.amendment ?? '0')
        : String((await readDocumentState(db, id, kind)).approvals.length)
      return {
        unitId,
        unitName: year.responsible,
        title: markAmendment(`${title} ประจำปีงบประมาณ พ.ศ. ${fiscalYear}`, amendment),
        names: {amendment, ...(kind === 'plan' && {plan: freezePlan(await readPlannedActivities(db, id))})},
        amount: null,
        ...body,
      }
    },
    earliestDay: async (db, id) =>
      (await readDocumentState(db, id, kind)).signed?.closedOn ??
      (kind === 'report' ? fiscalYearStart((await dutyById(db, id)).fiscalYear + 1) : null),
    async ended(tx, id, {state, decisionId}, deps) {
      await duties.locked(tx, id, null)
      if (state === 'approved') await setApprovedRequest(tx, id, kind, decisionId)
      else await restoreSignedEdition(tx, deps, id, kind)
    },
    async reopen(tx, id) {
      whileOpen(await duties.locked(tx, id, null))
      await setApprovedRequest(tx, id, kind, null)
    },
  }
}

export const ethicsApprovals = {plan: defineApproval('plan'), report: defineApproval('report')}
