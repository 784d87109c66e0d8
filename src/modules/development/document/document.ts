// The development plan or the decorations list of a year, as a document that the governor approves.
// The row only identifies the document. Its approval requests hold the texts, states, dates and signatures.
import {buildNameLookup, entity, translator} from '#core'
import {approvalSubmitterPermissions} from '#services/approvals'
import {developmentEditorRoles, developmentPath, type VersionedRowColumns} from '../year/year.ts'

export const developmentPlanDocumentType = 'development-plan'
export const decorationListDocumentType = 'decoration-list'
export const developmentDocumentTypes = [developmentPlanDocumentType, decorationListDocumentType] as const
export type DevelopmentDocumentType = (typeof developmentDocumentTypes)[number]

/**
 * Identifies a document. `year` is the fiscal year of a development plan, or the calendar year of a decorations list.
 */
export type DevelopmentDocumentKey = {unitId: string; matter: DevelopmentDocumentType; year: number}
export type DevelopmentDocument = VersionedRowColumns & DevelopmentDocumentKey

declare module '#core' {
  interface Permissions {
    DevelopmentDocument: 'read' | 'propose'
  }
  interface Database {
    developmentDocument: DevelopmentDocument
  }
}

export const developmentDocumentSubject = 'DevelopmentDocument'
export const developmentApprovalOnPaperKey = 'development-document-approved'
export const developmentDocumentPath = (id: string): string => `${developmentPath}/documents/${id}`
export const newDevelopmentDocumentPath = ({matter, year}: DevelopmentDocumentKey): string =>
  `${developmentDocumentPath('new')}?matter=${matter}&year=${year}`

export const developmentDocumentTitle = ({matter, year}: DevelopmentDocumentKey, t = translator('th')): string =>
  t(`developmentDocument.title.${matter}`, {year})

export const developmentDocuments = entity('developmentDocument', {
  subject: developmentDocumentSubject,
  event: 'development.document',
  name: buildNameLookup('developmentDocument', (row) => developmentDocumentTitle(row)),
  page: {
    label: 'developmentDocument.one',
    messages: 'developmentDocument',
    href: developmentDocumentPath,
    abilities({allow, provinces, units}) {
      // The list of nominees for decorations names people from all agencies. Access to it therefore requires a role
      // that covers the whole province.
      const unitIds = {
        [developmentPlanDocumentType]: provinces(...developmentEditorRoles),
        [decorationListDocumentType]: units(...developmentEditorRoles),
      }
      for (const matter of developmentDocumentTypes) {
        const condition = {matter, unitId: {$in: unitIds[matter]}}
        allow(['read', 'propose'], developmentDocumentSubject, condition)
        allow(approvalSubmitterPermissions, 'Decision', condition)
      }
    },
  },
})
