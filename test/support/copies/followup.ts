import type {Copy} from './copy.ts'

export const followupCopies: Copy[] = [
  {
    what: 'the title and condition of a finding, from the unexplained items of a ledger test or of a ranked row',
    texts: 'audit.ledger-finding',
    test: 'modules/audit/analytics/analysis/finding-text.http.test.ts',
  },
  {
    what: 'the total repaid on a finding, from its receipts',
    follows: 'listener',
    test: 'modules/audit/follow-up/finding/receipt.http.test.ts',
  },
  {
    what: 'the figures of a follow-up report, from the findings and their receipts',
    follows: 'derived',
    test: 'modules/audit/follow-up/finding/receipt.http.test.ts',
  },
  {
    what: 'the findings of an unsent follow-up letter, and whether an agency has replied to a sent one',
    follows: 'derived',
    test: 'modules/audit/follow-up/round/round.http.test.ts',
  },
  {
    what: 'the figures of an annual audit report that is not submitted, from the findings',
    follows: 'derived',
    test: 'modules/audit/follow-up/finding/deadline-and-balance.http.test.ts',
  },
  {
    what: 'the main findings, risks, financial control and lawsuits of an annual audit report, from the records',
    texts: 'audit.annual-report',
    test: 'modules/audit/follow-up/annual-report/proposed-texts.http.test.ts',
  },
  {
    what: 'the texts of an annual audit report, from last year’s report',
    stays: 'The writer accepts them as this year’s own texts.',
  },
  {
    what: 'the report of a quality assessment that is not submitted, from its verdict, scores and improvement plan',
    follows: 'derived',
    test: 'modules/quality/stated-verdict.http.test.ts',
  },
  {
    what: 'the recommendation and unedited remedy of an improvement, from the assessors’ recommendation',
    follows: 'listener',
    test: 'modules/quality/improvement.http.test.ts',
  },
  {
    what: 'the letter to the Comptroller General’s Department, from the report of a quality assessment',
    stays: 'The letter repeats the report that the governor noted. An amended report needs a new letter.',
  },
  {
    what: 'the texts of a validated self-assessment’s practices, from the unit’s own assessment',
    stays: 'They are the starting point of the assessors’ own record, which the assessed unit must not change.',
  },
  {
    what: 'the criteria, condition and recommendation of a finding, from ticked compliance results',
    stays: 'The finding states the breaches that the auditor found, also after the agency has put them right.',
  },
  {
    what: 'the criteria of a new finding, from its engagement',
    stays: 'It is a starting value, which the auditor narrows to the one finding.',
  },
  {
    what: 'the amount and persons of a tort step, from the finding or the last ruling',
    stays: 'It is a starting value. The step records what a signed letter says.',
  },
  {
    what: 'the wording of an amendment, from the issued finding',
    stays: 'Only the changed fields are applied, and the former wording is taken again when the amendment is issued.',
  },
  {
    what: 'the unedited counts in an unsigned working paper, from the explanations of its ledger results',
    follows: 'listener',
    test: 'modules/audit/analytics/analysis/finding-text.http.test.ts',
  },
  {
    what: 'the result and conclusion of a working paper, from its tick sheet',
    stays: 'The auditor concludes the sheet. After a change, the paper cannot be signed until it is concluded again.',
  },
  {
    what: 'the title, condition and effect of a finding, from a tick sheet',
    texts: 'audit.ledger-finding',
    test: 'modules/audit/analytics/sampling/tick-sheet.http.test.ts',
  },
]
