// Warns whoever keeps an item of members who have a private tie to it. Whether they must leave is for people to judge.

import {can, type Deps} from '#core'
import {tiedTo} from '#services/interests'
import type {PersonalReader} from '#web'
import type {Sitting} from '../meeting/meeting-file.ts'
import type {AgendaItemTable} from '../tables.ts'
import {partiesOf} from './agenda-item.store.ts'
import {itemSubject} from './agenda-item.ts'

/** A callout, or null. A member is told of himself alone; one whose recusal was dealt with is not named again. */
export async function tiedMembers(
  deps: Deps,
  sitting: Sitting,
  item: AgendaItemTable,
  {ability, actor, t}: PersonalReader,
) {
  const {accountId} = actor
  if (item.state !== 'waiting' && item.state !== 'open') return null
  const canEdit = can(ability, 'edit', itemSubject, item)
  const seats = sitting.seats
    .filter((seat) => canEdit || seat.accountId === accountId)
    .filter(
      ({id}) => !sitting.recusals.some((each) => each.itemId === item.id && each.memberId === id && !each.liftedAt),
    )
  if (seats.length === 0) return null
  const names = (await partiesOf(deps.db, [item.id])).map(({name}) => name)
  const tied = await tiedTo(deps, seats, {names, words: [item.title, item.background, item.proposal].join(' ')})
  const items = seats.filter(({id}) => tied.has(id)).map(({name}) => ({text: name, href: null}))
  return items.length > 0
    ? {tone: 'attention', title: t('interest.tied.members'), text: t('interest.tied.recuse'), items}
    : null
}
