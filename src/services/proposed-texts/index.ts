// Keeps a copy equal to its source until somebody edits it, or it is submitted, sent or issued.
import type {Module} from '#core'
import {allUsersAudience} from '#services/tasks'
import {createSourceListeners, listChangedSourceTasks} from './sent-texts.ts'

export {listChangedSourceNotes} from './changed-source-note.ts'
export {createFormProposals, readProposalAnswers} from './proposal.form.ts'
export {defineProposedTexts, type ProposalAnswers} from './proposed-texts.ts'

export const proposedTexts: Module = {
  name: 'proposed-texts',
  pages: {under: ['changed-sources'], read: async () => (await import('./sent-texts.routes.ts')).changedSourceRoutes},
  listeners: createSourceListeners,
  tasks: [{concerns: allUsersAudience, read: listChangedSourceTasks}],
}
