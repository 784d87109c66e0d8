import test from 'ava'
import * as fc from 'fast-check'
import type {ImpairmentTable} from '#modules/audit/fieldwork/engagement/tables.ts'
import {
  countAuditorsInCoolingOff,
  countUndisclosedImpairments,
  findImpairments,
  type ImpairmentRecords,
  type Posting,
} from '#modules/audit/fieldwork/team/impairment.ts'
import type {UnitState} from '#modules/audit/fieldwork/team/units-concerned.ts'
import {addDays, addMonths} from '#thai'

const start = '2027-01-15'
const engagement = {id: 'e', agencyId: 'agency', startedOn: start as string | null, unitId: 'audit', kind: 'compliance'}

const state = (unitId: string, more: Partial<UnitState> = {}): UnitState => ({
  unitId,
  parentId: null,
  reportsToId: null,
  mergedIntoId: null,
  validFrom: null,
  ...more,
})

const posting = (unitId: string, validFrom: string | null, officialId = 'one'): Posting => ({
  officialId,
  unitId,
  unitName: unitId,
  positionTitle: 'นักวิชาการคลัง',
  validFrom,
})

const nothing: ImpairmentRecords = {
  postings: [],
  units: [],
  duties: [],
  kin: [],
  advised: [],
  firstSlot: null,
  chiefs: [],
  rows: [],
}

const row = (more: Partial<ImpairmentTable> = {}): ImpairmentTable => ({
  id: 'row',
  engagementId: 'e',
  officialId: 'one',
  kind: 'declared',
  reference: null,
  what: 'เคยทำสัญญากับหน่วยงาน',
  declaredOn: start,
  endedOn: null,
  endReason: null,
  disclosedOn: null,
  disclosureLetter: null,
  safeguard: null,
  withdrawnReason: null,
  recordedAt: '2027-01-15T02:00:00Z',
  recordedByName: 'หนึ่ง',
  version: 1,
  ...more,
})

const found = (records: Partial<ImpairmentRecords>, of = engagement, day = start) =>
  findImpairments({...nothing, ...records}, of, day)

/** Builds the postings of an official who moved from `unitId` to the audit unit on the date `on`. */
const moved = (unitId: string, on: string) => [posting(unitId, null), posting('audit', on)]

test('an auditor who left the agency a year and a day before the audit starts is not barred, but one who left a day later is', (t) => {
  // The auditor's last day at the agency is 14 January 2569 in the first case, and 15 January in the second.
  t.is(found({postings: moved('agency', '2026-01-15')}).length, 0)
  const [barred] = found({postings: moved('agency', '2026-01-16')})
  t.like(barred, {kind: 'look-back', reference: 'agency', bars: true, disclosed: false})
  t.is(barred?.message.values?.until, '2026-01-15')
  t.regex(barred?.what ?? '', /15 ม\.ค\. 2569/)
})

test('the cooling-off year is counted back from the audit’s start date, otherwise its first scheduled date, otherwise today', (t) => {
  const postings = moved('agency', '2026-01-16')
  const planned = {...engagement, startedOn: null}
  t.is(found({postings, firstSlot: '2027-01-15'}, planned, '2026-12-01').length, 1)
  t.is(found({postings, firstSlot: '2027-01-16'}, planned, '2026-12-01').length, 0)
  t.is(found({postings}, planned, '2027-01-15').length, 1)
  t.is(found({postings}, planned, '2027-01-16').length, 0)
  t.is(found({postings, firstSlot: '2027-03-01'}, engagement, '2027-06-01').length, 1, 'it began: that day counts')
})

test('a posting in a subunit of the agency, or in a unit merged into it, counts as a posting at the agency', (t) => {
  const units = [
    state('agency'),
    state('group', {parentId: 'agency'}),
    state('desk', {parentId: 'group'}),
    state('answers', {reportsToId: 'agency'}),
    state('old'),
    state('old', {mergedIntoId: 'group', validFrom: '2026-06-01'}),
    state('beside', {parentId: 'province'}),
  ]
  for (const unit of ['agency', 'group', 'desk', 'answers', 'old'])
    t.is(found({units, postings: moved(unit, '2026-09-01')}).length, 1, unit)
  t.is(found({units, postings: moved('beside', '2026-09-01')}).length, 0)
})

test('service in a work group that has been moved out of the audited agency bars an auditor only if the move was within the past year', (t) => {
  const units = (on: string) => [
    state('group', {parentId: 'agency'}),
    state('group', {parentId: 'other', validFrom: on}),
  ]
  const postings = moved('group', '2026-09-01')
  t.is(found({units: units('2026-01-15'), postings}).length, 0)
  t.is(found({units: units('2026-01-16'), postings}).length, 1)
})

test('a posting in the audit unit is no impairment, even if the audit unit belongs to the audited agency', (t) => {
  const units = [state('audit', {parentId: 'agency', reportsToId: 'agency'})]
  t.is(found({units, postings: [posting('audit', null)]}).length, 0)
})

test('a team member who is posted to the agency during the audit has an impairment from that date', (t) => {
  const postings = [posting('audit', null), posting('agency', '2027-02-01'), posting('audit', '2027-03-01')]
  t.is(found({postings}, engagement, '2027-01-31').length, 0)
  t.is(found({postings}, engagement, '2027-02-01').length, 1)
  t.is(found({postings}, engagement, '2027-06-01').length, 1)
})

