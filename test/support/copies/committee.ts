import type {Copy} from './copy.ts'

export const committeeCopies: Copy[] = [
  {
    what: 'the title, background and proposal of an agenda item, from the offered record',
    texts: 'committee.agenda-item',
    test: 'modules/committee/offer/offered-texts.http.test.ts',
  },
  {
    what: 'the texts of an offer, from its order, finding, agreement, matter or dispute',
    follows: 'listener',
    test: 'modules/committee/offer/concerned.http.test.ts',
  },
  {
    what: 'the people whom an offer and its agenda item concern, from the offered record',
    follows: 'listener',
    test: 'modules/committee/offer/concerned.http.test.ts',
  },
  {
    what: 'the requests in a draft letter about a resolution, from its tasks',
    texts: 'committee.resolution-letter',
    test: 'modules/committee/resolution/resolution-letter.http.test.ts',
  },
  {
    what: 'the resolution that a letter quotes',
    follows: 'derived',
    test: 'modules/committee/minutes/minutes-consistent.http.test.ts',
  },
  {
    what: 'the texts of a carried-over item, from the item that was deferred',
    follows: 'listener',
    test: 'modules/committee/minutes/adoption.http.test.ts',
  },
  {
    what: 'the background of a follow-up item, from the tasks of a resolution or the answer to a letter',
    follows: 'listener',
    test: 'modules/committee/follow-up/follow-up.http.test.ts',
  },
  {
    what: 'the enclosures of a follow-up item, from the files of the answers',
    follows: 'listener',
    test: 'modules/committee/assignment/answer-files.http.test.ts',
  },
  {
    what: 'the title of an item that confirms minutes, from the number of the earlier meeting',
    follows: 'listener',
    test: 'modules/committee/minutes/minutes-as-recorded.http.test.ts',
  },
  {
    what: 'draft minutes, from the record of the meeting',
    follows: 'derived',
    test: 'modules/committee/minutes/minutes-as-recorded.http.test.ts',
  },
  {
    what: 'minutes that were sent and are not confirmed, from the record of the meeting',
    follows: 'listener',
    test: 'modules/committee/minutes/adoption.http.test.ts',
  },
  {what: 'confirmed minutes', stays: 'A meeting has adopted this text, and only a later resolution amends it.'},
  {
    what: 'the text of a resolution, from the proposal of its agenda item',
    stays: 'The form proposes it when shown. Once saved, it states what the meeting resolved.',
  },
  {
    what: 'the texts of an agenda item that a meeting has dealt with, from the offered record',
    stays: 'They state what the meeting had before it.',
  },
  {
    what: 'an agenda item, from a member’s own proposal',
    stays: 'The secretary words the item, and the proposal stays as the member made it.',
  },
  {
    what: 'the agenda item of a complaint case',
    stays: 'Its text is the same for every case, so that it reveals nothing.',
  },
  {
    what: 'the addressee of a letter about a resolution, from the owner of its tasks',
    stays: 'It is a starting value, and the secretary states to whom the letter goes.',
  },
  {
    what: 'the answering unit of an oversight letter, from the agency of its project',
    stays: 'It is a starting value, and the secretary chooses the unit.',
  },
  {
    what: 'the names of the members on a site visit and on a numbered copy of a secret item',
    stays: 'They record who went, and to whom a paper was handed, on that day.',
  },
  {
    what: 'the end of a successor’s term, from the predecessor’s term',
    stays: 'It is a starting value, and the appointment order states the term.',
  },
  {
    what: 'the place of a reconvened meeting, and the order and date of the first members, from the earlier records',
    stays: 'They are starting values that the secretary confirms in the form.',
  },
]
