import {z} from 'zod'
import {can, canSome, type Deps, type Translate} from '#core'
import {conflict, forbidden, idPattern, orNotFound} from '#lib'
import {showDocument, showDraftDocument, toBlockViews} from '#services/documents'
import {loadSignerNotes} from '#services/signatures'
import {cleanText} from '#thai'
import {
  type Ctx,
  field,
  formGroup,
  getPageViewerContext,
  type Routes,
  show,
  translatorFor,
  withdrawalButton,
} from '#web'
import {requiredChoice} from '#web/fields'
import {buildNotesForSigner, calloutToTextLines, loadRecordWarningNotes} from '../../signer-notes.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {engagementPath, engagementsPath, hasReachedState} from '../engagement/engagement.ts'
import {selectEngagementProcedures} from '../engagement/engagement-file.store.ts'
import {
  buildEngagementPlanPrintout,
  buildWorkProgrammePrintout,
  isEngagementPlanDraft,
} from '../engagement/engagement-plan.paper.ts'
import {listTeamOnDate} from '../engagement/read-engagement.ts'
import {buildSignOnSaveCheckbox} from '../stage/sign-checkbox.ts'
import {affirmIndependence, findPendingIndependenceAffirmation, independenceCheckbox} from '../team/team.actions.ts'
import {copyProceduresPage, libraryProcedureOptions, maxLibraryProceduresShown} from './library.page.ts'
import * as act from './procedure.actions.ts'
import {furtherProceduresField, procedureFields} from './procedure.fields.ts'
import {findEarlierProgramme, loadRemainingWorkPeriod} from './procedure.store.ts'
import {findAuditDaysExcluding, firstProcedureDefaults, programmePath} from './procedure.ts'
import {copyProceduresFromLibrary, saveProcedureToLibrary} from './procedure-template.actions.ts'
import {countProcedureTemplates, listProcedureTemplates} from './procedure-template.store.ts'
import {readLibraryFilter} from './procedure-template.ts'
import {buildDueDatesWarning, buildProgrammeApprovalNotice, programmePage} from './programme.page.ts'
import {
  assertEngagementOpen,
  assertOnTeam,
  type EngagementWithDetails,
  loadEngagementWithDetails,
  loadRequestedEngagement,
  programmeCrumbs,
  teamMemberOptions,
} from './programme-loaders.ts'
import {activateProgramme, returnProgramme, reviewProgramme, submitProgramme} from './programme-review.actions.ts'
import {
  programmeFingerprint,
  programmeSelfCheckItems,
  programmeVersionNumber,
  requireReviewMethod,
} from './programme-review.ts'
import {loadProgrammeReviewParams} from './review-people.ts'

const base = programmePath(':id')
const procedureRoute = `${base}/procedures/:procedure`

const templateIds = z
  .union([z.string(), z.array(z.string())])
  .nullish()
  .transform((sent) => [sent ?? []].flat().filter((id) => idPattern.test(id)))
  .pipe(z.array(z.string()).min(1, 'programme.problem.noneTicked').max(200))

/** Identifies the version of the programme that the form was shown with. */
const content = field.hidden(
  z
    .string()
    .nullish()
    .transform((text) => cleanText(text ?? '')),
)

function requireOpen({engagement}: EngagementWithDetails): void {
  assertEngagementOpen(engagement)
  if (hasReachedState(engagement, 'final-report')) throw conflict('programme.problem.reported')
}

/**
 * Registers the routes for viewing, editing, signing and printing an engagement's work programme (its list of audit
 * procedures). Procedures can be copied from the library or from an earlier programme.
 */
