// What the search finds of agendas: items by title and text, enclosures by name and text.
import {type Ability, canSome, type Reader, visible} from '#core'
import {searchKey} from '#services/files'
import {indexed, type Source} from '#services/search'
import {bangkokDay} from '#thai'
import {meetingSubject} from '../meeting/meeting.ts'
import {itemPath, itemSubject} from './agenda-item.ts'

const itemsOfMeetings = (db: Reader) =>
  db
    .selectFrom('agendaItem')
    .innerJoin('meeting', 'meeting.id', 'agendaItem.meetingId')
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .select(['agendaItem.meetingId', 'agendaItem.title', 'number', 'year', 'committee.name as committeeName'])
    .where('agendaItem.state', '<>', 'withdrawn')

export const nameOf = ({committeeName, number, year}: {committeeName: string; number: number; year: number}) =>
  `${committeeName} ${number}/${year}`

const forReadersOfItem = {
  may: (ability: Ability) => canSome(ability, 'read', itemSubject),
  readable: (ability: Ability) => visible(ability, 'read', itemSubject, 'agendaItem'),
}

export const itemSource = indexed({
  kind: 'items',
  part: 17,
  table: 'agendaItem',
  rows: (db: Reader) => itemsOfMeetings(db).select(['agendaItem.id', 'background', 'proposal', 'heldOn']),
  follows: {[itemSubject]: 'agendaItem.id', [meetingSubject]: 'agendaItem.meetingId'},
  texts: ({title, background, proposal}) => [title, background, proposal],
  erasable: true,
  day: ({heldOn}) => heldOn,
  ...forReadersOfItem,
  show: (row) => ({href: itemPath(row), title: row.title, under: nameOf(row)}),
})

/** Name and text are searched where the file has them, so that nothing of them is left when it is encrypted or deleted. */
const enclosures = indexed({
  kind: 'enclosures',
  part: 18,
  table: 'file',
  rows: (db: Reader) =>
    itemsOfMeetings(db)
      .innerJoin('file', (on) => on.onRef('file.subjectId', '=', 'agendaItem.id').on('file.subject', '=', itemSubject))
      .innerJoin('fileRendition', 'fileRendition.fileId', 'file.id')
      .select(['file.id', 'file.subjectId', 'file.name', 'file.storedAt', 'fileRendition.text'])
      .where('file.sealed', '=', 0)
      .where('file.replacedBy', 'is', null),
  follows: {File: 'file.id'},
  key: 'fileRendition.searchText',
  texts: () => [],
  passages: ({text}) => [text],
  day: ({storedAt}) => bangkokDay(storedAt),
  ...forReadersOfItem,
  show: (row) => ({
    href: `${itemPath({id: row.subjectId, meetingId: row.meetingId})}#paper-${row.id}`,
    title: row.name,
    under: `${nameOf(row)} · ${row.title}`,
  }),
})

export const enclosureSource: Source = {
  ...enclosures,
  find: (db, ability, question, deps) =>
    enclosures.find(db, ability, {...question, words: question.words.map(searchKey)}, deps),
}
