// Updates the stored text of sent, unconfirmed minutes when their source records change. Unaffected items keep the text
// that was sent. The minutes' page then shows the date of the update, and the secretary gets a task.

import type {Deps, RecordedEvent, Tx, Writer} from '#core'
import {agendaItemSubject} from '../agenda/agenda-item.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import type {MinutesTable} from '../tables.ts'
import {buildFullMinutes} from './minutes.actions.ts'
import {minutesEntity} from './minutes.store.ts'
import {readMinutesDocument} from './minutes-document.ts'

/**
 * Matches the types of events after which a meeting's minutes may read differently, such as a correction or a recusal.
 * Events for downloads, letters and answers to tasks are not matched, because they leave the minutes unchanged.
 */
const textChangingEventPattern =
  /^committee\.[\w-]+\.(changed|edited|noted|recus.+|corrected|dissent.+|task-(given|corrected|removed))$/

export const refreshSentMinutes =
  (deps: Deps) =>
  async (tx: Tx, events: readonly RecordedEvent[]): Promise<void> => {
    const itemIds = await findAffectedItemIds(
      tx.db,
      events.filter(({type}) => textChangingEventPattern.test(type)),
    )
    const idsOf = (verb: string) =>
      events.flatMap((it) => (it.type === `committee.meeting.${verb}` ? it.subjectId : []))
    const meetingIds = ['record-corrected', 'changed', 'answered'].flatMap(idsOf)
    if (itemIds.length + meetingIds.length === 0) return
    for (const minutes of await sentMinutes(tx.db, itemIds, meetingIds)) {
      const now = await buildFullMinutes(tx, deps, minutes)
      const drawn = new Map(now.parts.flatMap(({items}) => items.map((item) => [item.itemId, item])))
      const sent = readMinutesDocument(minutes.document ?? '')
      const changed = (itemId: string) => (itemIds.includes(itemId) ? drawn.get(itemId) : undefined)
      const parts = sent.parts.map((part) => ({...part, items: part.items.map((item) => changed(item.itemId) ?? item)}))
      const was = (verb: string) => idsOf(verb).includes(minutes.meetingId)
      const {absent} = was('answered') ? now : sent
      // If the meeting's own details, such as attendance, were corrected, regenerate the whole minutes, because
      // attendance affects every agenda item. Otherwise replace only the changed parts.
      const document = JSON.stringify(
        was('record-corrected') ? {...now, title: sent.title} : {...sent, number: now.number, absent, parts},
      )
      if (document === minutes.document) continue
      await tx.db.updateTable('minutes').set({document}).where('id', '=', minutes.id).execute()
      minutesEntity.tell(tx, minutes, 'updated', {})
    }
    await tx.flush()
  }

async function findAffectedItemIds(db: Writer, events: readonly RecordedEvent[]): Promise<string[]> {
  const of = (subject: string) => events.filter((event) => event.subject === subject).map(({subjectId}) => subjectId)
  const resolutionIds = of(resolutionSubject)
  const rows =
    resolutionIds.length === 0
      ? []
      : await db.selectFrom('resolution').select('itemId').where('id', 'in', resolutionIds).execute()
  return [...new Set([...of(agendaItemSubject), ...rows.map(({itemId}) => itemId)])]
}

const sentMinutes = (db: Writer, itemIds: readonly string[], meetingIds: readonly string[]): Promise<MinutesTable[]> =>
  db
    .selectFrom('minutes')
    .selectAll()
    .where('state', '=', 'sent')
    .where('document', 'is not', null)
    .where((where) =>
      where.or([
        where('meetingId', 'in', ['', ...meetingIds]),
        where(
          'meetingId',
          'in',
          db
            .selectFrom('agendaItem')
            .select('meetingId')
            .where('id', 'in', ['', ...itemIds]),
        ),
      ]),
    )
    .execute()
