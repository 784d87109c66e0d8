// Indexes manually entered and reserved register numbers for search. A number that belongs to a record is found through
// that record.
import {canSome, type Reader, visible} from '#core'
import {createIndexedSource} from '#services/search'
import {formatDocumentNumber, registerPath} from './register.ts'

const numbers = createIndexedSource({
  kind: 'letters',
  part: 1,
  table: 'registerNumber',
  rows: (db: Reader) =>
    db
      .selectFrom('registerNumber')
      .innerJoin('register', 'register.id', 'registerNumber.registerId')
      .innerJoin('registerKind', 'registerKind.id', 'register.kindId')
      .select(['registerNumber.id', 'registerId', 'number', 'year', 'label', 'takenOn', 'nameTh', 'nameEn'])
      .where('registerNumber.subject', 'is', null)
      .where('registerNumber.state', '<>', 'released'),
  follows: {Register: 'registerNumber.registerId'},
  writtenAt: 'registerNumber.recordedAt',
  texts: (row) => [formatDocumentNumber(row), row.label],
  day: ({takenOn}) => takenOn,
  may: (ability) => canSome(ability, 'read', 'Register'),
  readable: (ability) => visible(ability, 'read', 'Register', 'register'),
  show: (row, _, lang) => ({
    href: `${registerPath(row.registerId)}?below=${row.number + 1}`,
    title: `${formatDocumentNumber(row)} ${row.label}`,
    under: lang === 'th' ? row.nameTh : row.nameEn,
  }),
})

export const registerSearchSources = [numbers]
