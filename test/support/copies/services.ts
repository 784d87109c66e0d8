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
    what: 'the differences of an appraisal’s edited or agreed indicators, from the signed agreements',
    follows: 'derived',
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
  {
    what: 'the name of an account, from its personnel file',
    follows: 'listener',
    test: 'services/approvals/signer-name.http.test.ts',
  },
  {
    what: 'a mandate, from the personnel order that grants it',
    follows: 'listener',
    test: 'modules/personnel/order/correction/correction.http.test.ts',
  },
  {
    what: 'the end of a role, from its holder’s transfer or departure',
    follows: 'listener',
    test: 'modules/personnel/official/forthcoming/first-of-october.http.test.ts',
  },
  {what: 'a search entry, from its record', follows: 'listener', test: 'services/search/search.http.test.ts'},
  {
    what: 'an entry of a calendar feed, from its deadline',
    follows: 'derived',
    test: 'services/calendar/feed.http.test.ts',
  },
  {
    what: 'the wording of a draft that was not printed, from the office’s default',
    follows: 'derived',
    test: 'services/documents/signing.http.test.ts',
  },
  {
    what: 'the approval on an archived document, from its signatures',
    follows: 'derived',
    test: 'services/approvals/edition-approval.http.test.ts',
  },
  {
    what: 'the address of a waiting email, from its recipient’s account',
    follows: 'derived',
    test: 'services/mail/outbox.db.test.ts',
  },
  {
    what: 'the wording of a printed draft, from the office’s default',
    stays: 'The printout may be signed. Its authors are told if the default changes.',
  },
  {
    what: 'an archived edition, from its record and the office’s names',
    stays: 'It is the text that was issued. A correction is a further edition.',
  },
  {
    what: 'the signer’s name and position in a signature, from the account and the mandate',
    stays: 'They are those under which the person signed.',
  },
  {
    what: 'the scans of a request that holds a signer’s changes, from the signed request',
    stays: 'They are the paper that was signed.',
  },
  {what: 'the cover note and attachments of an emailed document, from the document', stays: 'They were sent.'},
  {
    what: 'the subject in a number register, from the numbered document',
    stays: 'It records the subject under which the number was issued.',
  },
  {
    what: 'the public copy of a file, from the uploaded file',
    stays: 'It is made from a content that never changes, and is deleted with the file.',
  },
  {
    what: 'a successor’s role, from the role that is handed over',
    stays: 'It is a grant of its own, which a second person confirms.',
  },
  {
    what: 'the head who is suggested in an invitation, from the register',
    stays: 'It is only a suggestion, which the inviter confirms.',
  },
  {
    what: 'a year’s list of holidays, from the built-in holidays',
    stays: 'It is a starting value, and the office’s list then replaces it.',
  },
  {
    what: 'the values in an event of the audit trail, from the record',
    stays: 'They are the evidence of what was written.',
  },
]
