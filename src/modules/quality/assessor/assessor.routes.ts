import {can, canSome, type Deps} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import {requireOwnAuditUnit} from '#modules/audit'
import {findOfficialsByName, provinceOfUnit} from '#modules/personnel'
import {loadTimeline, type RecordTimeline, toHistoryViewModel} from '#services/history'
import {serveList} from '#services/lists'
import {type Day, formatDay} from '#thai'
import {
  type Ctx,
  createRecordByIdLoader,
  fact,
  field,
  formGroup,
  getPageViewerContext,
  type PageViewerContext,
  pageHead,
  type Routes,
  show,
  withdrawalForm,
} from '#web'
import {visibleAssessments} from '../assessment/assessment.store.ts'
import {assessmentName} from '../assessment/assessment-text.page.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {
  assessorFields,
  assessorWithdrawal,
  changeAssessor,
  recordWhetherOfficialIsAssessor,
  registerAssessor,
} from './assessor.actions.ts'
import {assessorList} from './assessor.list.ts'
import {assessors, loadAssessorConflicts} from './assessor.store.ts'
import {
  assessorPath,
  assessorSelectionState,
  assessorSubject,
  assessorsPath,
  assessorTeamPath,
  parseAssessorQualifications,
} from './assessor.ts'
import {
  assessorIndependenceBadge,
  assessorListCrumbs,
  assessorSelectionBadge,
  buildAssessorConflictListItems,
  qualificationLabels,
} from './assessor-text.page.ts'
import type {AssessorConflict} from './conflict-of-interest.ts'
import {selectionsOfAssessor} from './selection.store.ts'
import {isAssessorOmittedFromReport} from './selection.ts'
import type {AssessmentAssessorTable, AssessorTable} from './tables.ts'

type AssessorPageData = {
  row: AssessorTable
  ties: readonly AssessorConflict[]
  parts: readonly AssessmentAssessorTable[]
  assessments: readonly QualityAssessmentTable[]
  history: RecordTimeline
}

/** Builds the page `/audit/quality/assessors/:id`. */
function assessorPage({row, ties, parts, assessments, history}: AssessorPageData, reader: PageViewerContext) {
  const {ability, lang, today, t} = reader
  const day = (value: Day | null) => value && formatDay(value, lang, 'long')
  return {
    ...pageHead(row.name, ...assessorListCrumbs(t)),
    lead: [row.post, row.office].filter((part) => part !== null).join(' · '),
    badge: assessorIndependenceBadge(ties, t),
    edit: can(ability, 'edit', assessorSubject, row) ? `${assessorPath(row.id)}/edit` : null,
    remove: can(ability, 'edit', assessorSubject, row) && parts.length === 0 ? `${assessorPath(row.id)}/removal` : null,
    ties:
      ties.length === 0
        ? null
        : {
            tone: 'attention',
            title: t('assessor.tiesTitle'),
            text: t('assessor.tiesTodo'),
            items: buildAssessorConflictListItems(row, ties, reader),
          },
    facts: [
      fact(t('assessor.field.office'), row.office),
      fact(t('assessor.field.post'), row.post),
      fact(t('assessor.field.qualifications'), qualificationLabels(row, t).join(', ') || null),
      fact(t('assessor.field.declaredOn'), day(row.declaredOn)),
      fact(t('assessor.field.workedUntil'), day(row.workedUntil)),
      fact(t('assessor.field.assessedByUsOn'), day(row.assessedByUsOn)),
    ],
    experience: row.experience,
    parts: parts.flatMap((part) => {
      const assessment = assessments.find(({id}) => id === part.assessmentId)
      if (!assessment) return []
      return {
        href: assessorTeamPath(part.assessmentId),
        assessment: assessmentName(assessment, lang, t),
        role: t(isAssessorOmittedFromReport(assessment, row) ? 'assessor.notInReport' : `assessor.role.${part.role}`),
        fromDay: part.fromDay,
        toDay: part.toDay,
        badge: assessorSelectionBadge(assessorSelectionState(part, today), t),
      }
    }),
    ...toHistoryViewModel(history),
  }
}

