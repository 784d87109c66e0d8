import type {Copy} from './copy.ts'

const startingValue = 'It is a starting value, which the new year’s owner assesses again.'

/** The copies in internal control, yearly duties, staff development, personal data and compliance. */
export const yearlyCopies: Copy[] = [
  {
    what: 'the texts of the provincial Por Kor 4, from the agencies’ assessments',
    texts: 'control.report',
    test: 'modules/control/merge-again.http.test.ts',
  },
  {
    what: 'the rows of the provincial Por Kor 5 and the missing agencies, from the agencies’ assessments',
    stays:
      'The auditors review them as merged. Any change to an assessment undoes the merge, and the next merge reads them again.',
  },
  {what: 'an agency’s assessment, from its previous assessment', stays: startingValue},
  {
    what: 'the improvement that a row follows up, from last year’s row',
    stays: 'It records what the agency had promised when it took the row over.',
  },
  {
    what: 'a row of an agency’s Por Kor 5, from an audit finding',
    stays: 'The agency adopts the text as its own assessment, and the row’s readers may not all read the finding.',
  },
  {
    what: 'the mark on a row of Por Kor 5 whose finding was withdrawn, from that finding',
    follows: 'derived',
    test: 'modules/control/report.http.test.ts',
  },
  {
    what: 'the agencies that are asked for an assessment, from last year’s request',
    stays: 'They are only ticked in advance.',
  },
  {what: 'a risk plan, from last year’s risks', stays: startingValue},
  {what: 'the draft of a risk plan, from its risks', follows: 'derived', test: 'modules/control/plan.http.test.ts'},
  {
    what: 'the approved risks and the reported results, from the plan’s risks',
    stays: 'The governor’s signature freezes them. A revision is approved again.',
  },
  {
    what: 'the draft ethics plan and the report’s results of it, from the planned activities',
    follows: 'derived',
    test: 'modules/duties/ethics-documents.http.test.ts',
  },
  {
    what: 'the draft ethics report, from the year’s activities, questions and breaches',
    follows: 'derived',
    test: 'modules/duties/ethics.http.test.ts',
  },
  {
    what: 'an ethics activity’s title and kind, from the planned activity',
    stays: 'It records what was held, which may differ from the plan.',
  },
  {
    what: 'the note that submits an amended ethics document, from the reason for the amendment',
    stays: 'It is stored only by the submission.',
  },
  {what: 'a year’s checklist, answers and improvement actions, from last year', stays: startingValue},
  {
    what: 'a checklist item’s completion, from the record that fulfils it',
    follows: 'listener',
    test: 'modules/duties/completion.http.test.ts',
  },
  {
    what: 'a checklist item’s due date, from the checklist’s calendar',
    follows: 'listener',
    test: 'modules/duties/list.http.test.ts',
  },
  {
    what: 'a published disclosure item, from its generated page or evidence',
    stays: 'The public keeps the version that was published until somebody publishes another.',
  },
  {
    what: 'the headcount of the PMQA profile, from the register',
    stays: 'It is the headcount on the day on which the profile was saved.',
  },
  {
    what: 'a PMQA improvement’s opportunity, from the unmet check points',
    stays: 'It names the gap that the action was planned to close, also after it is closed.',
  },
  {
    what: 'the draft PMQA self-assessment, from its answers',
    follows: 'derived',
    test: 'modules/duties/pmqa.http.test.ts',
  },
  {
    what: 'the marks of a reviewed PMQA self-assessment, from its answers',
    stays: 'They are frozen when the review is submitted to the governor.',
  },
  {
    what: 'an agreement’s indicator result, from the PMQA score',
    stays: 'It was reported. The PMQA year shows the difference if the score changes, and it can be reported again.',
  },
  {
    what: 'the draft development plan and decorations list, from the year’s courses and nominations',
    follows: 'derived',
    test: 'modules/development/document.http.test.ts',
  },
  {what: 'a development plan’s aims, from last year’s', stays: startingValue},
  {
    what: 'a training entry in a personnel file, from the course and its result',
    follows: 'listener',
    test: 'modules/development/course.main.http.test.ts',
  },
  {
    what: 'a participant’s unit and position, from the register',
    stays: 'They are those at the course’s start, and are read again when the course or its results are saved.',
  },
  {
    what: 'an individual plan’s superior, from the register',
    follows: 'listener',
    test: 'modules/development/plan.http.test.ts',
  },
  {
    what: 'a postponed activity in next year’s plan, from this year’s',
    stays: 'It belongs to the new plan, where both parties agree to it again.',
  },
  {
    what: 'a nomination’s decoration, from the eligibility table',
    stays: 'HR has chosen it. The proposer and the signer are warned if the nominee holds it by then.',
  },
  {
    what: 'a decoration in a personnel file, from the announced nomination',
    follows: 'listener',
    test: 'modules/development/corrections.http.test.ts',
  },
  {
    what: 'the deadline of a data request or a data breach, from the rule’s numbers',
    follows: 'listener',
    test: 'modules/privacy/changed-deadline.http.test.ts',
  },
  {what: 'the parts that a breach notice lacked, from the breach', stays: 'They record the letter as it was sent.'},
  {
    what: 'the conclusion and the remedies of the compliance statement, from the year’s results',
    texts: 'compliance.statement',
    test: 'modules/compliance/statement/statement.http.test.ts',
  },
  {
    what: 'the figures of a submitted compliance statement, from the year’s results',
    stays: 'The submission freezes them, and the statement lists later differences.',
  },
  {
    what: 'the summary of a rule change, from the rule as it was',
    stays: 'A rule has one open change at a time, and the summary records what was proposed.',
  },
]
