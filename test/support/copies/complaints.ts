import type {Copy} from './copy.ts'

const letterTest = 'modules/damrongtham/link/letter-texts.http.test.ts'
const centreCorrections = 'modules/damrongtham/corrections.http.test.ts'

export const complaintsCopies: Copy[] = [
  {
    what: 'the subject, text and place of a referral letter, from its matter',
    texts: 'damrongtham.letter',
    test: letterTest,
  },
  {
    what: 'the text of a letter to a further agency, from the earlier letter',
    texts: 'damrongtham.letter',
    test: letterTest,
  },
  {
    what: 'the number and date of receipt in an unsigned referral, from its matter',
    follows: 'listener',
    test: centreCorrections,
  },
  {
    what: 'the state and dates of a referral and its matter, from the referral’s entries',
    follows: 'listener',
    test: centreCorrections,
  },
  {
    what: 'a joined petitioner’s notification, from that of the leading matter',
    follows: 'listener',
    test: centreCorrections,
  },
  {
    what: 'the figures of the centre’s unsent report, and the differences beside a sent one, from the matters',
    follows: 'derived',
    test: 'modules/damrongtham/report/sent-report.http.test.ts',
  },
  {
    what: 'the list of matters to enter again in an external system, from the matters',
    follows: 'derived',
    test: 'modules/damrongtham/outside/outside.http.test.ts',
  },
  {
    what: 'the documents of a consumer dispute or a permit application, from its corrected steps',
    follows: 'listener',
    test: 'modules/damrongtham/counter/counter-corrections.http.test.ts',
  },
  {
    what: 'the statistics of complaints, from the dockets',
    follows: 'derived',
    test: 'modules/integrity/correction/entry-corrections.http.test.ts',
  },
  {
    what: 'the deadlines and the lateness of a grievance or an appeal, from the steps before it',
    follows: 'listener',
    test: 'modules/integrity/correction/corrections.http.test.ts',
  },
  {
    what: 'the sub-commission’s answer in a docket, from the meeting’s resolution',
    follows: 'listener',
    test: 'modules/integrity/resolution/resolution.http.test.ts',
  },
  {
    what: 'a change of position that needs a declaration, from its personnel order',
    follows: 'listener',
    test: 'modules/integrity/interest/interest.http.test.ts',
  },
  {
    what: 'the document of a docket’s step, from the docket',
    stays:
      'It is composed when the step is submitted and has no draft. Its approval request shows the facts that changed since.',
  },
  {
    what: 'the suggested answers in the form of a docket’s step, from earlier steps',
    stays: 'They are composed whenever the form opens, and stored only as what the officer submits.',
  },
  {
    what: 'the name, position and agency of an accused, from the personnel register',
    stays: 'The docket states them as of the accusation, and a later transfer is a step of its own.',
  },
  {
    what: 'the name, position and agency in a gift declaration, from the personnel register',
    stays: 'The declaration is submitted when it is saved.',
  },
  {what: 'a No Gift Policy, from the last one', stays: 'It is a starting value from another year.'},
  {
    what: 'a docket from a matter that was handed over, and a matter from a docket that was referred to the centre',
    stays: 'The complaint changes hands, and the receiving office may not read its source.',
  },
  {
    what: 'the recipient and the enclosures of a referral letter, from the register of units and the matter’s files',
    stays: 'The officer chooses them, and the signature covers them.',
  },
  {
    what: 'the text of a notification to a petitioner, from the agency’s answer',
    stays: 'It is composed whenever the form opens, and is sent when it is saved.',
  },
  {what: 'the place of a site visit, from its matter', stays: 'The officer states where the visit took place.'},
  {
    what: 'the channel, topic and district of a matter, from the office’s lists',
    stays: 'Past reports count a matter under the names of its time.',
  },
  {
    what: 'the missing documents and the due date of a permit application, from the citizens’ manual',
    stays: 'The edition under which the application was received never changes.',
  },
]
