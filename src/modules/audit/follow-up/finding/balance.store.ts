import {sql} from 'kysely'
import type {Day} from '#thai'

/** For the `finding` of a query, up to a day: what was paid in its tort case, and why it was closed with money owed. */
export const balanceColumns = (day: Day = '9999-12-31') =>
  [
    recoveredBy(day).as('recovered'),
    // a repayment that is withdrawn later is missing on this day too
    sql<string | null>`coalesce((select unreturned_reason from follow_up where follow_up.finding_id = finding.id
      and follow_up.kind in ('closed', 'debt-raised') and on_day <= ${day} order by follow_up.id desc limit 1),
      (select words from follow_up where follow_up.finding_id = finding.id
      and follow_up.kind = 'debt-raised' order by follow_up.id limit 1))`.as('reason'),
  ] as const

export const recoveredBy = (day: Day) => sql<number | null>`(select sum(tort_step.amount) from tort_case
  join tort_step on tort_step.case_id = tort_case.id where tort_case.finding_id = finding.id
  and tort_step.kind = 'payment' and tort_step.withdrawn_reason is null and tort_step.on_day <= ${day})`

/** What had been returned before the first step that says so. */
export const returnedAtIssue = sql<number | null>`(select was_returned from follow_up
  where follow_up.finding_id = finding.id and follow_up.returned is not null order by follow_up.id limit 1)`