const assessorRoute = `${assessorsPath}/:id`

/** The pages of the register of external assessors. */
export function assessorRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, assessorList)
  formGroup(router, deps, {messages: 'assessor', above: (_, t) => assessorListCrumbs(t)})('new', {
    path: `${assessorsPath}/new`,
    postTo: assessorsPath,
    // Without the permission to edit, users who can read the register get 'forbidden' and everyone else gets 'not
    // found'.
    load(ctx: Ctx) {
      const {ability} = ctx.state.caller
      if (!canSome(ability, 'edit', assessorSubject))
        throw canSome(ability, 'read', assessorSubject) ? forbidden() : notFound()
    },
    requireOpen: (_, {state}) => requireOwnAuditUnit(deps.db, state.caller.ability, 'edit', assessorSubject),
    fields: assessorFields,
    run: (tx, _, input, {version}) => registerAssessor(tx, {...input, version}),
    redirect: assessorPath,
    flash: 'assessor.said.registered',
    created: true,
  })
  router.get(assessorRoute, (ctx) => showAssessor(ctx, deps))
  const editable = createRecordByIdLoader(deps, assessors, 'edit')
  const form = formGroup(router, deps, {
    messages: 'assessor',
    load: editable,
    above: (row, t) => [...assessorListCrumbs(t), {label: row.name, href: assessorPath(row.id)}],
  })
  form('edit', {
    path: `${assessorRoute}/edit`,
    fields: assessorFields,
    merges: true,
    values: (row) => ({...row, qualifications: parseAssessorQualifications(row)}),
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => changeAssessor(tx, id, {...input, version}),
    flash: 'assessor.said.changed',
  })
  form('remove', {
    path: `${assessorRoute}/removal`,
    ...withdrawalForm(deps, assessorWithdrawal),
    redirect: () => assessorsPath,
  })
  // When an official has the same name as the assessor, this form asks whether they are the same person.
  form('namesake', {
    path: `${assessorRoute}/namesakes/:official`,
    async load(ctx: Ctx) {
      const row = await editable(ctx)
      return {...row, official: await requireNamesake(ctx, deps, row)}
    },
    fields: {
      isHe: field.radios(['yes', 'no'], 'assessor.isHe'),
      reason: field.textarea(2000, {help: 'assessor.help.namesakeReason', rows: 3}),
    },
    version: (row) => row.version,
    lead: ({name, official}) => ({
      name,
      official: [official.name, official.positionTitle].filter((part) => part !== null).join(' '),
    }),
    run: (tx, {id, official}, input, {version}) =>
      recordWhetherOfficialIsAssessor(tx, id, official.id, {...input, version}),
    flash: 'assessor.said.settled',
  })
}

async function showAssessor(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await createRecordByIdLoader(deps, assessors, 'read')(ctx)
  const reader = getPageViewerContext(ctx, deps)
  const details = {
    row,
    ties: (await loadAssessorConflicts(deps.db, row.unitId, [row], reader.today)).get(row.id) ?? [],
    parts: await selectionsOfAssessor(deps.db, row.id),
    assessments: await visibleAssessments(deps.db, reader.ability),
    history: await loadTimeline(deps, ctx.state.caller, assessorSubject, row.id, reader.lang),
  }
  show(ctx, deps, 'quality/assessor/show', assessorPage(details, reader))
}

/** Loads the official named in the URL, who must have the same name as the assessor. */
async function requireNamesake(ctx: Ctx, deps: Deps, {unitId, name}: AssessorTable) {
  const called = await findOfficialsByName(deps.db, await provinceOfUnit(deps.db, unitId), [name])
  return orNotFound(called.get(name)?.find(({id}) => id === ctx.params.official))
}
