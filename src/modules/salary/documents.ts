// The documents that this module issues, submits for approval or records from paper.
import type {DocumentDeclarations} from '#core'

const delegation = {matter: 'salary-documents', label: 'salaryRound.delegableDocuments'}

export const documents: DocumentDeclarations = {
  'salary-percentages': {
    template: async () => (await import('./order/publication.paper.ts')).increaseRatesAnnouncementTemplate,
    delegation,
  },
  'salary-letter': {editable: async () => (await import('./line/letter.paper.ts')).editableSalaryLetters, delegation},
  'own-increase-answer': {
    paper: {'own-increase-answered': async () => ({label: 'salaryLine.ownAnswers', subject: 'SalaryLine'})},
  },
}
