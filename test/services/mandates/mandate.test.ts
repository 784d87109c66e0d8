import test from 'ava'
import type {MandateTable} from '#services/accounts'
import {mandateState} from '#services/mandates'
import {mandateFields} from '#services/mandates/mandate.fields.ts'
import {parseFields} from '#web'

const order = {
  awaitsSecond: 0,
  confirmedAt: null,
  endedOn: null,
  fromDay: '2027-01-10',
  toDay: '2027-01-20',
} as MandateTable

test('a delegation order is upcoming before its start date, in force on its start and end dates, and expired afterwards', (t) => {
  const states = ['2027-01-09', '2027-01-10', '2027-01-20', '2027-01-21'].map((day) => mandateState(order, day))
  t.deepEqual(states, ['coming', 'in-force', 'in-force', 'over'])
})

test('an unconfirmed delegation order is not in force, and one that was ended early has the status ended even before its original end date', (t) => {
  t.is(mandateState({...order, awaitsSecond: 1}, '2027-01-15'), 'waiting')
  t.is(mandateState({...order, awaitsSecond: 1, confirmedAt: '2027-01-01T00:00:00.000Z'}, '2027-01-15'), 'in-force')
  t.is(mandateState({...order, endedOn: '2027-01-12'}, '2027-01-15'), 'ended')
  t.is(mandateState({...order, toDay: null}, '2099-01-01'), 'in-force')
})

test('the delegation form accepts no document types (meaning all), one or several agencies, and an amount limit in baht', (t) => {
  const input = {
    kind: 'delegated',
    office: 'governor',
    unitId: 'u',
    accountId: 'a',
    position: 'ปลัดจังหวัด',
    orderNumber: '๑๒/๒๕๗๐',
    orderedOn: '๔ ม.ค. ๒๕๗๐',
    fromDay: '5/1/2570',
    limit: '500,000.50',
  }
  const read = parseFields(mandateFields(['purchase']), {...input, agencies: 'one'})
  t.like(read, {matters: [], agencies: ['one'], limit: 500_000_50, orderedOn: '2027-01-04', toDay: null})
  t.deepEqual(parseFields(mandateFields(['purchase']), {...input, agencies: ['one', 'two']}).agencies, ['one', 'two'])
  t.throws(() => parseFields(mandateFields(['purchase']), {...input, matters: 'hiring'}))
})
