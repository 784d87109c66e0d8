// The centre's search sources: matters by number and text, and referrals by letter number. Petitioners are never
// indexed.
import {canSome, type Reader, visible} from '#core'
import {createIndexedSource} from '#services/search'
import {referralPath, referralSubject} from './link/index.ts'
import {matterNumber, matterPath, matterSubject} from './matter/matter.ts'

const matters = createIndexedSource({
  kind: 'matters',
  part: 10,
  table: 'matter',
  rows: (db: Reader) =>
    db
      .selectFrom('matter')
      .select(['id', 'number', 'fiscalYear', 'title', 'receivedOn'])
      .where('destroyedOn', 'is', null)
      .where('state', '<>', 'handed-over'),
  follows: {[matterSubject]: 'matter.id'},
  texts: (row) => [matterNumber(row)],
  key: 'matter.searchText',
  erasable: true,
  day: ({receivedOn}) => receivedOn,
  may: (ability) => canSome(ability, 'read', matterSubject),
  readable: (ability) => visible(ability, 'read', matterSubject, 'matter'),
  show: (row) => ({href: matterPath(row.id), title: row.title, under: matterNumber(row)}),
})

const letters = createIndexedSource({
  kind: 'letters',
  part: 11,
  table: 'link',
  rows: (db: Reader) =>
    db
      .selectFrom('link')
      .select(['id', 'letter', 'agencyName', 'sentOn'])
      .where('letter', 'is not', null)
      .where('hidden', '=', 0),
  follows: {[referralSubject]: 'link.id'},
  texts: ({letter}) => [letter],
  erasable: true,
  day: ({sentOn}) => sentOn,
  may: (ability) => canSome(ability, 'open', referralSubject),
  readable: (ability) => visible(ability, 'open', referralSubject, 'link'),
  show: ({id, letter, agencyName}) => ({href: referralPath(id), title: letter ?? '', under: agencyName}),
})

export const centreSearchSources = [matters, letters]
