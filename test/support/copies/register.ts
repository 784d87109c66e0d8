import type {Copy} from './copy.ts'

export const registerCopies: Copy[] = [
  {
    what: 'the new name in the history of names, from the corrected name of the official',
    follows: 'listener',
    test: 'modules/personnel/import/import-dates.http.test.ts',
  },
  {
    what: 'the education of an official, from the degrees in the file',
    follows: 'derived',
    test: 'modules/personnel/education.http.test.ts',
  },
  {
    what: 'the approver of a pending leave, from the table of approvers',
    follows: 'derived',
    test: 'modules/personnel/leave/approver.http.test.ts',
  },
  {
    what: 'a training entry, from its course and result',
    follows: 'listener',
    test: 'modules/development/course.main.http.test.ts',
  },
  {
    what: 'a decoration entry, from its nomination',
    follows: 'listener',
    test: 'modules/development/corrections.http.test.ts',
  },
  {
    what: 'an appraisal entry and the score of an appraisal, from each other',
    follows: 'listener',
    test: 'modules/salary/one-score.http.test.ts',
  },
  {
    what: 'the screening of a salary round and of its appraisal round, from each other',
    follows: 'listener',
    test: 'modules/salary/one-score.http.test.ts',
  },
  {
    what: 'the handover memorandum, from the handover',
    follows: 'derived',
    test: 'modules/personnel/handover/handover.http.test.ts',
  },
  {
    what: 'the lines of a salary round, from the personnel files and scores',
    stays:
      'The committee screens a fixed payroll. A later change is listed, and blocks the orders until HR applies it.',
  },
  {
    what: 'the draft orders of a salary round, from its lines',
    stays: 'A changed source blocks submission and signature until HR updates the order.',
  },
  {
    what: 'the committee and the limit of late arrivals of a salary round, from its appraisal round',
    stays: 'They are starting values, which HR states for the salary round.',
  },
  {what: 'a new salary table, from the latest one', stays: 'They are starting values for a table with its own source.'},
  {
    what: 'the text of a certificate, from the personnel file',
    stays: 'It is composed when it is shown, and frozen when it is issued.',
  },
  {what: 'the printed form of a decided leave, from the file and the balance', stays: 'It is frozen by the decision.'},
  {
    what: 'the first unpaid date of a leave, from the service and earlier leave',
    follows: 'listener',
    test: 'modules/personnel/leave/exceptions.http.test.ts',
  },
  {what: 'the title of handed-over work, from that work', stays: 'It records what was handed over on that date.'},
  {
    what: 'the preview of an import and a comparison with DPIS, from the register',
    stays: 'They show the register when the file was read. A row whose official has changed since is refused.',
  },
  {
    what: 'the correction of a personnel file, from the official’s request',
    stays: 'They are starting values of a form, and HR decides what to store.',
  },
  {what: 'the former name in a change of name, from the current name', stays: 'It is the name before that change.'},
  {what: 'the ministry of a new unit, from its parent', stays: 'It is a starting value.'},
]
