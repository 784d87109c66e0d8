// Warnings for the people who propose, sign and send the development plan and the decorations list.
import {type Deps, type Reader, sqlTrue, type Translate} from '#core'
import type {Message} from '#lib'
import {parseDecisionContent, parseNamesAtSubmission} from '#services/approvals'
import {listProvinceDecorationProposals} from '../decoration/decoration.store.ts'
import {type DecorationListRow, streamDecorationRows} from '../decoration/list.ts'
import {loadDevelopmentFigures} from '../year/year.store.ts'
import {findDevelopmentDocument, readDevelopmentApprovals} from './document.store.ts'
import {type DevelopmentDocumentKey, developmentPlanDocumentType} from './document.ts'

/**
 * Matches the reasons for ineligibility that involve salary or discipline. Warnings omit the details of these reasons,
 * because many people read an approval request.
 */
const privateReasons = /^decoration\.why\.(penalty|suspended|salary|paid)/

function describeProposal({proposal, career, why, overridden}: DecorationListRow, t: Translate): string[] {
  const describe = (lead: string, reasons: Message[]) => {
    const texts = reasons.map(({key, values}) =>
      privateReasons.test(key) ? t('decoration.note.private') : t(key, values),
    )
    return [[`${career.name} ${proposal?.decoration}`, lead, ...new Set(texts)].join(' · ')]
  }
  if (proposal && why.length > 0) return describe(t('decoration.note.against'), why)
  if (overridden?.decoration) return describe(t('decoration.note.otherClass', {name: overridden.decoration}), [])
  return overridden ? describe(t('decoration.note.notReached'), overridden.why) : []
}

/**
 * Lists the warnings for a development plan or a list of nominations for royal decorations. A plan gets a warning if
 * its courses exceed its budget. A nomination gets one if it does not meet the eligibility conditions.
 */
export async function listDevelopmentDocumentWarnings({db, clock}: Deps, id: string, t: Translate): Promise<string[]> {
  const document = await findDevelopmentDocument(db, {id})
  if (!document) return []
  const {unitId, matter, year} = document
  if (matter === developmentPlanDocumentType) {
    const {plan, allotted} = await loadDevelopmentFigures(db, {unitId, fiscalYear: year}, clock.today())
    return plan && allotted > plan.budget ? [t('development.coursesOver', {by: allotted - plan.budget})] : []
  }
  const ids = (await listProvinceDecorationProposals(db, unitId, year)).map(({officialId}) => officialId)
  const rows = await Array.fromAsync(streamDecorationRows(db, sqlTrue, year, clock.today(), ids))
  return rows.flatMap((row) => describeProposal(row, t))
}

/** Returns a confirmation question for each nomination that has an objection. */
export const buildNominationObjectionPrompts = (rows: DecorationListRow[]): Message[] =>
  rows
    .filter(({why}) => why.length > 0)
    .map(({career: {name}, decoration}) => ({
      key: 'decoration.note.objected',
      values: {name, decoration: decoration ?? ''},
    }))

/**
 * Returns a confirmation question for each nomination that is missing from the signed decorations list, or appears
 * there with a different decoration. Returns none if no list was signed.
 */
export async function buildUnapprovedNomineeConfirmations(
  db: Reader,
  key: DevelopmentDocumentKey,
  rows: DecorationListRow[],
): Promise<Message[]> {
  const [signed] = (await readDevelopmentApprovals(db, await findDevelopmentDocument(db, key))).approved
  if (!signed) return []
  const names = parseNamesAtSubmission(signed) ?? {}
  const signedRows = parseDecisionContent(signed).blocks.flatMap((block) => (block.kind === 'table' ? block.rows : []))
  const entries = new Set(signedRows.map(([, name, , decoration]) => `${name?.text} ${decoration?.text}`))
  return rows
    .filter(({career, decoration}) => !entries.has(`${names[career.id]} ${decoration}`))
    .map(({career: {name}, decoration}) => ({
      key: 'decoration.note.unsigned',
      values: {name, decoration: decoration ?? ''},
    }))
}
