// The forms and print pages of an audit's notices, and of the letters about new dates. The parameter `about` names one
// agency's row, and `all` asks for the drafts of all letters that are still to be sent.

import type {Deps} from '#core'
import {conflict, idPattern, notFound, orNotFound, pluckIds} from '#lib'
import {
  type DocumentTemplate,
  showIssuedDocument,
  showSeveralDrafts,
  signedDocumentPart,
  signerNote,
} from '#services/documents'
import type {Day} from '#thai'
import {
  type Ctx,
  correctionForm,
  correctionReason,
  field,
  formGroup,
  type Input,
  parseQueryParams,
  type Routes,
  translatorFor,
} from '#web'
import {
  adaptLetterBatch,
  type BatchLetter,
  buildLetterBatchGrid,
  buildLetterBatchLinks,
  buildLetterBatchWidgets,
  describeRecordedLetters,
  type LetterBatchInput,
  letterBatchFields,
  listLetterBatchQuestions,
  numberLetters,
  validateLetterBatch,
} from '../../letter-batch.ts'
import {listSlotsTrimmedAtDeparture} from '../../planning/schedule/slot.store.ts'
import {enclosingSpan} from '../../planning/schedule/working-time.ts'
import {loadRecordWarningNotes} from '../../signer-notes.ts'
import {createEngagementLoader, engagementCrumbs} from '../engagement/engagement.routes.ts'
import {type EngagementRow, listEngagementObjectives} from '../engagement/engagement.store.ts'
import {engagementPath, isConsulting} from '../engagement/engagement.ts'
import {
  auditNoticeLetter,
  buildAuditNoticeDateWarnings,
  findNoticeAddressee,
  noticePrintPath,
} from '../engagement/notice.page.ts'
import {
  compareScheduledAndNotifiedDates,
  listRescheduledAgencies,
  rescheduleLetter,
  rescheduleLetterPath,
  rescheduleLetterPrintPath,
} from '../engagement/reschedule-letter.paper.ts'
import type {DistributionTable} from '../engagement/tables.ts'
import {loadRequestedEngagement} from '../programme/programme-loaders.ts'
import {activateProgrammeIfReady} from '../programme/programme-review.actions.ts'
import {listDistributions} from '../report/report.store.ts'
import {sectionedFormView} from '../stage/stage-form.ts'
import {listAuditedAgencies} from './engagement-agency.store.ts'
import {askAboutSharedTexts, type EngagementAgency, engagementAgenciesPath, findVisitSpan} from './engagement-agency.ts'
import {
  furtherNoticeCorrection,
  listUnsentNotices,
  notifyRescheduledDates,
  recordAuditNotices,
} from './notices.actions.ts'
import {listAgenciesWithVisits} from './visit-dates.ts'

type Loaded = {id: string; engagement: EngagementRow; letters: (EngagementAgency & BatchLetter)[]}

const fields = {
  onDay: field.actDay({label: 'engagement.form.notice.day'}),
  letter: field.text(120, {label: 'engagement.form.letter'}),
  ...letterBatchFields,
}

/** Asks about a notice whose audit dates are missing or past. In a round, each agency's own dates count. */
export const askAboutNoticeDates = (
  agencies: readonly Pick<EngagementAgency, 'fromDay' | 'toDay'>[],
  slots: Parameters<typeof buildAuditNoticeDateWarnings>[0],
  onDay: Day,
) => agencies.flatMap((agency) => buildAuditNoticeDateWarnings(agency.fromDay ? [agency] : slots, onDay)).slice(0, 1)

