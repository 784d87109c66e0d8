// The forms that record an audit's draft letters together, and that record and correct a single further letter. The
// parameter `about` names that letter.

import {type Action, can, type Deps, type Reader, type Translate} from '#core'
import {conflict, forbidden, orNotFound} from '#lib'
import {buildDraftLinksNotice, signedDocumentPart, signedOriginalFields} from '#services/documents'
import {type Ctx, correctionForm, correctionReason, field, formGroup, parseQueryParams, type Routes} from '#web'
import {
  adaptLetterBatch,
  type BatchLetter,
  buildLetterBatchGrid,
  buildLetterBatchLinks,
  buildLetterBatchWidgets,
  describeRecordedLetters,
  letterBatchFields,
  listLetterBatchQuestions,
  validateLetterBatch,
} from '../../letter-batch.ts'
import {engagementCorrectionFields} from '../engagement/engagement.fields.ts'
import {createEngagementLoader, engagementCrumbs} from '../engagement/engagement.routes.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {engagementPath} from '../engagement/engagement.ts'
import {loadResponseDueWidgets, responseDueField} from '../engagement/response-deadline.ts'
import type {DistributionTable} from '../engagement/tables.ts'
import {sectionedFormView} from '../stage/stage-form.ts'
import {loadInspectableEngagement} from '../team/finding-access.ts'
import {
  assertDraftLetterCanBeSent,
  assertResultLetterCanBeSent,
  furtherDraftLetterCorrection,
  sendFurtherDraftLetter,
  sendFurtherResultLetter,
} from './agency-letter.actions.ts'
import {
  type AgencyLetter,
  draftLetterPrintPath,
  findStatedResponseDueDate,
  listDraftLetters,
  listResultLetters,
  resultLetterPrintPath,
} from './agency-letter.ts'
import {coveringLetter} from './covering-letter.paper.ts'
import {distributionPath} from './distribution.ts'
import {draftReportLetter} from './draft-letter.page.ts'
import {reportParentCrumbs} from './report.page.ts'
import {engagementReportPath} from './report.ts'
import {listDraftLetterBatch, recordDraftLetters} from './round-letters.actions.ts'

const reportRoute = engagementReportPath(':id')
const fields = {
  onDay: field.actDay({label: 'distribution.sentOn'}),
  letter: field.text(120, {label: 'distribution.letter'}),
}
const signedFieldNames = {day: 'onDay', number: 'letter'}

