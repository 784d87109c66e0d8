// Calculates the report totals and deadlines that the simulation expects for the Damrongtham centre, from the simulated
// status changes of its petitions.
import {addDays, type Day, workingDays} from './days.ts'
import type {ExpectedLegalDuty} from './records.ts'

export type CentreMatterStatus = 'working' | 'reported' | 'closed' | 'joined' | 'with HR'

/**
 * The status changes of one petition, ordered by when they happened and not by when they were entered. The first event
 * is the petition's receipt.
 */
export type MatterStatusHistory = {day: Day; status: CentreMatterStatus}[]

const isOpen = (status: CentreMatterStatus | undefined) => status === 'working' || status === 'reported'

/**
 * Calculates the totals of the centre's report for a period. A matter that is merged or handed to HR in the period of
 * its receipt is not counted.
 */
export function countMattersInPeriod(register: MatterStatusHistory[], from: Day, until: Day) {
  const total = {carried: 0, received: 0, returned: 0, working: 0, reported: 0, closed: 0, left: 0}
  for (const events of register) {
    const before = events.findLast(({day}) => day < from)
    const after = events.findLast(({day}) => day <= until)
    if (!after || (after === before && !isOpen(after.status))) continue
    const column = after.status === 'joined' || after.status === 'with HR' ? 'left' : after.status
    if (column === 'left' && !isOpen(before?.status)) continue
    total[isOpen(before?.status) ? 'carried' : before ? 'returned' : 'received'] += 1
    total[column] += 1
  }
  return total
}

const duty = (rule: string, dueOn: Day): ExpectedLegalDuty => ({rule, dueOn, reader: 'centreHead'})
const shortDuty = (rule: string, dueOn: Day): ExpectedLegalDuty => ({...duty(rule, dueOn), isTooShortToForecast: true})

/**
 * Builds the centre's duties, with the periods of Mukda's default settings. A letter whose receipt is not confirmed
 * counts as received after seven days.
 */
export const petitionDutyBuilders = {
  notify: (receivedOn: Day) => shortDuty('prime-minister/complaint-answered-in-15-days', addDays(receivedOn, 15)),
  refer: (receivedOn: Day) =>
    shortDuty('interior/matter-sent-on', workingDays(addDays(receivedOn, 1), addDays(receivedOn, 20))[2] ?? receivedOn),
  answer: (sentOn: Day) => ({
    ...shortDuty('interior/agency-reports-in-15-days', addDays(sentOn, 7 + 15)),
    startsOn: addDays(sentOn, 7),
  }),
  consumerNotices: (receivedOn: Day) => shortDuty('consumer-protection/consumer-told-four-things', receivedOn),
  mediation: (firstMeetingOn: Day) => duty('consumer-protection/mediation-in-90-days', addDays(firstMeetingOn, 90)),
  referDispute: (unsettledOn: Day) =>
    duty('consumer-protection/unsettled-referred-in-30-days', addDays(unsettledOn, 30)),
  monthlyReport: (monthEnd: Day) => duty('interior/monthly-report-sent', addDays(monthEnd, 10)),
}
