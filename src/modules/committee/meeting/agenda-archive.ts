// Archives a new version of an agenda that was already sent to members, whenever an item is added, changed or
// withdrawn.

import type {Deps, RecordedEvent, Tx} from '#core'
import {archiveIssuedDocument} from '#services/documents'
import {agendaTemplate} from './agenda.paper.ts'

export const archiveChangedAgenda =
  (deps: Deps) =>
  async (tx: Tx, items: readonly RecordedEvent[]): Promise<void> => {
    const ids = items.flatMap(({type, subjectId}) => (type.endsWith('downloaded') ? [] : subjectId))
    if (ids.length === 0) return
    const meetings = tx.db.selectFrom('agendaItem').select('meetingId').where('id', 'in', ids)
    const called = tx.db.selectFrom('meeting').select('id').where('state', '=', 'called').where('id', 'in', meetings)
    for (const {id} of await called.execute()) await archiveIssuedDocument(tx, deps, agendaTemplate, id, {on: tx.today})
  }
