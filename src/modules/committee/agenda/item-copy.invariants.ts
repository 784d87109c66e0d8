import {defineInvariant, type Violation} from '#core'
import type {Day} from '#thai'
import {agendaItemSubject} from './agenda-item.ts'
import {loadCopiesOfItems} from './item-copy.store.ts'

type Copy = {id?: string; givenOn: Day; returnedOn?: Day | null}

function checkCopy({id: key = '', givenOn, returnedOn}: Copy, today: Day): Violation[] {
  const at = (field: string, message: string) => [{key, field, message: {key: message}}]
  return [
    ...(givenOn > today ? at('givenOn', 'agenda.copy.ahead') : []),
    ...(returnedOn && returnedOn > today ? at('returnedOn', 'agenda.copy.ahead') : []),
    ...(returnedOn && returnedOn < givenOn ? at('returnedOn', 'agenda.copy.beforeGiven') : []),
  ]
}

/** A numbered copy of a secret item is issued before it is returned, and neither happens in the future. */
export const itemCopyDateOrder = defineInvariant({
  name: 'committee.item-copies',
  record: agendaItemSubject,
  table: 'agendaItem',
  correctedBy: 'edit',
  load: loadCopiesOfItems,
  check: ({copies}: {copies: readonly Copy[]}, today) => copies.flatMap((copy) => checkCopy(copy, today)),
})
