// The combined forms that prepare an engagement. One opens a plan item with its team, dates and scope. The other also
// records the notice, and approves a work programme that has been submitted meanwhile.

import {can, type Deps, type Translate} from '#core'
import {forbidden, notFound} from '#lib'
import {signedDocumentPart, signedOriginalFields} from '#services/documents'
import {type Ctx, field, formGroup, idParam, type Routes} from '#web'
import {buildFieldError} from '#web/fields'
import {agenciesById} from '../../agencies.ts'
import {
  adaptLetterBatch,
  buildLetterBatchGrid,
  buildLetterBatchLinks,
  buildLetterBatchWidgets,
  describeRecordedLetters,
  listLetterBatchQuestions,
  validateLetterBatch,
} from '../../letter-batch.ts'
import {loadAuditLetterSigning} from '../../letter-signing.ts'
import {findApprovedPlanItem} from '../../planning/plan/annual-audit-plan.store.ts'
import {listPlanItemAgencyIds} from '../../planning/plan/annual-audit-plan.ts'
import {listEngagementsByLineage} from '../../planning/plan/carry-over.store.ts'
import {createHasAuditorsCheck} from '../../set-up.ts'
import {isAgencyAudited} from '../agency/engagement-agency.ts'
import {listUnsentNotices} from '../agency/notices.actions.ts'
import {askAboutNoticeDates} from '../agency/notices.routes.ts'
import {adaptVisitFields, readVisitValues, toVisitDates} from '../agency/visit-dates.fields.ts'
import {openPlannedEngagement} from '../engagement/engagement.actions.ts'
import {engagements} from '../engagement/engagement.store.ts'
import {engagementPath, engagementsPath} from '../engagement/engagement.ts'
import {auditNoticeLetter, noticePrintPath} from '../engagement/notice.page.ts'
import {readEngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import {programmePath} from '../programme/procedure.ts'
import {buildDueDatesWarning} from '../programme/programme.page.ts'
import {reviewProgramme} from '../programme/programme-review.actions.ts'
import {programmeFingerprint, programmeState} from '../programme/programme-review.ts'
import {findAvailableReviewMethod} from '../programme/review-method.ts'
import {loadProgrammeReviewParams} from '../programme/review-people.ts'
import {affirmIndependence, findPendingIndependenceAffirmation, independenceCheckbox} from '../team/team.actions.ts'
import {
  currentAndFutureMembers,
  hasScheduledDaysFrom,
  preparationFields,
  prepareEngagement,
  teamAndScopeFields,
} from './preparation.actions.ts'
import {
  askAboutUnsavedTexts,
  assertCombinedVersionUnchanged,
  calculateCombinedVersion,
  createEngagementStageForms,
  loadEngagementForStageForm,
  requireEngagementState,
  sectionedFormView,
  validateNoFutureDates,
  validateSignedOriginal,
} from './stage-form.ts'
import {
  askAboutRound,
  buildTeamAndScopeSections,
  buildTeamAndScopeWidgets,
  loadTeamAndScope,
  suggestTeamAndScope,
  validateTeamAndDays,
} from './team-and-scope.ts'

export function preparationRoutes(router: Routes, deps: Deps): void {
  planItemRoutes(router, deps)
  engagementRoutes(router, deps)
}

async function loadPlanItem(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const planItemId = idParam(ctx, 'item')
  const found = await findApprovedPlanItem(deps.db, planItemId)
  if (!found || !can(ability, 'read', 'Engagement', found.plan)) throw notFound()
  if (!can(ability, 'lead', 'Engagement', found.plan)) throw forbidden()
  const {unitId, fiscalYear} = found.plan
  const {what: title, kind, agencyId, personDays, objective} = found.item
  const unopened = {id: '', number: 1_000_000, state: 'planned', startedOn: null} as const
  const audit = {...unopened, planItemId, unitId, fiscalYear, title, kind, agencyId, personDays}
  const agencyIds = listPlanItemAgencyIds(found.item)
  const known = await agenciesById(deps.db)
  const agencies = agencyIds.map((id) => ({
    agencyId: id,
    agencyName: known.get(id)?.name ?? '',
    fromDay: null,
    toDay: null,
  }))
  return {...(await loadTeamAndScope(ctx, deps, {...audit, agencyIds}, agencies)), planItemId, objective}
}

function planItemRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {
    messages: 'stage',
    above: (_, t) => [{label: t('engagement.many'), href: engagementsPath}],
  })('planItem', {
    path: `${engagementsPath}/planned/:item/preparation`,
    load: (ctx: Ctx) => loadPlanItem(ctx, deps),
    async elsewhere({audit, planItemId}) {
      const [opened] = await listEngagementsByLineage(deps.db, audit.unitId, [planItemId])
      return opened && opened.state !== 'cancelled' ? engagementPath(opened.id) : null
    },
    requireOpen: createHasAuditorsCheck(deps),
    fields: teamAndScopeFields,
    adapt: ({agencies}) => adaptVisitFields(agencies),
    widgets: (read, t, _, state) => buildTeamAndScopeWidgets(read, state, t),
    suggest: (read, ctx) => suggestTeamAndScope(ctx, deps, read),
    lead: ({audit}) => ({title: audit.title}),
    ...sectionedFormView((read: Awaited<ReturnType<typeof loadPlanItem>>, t) =>
      buildTeamAndScopeSections(read, [read.objective], t),
    ),
    check: validateTeamAndDays,
    questions: async (read, input) => askAboutRound(read, input),
    async run(tx, {planItemId}, input) {
      const engagement = await engagements.locked(tx, await openPlannedEngagement(tx, planItemId), null)
      await prepareEngagement(tx, deps, await readEngagementWithRelatedRecords(tx.db, engagement, tx.today), input)
      return engagement.id
    },
    redirect: (id) => engagementPath(id),
    created: true,
  })
}

