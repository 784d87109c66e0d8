// Finds the form that corrects a resolution. Nothing can be corrected once the minutes are confirmed.
import {can} from '#core'
import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import {agendaItemPath} from '../agenda/agenda-item.ts'
import {proceedingsItemPath} from '../proceedings/proceedings.ts'
import {findResolutionWithMeetingStatus} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'

export async function findFormToFixResolutionBreach(
  id: string,
  _fact: string,
  {deps, caller, ruleId}: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const row = await findResolutionWithMeetingStatus(deps.db, id)
  if (!row) return null
  const form = (href: string) => ({href, isAllowed: can(caller.ability, 'edit', resolutionSubject, row)})
  const item = {id: row.itemId, meetingId: row.meetingId}
  if (row.way === 'minutes' || row.minutesState === 'confirmed') return null
  if (ruleId === 'administrative-procedure/dissent-with-reasons') return form(`${agendaItemPath(item)}/dissents`)
  if (row.meetingState === 'ended') return form(proceedingsItemPath(item))
  const isAboutRecusal = ruleId === 'administrative-procedure/recusal'
  return form(`${agendaItemPath(item)}/${isAboutRecusal ? 'correction' : 'vote/withdrawal'}`)
}
