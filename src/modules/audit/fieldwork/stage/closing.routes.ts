// The combined form used after the governor's decision: it distributes the report, verifies and closes findings, and
// closes the engagement.

import type {Deps, Translate, Tx} from '#core'
import {invalid, invalidField} from '#lib'
import {signedDocumentPart, signedOriginalFields} from '#services/documents'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import {field, type Input, type Routes, rowField} from '#web'
import {buildFieldError} from '#web/fields'
import {listConfirmedResponses} from '../../follow-up/finding/answer/answer.store.ts'
import {buildOfficeDefinedOptions} from '../../follow-up/finding/finding.fields.ts'
import {listFindingProblems} from '../../follow-up/finding/finding.invariants.ts'
import {findings as findingRecords, listEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {closeFinding, verifyFinding} from '../../follow-up/finding/follow-up/follow-up.actions.ts'
import {
  buildUnpaidClosureReasonWidget,
  stepReceiptFields,
  unpaidClosureReasonField,
  verificationFields,
} from '../../follow-up/finding/follow-up/follow-up.fields.ts'
import {hasAgencyEvidence} from '../../follow-up/finding/follow-up/follow-up.store.ts'
import {isFindingInFollowUp} from '../../follow-up/finding/follow-up/follow-up.ts'
import {
  adaptLetterBatch,
  buildLetterBatchGrid,
  buildLetterBatchLinks,
  buildLetterBatchWidgets,
  describeRecordedLetters,
  letterBatchFields,
  listLetterBatchQuestions,
  numberLetters,
  validateLetterBatch,
} from '../../letter-batch.ts'
import {lockEngagementForTeam} from '../engagement/engagement.actions.ts'
import {isReportSent} from '../engagement/gates.ts'
import {closeEngagement} from '../engagement/step.actions.ts'
import {sendFurtherResultLetter} from '../report/agency-letter.actions.ts'
import {
  isFirstAgencyLetter,
  listUnsentResultLetters,
  resultLetterPrintPath,
  resultLetterSendingPath,
} from '../report/agency-letter.ts'
import {coveringLetter, coveringLetterPath} from '../report/covering-letter.paper.ts'
import {recordDistribution} from '../report/distribution.actions.ts'
import {proposeLetterRecipients, resolveUsualRecipients} from '../report/distribution.routes.ts'
import {auditeePlaceholder, distributionPath, usualRecipientsSettingKey} from '../report/distribution.ts'
import {distributionFields} from '../report/report.fields.ts'
import {listEngagementReports} from '../report/report.store.ts'
import {engagementReportPath, isReportDecided} from '../report/report.ts'
import {listResultLetterBatch} from '../report/round-letters.actions.ts'
import {currentEngagementVersion, runActionsCollectingErrors} from './compose.ts'
import {buildFindingFormSections, withLatestResponses} from './finding-sections.ts'
import {
  assertCombinedVersionUnchanged,
  buildDraftDocumentLinks,
  calculateCombinedVersion,
  createEngagementStageForms,
  type EngagementForStageForm,
  flattenRowValues,
  getRecordForFormRow,
  repeatFieldsPerRecord,
  requireEngagementState,
  sectionedFormView,
  stageFormRoute,
  validateNoFutureDates,
} from './stage-form.ts'

const verdictFields = {
  outcome: field.radios(['later', 'verified', 'not-verified'], 'stage.outcome', {label: 'stage.field.outcome'}),
  words: field.prose(4000, {
    label: 'followUp.form.verification.words',
    optional: true,
    neededWhen: 'stage.needed.verdict',
    rows: 3,
  }),
  ...stepReceiptFields,
  unreturnedReason: unpaidClosureReasonField,
  files: verificationFields.files,
}
type Verdict = Input<typeof verdictFields>

const fields = {
  ...distributionFields,
  letter: field.asRemovableField(distributionFields.letter),
  sentOn: field.asRemovableField(distributionFields.sentOn),
  way: field.asRemovableField(distributionFields.way),
  ...letterBatchFields,
  copiesLetter: field.text(120, {
    label: 'letterBatch.field.copies',
    width: 'medium',
    optional: true,
    neededWhen: 'letterBatch.needed.copies',
  }),
  verdicts: repeatFieldsPerRecord(verdictFields),
  onDay: field.asRemovableField(field.actDay({label: 'stage.field.verifiedOn'})),
  close: field.checkbox({help: true}),
}

type Loaded = Awaited<ReturnType<typeof load>>
type Finding = Loaded['findings'][number]

async function load(read: EngagementForStageForm, deps: Deps) {
  const {engagement, file} = read
  const findings = []
  const open = (await listEngagementFindings(deps.db, engagement.id)).filter(isFindingInFollowUp)
  for (const finding of withLatestResponses(open, await listConfirmedResponses(deps.db, engagement.id)))
    findings.push({
      ...finding,
      needsFile: finding.verifiedOn === null && !(await hasAgencyEvidence(deps.db, finding.id)),
    })
  const unsent = await listUnsentResultLetters(deps.db, engagement)
  const isSent = isReportSent(file) && !unsent.some(isFirstAgencyLetter)
  const letters = isSent ? [] : await listResultLetterBatch(deps.db, engagement)
  const recipients = await readSetting(deps.db, usualRecipientsSettingKey('report'), deps.clock.today())
  // The table of a round's letters lists the agencies.
  const usual = resolveUsualRecipients(
    recipients.filter((name) => letters.length < 2 || name !== auditeePlaceholder),
    engagement,
  )
  return {
    ...read,
    findings,
    isSent,
    unsent,
    letters: letters.length > 1 ? letters : [],
    usual,
    version: calculateCombinedVersion(engagement.version, isSent, findings),
  }
}

export function engagementClosingRoutes(router: Routes, deps: Deps): void {
  const today = () => deps.clock.today()
  createEngagementStageForms(router, deps)('closing', {
    ...stageFormRoute(deps, 'closing', 'follow-up', load),
    fields,
    adapt: ({findings, isSent, letters}) => ({
      ...adaptLetterBatch(letters),
      ...(letters.length === 0 && {copiesLetter: null}),
      verdicts: repeatFieldsPerRecord(verdictFields, findings),
      ...(isSent && {
        others: null,
        letter: null,
        sentOn: null,
        way: null,
        signer: null,
        scan: null,
        signerChanges: null,
      }),
      ...(findings.length === 0 && {onDay: null}),
    }),
    widgets: ({findings, isSent, usual, leads, letters}) => ({
      ...buildLetterBatchWidgets(letters),
      recipients:
        isSent || usual.length === 0 ? null : {options: buildOfficeDefinedOptions(usual), optional: letters.length > 0},
      close: leads ? {} : null,
      ...flattenRowValues(findings, (finding) => ({
        returned: finding.toReturn === null ? null : {},
        receiptOn: finding.toReturn === null ? null : {},
        unreturnedReason: buildUnpaidClosureReasonWidget(finding, {
          label: unpaidClosureReasonField.widget.label,
          number: finding.number,
        }),
        files: finding.needsFile ? {neededWhen: 'stage.needed.evidence'} : {},
      })),
    }),
    suggest: ({engagement, findings, usual}) => ({
      recipients: proposeLetterRecipients(usual, engagement),
      way: 'letter',
      sentOn: today(),
      onDay: today(),
      close: true,
      ...flattenRowValues(findings, ({verifiedOn}) => ({outcome: verifiedOn ? 'verified' : 'later'})),
    }),
    version: (read) => read.version,
    ...sectionedFormView((read: Loaded, t) => buildSections(deps, read, t)),
    questions: ({letters}, input) =>
      listLetterBatchQuestions(deps.db, coveringLetter.name, letters, input, input.sentOn),
    check: ({sentOn, onDay, verdicts = [], ...input}, {findings, letters}) => [
      ...validateLetterBatch(letters, input),
      ...(letters.length > 0 && input.copiesLetter === null && (input.recipients?.length || input.others)
        ? [buildFieldError('copiesLetter', 'form.required')]
        : []),
      ...(numberLetters(letters, input).some(({number}) => number === input.copiesLetter)
        ? [buildFieldError('copiesLetter', 'letterBatch.problem.taken')]
        : []),
      ...validateNoFutureDates({sentOn, onDay}, today()),
      ...verdicts.flatMap((verdict) => validateVerdict(getRecordForFormRow(findings, verdict.key), verdict)),
    ],
    part: signedDocumentPart<Loaded>(deps, coveringLetter, {
      day: 'sentOn',
      number: 'letter',
      subjectId: ({engagement}) => engagement.id,
      batch: ({letters}) => letters,
      signing: async ({engagement, isSent}) =>
        isSent ? undefined : (await coveringLetter.draw(deps, deps.db, engagement.id))?.signing,
    }),
    run(tx, read, input, {version}) {
      requireEngagementState(read, 'follow-up')
      assertCombinedVersionUnchanged(read, version)
      return sendAndClose(tx, deps, read, input)
    },
    flash: ({isClosed, sent}) =>
      isClosed ? 'engagement.said.closed' : describeRecordedLetters(sent, 'stage.form.closing.said'),
  })
}

function validateVerdict({id, needsFile}: Finding, {outcome, words, returned, receiptOn, files}: Verdict) {
  const at = (name: string, key: string) => [buildFieldError(rowField(name, id), key)]
  // If the user chose to decide on this finding later, nothing is saved for it. Report an error if they also entered
  // text, an amount or files, so that the input is not silently lost.
  if (outcome === 'later')
    return words || returned || receiptOn || files.length > 0 ? at('outcome', 'stage.problem.noVerdict') : []
  return [
    ...(words === null && !(outcome === 'verified' && files.length > 0) ? at('words', 'form.required') : []),
    ...(outcome === 'verified' && needsFile && files.length === 0 ? at('files', 'followUp.problem.noEvidence') : []),
  ]
}

/**
 * Records that the audit report was sent, and saves the outcome of each finding. If requested, also closes the
 * engagement, provided that all findings are verified.
 * @returns whether the engagement was closed, and the letters of a round that were recorded
 */
async function sendAndClose(
  tx: Tx,
  deps: Deps,
  {engagement, findings, isSent, letters}: Loaded,
  input: Input<typeof fields>,
) {
  const {letter, sentOn, way, verdicts, onDay} = input
  const {id} = await lockEngagementForTeam(tx, engagement.id, engagement.version)
  const closes = input.close && verdicts.every(({outcome}) => outcome === 'verified')
  if (isSent && !closes && verdicts.every(({outcome}) => outcome === 'later'))
    throw invalidField('', 'stage.problem.nothingToSave')
  const sent = numberLetters(letters, input)
  await runActionsCollectingErrors(async (attempt) => {
    if (letter && sentOn && way) {
      const first = sent.find(({isRequired}) => isRequired)
      const own = first && {letter: first.number, ...first.signed, recipients: [first.agencyName], others: null}
      await attempt(() => recordDistribution(tx, deps, id, 'report', {...input, letter, sentOn, way, ...own}))
      // The whole report goes to the other recipients, so they cannot share the letter of an agency.
      const {recipients, others, copiesLetter} = input
      if (first && copiesLetter)
        await attempt(() =>
          recordDistribution(tx, deps, id, 'report', {recipients, others, letter: copiesLetter, sentOn, way}),
        )
      for (const further of sent.filter((each) => each !== first))
        await attempt(
          () =>
            sendFurtherResultLetter(tx, deps, id, further.id, {
              ...further.signed,
              letter: further.number,
              onDay: sentOn,
            }),
          (name) => (name === 'onDay' ? 'sentOn' : name),
        )
    }
    for (const verdict of verdicts)
      await attempt(
        () => applyVerdict(tx, getRecordForFormRow(findings, verdict.key), verdict, onDay ?? tx.today),
        (name) => (name in verdictFields ? rowField(name, verdict.key) : name),
      )
  })
  if (closes) await closeEngagement(tx, id, {onDay: tx.today, version: await currentEngagementVersion(tx, id)})
  return {isClosed: closes, sent}
}

async function applyVerdict(
  tx: Tx,
  {id, version, verifiedOn}: Finding,
  {outcome, words: typed, returned, receiptOn, unreturnedReason, files}: Verdict,
  onDay: Day,
) {
  if (outcome === 'later') return
  const words = typed ?? `ตามหลักฐานที่แนบ ${files.length} ไฟล์`
  const addsNothing =
    outcome === 'verified' && verifiedOn !== null && returned === null && !receiptOn && files.length === 0
  if (addsNothing) return closeFinding(tx, id, {words, unreturnedReason, version})
  // The invariant is asked now, so that its errors appear together with those of the form's other actions.
  const problems = await listFindingProblems(tx, id, (stored) => ({
    acts: [...stored.acts, {id: '', day: onDay, field: 'onDay'}],
    steps: [...stored.steps, {id: '', kind: outcome, percent: null, day: onDay}],
    returned: (stored.returned ?? 0) + (returned ?? 0),
  }))
  if (problems.length > 0) throw invalid(problems)
  await verifyFinding(tx, id, {outcome, words, returned, receiptOn, onDay, version}, files)
  if (outcome === 'verified')
    await closeFinding(tx, id, {words, unreturnedReason, version: (await findingRecords.locked(tx, id, null)).version})
}

function progressNote({verifiedOn, percent}: Finding, t: Translate): string {
  if (verifiedOn !== null) return t('stage.note.verified', {day: verifiedOn})
  return percent === null ? t('stage.note.noProgress') : t('stage.note.progress', {percent})
}

async function buildSections(deps: Deps, {engagement, findings, leads, unsent, letters}: Loaded, t: Translate) {
  const further = unsent.filter((letter) => !isFirstAgencyLetter(letter) && !letters.some(({id}) => id === letter.id))
  const agencies = further.map(({agencyName}) => agencyName).join(', ')
  const report = (await listEngagementReports(deps.db, engagement.id)).find(isReportDecided)
  const shown = {parts: ['recommendation'], pathOf: findingPath} as const
  const noted = findings.map((finding) => ({...finding, note: progressNote(finding, t)}))
  return [
    {
      title: t('stage.section.sending'),
      note: agencies ? t('agencyLetter.problem.resultsUnsent', {agencies}) : null,
      texts: [{label: t('letterBatch.comment'), text: letters.length > 0 ? (report?.governorWords ?? null) : null}],
      fields:
        letters.length > 0
          ? ['letter', 'sentOn', 'way', ...Object.keys(signedOriginalFields)]
          : Object.keys({...distributionFields, ...signedOriginalFields}),
      grid: buildLetterBatchGrid(letters, t),
      links: [
        {label: t('stage.link.report'), href: engagementReportPath(engagement.id)},
        ...(letters.length > 1
          ? buildLetterBatchLinks(t, coveringLetter.name, letters, resultLetterPrintPath)
          : [
              {label: t('coveringLetter.print'), href: coveringLetterPath(engagement.id)},
              ...buildDraftDocumentLinks(t, coveringLetter.name, engagement.id),
            ]),
        ...further.map((letter) => ({
          label: t('agencyLetter.link.recordTo', {agency: letter.agencyName}),
          href: resultLetterSendingPath(letter),
        })),
        {label: t('distribution.title'), href: distributionPath(engagement.id)},
      ],
    },
    ...(letters.length > 0 ? [{title: t('letterBatch.copies'), fields: ['recipients', 'others', 'copiesLetter']}] : []),
    ...(await buildFindingFormSections(deps, noted, shown, t)),
    {
      title: t('engagement.form.closure.title'),
      fields: ['onDay', 'close'],
      note: leads ? null : t('stage.note.headCloses'),
    },
  ]
}
