// The combined form used after the governor's decision: it distributes the report, verifies and closes findings, and
// closes the engagement.
import type {Deps, Translate, Tx} from '#core'
import {invalidField} from '#lib'
import {duplicateNumberQuestions, originalFields} from '#services/documents'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import {type Ctx, field, type Input, type Routes, rowField} from '#web'
import {problemAt} from '#web/fields'
import {answersIn} from '../../follow-up/finding/answer/answer.store.ts'
import {wordOptions} from '../../follow-up/finding/finding.fields.ts'
import {findings as findingRecords, findingsOf} from '../../follow-up/finding/finding.store.ts'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {closeFinding, verifyFinding} from '../../follow-up/finding/follow-up/follow-up.actions.ts'
import {
  unreturnedReason,
  unreturnedWidget,
  verificationFields,
} from '../../follow-up/finding/follow-up/follow-up.fields.ts'
import {hasEvidence} from '../../follow-up/finding/follow-up/follow-up.store.ts'
import {engagementOfTeam} from '../engagement/engagement.actions.ts'
import {engagementPath} from '../engagement/engagement.ts'
import {isOpen, isReportSent} from '../engagement/gates.ts'
import {closeEngagement} from '../engagement/step.actions.ts'
import {coveringLetter, coveringLetterPath} from '../report/covering-letter.paper.ts'
import {distribute} from '../report/distribution.actions.ts'
import {namedRecipients} from '../report/distribution.routes.ts'
import {usualRecipients} from '../report/distribution.ts'
import {distributionFields} from '../report/report.fields.ts'
import {reportPath} from '../report/report.ts'
import {compose, versionNow} from './compose.ts'
import {findingSections, withResponses} from './finding-sections.ts'
import {
  byRow,
  draftLinks,
  futureDays,
  inSections,
  jointVersion,
  loadStage,
  numberedRows,
  recordOf,
  requireSeen,
  requireState,
  stageForms,
} from './stage-form.ts'

const verdictFields = {
  outcome: field.radios(['later', 'verified', 'not-verified'], 'stage.outcome', {label: 'stage.field.outcome'}),
  words: field.prose(4000, {
    label: 'followUp.form.verification.words',
    optional: true,
    neededWhen: 'stage.needed.verdict',
    rows: 3,
  }),
  returned: verificationFields.returned,
  unreturnedReason,
  files: verificationFields.files,
}
type Verdict = Input<typeof verdictFields>

const fields = {
  ...distributionFields,
  letter: field.omissible(distributionFields.letter),
  sentOn: field.omissible(distributionFields.sentOn),
  way: field.omissible(distributionFields.way),
  ...originalFields,
  verdicts: numberedRows(verdictFields),
  onDay: field.omissible(field.actDay({label: 'stage.field.verifiedOn'})),
  close: field.checkbox({help: true}),
}

type Loaded = Awaited<ReturnType<typeof load>>
type Finding = Loaded['findings'][number]

async function load(ctx: Ctx, deps: Deps) {
  const read = await loadStage(ctx, deps, 'work')
  const {engagement, file} = read
  const findings = []
  const open = (await findingsOf(deps.db, engagement.id)).filter(isOpen)
  for (const finding of withResponses(open, await answersIn(deps.db, engagement.id)))
    findings.push({...finding, needsFile: finding.verifiedOn === null && !(await hasEvidence(deps.db, finding.id))})
  const isSent = isReportSent(file)
  const usual = namedRecipients(await readSetting(deps.db, usualRecipients('report'), deps.clock.today()), engagement)
  return {...read, findings, isSent, usual, version: jointVersion(engagement.version, isSent, findings)}
}

