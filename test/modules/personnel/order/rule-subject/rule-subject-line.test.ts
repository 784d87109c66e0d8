import test from 'ava'
import {
  appointmentFactsOf,
  type RuleSubjectLine,
  resignationFactsOf,
} from '#modules/personnel/order/rule-subject/rule-subject-line.ts'

/** Somebody who moves within his type of position, with nothing else known. */
const moved: RuleSubjectLine = {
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

test('a line that names no level leaves the official in his', (t) => {
  const facts = appointmentFactsOf(moved)
  t.like(facts, {positionType: 'วิชาการ', positionLevel: 'ชำนาญการ', fromLevelRank: 2, toLevelRank: 2})
  for (const unknown of ['consentOnFile', 'delegationCited', 'provincialService']) t.false(unknown in facts, unknown)
})

test('between two types of position nobody guesses which level is lower, until it is said', (t) => {
  const across = {...moved, toPositionType: 'ทั่วไป', toPositionLevel: 'ชำนาญงาน'}
  t.false('toLevelRank' in appointmentFactsOf(across))
  t.like(appointmentFactsOf({...across, lowerLevel: 1}), {fromLevelRank: 2, toLevelRank: 1})
  t.like(appointmentFactsOf({...across, lowerLevel: 0}), {fromLevelRank: 1, toLevelRank: 1})
  t.false('positionLevel' in appointmentFactsOf({...across, toPositionLevel: null}))
})

test('who enters held no level before, who comes back held the one he left with', (t) => {
  const enters = {...moved, action: 'instate' as const, toPositionType: 'วิชาการ', toPositionLevel: 'ปฏิบัติการ'}
  t.like(appointmentFactsOf(enters), {action: 'instate', fromLevelRank: 0, toLevelRank: 1})
  const back = {...enters, before: {...moved.before, hadLeft: true}}
  t.like(appointmentFactsOf(back), {action: 'reinstate', fromLevelRank: 2, toLevelRank: 1})
})

test('no days of holding back are known, which is not the same as none written down', (t) => {
  const leaves = {...moved, action: 'resign' as const, submittedOn: '2027-01-01'}
  t.false('heldDays' in resignationFactsOf(leaves))
  t.is(resignationFactsOf({...leaves, heldDays: 0}).heldDays, 0)
})
