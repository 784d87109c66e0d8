// What awaits the confirmation of an audited agency's head.
import {can} from '#core'
import {buildSummaryTask, type TaskLoader} from '#services/tasks'
import {earliestKnownDate, isFindingInFollowUp} from '../finding/follow-up/follow-up.ts'
import {listUnfinishedFindings} from '../finding/step/step.store.ts'
import {stateForAgency} from '../finding/step/step.tasks.ts'
import {listFindingSteps} from '../finding/step/step.ts'
import {agencyAuditsPath, agencyFindingPath} from './notice.ts'

/** Each finding keeps the due date of the response or corrective action that the confirmation completes. */
export const agencyConfirmationTasks: TaskLoader = async (deps, {ability}) => {
  const waiting = (await listUnfinishedFindings(deps.db)).filter(
    (row) => (row.waitingId !== null || row.doneAwaitsHeadOn !== null) && can(ability, 'confirm', 'Finding', row),
  )
  if (waiting.length === 0) return []
  const steps = await listFindingSteps(deps)
  const toConfirm = (name: string, state: string, kinds: string[]) => {
    const items = waiting
      .filter((row) => isFindingInFollowUp(row) && stateForAgency(row) === state)
      .map(({id, title}) => ({
        about: {key: 'myWork.within', values: {title}},
        form: agencyFindingPath(id),
        record: id,
        dueOn: earliestKnownDate(
          ...steps.filter(({finding, kind}) => finding.id === id && kinds.includes(kind)).map(({dueOn}) => dueOn),
        ),
      }))
    const more = {notice: 'decide', kind: 'signature', items} as const
    return buildSummaryTask(`auditee.tile.${name}`, items.length, `${agencyAuditsPath}#findings`, more)
  }
  return [
    ...toConfirm('toConfirm', 'to-confirm', ['response']),
    ...toConfirm('doneToConfirm', 'done-to-confirm', ['action', 'demand']),
  ]
}
