// The global search sources of committees: meetings, resolutions (which have their own index), and letter numbers.

import {canSome, type Reader, visible} from '#core'
import {createIndexedSource, parseSearchCursor, type SearchSource} from '#services/search'
import {agendaItemSearchSource, enclosureSearchSource, formatMeetingSearchLabel} from './agenda/agenda-search.store.ts'
import {meetingPath, meetingSubject} from './meeting/meeting.ts'
import {unsignedLetterNumberPlaceholder} from './oversight/letter.ts'
import {projectPath, projectSubject} from './oversight/oversight.ts'
import {searchResolutionsByKeywords} from './register/register.store.ts'
import {resolutionPath, resolutionSubject} from './resolution/resolution.ts'
import {resolutionLetterPath} from './resolution/resolution-letter.ts'

const meetings = createIndexedSource({
  kind: 'meetings',
  part: 8,
  table: 'meeting',
  rows: (db: Reader) =>
    db
      .selectFrom('meeting')
      .innerJoin('committee', 'committee.id', 'meeting.committeeId')
      .select(['meeting.id', 'number', 'year', 'heldOn', 'place', 'noticeLetter', 'committee.name as committeeName']),
  follows: {[meetingSubject]: 'meeting.id', Committee: 'meeting.committeeId'},
  texts: (row) => [row.committeeName, `${row.number}/${row.year}`, row.place, row.noticeLetter],
  day: ({heldOn}) => heldOn,
  may: (ability) => canSome(ability, 'read', meetingSubject),
  readable: (ability) => visible(ability, 'read', meetingSubject, 'meeting'),
  show: (row) => ({href: meetingPath(row.id), title: formatMeetingSearchLabel(row), under: row.place}),
})

const resolutions: SearchSource = {
  kind: 'resolutions',
  may: (ability) => canSome(ability, 'read', resolutionSubject),
  async find(db, ability, question) {
    const {spaced, from, limit} = question
    const found = await searchResolutionsByKeywords(db, ability, spaced, {
      ...parseSearchCursor(question),
      ...(from && {from}),
      limit,
    })
    return found.map((row) => ({
      href: resolutionPath(row.id),
      title: row.title,
      under: formatMeetingSearchLabel(row),
      day: row.resolvedOn,
      place: row.resolvedOn + row.id,
      texts: [row.text],
    }))
  },
}

const letters = createIndexedSource({
  kind: 'letters',
  part: 9,
  table: 'resolutionLetter',
  rows: (db: Reader) =>
    db
      .selectFrom('resolutionLetter')
      .innerJoin('resolution', 'resolution.id', 'resolutionLetter.resolutionId')
      .select(['resolutionLetter.id', 'resolutionId', 'letter', 'addressee', 'sentOn'])
      .where('letter', 'is not', null),
  follows: {[resolutionSubject]: 'resolutionLetter.resolutionId'},
  texts: ({letter}) => [letter],
  day: ({sentOn}) => sentOn,
  may: (ability) => canSome(ability, 'edit', resolutionSubject),
  readable: (ability) => visible(ability, 'edit', resolutionSubject, 'resolution'),
  show: (row) => ({href: `${resolutionLetterPath(row)}/print`, title: row.letter ?? '', under: row.addressee}),
})

const oversightLetters = createIndexedSource({
  kind: 'letters',
  part: 13,
  table: 'oversightLetter',
  rows: (db: Reader) =>
    db
      .selectFrom('oversightLetter')
      .innerJoin('oversightProject', 'oversightProject.id', 'oversightLetter.projectId')
      .where('oversightLetter.letter', '<>', unsignedLetterNumberPlaceholder)
      .select(['oversightLetter.id', 'projectId', 'letter', 'answerLetter', 'sentOn', 'oversightProject.name']),
  follows: {[projectSubject]: 'oversightLetter.projectId'},
  texts: ({letter, answerLetter}) => [letter, answerLetter],
  day: ({sentOn}) => sentOn,
  may: (ability) => canSome(ability, 'read', projectSubject),
  readable: (ability) => visible(ability, 'read', projectSubject, 'oversightProject'),
  show: ({id, projectId, letter, name}) => ({
    href: `${projectPath(projectId)}#letter-${id}`,
    title: letter,
    under: name,
  }),
})

export const sources = [meetings, agendaItemSearchSource, enclosureSearchSource, resolutions, letters, oversightLetters]
