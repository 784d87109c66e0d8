// Items hidden from a reader who takes no part in them. He learns their numbers and nothing else, so that he does not
// take his copy of the agenda or of the minutes for the whole.
import {type Ability, can, type Translate} from '#core'
import type {AgendaItemTable, MeetingTable} from '../tables.ts'
import {itemNumbers, itemSubject, type Placed} from './agenda-item.ts'

export type Withheld = {part: number; number: string}

type Agenda = {row: Pick<MeetingTable, 'committeeId' | 'unitId'>; places: readonly Placed[]; ability: Ability}

/** The items that the reader may not see although he sees others like them. */
export function withheldItems(
  {row, places, ability}: Agenda,
  seen: readonly Pick<AgendaItemTable, 'id'>[],
): Withheld[] {
  const numbers = itemNumbers(places)
  const shown = new Set(seen.map(({id}) => id))
  const {committeeId, unitId} = row
  return places
    .filter(({id, state}) => state !== 'withdrawn' && !shown.has(id))
    .filter(({toldOn}) => can(ability, 'read', itemSubject, {id: '', committeeId, unitId, toldOn}))
    .map(({id, part}) => ({part, number: numbers.get(id) ?? ''}))
}

/** A sentence that names the items withheld from this part of the agenda, or from all of it; null if there are none. */
export function withheldIn(withheld: readonly Withheld[], t: Translate, part?: number): string | null {
  const own = withheld.filter((each) => part === undefined || each.part === part)
  return own.length === 0 ? null : t('agenda.withheld', {numbers: own.map(({number}) => number).join(', ')})
}
