import type {Copy} from './copy.ts'

const changeOfMind = 'modules/performance/change-of-mind.http.test.ts'

export const servicesCopies: Copy[] = [
  {
    what: 'the name, targets and formula of a cascaded indicator in a draft agreement, from the higher indicator',
    follows: 'listener',
    test: changeOfMind,
  },
  {
    what: 'the deviations of an edited or submitted cascaded indicator, from the higher indicator',
    follows: 'derived',
    test: 'modules/performance/agreement/negotiation.http.test.ts',
  },
  {
    what: 'the weight of a cascaded indicator, from the higher indicator',
    stays: 'It is a starting value. HR states the weight, and the two parties agree on it.',
  },
  {
    what: 'the indicators, scale and periods of a renewed agreement, from last year’s agreement',
    stays: 'They are starting values. The new year has its own terms.',
  },
  {
    what: 'the baseline of a renewed indicator, from last year’s result',
    follows: 'derived',
    test: 'modules/performance/renewal/renewal.http.test.ts',
  },
  {
    what: 'the parties of a draft agreement, from the holders of their positions',
    stays: 'The draft may name an incoming head. A party who has left is replaced on submission or renewal.',
  },
  {
    what: 'the scale and periods of an agreement, from its framework',
    stays: 'They are terms that the parties may change and then sign.',
  },
  {
    what: 'the terms of a draft amendment, from the signed agreement',
    stays: 'The signed terms change only through this amendment. A new owner of an indicator is written into both.',
  },
  {
    what: 'a combined result, from the results of the lower agreements',
    stays:
      'The reporter accepts the figure. After a change it is marked as outdated, and cannot be submitted or verified.',
  },
  {
    what: 'the figures of a submitted report, from the results',
    stays: 'They were sent. A later change of their sources is shown beside them.',
  },
  {
    what: 'the scores of the year-end score sheet, from the reports',
    stays: 'They are frozen by the signature. HR gets a task to amend the sheet if a score changes.',
  },
  {
    what: 'the unedited indicators of an appraisal, from the signed agreements',
    follows: 'listener',
    test: changeOfMind,
  },
  {
    what: 'the level that is offered for an indicator of an appraisal, from the submitted report',
    follows: 'derived',
    test: 'modules/performance/appraisal/appraisal-forms.http.test.ts',
  },
  {
    what: 'the segments and appraisers of an unscored appraisal, from the personnel register',
    follows: 'listener',
    test: 'modules/performance/appraisal/appraisal-forms.http.test.ts',
  },
  {
    what: 'the weights and competencies of an appraisal, from its round',
    stays: 'The round’s rules cannot change after its announcement, which precedes the appraisals.',
  },
  {
    what: 'the result in the personnel file, from the appraisal',
    follows: 'listener',
    test: 'modules/performance/corrections.http.test.ts',
  },
  {
    what: 'the meeting’s number and date on a screening opinion, from the meeting',
    stays: 'They cite the meeting as it was held. A wrong opinion is withdrawn and recorded again.',
  },
  {
    what: 'the names in the announcement of the top ratings, from the appraisals',
    stays: 'They were published. The page lists the current results beside the announcement.',
  },
  {
    what: 'the document and the signer’s lines of an approval request, from the record and the signer',
    stays: 'They were submitted or signed. A later difference is shown on the request.',
  },
]
