// Agenda items that are hidden from a user, for example by a recusal. The user sees only their numbers, which show that
// their copy of the agenda or minutes is incomplete.
import {type Ability, can, type Translate} from '#core'
import type {AgendaItemTable, MeetingTable} from '../tables.ts'
import {type AgendaItemPosition, agendaItemSubject, numberAgendaItems} from './agenda-item.ts'

export type WithheldAgendaItem = {part: number; number: string}

type Agenda = {
  row: Pick<MeetingTable, 'committeeId' | 'unitId'>
  places: readonly AgendaItemPosition[]
  ability: Ability
}

/**
 * Lists the items that are hidden from the user individually, although the user's role would normally allow reading
 * them.
 */
export function listWithheldItems(
  {row, places, ability}: Agenda,
  seen: readonly Pick<AgendaItemTable, 'id'>[],
): WithheldAgendaItem[] {
  const numbers = numberAgendaItems(places)
  const shown = new Set(seen.map(({id}) => id))
  const {committeeId, unitId} = row
  return places
    .filter(({id, state}) => state !== 'withdrawn' && !shown.has(id))
    .filter(({toldOn}) => can(ability, 'read', agendaItemSubject, {id: '', committeeId, unitId, toldOn}))
    .map(({id, part}) => ({part, number: numbers.get(id) ?? ''}))
}

/** A sentence that names the items withheld from this part of the agenda, or from all of it; null if there are none. */
export function formatWithheldItemsNote(
  withheld: readonly WithheldAgendaItem[],
  t: Translate,
  part?: number,
): string | null {
  const own = withheld.filter((each) => part === undefined || each.part === part)
  return own.length === 0 ? null : t('agenda.withheld', {numbers: own.map(({number}) => number).join(', ')})
}
