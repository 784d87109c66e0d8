// The discussion notes and questions that an agenda item inherits from the meetings that deferred it.
import {type Ability, can, type Reader, type Translate} from '#core'
import {hasLowerSecrecyLevel} from '../follow-up/follow-up.ts'
import {meetingById} from '../meeting/meeting.store.ts'
import {findSentMinutesText} from '../minutes/minutes.store.ts'
import {listItemQuestions} from '../question/question.store.ts'
import type {AgendaItemTable} from '../tables.ts'
import {agendaItemSubject} from './agenda-item.ts'
import {listCarryOverPredecessors, listCarryOverSuccessors} from './papers.store.ts'

/**
 * Lists the meetings that deferred an item, oldest first. `isShared` means that members may see that meeting's
 * discussion notes: its minutes were sent, and the item is at least as secret now as it was then.
 */
export async function listItemDeferrals(db: Reader, item: AgendaItemTable, t: Translate) {
  const deferrals = []
  for (const earlier of (await listCarryOverPredecessors(db, item)).reverse()) {
    const meeting = await meetingById(db, earlier.meetingId)
    if (!meeting) continue
    const {id, number, year, openedAt} = meeting
    deferrals.push({
      earlier,
      from: t(openedAt ? 'agenda.from' : 'agenda.fromUnheld', {number, year}),
      label: t('agenda.earlierNotes', {number, year}),
      isShared: !hasLowerSecrecyLevel(item.secrecy, earlier.secrecy) && (await findSentMinutesText(db, id)) !== null,
    })
  }
  return deferrals
}

/**
 * Lists the discussion notes from earlier meetings that deferred this agenda item, as far as the user may read them.
 */
export async function listEarlierDiscussionNotes(
  db: Reader,
  item: AgendaItemTable,
  {ability, t}: {ability: Ability; t: Translate},
) {
  return (await listItemDeferrals(db, item, t))
    .filter(
      ({earlier, isShared}) =>
        earlier.discussion && can(ability, isShared ? 'read' : 'edit', agendaItemSubject, earlier),
    )
    .map(({earlier, label}) => ({label, text: earlier.discussion}))
}

/**
 * Lists the questions that members asked about an agenda item before it was carried over to this meeting. They are
 * recognised by being older than the item. A question stays in the list even if it is answered or moves on to a still
 * later meeting.
 */
export async function listCarriedOverQuestions(db: Reader, item: AgendaItemTable): Promise<string[]> {
  if (item.carriedFrom === null) return []
  const holders = [item, ...(await listCarryOverSuccessors(db, item.id))]
  return (await Promise.all(holders.map(({id}) => listItemQuestions(db, id))))
    .flat()
    .filter(({id}) => id < item.id)
    .sort((a, b) => a.id.localeCompare(b.id))
    .map(({memberName, text}) => `${memberName}: ${text}`)
}