export function programmeRoutes(router: Routes, deps: Deps): void {
  router.get(base, (ctx) => showProgramme(ctx, deps))
  router.get(`${base}/print`, (ctx) => showPrint(ctx, deps, buildWorkProgrammePrintout))
  router.get(`${engagementsPath}/:id/plan/print`, (ctx) => showPrint(ctx, deps, buildEngagementPlanPrintout))

  const workedOn = async (ctx: Ctx) => assertOnTeam(ctx, deps, await loadEngagementWithDetails(ctx, deps))
  async function withProcedure(ctx: Ctx) {
    const read = await workedOn(ctx)
    const row = orNotFound(read.file.procedures.find(({id}) => id === ctx.params.procedure))
    return {...read, row}
  }
  /**
   * Builds the assignee options: the current team, plus the procedure's current assignee even after leaving the team.
   */
  function assignees({file}: EngagementWithDetails, officialId?: string | null) {
    const team = listTeamOnDate(file.small, deps.clock.today())
    const before = file.small.member.find(({who}) => who === officialId)
    const people = before && !team.some(({who}) => who === before.who) ? [...team, before] : team
    return {officialId: {options: teamMemberOptions(people)}}
  }
  const affirmation = async ({engagement}: EngagementWithDetails, {state}: Ctx) => ({
    affirm:
      (await findPendingIndependenceAffirmation(deps.db, engagement, state.caller.actor, deps.clock.today())) && {},
  })
  const form = formGroup(router, deps, {
    messages: 'programme',
    load: workedOn,
    above: ({engagement}, t) => programmeCrumbs(engagement, t),
  })
  form('new', {
    path: `${base}/procedures/new`,
    postTo: `${base}/procedures`,
    requireOpen,
    fields: {
      ...procedureFields,
      further: furtherProceduresField,
      affirm: independenceCheckbox,
      sign: buildSignOnSaveCheckbox('programme'),
    },
    widgets: async (read, _, ctx) => ({...assignees(read), ...(await affirmation(read, ctx))}),
    suggest: ({file}) => firstProcedureDefaults(file),
    version: () => 0,
    questions: ({file}, {dueOn}) => listDueDateQuestions(dueOn, file),
    async run(tx, {engagement: {id}}, {affirm, sign, further, ...input}, {version}) {
      if (affirm) await affirmIndependence(tx, id)
      await act.addProcedure(tx, id, {...input, version})
      for (const {what} of further)
        if (what) await act.addProcedure(tx, id, {...input, what, population: null, sample: null, version})
      if (sign) await submitProgramme(tx, id)
      return sign
    },
    redirect: (isSigned, {engagement: {id}}) => (isSigned ? engagementPath(id) : programmePath(id)),
    flash: (isSigned) => (isSigned ? 'programme.said.submitted' : 'programme.said.added'),
  })
  form('edit', {
    path: `${procedureRoute}/edit`,
    load: withProcedure,
    requireOpen,
    fields: procedureFields,
    widgets: (read) => assignees(read, read.row.officialId),
    merges: true,
    values: ({row}) => row,
    version: ({row}) => row.version,
    questions: ({file, row}, {dueOn}) => (dueOn === row.dueOn ? [] : listDueDateQuestions(dueOn, file)),
    run: (tx, {engagement, row}, input, {version}) =>
      act.changeProcedure(tx, engagement.id, row.id, {...input, version}),
    flash: 'programme.said.changed',
  })
  form('notDone', {
    path: `${procedureRoute}/not-done`,
    load: withProcedure,
    requireOpen,
    fields: {reason: field.textarea(2000)},
    values: ({row}) => ({reason: row.notDoneReason}),
    version: ({row}) => row.version,
    lead: ({row}) => ({subject: row.subject}),
    run: (tx, {engagement, row}, {reason}, {version}) =>
      act.setProcedureNotPerformed(tx, engagement.id, row.id, {reason, version}),
    flash: 'programme.said.leftUndone',
  })
  form('library', {
    path: `${base}/library`,
    requireOpen,
    fields: {ids: field.custom({kind: 'checkboxes'}, templateIds)},
    widgets: async ({file}, _, ctx) => ({
      ids: {options: libraryProcedureOptions((await loadOfferedTemplates(ctx, deps)).rows, file.procedures)},
    }),
    view: 'audit/programme/library',
    async model({engagement, file}, shown, ctx) {
      const {ability} = ctx.state.caller
      const {filter, rows} = await loadOfferedTemplates(ctx, deps)
      const total = await countProcedureTemplates(deps.db, ability, filter)
      const period = await loadRemainingWorkPeriod(deps.db, engagement, deps.clock.today())
      const found = {filter, rows, total, engagement, period, procedures: file.procedures}
      return copyProceduresPage(found, shown, translatorFor(ctx))
    },
    run: (tx, {engagement}, {ids}) => copyProceduresFromLibrary(tx, engagement.id, ids),
    flash: 'programme.said.taken',
  })
  form('review', {
    path: `${base}/review`,
    load: (ctx) => loadForReview(ctx, deps),
    fields: {
      checks: field.checkboxes(programmeSelfCheckItems, 'programme.check'),
      note: field.textarea(2000, {optional: true}),
      affirm: independenceCheckbox,
      content,
    },
    widgets: async (read, _, ctx) => ({
      checks: read.reviewWay() === 'second-look' ? {} : null,
      ...(await affirmation(read, ctx)),
    }),
    page: (read, t) => ({
      lead: reviewLead(read, t),
      callout: buildDueDatesWarning(read.file, t),
      hidden: [{name: 'content', value: programmeFingerprint(read.file)}],
    }),
    async run(tx, {engagement}, {affirm, ...input}) {
      if (affirm) await affirmIndependence(tx, engagement.id)
      await reviewProgramme(tx, engagement.id, input)
    },
    redirect: (_, {engagement}) => engagementPath(engagement.id),
    flash: 'programme.said.approved',
  })
  form('return', {
    path: `${base}/return`,
    load: (ctx) => loadForReview(ctx, deps),
    fields: {
      note: field.textarea(2000, {label: 'programme.field.returnNote', help: 'programme.field.returnHelp'}),
      content,
    },
    lead: ({engagement, file}) => ({title: engagement.title, edition: programmeVersionNumber(file)}),
    page({file, reviewWay}) {
      reviewWay()
      return {hidden: [{name: 'content', value: programmeFingerprint(file)}]}
    },
    run: (tx, {engagement}, input) => returnProgramme(tx, engagement.id, input),
    flash: 'programme.said.returned',
  })

  const button = formGroup<EngagementRow>(router, deps, {
    messages: 'programme',
    flashOf: (name) => `programme.said.${name}`,
    load: (ctx) => loadRequestedEngagement(ctx, deps),
    back: ({id}) => programmePath(id),
  })
  button('resumed', {
    postTo: `${procedureRoute}/not-done/removal`,
    run: (tx, {id}, _, {param, version}) =>
      act.setProcedureNotPerformed(tx, id, param('procedure'), {reason: null, version}),
  })
  button('moved', {
    postTo: `${procedureRoute}/position`,
    fields: {to: field.hidden(requiredChoice(['up', 'down']))},
    run: (tx, {id}, input, {param}) => act.moveProcedure(tx, id, param('procedure'), input),
  })
  button('removed', {
    postTo: `${procedureRoute}/removal`,
    ...withdrawalButton(deps, act.procedureWithdrawal, 'procedure'),
  })
  button('kept', {
    postTo: `${procedureRoute}/library`,
    run: (tx, {id}, _, {param}) => saveProcedureToLibrary(tx, id, param('procedure')),
  })
  button('copied', {postTo: `${base}/copy`, run: (tx, {id}) => act.copyEarlierProgramme(tx, id)})
  button('submitted', {postTo: `${base}/submission`, run: (tx, {id}) => submitProgramme(tx, id)})
  button('effected', {postTo: `${base}/effect`, run: (tx, {id}) => activateProgramme(tx, id)})
}

