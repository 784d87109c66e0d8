import test from 'ava'
import {buildCommitteeFacts} from '#modules/committee/committee/committee.rule-subject.ts'
import type {CommitteeMemberTable} from '#modules/committee/tables.ts'

const term = {capacity: 'elected', toDay: '2028-12-31', ministry: null, officialId: null, otherCommittees: null}
const seats = [
  {...term, id: 'left', name: 'ก', fromDay: '2026-01-01', endedOn: '2026-10-01', replacesId: null},
  {...term, id: 'next', name: 'ข', fromDay: '2026-12-01', endedOn: null, replacesId: 'left'},
] as unknown as CommitteeMemberTable[]

const on = (day: string) => buildCommitteeFacts({kind: 'ocsc-subcommittee'}, seats, new Set(), day)

test('once a vacant seat is filled, the number of days it was vacant is reported until the seat’s term ends', (t) => {
  t.like(on('2026-11-30'), {oldestVacancyOn: '2026-10-01', slowestRefillDays: undefined})
  t.like(on('2026-12-01'), {oldestVacancyOn: null, slowestRefillDays: 61, termDaysLeftAtSlowestRefill: 823})
  t.is(on('2028-12-31').slowestRefillDays, 61)
  t.is(on('2029-01-01').slowestRefillDays, undefined)
})
