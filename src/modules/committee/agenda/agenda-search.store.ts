// The search sources for agendas: items by title and text, and enclosures by name and text.
import {type Ability, canSome, type Reader, translator, visible} from '#core'
import {fileTitleOrName, toFileSearchKey} from '#services/files'
import {createIndexedSource, type SearchSource} from '#services/search'
import {bangkokDay} from '#thai'
import {meetingSubject} from '../meeting/meeting.ts'
import {loadPackPageLabels} from '../pack/pack.store.ts'
import {agendaItemPath, agendaItemSubject} from './agenda-item.ts'
import {enclosurePageAnchor, formatEnclosurePage} from './pack-page.ts'

const itemsOfMeetings = (db: Reader) =>
  db
    .selectFrom('agendaItem')
    .innerJoin('meeting', 'meeting.id', 'agendaItem.meetingId')
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .select(['agendaItem.meetingId', 'agendaItem.title', 'number', 'year', 'committee.name as committeeName'])
    .where('agendaItem.state', '<>', 'withdrawn')

export const formatMeetingSearchLabel = ({
  committeeName,
  number,
  year,
}: {
  committeeName: string
  number: number
  year: number
}) => `${committeeName} ${number}/${year}`

const forReadersOfItem = {
  may: (ability: Ability) => canSome(ability, 'read', agendaItemSubject),
  readable: (ability: Ability) => visible(ability, 'read', agendaItemSubject, 'agendaItem'),
}

export const agendaItemSearchSource = createIndexedSource({
  kind: 'items',
  part: 17,
  table: 'agendaItem',
  rows: (db: Reader) => itemsOfMeetings(db).select(['agendaItem.id', 'background', 'proposal', 'annex', 'heldOn']),
  follows: {[agendaItemSubject]: 'agendaItem.id', [meetingSubject]: 'agendaItem.meetingId'},
  texts: ({title, background, proposal, annex = null}) => [title, background, proposal, annex],
  erasable: true,
  day: ({heldOn}) => heldOn,
  ...forReadersOfItem,
  show: (row) => ({href: agendaItemPath(row), title: row.title, under: formatMeetingSearchLabel(row)}),
})

/**
 * Returns the index of the page that contains the most search terms, or -1 if no page matches. In a tie the earliest
 * page wins. A term that runs across a page break belongs to the page on which it starts.
 */
function findBestMatchingPage(pages: readonly string[], words: readonly string[]): number {
  const keys = pages.map(toFileSearchKey)
  const begins = (word: string, at: number) =>
    `${keys[at]}${keys[at + 1]?.slice(0, word.length - 1) ?? ''}`.includes(word)
  const counts = keys.map((_, at) => words.filter((word) => begins(word, at)).length)
  return counts.indexOf(Math.max(1, ...counts))
}

/**
 * The search source for enclosures. It searches the text stored with the file instead of a copy in the index, so
 * nothing remains when the file is encrypted or deleted.
 */
const enclosures = createIndexedSource({
  kind: 'enclosures',
  part: 18,
  table: 'file',
  rows: (db: Reader) =>
    itemsOfMeetings(db)
      .innerJoin('file', (on) =>
        on.onRef('file.subjectId', '=', 'agendaItem.id').on('file.subject', '=', agendaItemSubject),
      )
      .innerJoin('fileRendition', 'fileRendition.fileId', 'file.id')
      .select([
        'file.id',
        'file.subjectId',
        'file.name',
        'file.title as fileTitle',
        'file.storedAt',
        'fileRendition.text',
      ])
      .where('file.sealed', '=', 0)
      .where('file.replacedBy', 'is', null),
  follows: {File: 'file.id'},
  key: 'fileRendition.searchText',
  erasable: 'whole',
  texts: () => [],
  passages: ({text}) => [text],
  day: ({storedAt}) => bangkokDay(storedAt),
  ...forReadersOfItem,
  show: (row) => ({
    href: `${agendaItemPath({id: row.subjectId, meetingId: row.meetingId})}#paper-${row.id}`,
    title: fileTitleOrName({name: row.name, title: row.fileTitle}),
    under: `${formatMeetingSearchLabel(row)} · ${row.title}`,
  }),
  async locate(db, row, {words, lang}) {
    // Older versions of Mukda stored the text without page breaks.
    const pages = row.text?.includes('\f') ? row.text.split('\f') : []
    const at = findBestMatchingPage(pages, words)
    if (at < 0) return {}
    const page = formatEnclosurePage((await loadPackPageLabels(db, row.meetingId)).get(row.id), at, translator(lang))
    return {
      href: `${agendaItemPath({id: row.subjectId, meetingId: row.meetingId})}#${enclosurePageAnchor(row.id, at)}`,
      under: `${page} · ${formatMeetingSearchLabel(row)} · ${row.title}`,
      texts: [pages.slice(at, at + 2).join(' ')],
    }
  },
})

export const enclosureSearchSource: SearchSource = {
  ...enclosures,
  find: (db, ability, question, deps) =>
    enclosures.find(db, ability, {...question, words: question.words.map(toFileSearchKey)}, deps),
}