function listDueDateQuestions(dueOn: string | null, file: EngagementWithDetails['file']) {
  const values = findAuditDaysExcluding(dueOn, file)
  return values ? [{key: 'programme.dueOutside.question', values}] : []
}

async function loadOfferedTemplates(ctx: Ctx, {db}: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'ProcedureTemplate')) throw forbidden()
  const filter = readLibraryFilter({q: ctx.query.q})
  return {
    filter,
    rows: await listProcedureTemplates(db, ability, filter, {after: null, limit: maxLibraryProceduresShown}),
  }
}

/**
 * Loads the data for the forms that review a work programme. The result's `reviewWay()` returns how this user may
 * review it. If the user may not, the call throws, which stops the form from being shown.
 */
async function loadForReview(ctx: Ctx, deps: Deps) {
  const {engagement, file} = await loadEngagementWithDetails(ctx, deps)
  const {ability, actor} = ctx.state.caller
  if (!can(ability, 'review', 'Engagement', engagement)) throw forbidden('programme.problem.notReviewer')
  const params = await loadProgrammeReviewParams(deps.db, file, deps.clock.today())
  return {engagement, file, reviewWay: () => requireReviewMethod(file, params, actor.accountId)}
}

function reviewLead({engagement, file, reviewWay}: Awaited<ReturnType<typeof loadForReview>>, t: Translate): string {
  const values = {title: engagement.title, edition: programmeVersionNumber(file), count: file.procedures.length}
  const lead = t(`programme.form.review.lead.${reviewWay()}`, values)
  return file.matrix.length > 0 ? `${lead} ${t('matrix.signedWith', {count: file.matrix.length})}` : lead
}

async function showProgramme(ctx: Ctx, deps: Deps): Promise<void> {
  const {db, clock} = deps
  const read = await loadEngagementWithDetails(ctx, deps)
  const earlier = await findEarlierProgramme(db, read.engagement)
  const page = programmePage(
    {
      ...read,
      asked: await loadProgrammeReviewParams(db, read.file, clock.today()),
      earlier: earlier
        ? {
            ...earlier,
            procedures: await selectEngagementProcedures(db, earlier.id),
            period: await loadRemainingWorkPeriod(db, read.engagement, clock.today()),
          }
        : null,
    },
    getPageViewerContext(ctx, deps),
  )
  const noteOf = await loadSignerNotes(db, page.signatures.length > 0 ? [read.engagement.id] : [], translatorFor(ctx))
  const signatures = page.signatures.map((each) => ({...each, signerNote: noteOf(each.name, each.signedOn)}))
  show(ctx, deps, 'audit/programme/show', {...page, signatures})
}

async function showPrint(ctx: Ctx, deps: Deps, draw: typeof buildEngagementPlanPrintout): Promise<void> {
  const read = await loadEngagementWithDetails(ctx, deps)
  const sheet = await draw(deps, read)
  const model = {...sheet, blocks: toBlockViews(sheet.blocks)}
  if (!isEngagementPlanDraft(read.file)) return showDocument(ctx, deps, 'audit/programme/print', model)
  const notes = [
    ...(await buildNotesForSigner(ctx, (t) =>
      [
        buildProgrammeApprovalNotice(read.file, {today: deps.clock.today(), t}),
        buildDueDatesWarning(read.file, t),
      ].flatMap(calloutToTextLines),
    )),
    ...(await loadRecordWarningNotes(ctx, deps, 'Engagement', read.engagement.id)),
  ]
  await showDraftDocument(ctx, deps, 'audit/programme/print', model, notes)
}
