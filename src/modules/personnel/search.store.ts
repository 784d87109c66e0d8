// What the search finds of personnel: people, posts, orders, and the numbers of certificates and letters.
import {canSome, type Reader, translator, visible} from '#core'
import {writtenNumber} from '#services/registers'
import {indexed} from '#services/search'
import {bangkokDay} from '#thai'
import {certificatePrint} from './certificate/certificate.ts'
import {letterPath} from './liaison/liaison.ts'
import {people} from './official/people.store.ts'
import {orderPath, writtenOrder} from './order/order.ts'
import {positionPath} from './position/position.ts'

const posts = indexed({
  kind: 'posts',
  part: 2,
  table: 'position',
  rows: (db: Reader) =>
    db
      .selectFrom('position')
      .innerJoin('unit', 'unit.id', 'position.unitId')
      .select(['position.id', 'position.number', 'position.title', 'unit.name as unit'])
      .where('position.abolishedOn', 'is', null),
  follows: {Position: 'position.id'},
  texts: () => [],
  key: 'position.searchText',
  day: () => null,
  may: (ability) => canSome(ability, 'read', 'Position'),
  readable: (ability) => visible(ability, 'read', 'Position', 'position'),
  show: ({id, number, title, unit}) => ({href: positionPath(id), title: `${number} ${title}`, under: unit}),
})

const orders = indexed({
  kind: 'orders',
  part: 3,
  table: 'personnelOrder',
  rows: (db: Reader) =>
    db.selectFrom('personnelOrder').select(['id', 'number', 'numberYear', 'subject', 'orderedOn', 'recordedAt']),
  follows: {Order: 'personnelOrder.id'},
  texts: (row) => [writtenOrder(row), row.subject],
  day: ({orderedOn, recordedAt}) => orderedOn ?? bangkokDay(recordedAt),
  may: (ability) => canSome(ability, 'read', 'Order'),
  readable: (ability) => visible(ability, 'read', 'Order', 'personnelOrder'),
  show: (row) => ({href: orderPath(row.id), title: row.subject, under: writtenOrder(row)}),
})

const numberOf = ({number, numberYear}: {number: string | number | null; numberYear: number | null}) =>
  writtenNumber({number: number ?? '', year: numberYear ?? 0})

const certificates = indexed({
  kind: 'letters',
  part: 4,
  table: 'certificate',
  rows: (db: Reader) =>
    db
      .selectFrom('certificate')
      .innerJoin('official', 'official.id', 'certificate.officialId')
      .select(['certificate.id', 'number', 'numberYear', 'issuedOn', 'title', 'firstName', 'surname'])
      .where('certificate.number', 'is not', null),
  follows: {Certificate: 'certificate.id'},
  texts: (row) => [numberOf(row)],
  day: ({issuedOn}) => issuedOn,
  may: (ability) => canSome(ability, 'read', 'Certificate'),
  readable: (ability) => visible(ability, 'read', 'Certificate', 'official'),
  show: (row, _, lang) => ({
    href: certificatePrint(row.id),
    title: `${numberOf(row)} ${translator(lang)('certificate.one')}`,
    under: `${row.title}${row.firstName} ${row.surname}`,
  }),
})

const letters = indexed({
  kind: 'letters',
  part: 5,
  table: 'commissionLetter',
  rows: (db: Reader) => db.selectFrom('commissionLetter').select(['id', 'number', 'title', 'datedOn']),
  follows: {CommissionLetter: 'commissionLetter.id'},
  texts: ({number, title}) => [number, title],
  day: ({datedOn}) => datedOn,
  may: (ability) => canSome(ability, 'read', 'CommissionLetter'),
  readable: (ability) => visible(ability, 'read', 'CommissionLetter', 'commissionLetter'),
  show: ({id, number, title}, _, lang) => ({
    href: letterPath(id),
    title: `${number} ${title}`,
    under: translator(lang)('commissionLetter.one'),
  }),
})

export const sources = [people, posts, orders, certificates, letters]
