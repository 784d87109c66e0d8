import {insertOrRejectDuplicate, type Tx} from '#core'
import {conflict} from '#lib'
import {buildYearlyPaperHandler, storeYearlyDocumentIn, type YearlyDocument} from '#services/approvals'
import type {SignatureHandler} from '#services/signatures'
import {listProvinceDecorationProposals} from '../decoration/decoration.store.ts'
import {findDevelopmentYear} from '../year/year.store.ts'
import {developmentDocumentTemplate} from './document.paper.ts'
import {findDevelopmentDocument} from './document.store.ts'
import {
  type DevelopmentDocument,
  type DevelopmentDocumentKey,
  developmentApprovalOnPaperKey,
  developmentDocumentSubject,
  developmentDocuments,
  developmentPlanDocumentType,
} from './document.ts'

/** Returns the id of a year's document, which is created if it does not exist. @throws Refusal forbidden */
export async function ensureDevelopmentDocument(tx: Tx, key: DevelopmentDocumentKey): Promise<string> {
  tx.require('propose', developmentDocumentSubject, key)
  const existing = await findDevelopmentDocument(tx.db, key)
  const execute = () => developmentDocuments.add(tx, null, key, 'begun')
  return existing?.id ?? insertOrRejectDuplicate({execute}, () => conflict('refusal.changed'))
}

export const yearlyDevelopmentDocument: YearlyDocument<DevelopmentDocument> = {
  ...storeYearlyDocumentIn<DevelopmentDocument>(developmentDocuments),
  subject: developmentDocumentSubject,
  paperAct: developmentApprovalOnPaperKey,
  matterOf: ({matter}) => matter,
  find: (db, id) => findDevelopmentDocument(db, {id}),
  templateOf: ({matter}) => developmentDocumentTemplate(matter),
  async assertReady({db}, {unitId, matter, year}) {
    if (matter === developmentPlanDocumentType) {
      if (!(await findDevelopmentYear(db, {unitId, fiscalYear: year})))
        throw conflict('developmentDocument.problem.noAims')
    } else if ((await listProvinceDecorationProposals(db, unitId, year)).length === 0)
      throw conflict('developmentDocument.problem.nobody')
  },
}

export const developmentApprovalOnPaperHandler: SignatureHandler = {
  ...buildYearlyPaperHandler(yearlyDevelopmentDocument, 'developmentDocument.signedAct'),
  async labelOf({db}, id) {
    const document = await findDevelopmentDocument(db, {id})
    return document && `developmentDocument.matter.${document.matter}`
  },
}
