import {type Action, can, canSome, type Deps} from '#core'
import {conflict, notFound} from '#lib'
import {
  buildTranslatedOptions,
  type Ctx,
  correctionForm,
  field,
  formGroup,
  getPageViewerContext,
  type PageViewerContext,
  pageHead,
  type Routes,
  show,
  withdrawalForm,
  withQuery,
} from '#web'
import {assessmentSubject, assessmentsPath, isAssessmentCompleted} from '../assessment/assessment.ts'
import {assessmentCrumbs} from '../assessment/assessment-forms.ts'
import {assessmentName} from '../assessment/assessment-text.page.ts'
import {assessmentSubpageCrumbs} from '../assessment/practice-score.page.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {assessorSelectionFields} from './assessor.actions.ts'
import {loadAssessorConflicts, visibleAssessors} from './assessor.store.ts'
import {
  assessorPath,
  assessorSelectionState,
  assessorSubject,
  assessorsPath,
  assessorTeamPath,
  splitTrimmedLines,
} from './assessor.ts'
import {assessorIndependenceBadge, assessorSelectionBadge, qualificationLabels} from './assessor-text.page.ts'
import {assessorViewSubject} from './assessor-viewing.ts'
import {assertAssessmentNotCompleted, loadExternalAssessment} from './load-external-assessment.ts'
import {readAssessorTeam} from './read-team.ts'
import {
  assessorAccessRenewal,
  assessorDeclarationDateCorrection,
  assessorSelectionWithdrawal,
  endAssessorSelection,
  listActiveSelections,
  selectAssessor,
} from './selection.actions.ts'
import {
  isAssessmentAuthor,
  isAssessorOmittedFromReport,
  listAssessmentAuthors,
  listAssessorIneligibilityReasons,
  type SelectedAssessor,
} from './selection.ts'

type SelectionPageData = {assessment: QualityAssessmentTable; chosen: readonly SelectedAssessor[]}

/** Builds the page `/audit/quality/assessments/:id/assessors`. */
function teamPage({assessment, chosen}: SelectionPageData, reader: PageViewerContext) {
  const {ability, lang, today, t} = reader
  const path = assessorTeamPath(assessment.id)
  const canEdit = can(ability, 'edit', assessmentSubject, assessment)
  return {
    ...pageHead(t('assessor.team'), ...assessmentSubpageCrumbs(assessment, lang, t)),
    lead: t('assessor.teamLead', {assessment: assessmentName(assessment, lang, t)}),
    add: canEdit && !isAssessmentCompleted(assessment) ? `${path}/new` : null,
    notices: buildConflictNotices({assessment, chosen}, canEdit, reader),
    namesInReport: splitTrimmedLines(assessment.assessorNames),
    members: chosen.map(({part, assessor, ties}) => {
      const state = assessorSelectionState(part, today)
      return {
        id: part.id,
        href: assessorPath(assessor.id),
        name: assessor.name,
        office: assessor.office,
        role: t(
          isAssessorOmittedFromReport(assessment, assessor) ? 'assessor.notInReport' : `assessor.role.${part.role}`,
        ),
        qualifications: qualificationLabels(assessor, t),
        reason: part.reason,
        fromDay: part.fromDay,
        toDay: part.toDay,
        badge: assessorSelectionBadge(state, t),
        standing: state === 'ended' ? null : assessorIndependenceBadge(ties, t),
        account: part.accountId === null ? t('assessor.onPaper') : null,
        endReason: part.endReason,
        end: canEdit && state !== 'ended' ? `${path}/${part.id}/end` : null,
        declaredOn: part.declaredOn,
        declare: canEdit ? `${path}/${part.id}/declaration` : null,
        renew:
          canEdit && part.accountId && isAssessmentAuthor(part, assessment.completedOn)
            ? `${path}/${part.id}/access`
            : null,
        withdraw: canEdit ? `${path}/${part.id}/withdrawal` : null,
      }
    }),
    register: assessorsPath,
    views: chosen.some(({part}) => part.accountId !== null)
      ? withQuery('/trail', {subject: assessorViewSubject, id: assessment.id})
      : null,
  }
}

/** Builds a warning, with links to resolve it, for each assessor whose conflict of interest emerged after selection. */
function buildConflictNotices(
  {assessment, chosen}: SelectionPageData,
  canEdit: boolean,
  {today, t}: PageViewerContext,
) {
  return listAssessmentAuthors(assessment, chosen)
    .filter(({part, ties}) => ties.length > 0 && assessorSelectionState(part, today) !== 'ended')
    .map(({part, assessor, ties}) => ({
      tone: 'attention',
      title: t('assessor.tiedNow', {name: assessor.name}),
      text: [...ties.map(({message}) => t(message.key, message.values)), t('assessor.tiedTodo')].join(' '),
      items: canEdit
        ? [
            {text: t('assessor.form.end.title'), href: `${assessorTeamPath(assessment.id)}/${part.id}/end`},
            {text: t('assessor.tiedCheck'), href: assessorPath(assessor.id)},
          ]
        : [],
    }))
}

const teamRoute = `${assessmentsPath}/:id/assessors`

