// Moves the due dates that Mukda derived for procedures when the engagement's schedule changes.
import type {Listener, Tx} from '#core'
import {engagements} from '../engagement/engagement.store.ts'
import {selectEngagementProcedures, selectEngagementWorkingPapers} from '../engagement/engagement-file.store.ts'
import {calculateMovedDueDate} from './due-days.ts'
import {auditProcedures, loadScheduledWorkingDays} from './procedure.store.ts'

/** The events that change which days count. The notice and the start of fieldwork can supersede a slot too. */
const scheduleEventPattern = /^audit\.engagement\.(slot-.+|notified|fieldwork)$/

/** A listener sees only the final schedule of a proposal or a handover, which change slots in several steps. */
export const dueDateListener: Listener = {
  hears: ['Engagement'],
  async listen(tx, events) {
    const ids = events.flatMap(({type, subjectId}) => (scheduleEventPattern.test(type) && subjectId) || [])
    for (const id of new Set(ids)) await moveDerivedDueDates(tx, id)
  },
}

/** Moves an engagement's derived due dates into its schedule. A finished procedure keeps its date. */
async function moveDerivedDueDates(tx: Tx, engagementId: string): Promise<void> {
  const derived = (await selectEngagementProcedures(tx.db, engagementId)).filter(({dueShare}) => dueShare !== null)
  if (derived.length === 0) return
  const engagement = await engagements.locked(tx, engagementId, null)
  if (engagement.fieldworkEndedOn !== null) return
  const days = await loadScheduledWorkingDays(tx.db, engagement, tx.today)
  const papers = Map.groupBy(await selectEngagementWorkingPapers(tx.db, engagementId), ({procedureId}) => procedureId)
  for (const row of derived) {
    if (papers.get(row.id)?.every(({state}) => state !== 'draft')) continue
    const dueOn = calculateMovedDueDate(row, days, engagement.startedOn, tx.today)
    if (dueOn !== row.dueOn)
      await auditProcedures.change(tx, row, {dueOn}, 'procedure-changed', {unitId: engagement.unitId})
  }
  await tx.flush()
}
