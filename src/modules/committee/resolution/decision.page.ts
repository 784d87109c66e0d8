// The card on an item's page that tells how the meeting decided it.

import {confirmButton, type PersonalReader} from '#web'
import {itemPath} from '../agenda/agenda-item.ts'
import {taskBadge} from '../assignment/assignment.page.ts'
import {assignedTaskPath} from '../assignment/assignment.ts'
import type {Sitting} from '../meeting/meeting-file.ts'
import {outcomeOf} from '../meeting/now.page.ts'
import {taskPath} from '../register/register.ts'
import type {AgendaItemTable, ResolutionTaskTable} from '../tables.ts'
import {decidedIn, minorityOf} from './decided.ts'
import type {BallotTable} from './tables.ts'

export type DecisionRead = {
  sitting: Sitting
  item: AgendaItemTable
  ballots: readonly BallotTable[]
  tasks: readonly ResolutionTaskTable[]
  /** The minutes that name the dissenters are confirmed and no longer change. */
  confirmed: boolean
}

export function decisionOf(
  {sitting, item, ballots, tasks, confirmed}: DecisionRead,
  canEdit: boolean,
  reader: PersonalReader,
) {
  const {t} = reader
  const resolution = sitting.resolutions.find(({itemId}) => itemId === item.id)
  if (!resolution) return null
  const nameOf = (member: string) => sitting.seats.find((seat) => seat.id === member)?.name ?? ''
  const path = itemPath(item)
  const isCopy = resolution.way === 'minutes'
  const names = canEdit && !confirmed && !isCopy
  return {
    text: decidedIn(resolution, t),
    how: outcomeOf(sitting, item.id, t),
    way: t(`resolution.way.${resolution.way}`),
    quorum: isCopy ? null : t('resolution.quorum', {present: resolution.present, entitled: resolution.entitled}),
    ballots: ballots.map(({id, memberId, choice, reason}) => {
      const name = nameOf(memberId)
      return {
        name,
        choice: t(`resolution.choice.${choice}`),
        reason,
        remove:
          names && reason !== null
            ? confirmButton(
                {
                  action: `${path}/dissents/${id}/removal`,
                  label: t('resolution.dissent.remove'),
                  what: t('resolution.dissent.removeWhat', {name}),
                  danger: true,
                },
                t,
              )
            : null,
      }
    }),
    tasks: tasks.map(({id, what, who, dueOn, doneOn, outcome}) => ({
      what,
      who,
      dueOn,
      doneOn,
      outcome,
      href: assignedTaskPath(id),
      badge: taskBadge({doneOn, outcome, dueOn}, reader),
      correct: canEdit ? `${taskPath(id)}/correction` : null,
    })),
    correct: names && sitting.row.state === 'ended' ? `${path}/vote` : null,
    reword: canEdit && isCopy ? `${path}/wording` : null,
    dissent: names && minorityOf(resolution).count > 0 ? `${path}/dissents` : null,
    task: canEdit ? `${path}/tasks` : null,
  }
}
