// The closing sheet of a fiscal year, on which the governor approves the final score of every agency.
// The row only identifies the sheet. Its approval requests hold the texts, states, dates and signatures.

import {z} from 'zod'
import {buildNameLookup, entity, translator} from '#core'
import {createImmutableJsonReader} from '#lib'
import {approvalSubmitterPermissions} from '#services/approvals'
import {documentBodySchema} from '#services/documents'
import {agreementPath, agreementsPath} from '../agreement/agreement.ts'

export type YearEndClosingKey = {unitId: string; fiscalYear: number}
export type AgreementClosing = YearEndClosingKey & {
  id: string
  recordedAt: string
  recordedByName: string
  version: number
}

/** The notice that informs one agency of its final score. */
const noticeSchema = z.object({title: z.string(), agency: z.string(), document: documentBodySchema})
export type AgencyResultNotice = z.infer<typeof noticeSchema>

export const readClosingNotice = createImmutableJsonReader('closing notice', noticeSchema)

declare module '#core' {
  interface Permissions {
    AgreementClosing: 'read' | 'propose'
  }
  interface Database {
    agreementClosing: AgreementClosing
    /**
     * A snapshot of an agreement's score and its `AgencyResultNotice` (as JSON), taken when the year's scores are
     * submitted for approval. The snapshot becomes the final score once the request is approved.
     */
    finalScore: {agreementId: string; decisionId: string; score: number | null; notice: string}
  }
}

export const closingSubject = 'AgreementClosing'
export const agreementClosingApprovalKindName = 'agreement-closing'
export const agreementClosingOnPaperKind = 'agreement-closing-approved'
export const closingPath = (id: string): string => `${agreementsPath}/closings/${id}`
export const newClosingPath = (fiscalYear: number): string => `${closingPath('new')}?year=${fiscalYear}`
export const resultNoticePath = (agreementId: string): string => `${agreementPath(agreementId)}/notice/print`

export const formatAgreementClosingTitle = ({fiscalYear}: YearEndClosingKey, t = translator('th')): string =>
  t('agreementClosing.title', {year: fiscalYear})

export const agreementClosings = entity('agreementClosing', {
  subject: closingSubject,
  event: 'performance.closing',
  name: buildNameLookup('agreementClosing', (row) => formatAgreementClosingTitle(row)),
  page: {
    label: 'agreementClosing.one',
    messages: 'agreementClosing',
    href: closingPath,
    abilities({allow, provinces}) {
      // The sheet lists all agencies, so it needs a role over the whole province.
      const ownProvince = {unitId: {$in: provinces('hr-head', 'hr-officer')}}
      allow(['read', 'propose'], closingSubject, ownProvince)
      allow(approvalSubmitterPermissions, 'Decision', {...ownProvince, matter: agreementClosingApprovalKindName})
    },
  },
})
