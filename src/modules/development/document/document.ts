// The development plan or the decorations list of a year, as a document that the governor approves.
// The row only identifies the document. Its approval requests hold the texts, states, dates and signatures.
import {entity, namesFrom, translator} from '#core'
import {proposerActions} from '#services/approvals'
import {developmentPath, keepers, type Recorded} from '../year/year.ts'

export const planMatter = 'development-plan'
export const listMatter = 'decoration-list'
export const matters = [planMatter, listMatter] as const
export type Matter = (typeof matters)[number]

/**
 * Identifies a document. `year` is the fiscal year of a development plan, or the calendar year of a decorations list.
 */
export type DocumentKey = {unitId: string; matter: Matter; year: number}
export type YearDocument = Recorded & DocumentKey

declare module '#core' {
  interface Permissions {
    DevelopmentDocument: 'read' | 'propose'
  }
  interface Database {
    developmentDocument: YearDocument
  }
}

export const documentSubject = 'DevelopmentDocument'
export const signedAct = 'development-document-approved'
export const documentPath = (id: string): string => `${developmentPath}/documents/${id}`
export const newDocumentPath = ({matter, year}: DocumentKey): string =>
  `${documentPath('new')}?matter=${matter}&year=${year}`

export const documentTitle = ({matter, year}: DocumentKey, t = translator('th')): string =>
  t(`developmentDocument.title.${matter}`, {year})

export const documents = entity('developmentDocument', {
  subject: documentSubject,
  event: 'development.document',
  name: namesFrom('developmentDocument', (row) => documentTitle(row)),
  page: {
    label: 'developmentDocument.one',
    messages: 'developmentDocument',
    href: documentPath,
    abilities({allow, provinces, units}) {
      // The list names people of all agencies, so it needs a role over the whole province.
      const unitIds = {[planMatter]: provinces(...keepers), [listMatter]: units(...keepers)}
      for (const matter of matters) {
        const condition = {matter, unitId: {$in: unitIds[matter]}}
        allow(['read', 'propose'], documentSubject, condition)
        allow(proposerActions, 'Decision', condition)
      }
    },
  },
})
