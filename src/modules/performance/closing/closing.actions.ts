import {insertOrRejectDuplicate, type Tx} from '#core'
import {conflict} from '#lib'
import {
  buildYearlyPaperHandler,
  type DecisionTable,
  storeYearlyDocumentIn,
  type YearlyDocument,
} from '#services/approvals'
import {fiscalYearEnd} from '#thai'
import {amendResultNotice, readApprovedYearEndScores} from './amendment.ts'
import {findAgreementClosing} from './closing.store.ts'
import {buildResultNotice, readAgencyScores, toPrintedAgencyScore} from './closing.text.ts'
import {
  type AgreementClosing,
  agreementClosingApprovalKindName,
  agreementClosingOnPaperKind,
  agreementClosings,
  closingSubject,
  type YearEndClosingKey,
} from './closing.ts'

/** Returns the id of a year's closing sheet, which is created if it does not exist. @throws Refusal forbidden */
export async function beginAgreementClosing(tx: Tx, key: YearEndClosingKey): Promise<string> {
  tx.require('propose', closingSubject, key)
  const existing = await findAgreementClosing(tx.db, key)
  const execute = () => agreementClosings.add(tx, null, key, 'begun')
  return existing?.id ?? insertOrRejectDuplicate({execute}, () => conflict('refusal.changed'))
}

/** Stores a snapshot of each agency's score and result notice beside a new request. */
async function storeFinalScores(tx: Tx, closing: AgreementClosing, decisionId: string, approved: DecisionTable[]) {
  const {agencies} = await readAgencyScores(tx.db, closing)
  const previous = approved[0]?.closedOn
  const replaced = approved[0] && previous ? await readApprovedYearEndScores(tx.db, approved[0].id, previous) : null
  const scores = agencies.map((agency) => ({
    agreementId: agency.agreement.id,
    decisionId,
    score: agency.calculatedScore,
    notice: JSON.stringify(
      replaced
        ? amendResultNotice(buildResultNotice(agency), toPrintedAgencyScore(agency), replaced, approved.length)
        : buildResultNotice(agency),
    ),
  }))
  await tx.db.insertInto('finalScore').values(scores).execute()
}

export const yearlyClosing: YearlyDocument<AgreementClosing> = {
  ...storeYearlyDocumentIn<AgreementClosing>(agreementClosings),
  subject: closingSubject,
  paperAct: agreementClosingOnPaperKind,
  matterOf: () => agreementClosingApprovalKindName,
  find: (db, id) => findAgreementClosing(db, {id}),
  async assertReady({db}, closing) {
    if ((await readAgencyScores(db, closing)).agencies.length === 0)
      throw conflict('agreementClosing.problem.noAgreements')
  },
  firstDay: ({fiscalYear}) => ({day: fiscalYearEnd(fiscalYear), problem: 'agreementClosing.problem.beforeEnd'}),
  afterSubmission: storeFinalScores,
}

export const agreementClosingOnPaperHandler = buildYearlyPaperHandler(yearlyClosing, 'agreementClosing.signedAct')
