import test from 'ava'
import {calculateEngagementDelay} from '#modules/audit/fieldwork/engagement/delay.ts'

const nothing = {
  ...{scheduledFrom: null, scheduledTo: null, reportDueOn: null},
  ...{startedOn: null, fieldworkEndedOn: null, reportSubmittedOn: null, closedOn: null},
}
const scheduled = {...nothing, scheduledFrom: '2027-03-01', scheduledTo: '2027-03-20'}

test('an engagement without a schedule or a deadline has no known delay', (t) => {
  t.is(calculateEngagementDelay({...nothing, startedOn: '2027-03-01'}, '2027-12-01'), null)
})

test('an engagement that has not begun is late from the day after its scheduled start', (t) => {
  t.deepEqual(calculateEngagementDelay(scheduled, '2027-03-01'), {step: 'start', days: 0})
  t.deepEqual(calculateEngagementDelay(scheduled, '2027-03-02'), {step: 'start', days: 1})
  t.deepEqual(calculateEngagementDelay(scheduled, '2027-03-25'), {step: 'fieldwork', days: 5})
})

test('late fieldwork counts until the report is submitted in time or is overdue itself', (t) => {
  const ended = {...scheduled, startedOn: '2027-03-01', fieldworkEndedOn: '2027-03-24', reportDueOn: '2027-05-24'}
  t.deepEqual(calculateEngagementDelay(ended, '2027-05-24'), {step: 'fieldwork', days: 4})
  t.deepEqual(calculateEngagementDelay(ended, '2027-05-26'), {step: 'report', days: 2})
  t.like(calculateEngagementDelay({...ended, reportSubmittedOn: '2027-05-24'}, '2027-12-01'), {days: 0})
})

test('consulting, which has no end of fieldwork, ends with its answer', (t) => {
  const answered = {...scheduled, startedOn: '2027-03-01', reportSubmittedOn: '2027-03-19'}
  t.like(calculateEngagementDelay(answered, '2027-12-01'), {days: 0})
})
