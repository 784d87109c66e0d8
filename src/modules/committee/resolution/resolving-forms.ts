// Finds the form that corrects a resolution. Nothing can be corrected once the minutes are confirmed.
import {can} from '#core'
import type {MendContext, ResolvingForm} from '#core/rules'
import {itemPath} from '../agenda/agenda-item.ts'
import {votePath} from '../correction/correction.ts'
import {itemInProceedings} from '../proceedings/proceedings.ts'
import {resolutionWithStates} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'

export async function resolutionResolvingForm(
  id: string,
  _fact: string,
  {deps, caller, ruleId}: MendContext,
): Promise<ResolvingForm> {
  const row = await resolutionWithStates(deps.db, id)
  if (!row) return null
  const form = (href: string) => ({href, isAllowed: can(caller.ability, 'edit', resolutionSubject, row)})
  const item = {id: row.itemId, meetingId: row.meetingId}
  if (row.way === 'minutes' || row.minutesState === 'confirmed') return null
  if (ruleId === 'administrative-procedure/dissent-with-reasons') return form(`${itemPath(item)}/dissents`)
  if (row.meetingState === 'ended') return form(itemInProceedings(item))
  const isAboutRecusal = ruleId === 'administrative-procedure/recusal'
  return form(isAboutRecusal ? `${itemPath(item)}/correction` : `${votePath(item)}/withdrawal`)
}