type Loaded = Awaited<ReturnType<typeof load>>

async function load(ctx: Ctx, deps: Deps) {
  const {engagement, file} = await loadEngagementForStageForm(ctx, deps, 'lead')
  const today = deps.clock.today()
  const members = currentAndFutureMembers(file, today)
  const agencies = file.agencies.filter(isAgencyAudited)
  // A self-check has a checklist, and therefore only its own form.
  const approves =
    programmeState(file) === 'submitted' &&
    findAvailableReviewMethod(
      await loadProgrammeReviewParams(deps.db, file, today),
      ctx.state.caller.actor.accountId,
    ) === 'colleague'
  return {
    ...(await loadTeamAndScope(ctx, deps, engagement, agencies, members, file.small.slot)),
    ...{engagement, file, approves},
    letters: listUnsentNotices(engagement, agencies),
    version: calculateCombinedVersion(
      engagement.version,
      members,
      agencies,
      file.small.slot,
      approves && programmeFingerprint(file),
    ),
  }
}

function engagementRoutes(router: Routes, deps: Deps): void {
  const today = () => deps.clock.today()
  createEngagementStageForms(router, deps)('preparation', {
    path: `${engagementPath(':id')}/preparation`,
    load: (ctx: Ctx) => load(ctx, deps),
    requireOpen(read, ctx) {
      requireEngagementState(read, 'planned')
      return createHasAuditorsCheck(deps)(read, ctx)
    },
    fields: {...preparationFields, approve: field.checkbox({help: true}), affirm: independenceCheckbox},
    adapt: ({file, agencies, letters}) => ({
      ...(file.small.objective.length > 0 && {objective: null}),
      ...adaptVisitFields(agencies),
      ...adaptLetterBatch(letters),
    }),
    widgets: async (read, t, ctx, state) => ({
      ...buildTeamAndScopeWidgets(read, state, t),
      ...dayWidgets(read, today()),
      ...buildLetterBatchWidgets(read.letters),
      approve: read.approves ? {} : null,
      affirm:
        read.approves &&
        (await findPendingIndependenceAffirmation(deps.db, read.engagement, ctx.state.caller.actor, today()))
          ? {}
          : null,
    }),
    values: ({engagement, agencies}) => ({...engagement, ...readVisitValues(agencies)}),
    suggest: async (read, ctx) => ({...(await suggestTeamAndScope(ctx, deps, read)), notify: true, onDay: today()}),
    version: (read) => read.version,
    ...sectionedFormView(buildSections),
    check: (input, read) => [
      ...validateTeamAndDays(input, read),
      ...(['scope', 'letter', 'onDay'] as const).flatMap((name) =>
        input.notify && input[name] === null ? buildFieldError(name, 'form.required') : [],
      ),
      ...validateSignedOriginal(input, input.notify),
      ...validateLetterBatch(read.letters, input, input.notify),
      ...validateNoFutureDates({onDay: input.onDay}, today()),
    ],
    part: signedDocumentPart<Loaded>(deps, auditNoticeLetter, {
      day: 'onDay',
      number: 'letter',
      onlyIf: 'notify',
      subjectId: ({engagement}) => engagement.id,
      batch: ({letters}) => letters,
      signing: ({engagement}) => loadAuditLetterSigning(deps, deps.db, engagement),
    }),
    async questions(read, input) {
      const {notify, letter, onDay, fromDay, visits} = input
      if (!notify || !onDay) return [...askAboutRound(read, input), ...askAboutUnsavedTexts([letter])]
      const visited = visits.length > 0 ? visits.map(toVisitDates) : read.agencies
      return [
        ...askAboutRound(read, input),
        ...askAboutNoticeDates(visited, [...read.file.small.slot, {fromDay}], onDay),
        ...(await listLetterBatchQuestions(deps.db, auditNoticeLetter.name, read.letters, input, onDay)),
      ]
    },
    async run(tx, read, {approve, affirm, ...input}, {version}) {
      requireEngagementState(read, 'planned')
      assertCombinedVersionUnchanged(read, version)
      const {engagement, file} = read
      const notices = await prepareEngagement(tx, deps, file, input)
      if (affirm) await affirmIndependence(tx, engagement.id)
      if (approve)
        await reviewProgramme(tx, engagement.id, {note: null, checks: [], content: programmeFingerprint(file)})
      return notices
    },
    flash: (notices) =>
      describeRecordedLetters(notices, notices.length > 0 ? 'engagement.said.notified' : 'stage.form.preparation.said'),
  })
}