export function auditNoticeRoutes(router: Routes, deps: Deps): void {
  const today = () => deps.clock.today()
  const loadEngagement = createEngagementLoader(deps, 'lead')
  const form = formGroup<Loaded>(router, deps, {
    messages: 'engagement',
    above: ({engagement}, t) => engagementCrumbs(engagement, t),
  })
  const batchForm = (
    template: DocumentTemplate,
    listLetters: (row: EngagementRow) => Promise<Loaded['letters']>,
    printPath: (agency: EngagementAgency) => string,
  ) => ({
    async load(ctx: Ctx): Promise<Loaded> {
      const engagement = await loadEngagement(ctx)
      return {id: engagement.id, engagement, letters: await listLetters(engagement)}
    },
    fields,
    adapt: ({letters}: Loaded) => adaptLetterBatch(letters),
    widgets: ({letters}: Loaded) => buildLetterBatchWidgets(letters),
    values: () => ({onDay: today()}),
    part: signedDocumentPart<Loaded>(deps, template, {
      day: 'onDay',
      number: 'letter',
      subjectId: ({id, letters}) => letters[0]?.id ?? id,
      batch: ({letters}) => letters,
    }),
    ...sectionedFormView(async ({engagement, letters}: Loaded, t) => {
      const span = enclosingSpan(await listSlotsTrimmedAtDeparture(deps.db, engagement, today()))
      const visits = letters.map((it) => findVisitSpan(it) ?? span)
      const days = enclosingSpan(visits.filter((visit) => visit !== null))
      return [
        {
          title: letters.length === 1 ? (letters[0]?.agencyName ?? '') : t('stage.section.notice'),
          note: days && t('engagement.newDays.days', days),
          fields: Object.keys(fields),
          links: buildLetterBatchLinks(t, template.name, letters, printPath),
          grid: buildLetterBatchGrid(letters, t),
        },
      ]
    }),
    check: (input: LetterBatchInput, {letters}: Loaded) => validateLetterBatch(letters, input),
    questions: async ({engagement, letters}: Loaded, input: Input<typeof fields>) => [
      ...askAboutNoticeDates(
        numberLetters(letters, input),
        await listSlotsTrimmedAtDeparture(deps.db, engagement, today()),
        input.onDay,
      ),
      ...(await listLetterBatchQuestions(deps.db, template.name, letters, input, input.onDay)),
    ],
  })
  form('notice', {
    path: `${engagementPath(':id')}/notice`,
    ...batchForm(
      auditNoticeLetter,
      async (row) => listUnsentNotices(row, await listAgenciesWithVisits(deps.db, row, today())),
      noticePrintPath,
    ),
    version: ({engagement}) => engagement.version,
    async run(tx, {id}, input, {version}) {
      const letters = await recordAuditNotices(tx, deps, id, {...input, version})
      // A work programme cannot take effect before the agency is notified of the audit. If the programme is already
      // signed, activate it now.
      await activateProgrammeIfReady(tx, {id})
      return letters
    },
    flash: (letters) => describeRecordedLetters(letters, 'engagement.said.notified'),
  })
  form('newDays', {
    path: rescheduleLetterPath(':id'),
    ...batchForm(
      rescheduleLetter(),
      (row) => listRescheduledAgencies(deps.db, row, today()),
      rescheduleLetterPrintPath,
    ),
    requireOpen({letters}) {
      if (letters.length === 0) throw conflict('engagement.newDays.same')
    },
    run: (tx, {id}, input) => notifyRescheduledDates(tx, deps, id, input),
    redirect: ([only, ...others], {id}) =>
      only && others.length === 0 ? rescheduleLetterPrintPath(only) : engagementPath(id),
    flash: (letters) => describeRecordedLetters(letters, 'engagement.form.newDays.said'),
  })
  formGroup<EngagementRow & {entry: DistributionTable}>(router, deps, {
    messages: 'agencyLetter',
    above: engagementCrumbs,
  })('noticeCorrection', {
    path: `${engagementAgenciesPath(':id')}/:agency/notice-correction`,
    async load(ctx) {
      const engagement = await loadEngagement(ctx)
      const entries = await listDistributions(deps.db, engagement.id)
      const entry = entries.find(({paper, letterId}) => paper === 'notice' && letterId === ctx.params.agency)
      return {...engagement, entry: orNotFound(entry)}
    },
    ...correctionForm(deps, furtherNoticeCorrection),
    lead: ({entry}) => ({agency: entry.recipient}),
    fields: {onDay: fields.onDay, letter: fields.letter, reason: correctionReason},
    values: ({entry}) => ({onDay: entry.sentOn, letter: entry.letter}),
  })
  router.get(`${engagementPath(':id')}/notice/print`, (ctx) => showNotice(ctx, deps))
  router.get(`${rescheduleLetterPath(':id')}/print`, (ctx) => showRescheduleLetter(ctx, deps))
}

async function loadAddressee(ctx: Ctx, deps: Deps) {
  const row = await loadRequestedEngagement(ctx, deps)
  const {about = row.id, all} = parseQueryParams(ctx)
  const read = await findNoticeAddressee(deps.db, idPattern.test(about) ? about : '', deps.clock.today())
  if (read?.engagement.id !== row.id) throw notFound()
  return {row, agency: read.agency, isAll: all !== undefined}
}

async function showNotice(ctx: Ctx, deps: Deps): Promise<void> {
  const {row, agency, isAll} = await loadAddressee(ctx, deps)
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const unsent = listUnsentNotices(row, await listAgenciesWithVisits(deps.db, row, today))
  const drafts = isAll ? unsent : unsent.filter(({id}) => id === agency.id)
  const notes = drafts.length > 0 ? await loadRecordWarningNotes(ctx, deps, 'Engagement', row.id) : []
  if (!isConsulting(row)) {
    const questions = askAboutNoticeDates(drafts, await listSlotsTrimmedAtDeparture(deps.db, row, today), today)
    notes.push(...questions.map((message) => signerNote(t, message)))
  }
  const texts = [
    row.title,
    row.scope,
    ...(await listEngagementObjectives(deps.db, row.id)).map(({objective}) => objective),
  ]
  for (const {key, values} of drafts.length > 0
    ? askAboutSharedTexts(await listAuditedAgencies(deps.db, row.id), texts)
    : [])
    notes.push({text: t(key, values), href: `${engagementPath(row.id)}#plan`})
  const page = {title: `แจ้งการเข้าตรวจสอบ ${row.title}`, back: engagementPath(row.id), notes}
  if (isAll) return showSeveralDrafts(ctx, deps, auditNoticeLetter, pluckIds(drafts), page)
  const {last, edition} = (await compareScheduledAndNotifiedDates(deps.db, row, agency, today)) ?? {}
  const text = last && t('engagement.newDays.sent', {letter: last.letter, day: last.sentOn})
  const since = text ? [{text, href: rescheduleLetterPrintPath(agency, {edition})}] : []
  await showIssuedDocument(ctx, deps, auditNoticeLetter, agency.id, {
    since: [...since, ...notes],
    drafting: drafts.length > 0,
  })
}

async function showRescheduleLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const {row, agency, isAll} = await loadAddressee(ctx, deps)
  const days = await compareScheduledAndNotifiedDates(deps.db, row, agency, deps.clock.today())
  const drafting = isAll || !days?.last || days.differs
  const notes = drafting ? await loadRecordWarningNotes(ctx, deps, 'Engagement', row.id) : []
  if (!isAll) return showIssuedDocument(ctx, deps, rescheduleLetter(), agency.id, {drafting, since: notes})
  const ids = pluckIds(await listRescheduledAgencies(deps.db, row, deps.clock.today()))
  await showSeveralDrafts(ctx, deps, rescheduleLetter(), ids, {
    title: 'แจ้งกำหนดการเข้าตรวจสอบใหม่',
    back: engagementPath(row.id),
    notes,
  })
}