test('a prohibited duty bars an auditor, a committee seat is only a warning, and a duty that ended over a year ago is ignored', (t) => {
  const duty = (kind: string, toDay: string | null, agencyId: string | null = null) => ({
    id: kind,
    officialId: 'one',
    kind,
    what: 'งาน',
    agencyId,
    fromDay: '2025-01-01',
    toDay,
  })
  for (const kind of ['finance', 'accounting', 'procurement', 'core-mission'])
    t.like(found({duties: [duty(kind, null)]})[0], {kind: 'duty', bars: true}, kind)
  t.like(found({duties: [duty('committee', '2026-01-15')]})[0], {kind: 'duty', bars: false})
  t.is(found({duties: [duty('finance', '2026-01-14')]}).length, 0)
  t.like(found({duties: [duty('finance', null, 'agency')]})[0], {kind: 'duty', bars: true})
  t.is(found({duties: [duty('finance', null, 'elsewhere')]}).length, 0, 'it bars where it lies')
})

test('a relative at the agency bars an auditor until the relative leaves, and the message does not identify the relative', (t) => {
  const kin = (endedOn: string | null, agencyId = 'agency') => [{id: 'kin', officialId: 'one', agencyId, endedOn}]
  const [barred] = found({kin: kin(null)})
  t.like(barred, {kind: 'kin', bars: true, what: 'มีเหตุส่วนบุคคลที่เกี่ยวข้องกับหน่วยรับตรวจ'})
  t.is(found({kin: kin(start)}).length, 1)
  t.is(found({kin: kin('2027-01-14')}).length, 0)
  t.is(found({kin: kin(null, 'elsewhere')}).length, 0)
})

test('an auditor who advised the agency within the past year cannot audit it, but may advise it again', (t) => {
  const advised = (toDay: string | null) => [
    {officialId: 'one', engagementId: 'advice', title: 'ระบบควบคุม', agencyId: 'agency', fromDay: '2025-06-01', toDay},
  ]
  t.like(found({advised: advised('2026-01-15')})[0], {kind: 'consulting', reference: 'advice', bars: true})
  t.is(found({advised: advised('2026-01-14')}).length, 0)
  t.is(found({advised: advised(null)}, {...engagement, kind: 'consulting'}).length, 0)
})

test('a declared conflict of interest bars an auditor while it lasts, except for a chief auditor who has disclosed it', (t) => {
  t.like(found({rows: [row()]})[0], {bars: true, disclosed: false})
  t.is(found({rows: [row({endedOn: '2027-01-14'})]}).length, 0)
  t.is(found({rows: [row({endedOn: start})]}).length, 1)
  const rows = [row({disclosedOn: start})]
  t.like(found({rows, chiefs: ['one']})[0], {bars: false, disclosed: true})
  t.like(found({rows, chiefs: []})[0], {bars: true, disclosed: true})
})

test('compliance rules receive the number of auditors in their cooling-off period and the number of undisclosed impairments that bar an auditor', (t) => {
  const impairments = found({
    postings: [...moved('agency', '2026-09-01'), posting('agency', null, 'two')],
    rows: [row({disclosedOn: start})],
    chiefs: ['one'],
    duties: [
      {id: 'd', officialId: 'one', kind: 'committee', what: 'x', agencyId: null, fromDay: '2026-12-01', toDay: null},
    ],
  })
  t.is(countAuditorsInCoolingOff({impairments}), 2)
  t.is(countUndisclosedImpairments({impairments}), 2)
})

const days = fc.integer({min: -800, max: 800}).map((count) => addDays(start, count))
const someUnits = fc.constantFrom('agency', 'group', 'audit', 'beside')

const histories = fc
  .uniqueArray(fc.tuple(days, someUnits), {selector: ([day]) => day, maxLength: 6})
  .map((rows) => rows.map(([validFrom, unitId]) => posting(unitId, validFrom)))

const units = [state('group', {parentId: 'agency'}), state('audit', {parentId: 'agency'})]

test('a cooling-off impairment is found exactly when the auditor worked at the agency in the year before the audit or since', async (t) => {
  await fc.assert(
    fc.property(histories, days, (postings, today) => {
      const until = today > start ? today : start
      const from = addMonths(start, -12)
      const sorted = [...postings].sort((a, b) => ((a.validFrom ?? '') < (b.validFrom ?? '') ? -1 : 1))
      const unitOn = (day: string) => sorted.findLast(({validFrom}) => (validFrom ?? '') <= day)?.unitId
      let spent = false
      for (let day = from; day <= until; day = addDays(day, 1))
        spent ||= unitOn(day) === 'agency' || unitOn(day) === 'group'
      const all = found({postings, units}, engagement, today)
      t.is(all.length > 0, spent)
      t.true(all.every(({bars}) => bars))
    }),
    {numRuns: 150},
  )
})

test('neither a disclosure nor the chief auditor’s role lifts a cooling-off impairment', async (t) => {
  await fc.assert(
    fc.property(histories, days, fc.boolean(), (postings, today, isChief) => {
      const plain = found({postings, units}, engagement, today)
      const rows = plain.map(({reference}, at) =>
        row({id: String(at), kind: 'look-back', reference, disclosedOn: start, safeguard: 'x'}),
      )
      const after = found({postings, units, rows, chiefs: isChief ? ['one'] : []}, engagement, today)
      t.true(after.every(({bars}) => bars))
      t.is(after.length, plain.length)
    }),
    {numRuns: 100},
  )
})

test('one auditor’s impairments do not depend on which other auditors are checked at the same time', async (t) => {
  const two = histories.map((rows) => rows.map((each) => ({...each, officialId: 'two'})))
  await fc.assert(
    fc.property(histories, two, (one, other) => {
      const of = (postings: Posting[]) => found({postings, units}).filter(({officialId}) => officialId === 'one')
      t.deepEqual(of([...other, ...one]), of(one))
    }),
    {numRuns: 100},
  )
})