export function agencyLetterRoutes(router: Routes, deps: Deps): void {
  /** Builds a form's `load`. Without `about`, it takes the first letter that fits. */
  const createLoader =
    (list: (db: Reader, of: EngagementRow) => Promise<AgencyLetter[]>, action: Action<'Engagement'>, isSent: boolean) =>
    async (ctx: Ctx) => {
      const engagement = await loadInspectableEngagement(ctx, deps)
      if (!can(ctx.state.caller.ability, action, 'Engagement', engagement)) throw forbidden()
      const about = ctx.state.body.about ?? parseQueryParams(ctx).about
      const [, ...further] = await list(deps.db, engagement)
      const letter = further.find(({id, entry}) => Boolean(entry) === isSent && id === (about ?? id))
      if (!letter) throw conflict(isSent ? 'agencyLetter.problem.notSent' : 'agencyLetter.problem.nothingToSend')
      return letter
    }
  const above = ({engagement}: AgencyLetter, t: Translate) => [
    ...reportParentCrumbs(engagement, t),
    {label: t('distribution.title'), href: distributionPath(engagement.id)},
  ]
  const form = formGroup<AgencyLetter>(router, deps, {messages: 'agencyLetter', above})
  const common = {
    lead: ({agencyName}: AgencyLetter) => ({agency: agencyName}),
    page: ({id}: AgencyLetter) => ({hidden: [{name: 'about', value: id}]}),
  }
  const withDraftLinks =
    (name: string, printPath: (of: AgencyLetter) => string) => (of: AgencyLetter, t: Translate) => ({
      ...common.page(of),
      callout: buildDraftLinksNotice(t, name, of.id, printPath(of)),
    })
  const suggest = () => ({onDay: deps.clock.today()})
  type Batch = {id: string; engagement: EngagementRow; letters: (AgencyLetter & BatchLetter)[]}
  const batchFields = {
    onDay: field.actDay({label: 'engagement.form.draftReport.day'}),
    letter: field.text(120, {label: 'engagement.form.letter'}),
    responseDueOn: responseDueField,
    ...letterBatchFields,
  }
  const loadEngagement = createEngagementLoader(deps, 'lead')
  formGroup<Batch>(router, deps, {messages: 'engagement', above: ({engagement}, t) => engagementCrumbs(engagement, t)})(
    'draftReport',
    {
      path: `${engagementPath(':id')}/draft-report`,
      async load(ctx) {
        const engagement = await loadEngagement(ctx)
        return {id: engagement.id, engagement, letters: await listDraftLetterBatch(deps.db, engagement)}
      },
      fields: batchFields,
      adapt: ({letters}) => adaptLetterBatch(letters),
      widgets: async ({letters}) => ({...buildLetterBatchWidgets(letters), ...(await loadResponseDueWidgets(deps))}),
      values: suggest,
      version: ({engagement}) => engagement.version,
      part: signedDocumentPart<Batch>(deps, draftReportLetter, {
        ...signedFieldNames,
        subjectId: ({id, letters}) => letters[0]?.id ?? id,
      }),
      ...sectionedFormView(({letters}: Batch, t) => [
        {
          title: (letters.length === 1 && letters[0]?.agencyName) || t('distribution.paper.draft-report'),
          fields: Object.keys(batchFields),
          links: buildLetterBatchLinks(t, draftReportLetter.name, letters, draftLetterPrintPath),
          grid: buildLetterBatchGrid(letters, t),
        },
      ]),
      check: (input, {letters}) => validateLetterBatch(letters, input),
      questions: ({letters}, input) =>
        listLetterBatchQuestions(deps.db, draftReportLetter.name, letters, input, input.onDay),
      run: (tx, {id}, input, {version}) => recordDraftLetters(tx, deps, id, {...input, version}),
      flash: (letters) => describeRecordedLetters(letters, 'engagement.said.draftIssued'),
    },
  )
  form('draft', {
    path: `${reportRoute}/draft-letter/sending`,
    load: createLoader(listDraftLetters, 'lead', false),
    ...common,
    requireOpen: assertDraftLetterCanBeSent,
    fields: {...fields, responseDueOn: responseDueField, ...signedOriginalFields},
    suggest,
    widgets: () => loadResponseDueWidgets(deps),
    page: withDraftLinks(draftReportLetter.name, draftLetterPrintPath),
    part: signedDocumentPart(deps, draftReportLetter, signedFieldNames),
    run: (tx, {engagement, id}, input) => sendFurtherDraftLetter(tx, deps, engagement.id, id, input),
  })
  const loadSent = createLoader(listDraftLetters, 'lead', true)
  type Sent = {id: string; entry: DistributionTable; letter: AgencyLetter}
  formGroup<Sent>(router, deps, {messages: 'agencyLetter', above: ({letter}, t) => above(letter, t)})('correction', {
    path: `${reportRoute}/draft-letter/correction`,
    async load(ctx) {
      const letter = await loadSent(ctx)
      return {id: letter.engagement.id, entry: orNotFound(letter.entry), letter}
    },
    ...correctionForm(deps, furtherDraftLetterCorrection),
    lead: ({letter}) => common.lead(letter),
    page: ({letter}) => common.page(letter),
    // As for the first letter, the due date is the one that the letter states, and does not move with the letter's date.
    fields: {...fields, responseDueOn: engagementCorrectionFields.responseDueOn, reason: correctionReason},
    adapt: ({letter}) => (letter.findings.length > 0 ? {} : {responseDueOn: null}),
    values: ({entry, letter}) => ({
      onDay: entry.sentOn,
      letter: entry.letter,
      responseDueOn: findStatedResponseDueDate(letter),
    }),
  })
  form('result', {
    path: `${reportRoute}/letter/sending`,
    load: createLoader(listResultLetters, 'work', false),
    ...common,
    requireOpen: assertResultLetterCanBeSent,
    fields: {...fields, ...signedOriginalFields},
    suggest,
    page: withDraftLinks(coveringLetter.name, resultLetterPrintPath),
    part: signedDocumentPart(deps, coveringLetter, signedFieldNames),
    run: (tx, {engagement, id}, input) => sendFurtherResultLetter(tx, deps, engagement.id, id, input),
  })
}
