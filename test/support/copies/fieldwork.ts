import type {Copy} from './copy.ts'

const ofReport = 'modules/audit/fieldwork/report/report-sources.http.test.ts'
const ofDates = 'modules/audit/fieldwork/engagement/audit-dates.http.test.ts'
const startingValue = 'It is a starting value for a new record, which its author then owns.'
const statesWhatHappened =
  'It is a starting value for a statement of what happened, which the person confirms by saving.'

/** The copies of audit planning and fieldwork. */
export const fieldworkCopies: Copy[] = [
  {what: 'the summary of an audit report, from its findings', texts: 'audit.report', test: ofReport},
  {
    what: 'the text and due date of a report’s order, from its findings and their responses',
    texts: 'audit.report-order',
    test: ofReport,
  },
  {
    what: 'the summary and orders of a report’s next edition, from the returned one',
    texts: 'audit.report',
    test: ofReport,
  },
  {
    what: 'the orders that the reporting form proposes, from findings that were sent after the last order was saved',
    follows: 'derived',
    test: 'modules/audit/fieldwork/report/letter-dates.http.test.ts',
  },
  {what: 'the findings in a draft report’s printout', follows: 'derived', test: ofReport},
  {
    what: 'the audit dates of an engagement’s page and of its letter about new dates, from the schedule',
    follows: 'derived',
    test: ofDates,
  },
  {
    what: 'the title, type, agency, person-days and objective of an engagement, from its plan item',
    follows: 'listener',
    test: 'modules/audit/fieldwork/engagement/amended-plan.http.test.ts',
  },
  {
    what: 'the due dates of procedures, from the scheduled days',
    follows: 'listener',
    test: 'modules/audit/fieldwork/engagement/due-days.db.test.ts',
  },
  {
    what: 'the numbers and dates of the notice and the draft report in the distribution list, from the engagement',
    follows: 'listener',
    test: 'modules/audit/corrections.http.test.ts',
  },
  {
    what: 'the audit dates on the agency’s page, from the schedule',
    stays:
      'They are those of the last letter until fieldwork ends. The chief is told when the schedule differs from it.',
  },
  {
    what: 'the archived notice, draft letter, report and covering letter',
    stays: 'They were sent. Later amendments of findings are noted beside them.',
  },
  {what: 'the compliance facts and the review disclosure of a submitted report', stays: 'The submission freezes them.'},
  {
    what: 'the due date of an order in an amended report, from the decided edition',
    stays: 'The governor has ordered that date, and follow-up shows any extension beside it.',
  },
  {what: 'the scope, criteria and risks of an engagement, from the last audit', stays: startingValue},
  {
    what: 'the team and days of an engagement, from its plan item',
    stays: 'The chief assigns them, and each auditor is checked for independence then.',
  },
  {what: 'procedures and matrix rows, from the library or an earlier engagement', stays: startingValue},
  {what: 'library entries, from procedures and matrix rows', stays: startingValue},
  {what: 'the purpose, source and work performed of a working paper, from its procedure', stays: statesWhatHappened},
  {what: 'a finding’s condition, criteria, owner and due date, from a result and its engagement', stays: startingValue},
  {what: 'a finding’s title, from a matrix row', stays: startingValue},
  {what: 'the place and attendees of a meeting, from the team and the opening meeting', stays: statesWhatHappened},
  {
    what: 'the recipients in a distribution list, from the agency and the settings',
    stays: 'The document was sent to those names.',
  },
  {
    what: 'the items of a new annual plan, from the long-term plan, the risk scores and last year’s plan',
    stays: startingValue,
  },
  {
    what: 'a new edition of a charter or plan, from the one before',
    stays: 'The earlier edition is decided and no longer changes.',
  },
  {what: 'a carried-over plan item, from last year’s audit', stays: startingValue},
  {what: 'the auditable areas and the capacity settings of a year, from the year before', stays: startingValue},
  {what: 'risk scores, from the suggestions that an area’s records give', stays: 'A score is the auditor’s judgement.'},
]