export function closingRoutes(router: Routes, deps: Deps): void {
  const today = () => deps.clock.today()
  stageForms(router, deps)('closing', {
    path: `${engagementPath(':id')}/closing`,
    load: (ctx: Ctx) => load(ctx, deps),
    requireOpen: (read) => requireState(read, 'follow-up'),
    fields,
    adapt: ({findings, isSent}) => ({
      verdicts: numberedRows(verdictFields, findings),
      ...(isSent && {others: null, letter: null, sentOn: null, way: null, scan: null, signerChanges: null}),
      ...(findings.length === 0 && {onDay: null}),
    }),
    widgets: ({findings, isSent, usual, leads}) => ({
      recipients: isSent || usual.length === 0 ? null : {options: wordOptions(usual), optional: false},
      close: leads ? {} : null,
      ...byRow(findings, (finding) => ({
        returned: finding.toReturn === null ? null : {},
        unreturnedReason: unreturnedWidget(finding, {label: unreturnedReason.widget.label, number: finding.number}),
        files: finding.needsFile ? {neededWhen: 'stage.needed.evidence'} : {},
      })),
    }),
    suggest: ({findings, usual}) => ({
      recipients: usual,
      way: 'letter',
      sentOn: today(),
      onDay: today(),
      close: true,
      ...byRow(findings, ({verifiedOn}) => ({outcome: verifiedOn ? 'verified' : 'later'})),
    }),
    version: (read) => read.version,
    ...inSections((read: Loaded, t) => sectionsOf(deps, read, t)),
    check: ({sentOn, onDay, verdicts = []}, {findings}) => [
      ...futureDays({sentOn, onDay}, today()),
      ...verdicts.flatMap((verdict) => problemsOf(recordOf(findings, verdict.key), verdict)),
    ],
    questions: ({engagement: {id}}, {letter, sentOn}) =>
      duplicateNumberQuestions(deps.db, letter, sentOn, {kind: coveringLetter.name, subjectId: id}),
    run(tx, read, input, {version}) {
      requireState(read, 'follow-up')
      requireSeen(read, version)
      return sendAndClose(tx, deps, read, input)
    },
    flash: (isClosed) => (isClosed ? 'engagement.said.closed' : 'stage.form.closing.said'),
  })
}

function problemsOf({id, needsFile}: Finding, {outcome, words, returned, files}: Verdict) {
  const at = (name: string, key: string) => [problemAt(rowField(name, id), key)]
  // Reject input for a finding that is left for later, because that input would not be saved.
  if (outcome === 'later') return words || returned || files.length > 0 ? at('outcome', 'stage.problem.noVerdict') : []
  return [
    ...(words === null ? at('words', 'form.required') : []),
    ...(outcome === 'verified' && needsFile && files.length === 0 ? at('files', 'followUp.problem.noEvidence') : []),
  ]
}

/** @returns whether the engagement was closed */
async function sendAndClose(tx: Tx, deps: Deps, {engagement, findings, isSent}: Loaded, input: Input<typeof fields>) {
  const {letter, sentOn, way, verdicts, onDay} = input
  const {id} = await engagementOfTeam(tx, engagement.id, engagement.version)
  const closes = input.close && verdicts.every(({outcome}) => outcome === 'verified')
  if (isSent && !closes && verdicts.every(({outcome}) => outcome === 'later'))
    throw invalidField('', 'stage.problem.nothingToSave')
  await compose(async (attempt) => {
    if (letter && sentOn && way)
      await attempt(() => distribute(tx, deps, id, 'report', {...input, letter, sentOn, way}))
    for (const verdict of verdicts)
      await attempt(
        () => judge(tx, recordOf(findings, verdict.key), verdict, onDay ?? tx.today),
        (name) => (name in verdictFields ? rowField(name, verdict.key) : name),
      )
  })
  if (closes) await closeEngagement(tx, id, {onDay: tx.today, version: await versionNow(tx, id)})
  return closes
}

async function judge(
  tx: Tx,
  {id, version, verifiedOn}: Finding,
  {outcome, words, returned, unreturnedReason, files}: Verdict,
  onDay: Day,
) {
  if (outcome === 'later' || words === null) return
  const addsNothing = outcome === 'verified' && verifiedOn !== null && returned === null && files.length === 0
  if (addsNothing) return closeFinding(tx, id, {words, unreturnedReason, version})
  await verifyFinding(tx, id, {outcome, words, returned, onDay, version}, files)
  if (outcome === 'verified')
    await closeFinding(tx, id, {words, unreturnedReason, version: (await findingRecords.locked(tx, id, null)).version})
}

function progressNote({verifiedOn, percent}: Finding, t: Translate): string {
  if (verifiedOn !== null) return t('stage.note.verified', {day: verifiedOn})
  return percent === null ? t('stage.note.noProgress') : t('stage.note.progress', {percent})
}

async function sectionsOf(deps: Deps, {engagement, findings, leads}: Loaded, t: Translate) {
  const shown = {parts: ['recommendation'], pathOf: findingPath} as const
  const noted = findings.map((finding) => ({...finding, note: progressNote(finding, t)}))
  return [
    {
      title: t('stage.section.sending'),
      fields: Object.keys({...distributionFields, ...originalFields}),
      links: [
        {label: t('stage.link.report'), href: reportPath(engagement.id)},
        {label: t('coveringLetter.print'), href: coveringLetterPath(engagement.id)},
        ...draftLinks(t, coveringLetter.name, engagement.id),
      ],
    },
    ...(await findingSections(deps, noted, shown, t)),
    {
      title: t('engagement.form.closure.title'),
      fields: ['onDay', 'close'],
      note: leads ? null : t('stage.note.headCloses'),
    },
  ]
}