/** Registers the pages on which the head of the audit unit selects assessors and ends their participation. */
export function selectionRoutes(router: Routes, deps: Deps): void {
  router.get(teamRoute, (ctx) => showTeam(ctx, deps))
  const {db, clock} = deps
  const form = formGroup(router, deps, {
    messages: 'assessor',
    load: (ctx: Ctx) => loadAssessmentForTeam(ctx, deps, 'edit'),
    above: (row, t) => [...assessmentCrumbs(row, t), {label: t('assessor.team'), href: assessorTeamPath(row.id)}],
  })
  const registered = async (ctx: Ctx, unitId: string) =>
    (await visibleAssessors(db, ctx.state.caller.ability)).filter((row) => row.unitId === unitId)
  form('select', {
    path: `${teamRoute}/new`,
    postTo: teamRoute,
    async requireOpen(row, ctx) {
      assertAssessmentNotCompleted(row)
      const remedy = {label: 'assessor.many', href: assessorsPath}
      if ((await registered(ctx, row.unitId)).length === 0) throw conflict('assessor.form.select.nobody', {remedy})
    },
    fields: assessorSelectionFields,
    // Lists the registered assessors as options. Each option's help text gives any reasons why that person is
    // ineligible, so that the user sees them before choosing.
    async widgets({id, unitId, kind, onPaper}, t, ctx) {
      const active = await listActiveSelections(db, id, clock.today())
      const rows = await registered(ctx, unitId)
      const ties = await loadAssessorConflicts(db, unitId, rows, clock.today())
      const options = rows.map((row) => {
        const obstacles = listAssessorIneligibilityReasons(kind, row, ties.get(row.id) ?? []).map(({key, values}) =>
          t(key, values),
        )
        if (active.some(({assessorId}) => assessorId === row.id)) obstacles.push(t('assessor.problem.there'))
        return {
          value: row.id,
          label: `${row.name} · ${row.office}`,
          disabled: obstacles.length > 0,
          help: obstacles.join(' ') || t('assessor.mayAssess'),
        }
      })
      return {
        ...(active.some(({role}) => role === 'lead') && {
          role: {options: buildTranslatedOptions(['member'], 'assessor.role', t)},
        }),
        assessorId: {options},
        accountName: onPaper ? {help: 'assessor.help.accountOnPaper', optional: true} : {},
      }
    },
    values: () => ({role: 'member', fromDay: clock.today()}),
    run: (tx, {id}, input) => selectAssessor(tx, id, input),
    flash: 'assessor.said.selected',
  })
  async function loadPart(ctx: Ctx) {
    const assessment = await loadAssessmentForTeam(ctx, deps, 'edit')
    const chosen = (await readAssessorTeam(db, assessment, clock.today())).find(({part}) => part.id === ctx.params.part)
    if (!chosen) throw notFound()
    return {...assessment, entry: chosen.part, assessor: chosen.assessor}
  }
  form('end', {
    path: `${teamRoute}/:part/end`,
    load: loadPart,
    requireOpen({entry}) {
      if (assessorSelectionState(entry, clock.today()) === 'ended') throw conflict('refusal.changed')
    },
    fields: {
      reason: field.textarea(4000, {rows: 3}),
      endedOn: field.actDay({help: 'assessment.help.emptyIsToday', optional: true}),
    },
    version: ({entry}) => entry.version,
    lead: ({assessor}) => ({name: assessor.name}),
    run: (tx, {id, entry}, {reason, endedOn}, {version}) =>
      endAssessorSelection(tx, id, entry.id, {reason, endedOn: endedOn ?? tx.today, version}),
    flash: 'assessor.said.ended',
  })
  form('declaration', {
    path: `${teamRoute}/:part/declaration`,
    load: loadPart,
    ...correctionForm(deps, assessorDeclarationDateCorrection),
    fields: {declaredOn: field.actDay()},
    lead: ({assessor}) => ({name: assessor.name}),
  })
  form('access', {
    path: `${teamRoute}/:part/access`,
    load: loadPart,
    ...correctionForm(deps, assessorAccessRenewal),
    fields: {toDay: assessorSelectionFields.toDay, reason: field.textarea(2000, {rows: 2})},
    values: () => ({}),
    lead: ({assessor}) => ({name: assessor.name}),
  })
  form('withdraw', {
    path: `${teamRoute}/:part/withdrawal`,
    load: loadPart,
    ...withdrawalForm(deps, assessorSelectionWithdrawal),
    lead: ({assessor}) => ({name: assessor.name}),
  })
}

/** Loads the assessment for a user who may read the register of assessors. External assessors themselves may not. */
async function loadAssessmentForTeam(ctx: Ctx, deps: Deps, action?: Action<'QualityAssessment'>) {
  if (!canSome(ctx.state.caller.ability, 'read', assessorSubject)) throw notFound()
  return loadExternalAssessment(ctx, deps, action)
}

async function showTeam(ctx: Ctx, deps: Deps): Promise<void> {
  const assessment = await loadAssessmentForTeam(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  const chosen = await readAssessorTeam(deps.db, assessment, reader.today)
  show(ctx, deps, 'quality/assessor/team', teamPage({assessment, chosen}, reader))
}
