// The documents that this module issues, submits for approval or records from paper.
import type {DocumentDeclarations} from '#core'

export const documents: DocumentDeclarations = {
  agenda: {template: async () => (await import('./meeting/agenda.paper.ts')).agendaTemplate},
  invitation: {template: async () => (await import('./meeting/invitation.paper.ts')).invitationTemplate},
  minutes: {
    paper: {'meeting-held': async () => (await import('./from-paper/past-meeting.actions.ts')).meetingOnPaperHandler},
    paperForm: {label: 'meeting.paperForm', href: '/meetings/from-paper', permission: ['edit', 'Committee']},
  },
  'resolution-letter': {
    template: async () => (await import('./resolution/resolution-letter.page.ts')).resolutionLetterTemplate,
    delegation: {matter: 'committee-letters', label: 'resolutionLetter.many'},
  },
  'resolution-answer': {
    paper: {
      'resolution-answered': async () =>
        (await import('./register/register.actions.ts')).resolutionAnswerOnPaperHandler,
    },
    paperForm: {
      label: 'resolution.paperForm',
      href: '/resolutions/tasks',
      permission: ['edit', 'Committee'],
      choosesRecord: true,
    },
  },
  'oversight-letter': {template: async () => (await import('./oversight/letter.paper.ts')).oversightLetterTemplate},
}