function dayWidgets({file: {small}, auditors}: Loaded, today: string) {
  if (small.slot.length === 0) return {}
  const allHaveDays = auditors.every(({value}) => hasScheduledDaysFrom(small, value, today))
  const widget = allHaveDays ? null : {neededWhen: 'stage.needed.unscheduled'}
  return {fromDay: widget, toDay: widget}
}

function buildSections(read: Loaded, t: Translate) {
  const {file, approves, letters} = read
  return [
    ...buildTeamAndScopeSections(
      read,
      file.small.objective.map(({words}) => words),
      t,
    ),
    {
      title: t('stage.section.notice'),
      fields: ['notify', 'letter', 'onDay', ...Object.keys(signedOriginalFields)],
      links: buildLetterBatchLinks(t, auditNoticeLetter.name, letters, noticePrintPath),
      grid: buildLetterBatchGrid(letters, t),
    },
    ...(approves ? [buildProgrammeSection(read, t)] : explainMissingApproval(read, t)),
  ]
}

/** Says why a written programme cannot be approved on this form. */
function explainMissingApproval({engagement, file}: Loaded, t: Translate) {
  const state = programmeState(file)
  if (state === 'empty' || state === 'approved') return []
  const note = t(state === 'submitted' ? 'stage.note.otherApproves' : 'stage.note.programmeUnsigned')
  const links = [{label: t('stage.next.programme.label'), href: programmePath(engagement.id)}]
  return [{title: t('programme.title'), fields: [], note, links}]
}

function buildProgrammeSection({engagement, file}: Loaded, t: Translate) {
  const warnings = buildDueDatesWarning(file, t)?.items.map(({text}) => text) ?? []
  const matrix = file.matrix.length > 0 ? [t('matrix.signedWith', {count: file.matrix.length})] : []
  return {
    title: t('programme.title'),
    note: [...warnings, ...matrix].join(' · '),
    texts: file.procedures.map(({subject, purpose, what, population, sample}, at) => ({
      label: `${at + 1}. ${subject}`,
      text: Object.entries({purpose, what, population, sample})
        .flatMap(([name, text]) => (text ? `${t(`programme.field.${name}`)}${t('layout.colon')}${text}` : []))
        .join('\n'),
    })),
    links: [{label: t('stage.link.programme'), href: programmePath(engagement.id)}],
    fields: ['affirm', 'approve'],
  }
}
