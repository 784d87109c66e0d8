// An agenda that members already have is a further edition once an item is added, changed or withdrawn.

import type {Deps, Recorded, Work} from '#core'
import {keepIssued} from '#services/documents'
import {agenda} from './agenda.paper.ts'

export const keepChangedAgenda =
  (deps: Deps) =>
  async (work: Work, items: readonly Recorded[]): Promise<void> => {
    const ids = items.map(({subjectId}) => subjectId)
    const meetings = work.db.selectFrom('agendaItem').select('meetingId').where('id', 'in', ids)
    const called = work.db.selectFrom('meeting').select('id').where('state', '=', 'called').where('id', 'in', meetings)
    for (const {id} of await called.execute()) await keepIssued(work, deps, agenda, id, {on: work.today})
  }
