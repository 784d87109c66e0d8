// Keeps a copy equal to its source until somebody edits it, or it is submitted, sent or issued.
import {type Module, transact} from '#core'
import type {JobRunner} from '#services/jobs'
import {allUsersAudience} from '#services/tasks'
import {deleteOrphanedBases} from './basis.store.ts'
import {createSourceListeners, listChangedSourceTasks, listProposedTexts} from './sent-texts.ts'

export {listOwnLines} from './basis.ts'
export {listChangedSourceNotes} from './changed-source-note.ts'
export {createFormProposals, readProposalAnswers} from './proposal.form.ts'
export {defineProposedTexts, type ProposalAnswers} from './proposed-texts.ts'
export {findChangedSourcePath} from './sent-texts.ts'

const forgetBases: JobRunner = async (deps, {caller}) => {
  for (const texts of await listProposedTexts(deps.modules))
    await transact(deps, caller, ({db}) => deleteOrphanedBases(db, texts))
  return {}
}

export const proposedTexts: Module = {
  name: 'proposed-texts',
  pages: {under: ['changed-sources'], read: async () => (await import('./sent-texts.routes.ts')).changedSourceRoutes},
  jobs: {'texts.forget': forgetBases},
  listeners: createSourceListeners,
  tasks: [{concerns: allUsersAudience, read: listChangedSourceTasks}],
}
