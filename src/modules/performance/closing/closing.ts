// The closing sheet lists every agency's final performance score for a fiscal year, for the governor to approve. Its
// database row only identifies it. The text, status, dates and signatures are stored with its approval requests.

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

export const readResultNoticeJson = createImmutableJsonReader('closing notice', noticeSchema)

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
      // The year-end score sheet lists every agency, so only HR staff whose role covers the whole province may read or
      // submit it.
      const ownProvince = {unitId: {$in: provinces('hr-head', 'hr-officer')}}
      allow(['read', 'propose'], closingSubject, ownProvince)
      allow(approvalSubmitterPermissions, 'Decision', {...ownProvince, matter: agreementClosingApprovalKindName})
    },
  },
})
