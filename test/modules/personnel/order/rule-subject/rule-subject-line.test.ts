import test from 'ava'
import {
  buildAppointmentFacts,
  buildResignationFacts,
  type OrderLineRuleInput,
} from '#modules/personnel/order/rule-subject/rule-subject-line.ts'

/** An order line that reassigns an official within the same position type, with all optional facts unknown. */
const moved: OrderLineRuleInput = {
  action: 'relocate',
  toPositionType: null,
  toPositionLevel: null,
  consent: null,
  lowerLevel: null,
  submittedOn: null,
  heldDays: null,
  politicalOrElection: null,
  orderedBy: 'governor',
  orderedOn: null,
  delegationCited: null,
  effectiveOn: '2027-02-01',
  personnelType: 'ข้าราชการ',
  before: {positionType: 'วิชาการ', positionLevel: 'ชำนาญการ', hadLeft: false},
  administration: null,
}

test('an order line without a new level keeps the official’s current level', (t) => {
  const facts = buildAppointmentFacts(moved)
  t.like(facts, {positionType: 'วิชาการ', positionLevel: 'ชำนาญการ', fromLevelRank: 2, toLevelRank: 2})
  for (const unknown of ['consentOnFile', 'delegationCited', 'provincialService']) t.false(unknown in facts, unknown)
})

test('for a move between position types, the new level’s rank is unknown until the user states whether it is lower', (t) => {
  const across = {...moved, toPositionType: 'ทั่วไป', toPositionLevel: 'ชำนาญงาน'}
  t.false('toLevelRank' in buildAppointmentFacts(across))
  t.like(buildAppointmentFacts({...across, lowerLevel: 1}), {fromLevelRank: 2, toLevelRank: 1})
  t.like(buildAppointmentFacts({...across, lowerLevel: 0}), {fromLevelRank: 1, toLevelRank: 1})
  t.false('positionLevel' in buildAppointmentFacts({...across, toPositionLevel: null}))
})

test('a new recruit has no previous level, and a reinstated official has the level they left with', (t) => {
  const enters = {...moved, action: 'instate' as const, toPositionType: 'วิชาการ', toPositionLevel: 'ปฏิบัติการ'}
  t.like(buildAppointmentFacts(enters), {action: 'instate', fromLevelRank: 0, toLevelRank: 1})
  const back = {...enters, before: {...moved.before, hadLeft: true}}
  t.like(buildAppointmentFacts(back), {action: 'reinstate', fromLevelRank: 2, toLevelRank: 1})
})

test('a resignation deferred by zero days is distinguished from one whose deferral is not recorded', (t) => {
  const leaves = {...moved, action: 'resign' as const, submittedOn: '2027-01-01'}
  t.false('heldDays' in buildResignationFacts(leaves))
  t.is(buildResignationFacts({...leaves, heldDays: 0}).heldDays, 0)
})
